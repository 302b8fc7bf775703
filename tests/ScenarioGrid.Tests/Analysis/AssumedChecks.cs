using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;

namespace ScenarioGrid.Tests.Analysis;

/// <summary>The assessment for a test of one step or report, in which the checks that it skips hold.</summary>
internal static class AssumedChecks
{
    public static RunAssessment Assess(
        DecisionState state, bool isFinished = true, long disputedCells = 0, RunAssessor? omitted = null)
    {
        var frontier = state.Frontier;
        var choice = frontier.Recommendation is { } made ? made with { Cell = Complete(made.Cell) } : null;
        var deciding = frontier.FindDeciding(state.Campaign).Select(cell => cell.Index).ToHashSet();
        var cells = frontier.Cells.Select(cell => deciding.Contains(cell.Index) ? Complete(cell) : cell);
        var completed = new DecisionState(state.Campaign, state.Results, state.Evidence with { ExtraCells = [] })
        {
            Frontier = frontier with { Cells = [.. cells], Recommendation = choice },
        };
        return RunAssessor.Assess(completed, isFinished, disputedCells, omitted);
    }

    /// <summary>Returns a cell in which every check that has no rows holds.</summary>
    public static EvaluatedCell Complete(EvaluatedCell cell)
    {
        var skipped = Enum.GetValues<PassCheck>().Except(cell.Checks.Select(result => result.Check));
        var rows = skipped.SelectMany(
            _ => RequiredCase.ListIds(cell), (check, id) => new CaseCheck(id, check, CaseOutcome.Holds));
        return cell with { Checks = [.. cell.Checks, .. rows], Change = cell.Change ?? new(cell.Index, []) };
    }
}
