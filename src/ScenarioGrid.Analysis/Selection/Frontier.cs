using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>
/// The analysis of a campaign's evaluated cells: the Pareto frontier, the recommendation and the sensitivity to each
/// parameter.
/// </summary>
/// <param name="Objectives">The objectives, in the order of the campaign.</param>
/// <param name="Cells">Every cell that has a result, by number.</param>
/// <param name="IsOnFrontier">
/// For each of <see cref="Cells"/>, true if no other cell dominates it significantly. Cells that breach a limit or
/// that racing has stopped neither belong to the frontier nor dominate others.
/// </param>
/// <param name="MembershipProbability">
/// For each of <see cref="Cells"/>, the probability that it is on the frontier, given the sampling error.
/// </param>
/// <param name="Recommendation">
/// The recommendation. It is null if there are no cells, if there are neither limits nor a primary objective, or if the
/// campaign varies circumstances instead of decisions.
/// </param>
/// <param name="Effects">
/// The sensitivity of each objective to the swept parameters. An entry is null if it cannot be computed, for example
/// because a value is not finite.
/// </param>
/// <param name="Failed">
/// The cells that could not be computed, each with its error. Cells that fail a limit are in <see cref="Cells"/>.
/// </param>
public sealed record Frontier(
    IReadOnlyList<Objective> Objectives, IReadOnlyList<EvaluatedCell> Cells, IReadOnlyList<bool> IsOnFrontier,
    IReadOnlyList<double> MembershipProbability, Recommendation? Recommendation,
    IReadOnlyList<SensitivityAnalysis?> Effects, IReadOnlyList<CellResult> Failed)
{
    /// <summary>Number of bootstrap draws for the membership probabilities.</summary>
    private const int MembershipDraws = 200;

    /// <summary>
    /// Maximum number of cells for which membership probabilities are estimated. Above it, they are 0 or 1.
    /// </summary>
    public const int MaxMembershipCells = 5000;

    /// <summary>True if every cell meets the limits, and no check has withheld its pass so far.</summary>
    internal bool HoldsInEveryCell =>
        Cells.All(cell => cell is { MeetsLimits: true, IsTested: true, IsConditional: false });

    /// <summary>Computes the frontier, recommendation and sensitivities from a campaign's results.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="grid">Its cells.</param>
    /// <param name="results">Results, one per cell, in any order.</param>
    /// <param name="evidence">The checks after the sweep, or null for none.</param>
    public static Frontier Compute(
        Campaign campaign, CellGrid grid, IEnumerable<CellResult> results,
        ICellEvidence? evidence = null)
    {
        var frontier = Recommend(campaign, grid, results, evidence);
        var cells = frontier.Cells;
        var objectives = frontier.Objectives;
        if (cells.Count == 0 || objectives.Count == 0)
        {
            return frontier;
        }

        int[] directed = [.. Enumerable.Range(0, objectives.Count).Where(o => !objectives[o].IsReportOnly)];
        frontier = frontier with { Effects = new GridTable(campaign, grid).With(cells).AnalyseAll() };
        static bool Competes(EvaluatedCell cell) => !cell.IsStopped && cell.Verdict != Verdict.Fail;
        var complete = frontier with { Cells = [.. cells.Where(Competes)] };
        if (directed.Length == 0 || complete.Cells.Count == 0)
        {
            return frontier;
        }

        complete = complete.AddMembership(directed, campaign.Seed);
        var isOnFrontier = new bool[cells.Count];
        var probabilities = new double[cells.Count];
        foreach (var (position, row) in Enumerable.Range(0, cells.Count).Where(row => Competes(cells[row])).Index())
        {
            isOnFrontier[row] = complete.IsOnFrontier[position];
            probabilities[row] = complete.MembershipProbability[position];
        }

        return frontier with { IsOnFrontier = isOnFrontier, MembershipProbability = probabilities };
    }

    /// <summary>Finds the Pareto frontier over the objectives with the given indices.</summary>
    private Frontier AddMembership(int[] directed, ulong seed)
    {
        T[] Select<T>(IReadOnlyList<T> all) => all.Count == 0 ? [] : [.. directed.Select(o => all[o])];
        var objectives = Select(Objectives);
        Direction[] directions = [.. objectives.Select(o => o.Direction)];
        Estimate[][] estimates = [.. Cells.Select(cell => Select(cell.Objectives))];
        double[][] values = [.. estimates.Select(row => row.Select(estimate => estimate.Value).ToArray())];
        double[][] errors = [.. estimates.Select(row => Difference.GetEffectiveErrors(row, objectives))];
        double GetError(int a, int b, int o) => Difference.Compute(Cells[a], Cells[b], Objectives, directed[o]).Error;
        var kept = UncertainDominance.FindNonDominated(values, errors, directions, GetError);
        if (Cells.Count > MaxMembershipCells)
        {
            return this with { IsOnFrontier = kept, MembershipProbability = [.. kept.Select(k => k ? 1.0 : 0.0)] };
        }

        double GetHalfMargin(double value, int o) => Difference.GetHalfMargin(value, objectives[o].UpperBound);
        double[][] indifference = [.. values.Select(row => row.Select(GetHalfMargin).ToArray())];
        var probabilities = FrontierProbability.Compute(
            estimates, directions, MembershipDraws, seed, [.. Cells.Select(c => Select(c.Residuals))], indifference);
        return this with { IsOnFrontier = kept, MembershipProbability = probabilities };
    }

    /// <summary>Computes only the recommendation, without frontier membership or sensitivities.</summary>
    public static Frontier Recommend(
        Campaign campaign, CellGrid grid, IEnumerable<CellResult> results,
        ICellEvidence? evidence = null)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(grid);
        var sorted = results.OrderBy(r => r.Cell).ToList();
        var evaluated = sorted.Where(r => r.Error is null).Select(r => EvaluateCell(campaign, grid, r));
        var cells = (evidence?.ApplyTo(campaign, evaluated) ?? evaluated).ToList();
        var frontier = Recommend(campaign, grid, cells) with { Failed = [.. sorted.Where(r => r.Error is not null)] };
        if (frontier.Recommendation is not { } recommendation)
        {
            return frontier;
        }

        // Settings whose simulation failed are not missing: simulating them again would fail again.
        var missing = recommendation.MissingSettings
            .Where(settings => !frontier.Failed.Any(r => CellRanking.AreSame(grid.Settings(r.Cell), settings)));
        return frontier with { Recommendation = recommendation with { MissingSettings = [.. missing] } };
    }

    /// <summary>
    /// Returns the configuration that reports describe: the recommended one, otherwise the current one, otherwise the
    /// first cell with the best verdict. Returns null if no cell has a result.
    /// </summary>
    /// <remarks>
    /// If every circumstance holds, the one with the least headroom is reported, because its checks decide the run.
    /// </remarks>
    /// <param name="current">The cell of the current configuration, or null.</param>
    public EvaluatedCell? FindReported(long? current) =>
        Recommendation?.Cell
        ?? Cells.FirstOrDefault(cell => cell.Index == current)
        ?? (HoldsInEveryCell ? FindTightest() : null)
        ?? Cells.MinBy(Rank);

    /// <summary>Returns the current configuration, the reported one and the proposal, in that order and each once.
    /// </summary>
    public IEnumerable<EvaluatedCell> FindAssessed(Campaign campaign)
    {
        var current = Cells.FirstOrDefault(cell => cell.Index == campaign.Current);
        EvaluatedCell?[] cells = [current, FindReported(campaign.Current), this.FindProposal(campaign)];
        return cells.OfType<EvaluatedCell>().DistinctBy(cell => cell.Index);
    }

    /// <summary>Returns the unchecked cells that would be recommended if their assumed inputs held.</summary>
    /// <remarks>Only the search for an alternative to a conditional choice skips such cells.</remarks>
    public IReadOnlyList<EvaluatedCell> FindSkippedImprovements()
    {
        var isChosenByGoal = Recommendation?.Reason is DecisionReason.CurrentFails or DecisionReason.NoCurrent;
        var hasConditional = Cells.Any(cell => cell is { IsConditional: true, Assumptions: not null });
        if (!isChosenByGoal || !hasConditional || Recommendation?.Cell is not { HoldsAcrossRanges: true } choice)
        {
            return [];
        }

        var goal = new Goal(Objectives);
        var skipped = Cells.Where(cell => cell.PassesOnlyAtStatedValues && !cell.IsConditional);
        return [.. skipped.Where(cell => goal.IsClearlyBetter(cell, choice))];
    }

    /// <summary>Returns the cell with the least headroom. Of equals it is the last, as ranges tend to rise.</summary>
    private EvaluatedCell? FindTightest() =>
        Cells.Where(cell => cell.Limits.Length > 0).MinBy(cell => (cell.Margin, -cell.Index));

    /// <summary>Returns a number that is smaller for a cell with a better verdict.</summary>
    internal static int Rank(EvaluatedCell cell) => cell switch
    {
        { MeetsLimits: true, IsTested: true } => 0,
        { MeetsLimits: true } => 1,
        { Verdict: Verdict.Undecided } => 2,
        _ => 3,
    };

    /// <summary>Computes the recommendation among evaluated cells, which are given in cell order.</summary>
    internal static Frontier Recommend(Campaign campaign, CellGrid grid, List<EvaluatedCell> cells)
    {
        var rule = DecisionRule.Create(campaign, grid);
        var hasCriteria = rule.Goal.PrimaryObjective is not null || campaign.Limits.Count > 0;
        var isDecision = campaign.VariesOnlyDecisions || cells.Exists(cell => cell.Index == rule.ProposalCell);
        var recommendation = cells.Count > 0 && hasCriteria && isDecision ? rule.Apply(cells) : null;
        if (recommendation is not null && !campaign.VariesOnlyDecisions)
        {
            recommendation = recommendation with { Options = [], Steps = [] };
        }

        return new Frontier(
            rule.Objectives, cells, new bool[cells.Count], new double[cells.Count], recommendation, [], []);
    }

    /// <summary>Evaluates a cell's result against the objectives and limits of the campaign.</summary>
    public static EvaluatedCell EvaluateCell(Campaign campaign, CellGrid grid, CellResult result)
    {
        var criteria = result.GetBaseCriteria(campaign);
        var cases = new List<StressCaseResult>();
        foreach (var (stressCase, estimates) in campaign.StressCases.All.Zip(result.StressCases))
        {
            var limits = StressCaseVerdict.Evaluate(campaign, estimates);
            limits = Array.ConvertAll(limits, limit => limit with { UsesMedian = stressCase.UsesMedians });
            cases.Add(new StressCaseResult(
                stressCase.Name, estimates[..campaign.Objectives.Count], limits, StressCaseVerdict.Passes(limits)));
        }

        var objectives = criteria[..campaign.Objectives.Count];
        var cell = new EvaluatedCell(
            result.Cell, grid.Settings(result.Cell), objectives, StressCaseVerdict.Evaluate(campaign, criteria))
        {
            Name = campaign.GetCellName(result.Cell),
            IsSwept = result.Cell < grid.SweptCount,
            IsStopped = result.IsStopped,
            InfeasibleAttacks = AttackFeasibility.FindInfeasible(campaign, result),
            Change = FindRemovedCap(campaign, grid, result.Cell),
            Residuals = [.. result.Residuals.Take(objectives.Length)],
        };
        return cell with { StressCases = cases };
    }

    /// <summary>Marks a cell without a cap that other cells fill, because it would look safer than they do.</summary>
    private static ChangeCheck? FindRemovedCap(Campaign campaign, CellGrid grid, long cell)
    {
        foreach (var (axis, value) in grid.Settings(cell).Index())
        {
            if (value is Quantity.None && campaign.IsFilledCap(grid.Axes[axis])
                && (campaign.Current is not { } current || grid.Settings(current)[axis] < Quantity.None))
            {
                return new ChangeCheck(cell, [new UntestedChange(axis, UntestedReason.NoCap)]);
            }
        }

        return null;
    }
}
