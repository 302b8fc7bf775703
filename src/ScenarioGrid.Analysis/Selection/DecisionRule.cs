using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The rule that turns evaluated cells into a recommendation. It simulates nothing.</summary>
/// <remarks>
/// <para>
/// The current configuration is kept if it meets every limit in every case. Otherwise the rule chooses among the cells
/// that do: first those that are best on the <see cref="Goal"/> within noise, then the one with the fewest and smallest
/// changes. Each change is then reverted in turn, and is dropped unless it is needed.
/// </para>
/// <para>
/// An undecided result never forces a change, and is never called a pass. See docs/method/decision-rule.md.
/// </para>
/// </remarks>
/// <param name="objectives">The objectives, with the primary one first. There may be none.</param>
/// <param name="axes">The settings that vary, in the order of the cells' settings.</param>
/// <param name="currentSettings">The settings of the current configuration, or null if there is none.</param>
public sealed class DecisionRule(
    IReadOnlyList<Objective> objectives, IReadOnlyList<Axis> axes, double[]? currentSettings)
{
    /// <summary>The objectives, with the primary one first.</summary>
    public IReadOnlyList<Objective> Objectives => objectives;

    /// <summary>The settings that vary.</summary>
    public IReadOnlyList<Axis> Axes => axes;

    /// <summary>The settings of the current configuration, or null if there is none.</summary>
    public double[]? CurrentSettings => axes.Count == 0 ? [] : currentSettings;

    /// <summary>The quantity that ranks configurations.</summary>
    public Goal Goal { get; } = new(objectives);

    /// <summary>
    /// The number of the current configuration's cell, or null to find it by its settings. A sampled design can contain
    /// another cell with the same settings.
    /// </summary>
    public long? CurrentCell { get; init; }

    /// <summary>The number of the proposal's cell, or null. The rule then only judges that cell.</summary>
    internal long? ProposalCell { get; init; }

    /// <inheritdoc cref="Campaign.SweptCap"/>
    internal int? SweptCap { get; init; }

    /// <summary>Creates the rule of a campaign.</summary>
    public static DecisionRule Create(Campaign campaign, CellGrid grid)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(grid);
        var objectives = campaign.Objectives.Select(o => new Objective(
            o.Axis, $"{campaign.Measures[o.Measure].Name}.{o.Statistic}",
            o.Maximise ? Direction.Maximise : Direction.Minimise)
        {
            Label = MeasureLabels.Get(campaign, o.Measure, o.Statistic),
            UpperBound = campaign.GetUpperBound(o.Measure, o.Statistic),
            IsReportOnly = o.IsReportOnly,
            Worth = o.Worth,
        });
        var current = campaign.Current is { } cell ? grid.Settings(cell) : null;
        return new DecisionRule([.. objectives], grid.Axes, current)
        {
            CurrentCell = campaign.Current,
            ProposalCell = campaign.JudgedProposal,
            SweptCap = campaign.SweptCap,
        };
    }

    /// <summary>Applies the rule.</summary>
    /// <param name="cells">All evaluated cells, in any order.</param>
    /// <exception cref="ArgumentException">There is no cell.</exception>
    public Recommendation Apply(IReadOnlyList<EvaluatedCell> cells)
    {
        ArgumentNullException.ThrowIfNull(cells);
        if (cells.Count == 0)
        {
            throw new ArgumentException("a recommendation needs at least one measured cell", nameof(cells));
        }

        EvaluatedCell[] ordered = [.. cells.OrderBy(cell => cell.Index)];
        var ranking = new CellRanking(this, ordered);
        var current = CurrentCell is null && CurrentSettings is { } settings
            ? ranking.Find(settings)
            : Array.Find(ordered, cell => cell.Index == CurrentCell);
        List<EvaluatedCell> passing = [.. ordered.Where(cell => cell.MeetsLimits)];
        var decision = JudgeProposal(ordered) ?? ChooseCap(ordered, current) ?? Decide(ranking, passing, current);
        var steps =
            from axis in axes.Index()
            from neighbour in ranking.Neighbourhood.GetNeighbours(decision.Cell, axis.Index)
            let changes = ObjectiveChange.Compare(decision.Cell, neighbour, objectives)
            select new ParameterStep(axis.Item.Name, neighbour, changes);
        var recommendation = decision with
        {
            Current = current,
            PrimaryObjective = Goal.PrimaryObjective,
            Steps = [.. steps],
        };
        recommendation = new ChangePlanner(this, ranking).Plan(recommendation);
        return new AlternativeFinder(this, ranking, ordered).AddTo(recommendation);
    }

    private Recommendation? JudgeProposal(EvaluatedCell[] cells) =>
        Array.Find(cells, cell => cell.Index == ProposalCell) switch
        {
            null => null,
            { MeetsLimits: true, IsTested: true } proposal => new(proposal, DecisionReason.ProposalPasses),
            { IsRiskReduction: true } proposal => new(proposal, DecisionReason.ProposalLowersRisk),
            { WithoutInherited: { MeetsLimits: true, IsTested: true } } proposal =>
                new(proposal, DecisionReason.ProposalInheritsBreach),
            var proposal => new(proposal, DecisionReason.ProposalNotSupported),
        };

    /// <summary>Returns the largest safe cap, unless it is the current one or that has no verdict.</summary>
    private Recommendation? ChooseCap(EvaluatedCell[] cells, EvaluatedCell? current)
    {
        var isDecided = CurrentSettings is null
            || current is { Verdict: Verdict.Fail } or { MeetsLimits: true, IsTested: true };
        var largest = isDecided && SweptCap is { } axis ? new CapLadder(cells, axis).LargestSafe : null;
        return largest is null || largest.Index == current?.Index ? null : new(largest, DecisionReason.LargestSafeCap);
    }

    private Recommendation Decide(CellRanking ranking, List<EvaluatedCell> passing, EvaluatedCell? current)
    {
        if (current is { Verdict: not Verdict.Fail })
        {
            return DecideWhetherToKeep(ranking, passing, current);
        }

        if (ranking.Choose(passing) is not { } choice)
        {
            return new Recommendation(ranking.FindClosestToPassing(), DecisionReason.NonePasses);
        }

        var reason = (choice.IsTested, current, CurrentSettings) switch
        {
            (false, _, _) => DecisionReason.Untested,
            (_, not null, _) => DecisionReason.CurrentFails,
            (_, _, not null) => DecisionReason.CurrentNotEvaluated,
            _ => DecisionReason.NoCurrent,
        };
        var unconditional = choice.IsConditional ? ranking.Choose(passing.FindAll(c => c.HoldsAcrossRanges)) : null;
        return new Recommendation(unconditional ?? choice, reason);
    }

    private Recommendation DecideWhetherToKeep(
        CellRanking ranking, List<EvaluatedCell> passing, EvaluatedCell current)
    {
        // Without limits every cell passes, so only the goal can justify a change.
        var better = passing.Where(cell => cell.IsTested && Goal.IsClearlyBetter(cell, current));
        if (current is { Limits.Length: 0, IsTested: true } && ranking.Choose([.. better]) is { } best)
        {
            return new Recommendation(best, DecisionReason.BetterGoal);
        }

        var reason = current switch
        {
            { MeetsLimits: false } => DecisionReason.CurrentUndecided,
            { IsTested: false } => DecisionReason.Untested,
            _ => DecisionReason.CurrentPasses,
        };
        return new Recommendation(current, reason);
    }
}
