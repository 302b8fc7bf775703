using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The step that applies some checks to the cells on which the answer depends.</summary>
internal sealed class PassCheckStep : IDecisionStep
{
    /// <summary>The number of circumstances that are checked. They cover the milder ones (assumed).</summary>
    private const int MaxCircumstances = 64;

    private readonly IPassCheck[] _checks;
    private readonly Func<DecisionState, IEnumerable<EvaluatedCell>> _findFurtherCells;

    private PassCheckStep(
        string name, IPassCheck[] checks, Func<DecisionState, IEnumerable<EvaluatedCell>> findFurtherCells)
    {
        Name = name;
        _checks = checks;
        _findFurtherCells = findFurtherCells;
    }

    /// <summary>The checks for losses that the scenario hides. They share their simulations.</summary>
    public static PassCheckStep HiddenLosses { get; } = new(
        "hidden losses",
        [
            new LossCheck(), new RouteCheck(), new CoverageCheck(), new AttackCheck(), new DataCheck(),
            new BufferCheck(), new HorizonCheck(), new PeakCheck(),
        ],
        FindShownCells);

    /// <summary>The test on fresh paths.</summary>
    public static PassCheckStep Confirmation { get; } = new("confirmation", [new ConfirmationCheck()], _ => []);

    /// <inheritdoc/>
    public string Name { get; }

    private PassCheck FirstCheck => _checks[0].Check;

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner) =>
        state.Campaign.Limits.Count > 0 && FindNext(state) is { } cell
            ? state.Evidence.WithCheck(Check(state, cell, runner))
            : null;

    /// <summary>Checks one cell. Returns null if it needs no check.</summary>
    public DecisionEvidence? Advance(DecisionState state, EvaluatedCell cell, ICaseRunner runner) =>
        NeedsCheck(cell) ? state.Evidence.WithCheck(Check(state, cell, runner)) : null;

    /// <summary>Returns true if a cell passes so far, and lacks one of the checks.</summary>
    public bool NeedsCheck(EvaluatedCell cell) => cell is { MeetsLimits: true, IsTested: true }
        && _checks.Any(check => RequiredCase.LacksResult(cell, check.Check));

    /// <summary>Returns the cells that the answer names beside the deciding ones.</summary>
    private static IEnumerable<EvaluatedCell> FindShownCells(DecisionState state)
    {
        if (state.Frontier.Recommendation is not { } choice)
        {
            return state.Frontier.FindCircumstances(state.Campaign).Take(MaxCircumstances);
        }

        // Options are offered at the stated values, unless the scenario is known to hide losses.
        var hidesLosses = state.Evidence.Checks.Any(check => check.Rejection?.Outcome == CaseOutcome.NotTested);
        var options = hidesLosses && !choice.IsProposal ? choice.Options : [];
        EvaluatedCell?[] cells = [choice.NextStep, .. options.Select(option => option.Cell)];
        return cells.OfType<EvaluatedCell>();
    }

    private EvaluatedCell? FindNext(DecisionState state)
    {
        var namedFirst = state.Frontier.FindDeciding(state.Campaign).OrderBy(cell => cell.Name is null);
        var search = new CandidateSearch(state.Evidence.Checks.Where(check => check.Step == FirstCheck));
        return namedFirst.Concat(_findFurtherCells(state)).FirstOrDefault(NeedsCheck)
            ?? search.FindNextProbe(state.Frontier.Cells);
    }

    private CellCheck Check(DecisionState state, EvaluatedCell cell, ICaseRunner runner)
    {
        var inspector = new CellInspector(state, cell, runner);
        var cases = RequiredCase.FindAll(state.Campaign, cell, state.GetResult(cell.Index));
        var results = inspector.ExamineUntil(_checks, (own, check) => RunUntilRefuted(check, own, cases), Rejects);
        List<CaseCheck> rows =
            [.. _checks.Zip(results).SelectMany(pair => RequiredCase.Complete(cases, pair.First.Check, pair.Second))];
        var last = results[^1];
        return new CellCheck(cell.Index, FirstCheck, rows) { Rejection = Rejects(last) ? last[^1] : null };
    }

    /// <remarks>A conditional cell can still be recommended, so it needs the remaining checks.</remarks>
    private static bool Rejects(List<CaseCheck> results) =>
        results.Exists(Gate.WithholdsPass) && results[^1].Outcome != CaseOutcome.Conditional;

    private static List<CaseCheck> RunUntilRefuted(IPassCheck check, CellInspector inspector, List<RequiredCase> cases)
    {
        var results = new List<CaseCheck>();
        foreach (var result in check.Run(inspector, cases))
        {
            results.Add(result);
            if (Gate.WithholdsPass(result))
            {
                break;
            }
        }

        return results;
    }
}
