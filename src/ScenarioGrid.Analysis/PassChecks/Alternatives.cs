using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The configurations that could still turn a choice that a check has withheld into a pass.</summary>
/// <remarks>Those that meet the limits get the next check, and undecided ones get more paths first.</remarks>
internal sealed class Alternatives
{
    /// <summary>The number of checked cells from which only clearly safer ones are tried (assumed).</summary>
    public const int MaxChecks = 6;

    /// <summary>The number of undecided cells that get paths together (assumed).</summary>
    private const int MaxUndecided = 4;

    private readonly Dictionary<long, bool> _mayPass = [];

    /// <summary>Returns the least headroom of one limit in the base case and the stress cases.</summary>
    public static double GetMargin(EvaluatedCell cell, int limit) => cell.StressCases
        .Where(stress => !stress.UsesMedians).Select(stress => stress.Limits).Append(cell.Limits)
        .Min(limits => limits[limit].Margin);

    /// <summary>Returns the cells that were found to be conditional, each with its tightest limit, in order.</summary>
    public static List<(EvaluatedCell Cell, int Limit)> ListConditional(DecisionState state) =>
    [
        .. from check in state.Evidence.AssumptionChecks
           join cell in state.Frontier.Cells on check.Cell equals cell.Index
           where cell.IsConditional
           select (cell, check.Limit),
    ];

    /// <summary>Returns the undecided cells whose verdict could change the status of the run.</summary>
    public IEnumerable<EvaluatedCell> FindUndecided(DecisionState state)
    {
        if (state.Frontier.Recommendation is not { IsProposal: false } choice || choice.Cell == choice.Current)
        {
            return [];
        }

        var candidates = choice.Reason == DecisionReason.Untested
            ? state.Frontier.Cells.Where(cell => IsPromising(cell) && MayPass(state, cell)).ToList()
            : FindSafer(state, IsPromising);
        return candidates.Exists(cell => cell.MeetsLimits)
            ? []
            : candidates.OrderByDescending(cell => cell.Margin).Take(MaxUndecided);
    }

    /// <summary>Returns the cells that meet the limits, and may hold where the conditional choice does not.</summary>
    public List<EvaluatedCell> FindUnchecked(DecisionState state) =>
        FindSafer(state, cell => cell is { MeetsLimits: true, IsTested: true, Assumptions: null });

    /// <summary>Returns false if a cell's sweep already shows an open route or a loss without a limit.</summary>
    public bool MayPass(DecisionState state, EvaluatedCell cell)
    {
        if (!_mayPass.TryGetValue(cell.Index, out var mayPass))
        {
            var result = state.GetResult(cell.Index);
            mayPass = !UnlimitedLosses.AreInSweep(state.Campaign, cell, result)
                && !new OpenRoutes(state.Campaign, RequiredCase.FindAll(state.Campaign, cell, result)).ExistAsStated;
            _mayPass[cell.Index] = mayPass;
        }

        return mayPass;
    }

    private static bool IsPromising(EvaluatedCell cell) =>
        cell is { Verdict: not Verdict.Fail, IsTested: true, IsStopped: false, Margin: > 0 }
        && cell is { Assumptions: null, LacksConfirmation: false };

    /// <summary>Returns the candidates that are safer than every conditional cell, or else as safe as the last.
    /// </summary>
    private List<EvaluatedCell> FindSafer(DecisionState state, Func<EvaluatedCell, bool> isCandidate)
    {
        var cells = state.Frontier.Cells;
        var checks = state.Evidence.AssumptionChecks.Count;
        if (state.Frontier.Recommendation?.Cell is not { IsConditional: true, Assumptions: { Error: null } }
            || checks >= 2 * MaxChecks || cells.Any(cell => cell.HoldsAcrossRanges))
        {
            return [];
        }

        // A cell with the same headroom usually differs only in settings that do not move that limit.
        var known = ListConditional(state);
        static double GetGain(EvaluatedCell cell, (EvaluatedCell Cell, int Limit) other) =>
            GetMargin(cell, other.Limit) - GetMargin(other.Cell, other.Limit);
        List<EvaluatedCell> Select(Func<EvaluatedCell, bool> isSafer) =>
            [.. cells.Where(cell => isCandidate(cell) && isSafer(cell) && MayPass(state, cell))];

        var safer = Select(cell => known.TrueForAll(other => GetGain(cell, other) > 0));
        return safer.Count > 0 || checks >= MaxChecks ? safer : Select(cell => GetGain(cell, known[^1]) >= 0);
    }
}
