using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The full evaluation of the cells that racing has stopped, where the decision rests on them.</summary>
/// <remarks>
/// These are the cell that reports describe, the next step, and any cell that no longer fails. If no cell passes, they
/// also include the likeliest candidates for the one that is closest to passing.
/// </remarks>
internal sealed class StoppedCellsStep : IDecisionStep
{
    /// <summary>The number of candidates for the cell that is closest to passing (assumed).</summary>
    private const int ClosestCandidates = 3;

    /// <inheritdoc/>
    public string Name => "stopped configurations";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var frontier = state.Frontier;
        EvaluatedCell?[] reported = [frontier.FindReported(state.Campaign.Current), frontier.Recommendation?.NextStep];
        var needed = frontier.Cells.Where(cell => cell.Verdict != Verdict.Fail)
            .Concat(reported.OfType<EvaluatedCell>());
        if (frontier.Recommendation is { Reason: DecisionReason.NonePasses, Cell.Verdict: Verdict.Fail })
        {
            // The rule compares confidence bounds, which are wider for stopped cells. Point estimates are comparable.
            var closest = frontier.Cells.OrderBy(cell => cell.Limits.Sum(limit => limit.EstimateViolation))
                .ThenByDescending(cell => cell.Margin);
            needed = needed.Concat(closest.Take(ClosestCandidates));
        }

        return Complete(state, needed.Where(cell => cell.IsStopped).Select(cell => cell.Index), runner);
    }

    /// <summary>Evaluates stopped cells in all cases and with all paths, or returns null if there is none.</summary>
    public static DecisionEvidence? Complete(DecisionState state, IEnumerable<long> cells, ICaseRunner runner)
    {
        var results = RunBaseCases(state, cells, runner).Select(r => r with { StressCases = [], IsStopped = false });
        var completed = StressCaseCompletion.Complete(state.Campaign, state.Grid, results, runner);
        return completed.Length == 0 ? null : state.Evidence.WithResults(completed);
    }

    /// <summary>Returns the results of stopped cells with all paths in the base case.</summary>
    public static CellResult[] RunBaseCases(DecisionState state, IEnumerable<long> cells, ICaseRunner runner)
    {
        var paths = state.Campaign.Paths;
        var numbers = cells.ToHashSet();
        var isShort = state.Results.Where(result => numbers.Contains(result.Cell)).ToLookup(r => r.Paths < paths);
        CaseRequest[] requests = [.. isShort[true].Select(r => new CaseRequest(state.Grid.Settings(r.Cell), paths))];
        var extended = isShort[true].Zip(requests.Length == 0 ? [] : runner.Run(requests), (before, after) =>
            after.Error is null
                ? before with { Estimates = after.Estimates, Residuals = after.Residuals }
                : after with { Cell = before.Cell });
        return [.. isShort[false], .. extended];
    }
}
