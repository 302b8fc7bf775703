using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>Everything that is simulated after the sweep in order to reach and check the decision.</summary>
/// <remarks>It depends only on the campaign and the results of the sweep, so every process obtains the same bits.
/// </remarks>
public sealed record DecisionEvidence : ICellEvidence
{
    /// <summary>The empty evidence, from which a decision starts.</summary>
    public static DecisionEvidence None { get; } = new();

    /// <summary>The evidence of an unfinished run. No configuration may be shown as passing.</summary>
    public static DecisionEvidence Pending { get; } = new() { IsPending = true };

    /// <summary>True if the checks after the sweep have yet to run.</summary>
    public bool IsPending { get; private init; }

    /// <summary>The results of the sweep that the decision needed, although its shortlist had left them out.</summary>
    public IReadOnlyList<CellResult> Recalled { get; init; } = [];

    /// <summary>The settings of added configurations. They are numbered after the cells of the campaign.</summary>
    public IReadOnlyList<double[]> ExtraCells { get; init; } = [];

    /// <summary>The results of the added cells and of the cells that were tested again, in cell order.</summary>
    public IReadOnlyList<CellResult> Results { get; init; } = [];

    /// <summary>The configurations that should have been added, but have no result.</summary>
    public IReadOnlyList<RejectedCell> RejectedCells { get; init; } = [];

    /// <summary>The paths spent on undecided results, or null if no result needed any.</summary>
    public ExtraPathUse? ExtraPaths { get; init; }

    /// <summary>The stratified sampling of objectives, or null if there was none.</summary>
    public TailSampling? TailSampling { get; init; }

    /// <summary>The results of the tactics that searches found, in every cell in which they were evaluated.</summary>
    public IReadOnlyList<AttackCaseResult> AttackCases { get; init; } = [];

    /// <summary>The attacks without which the limits of a case were tested, because they lose too much.</summary>
    public IReadOnlyList<ExcludedAttack> ExcludedAttacks { get; init; } = [];

    /// <summary>The searches of attackers' tactics, in the order in which they were made.</summary>
    public IReadOnlyList<TacticSearchResult> TacticSearches { get; init; } = [];

    /// <summary>The table of check results by cell, case and check, in the order in which it was filled.</summary>
    public IReadOnlyList<CellCheck> Checks { get; init; } = [];

    /// <summary>The comparisons of the proposal, or of the largest safe cap, with the current configuration.</summary>
    public IReadOnlyList<ChangeCheck> ChangeChecks { get; init; } = [];

    /// <summary>The breaches that the proposal inherits, or null if there are none.</summary>
    public Inheritance? Inheritance { get; init; }

    /// <summary>The costs of moving to the recommended configuration, the next step and the options.</summary>
    public IReadOnlyList<ChangeCost> ChangeCosts { get; init; } = [];

    /// <summary>The results of varying the assumed inputs, in the order in which the cells were checked.</summary>
    public IReadOnlyList<AssumptionCheck> AssumptionChecks { get; init; } = [];

    /// <summary>The check of the time step, or null if the run has nothing to judge.</summary>
    public TimeStepCheck? TimeStep { get; init; }

    /// <summary>The simulations that only the report shows, or null if the run was not meant to have one.</summary>
    public DiagnosticResults? Reruns { get; init; }

    /// <inheritdoc/>
    public IEnumerable<EvaluatedCell> ApplyTo(Campaign campaign, IEnumerable<EvaluatedCell> cells)
    {
        var recorded = Checks.ToLookup(check => check.Cell);
        var searches = Checks.GroupBy(check => check.Step).Select(step => new CandidateSearch(step)).ToList();
        EvaluatedCell ApplyRows(EvaluatedCell cell)
        {
            // A cell that has since lost its pass keeps only the check that also applies to a failure.
            var own = recorded[cell.Index].Where(check => cell.MeetsLimits || check.Step == PassCheck.TimeStep);
            var isCandidate = cell.MeetsLimits && cell.Index != campaign.Current;
            var presumed = searches.Where(s => isCandidate && s.Presumes(cell.Index)).Select(s => s.Presumption);
            CaseCheck[] rows = [.. own.SelectMany(check => check.Results), .. presumed.OfType<CaseCheck>()];
            var isSkipped = presumed.Any() && !own.Any(check => check.Results.Any(Gate.WithholdsPass));
            return ApplyChecks(isSkipped ? cell with { IsSkipped = true } : cell, rows);
        }

        return AttackConstraints.Apply(campaign, cells, AttackCases)
            .Select(ApplyRows)
            .Select(cell => ApplyInheritance(campaign, cell));
    }

    /// <summary>Returns the evidence with the rows of a step, which replace its earlier rows for the cell.</summary>
    internal DecisionEvidence WithCheck(CellCheck check) =>
        this with { Checks = [.. Checks.Where(old => old.Cell != check.Cell || old.Step != check.Step), check] };

    /// <summary>Returns true if a search has found a tactic to be the attacker's best response.</summary>
    internal bool IsBestTactic(AttackCaseResult tactic) => TacticSearches.Any(search =>
        search.Cell == tactic.Cell && search.StressCase == tactic.StressCase
        && search.Best?.Tactic.SequenceEqual(tactic.Tactic) == true);

    /// <summary>Returns the evidence with further results, which replace earlier ones of the same cells.</summary>
    public DecisionEvidence WithResults(IEnumerable<CellResult> results) => this with
    {
        Results = [.. results.Concat(Results).DistinctBy(result => result.Cell).OrderBy(result => result.Cell)],
    };

    private static EvaluatedCell WithholdPasses(EvaluatedCell cell)
    {
        static LimitVerdict[] Withhold(LimitVerdict[] limits) => Array.ConvertAll(
            limits, limit => limit.Verdict == Verdict.Pass ? limit with { Verdict = Verdict.Undecided } : limit);

        var cases = cell.StressCases.Select(c => c with { Limits = Withhold(c.Limits), IsAccepted = false });
        return cell with { Limits = Withhold(cell.Limits), StressCases = [.. cases] };
    }

    private EvaluatedCell ApplyInheritance(Campaign campaign, EvaluatedCell cell)
    {
        if (Inheritance is null || cell.Index != campaign.Proposal)
        {
            return cell;
        }

        var byOtherLimits = Inheritance.CreateState(campaign).Frontier.Cells.Single(other => other.Index == cell.Index);
        return cell with { InheritedLimits = Inheritance.Limits, WithoutInherited = byOtherLimits };
    }

    private EvaluatedCell ApplyChecks(EvaluatedCell cell, CaseCheck[] rows)
    {
        if (IsPending)
        {
            return cell.Limits.Length == 0 ? cell : WithholdPasses(cell);
        }

        if (ChangeChecks.FirstOrDefault(check => check.Cell == cell.Index) is { } change)
        {
            cell = cell with { Change = change };
        }

        if (rows.Length == 0)
        {
            return cell;
        }

        cell = cell with
        {
            Checks = rows,
            Assumptions = cell.MeetsLimits ? AssumptionChecks.FirstOrDefault(check => check.Cell == cell.Index) : null,
        };
        return cell with { Objections = [.. Gate.Review(cell).Objections] };
    }
}
