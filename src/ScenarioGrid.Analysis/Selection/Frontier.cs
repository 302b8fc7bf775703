using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>
/// The analysis of a campaign's evaluated cells: the Pareto frontier, the recommendation and the sensitivity to each
/// parameter.
/// </summary>
/// <param name="Objectives">The objectives, in the order of the campaign.</param>
/// <param name="Cells">Every cell that has a result, by number.</param>
/// <param name="IsOnFrontier">
/// For each of <see cref="Cells"/>, true if no other cell dominates it significantly.
/// </param>
/// <param name="MembershipProbability">
/// For each of <see cref="Cells"/>, the probability that it is on the frontier, given the sampling error.
/// </param>
/// <param name="Recommendation">The recommended configuration, or null if there are no objectives or no cells.</param>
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

    /// <summary>Computes the frontier, recommendation and sensitivities from a campaign's results.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="grid">Its cells.</param>
    /// <param name="results">Results, one per cell, in any order.</param>
    /// <param name="attacks">The results of the tactics that searches found, or null for none.</param>
    public static Frontier Compute(
        Campaign campaign, CellGrid grid, IEnumerable<CellResult> results, IEnumerable<AttackCaseResult>? attacks = null)
    {
        var frontier = Recommend(campaign, grid, results, attacks);
        var cells = frontier.Cells;
        var objectives = frontier.Objectives;
        if (frontier.Recommendation is null)
        {
            return frontier;
        }

        Direction[] directions = [.. objectives.Select(o => o.Direction)];
        double[][] values = [.. cells.Select(c => c.Objectives.Select(o => o.Value).ToArray())];
        double[][] errors = [.. cells.Select(c => Difference.GetEffectiveErrors(c.Objectives, objectives))];
        var kept = UncertainDominance.FindNonDominated(
            values, errors, directions, (a, b, o) => Difference.Compute(cells[a], cells[b], objectives, o).Error);
        double[] EstimateMembership()
        {
            double GetHalfMargin(double value, int index) =>
                Difference.GetHalfMargin(value, objectives[index].UpperBound);
            double[][] indifference = [.. values.Select(row => row.Select(GetHalfMargin).ToArray())];
            return FrontierProbability.Compute(
                [.. cells.Select(c => c.Objectives)], directions, MembershipDraws, campaign.Seed,
                [.. cells.Select(c => c.Residuals)], indifference);
        }

        List<EvaluatedCell> swept = [.. cells.Where(c => c.IsSwept)];
        return frontier with
        {
            IsOnFrontier = kept,
            MembershipProbability = cells.Count <= MaxMembershipCells
                ? EstimateMembership()
                : [.. kept.Select(k => k ? 1.0 : 0.0)],
            Effects = [.. objectives.Select((_, o) => ComputeSensitivity(swept, grid, o))],
        };
    }

    /// <summary>Computes only the recommendation, without frontier membership or sensitivities.</summary>
    public static Frontier Recommend(
        Campaign campaign, CellGrid grid, IEnumerable<CellResult> results, IEnumerable<AttackCaseResult>? attacks = null)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(grid);
        var sorted = results.OrderBy(r => r.Cell).ToList();
        var evaluated = sorted.Where(r => r.Error is null).Select(r => EvaluateCell(campaign, grid, r));
        var cells = AttackConstraints.Apply(campaign, evaluated, attacks ?? []).ToList();
        return Recommend(campaign, grid, cells) with { Failed = [.. sorted.Where(r => r.Error is not null)] };
    }

    /// <summary>
    /// Returns the configuration that reports describe: the recommended one, otherwise the current one, otherwise the
    /// first cell with the best verdict. Returns null if no cell has a result.
    /// </summary>
    /// <param name="current">The cell of the current configuration, or null.</param>
    public EvaluatedCell? FindReported(long? current) =>
        Recommendation?.Cell ?? Cells.FirstOrDefault(cell => cell.Index == current) ?? Cells.MinBy(Rank);

    /// <summary>Returns a number that is smaller for a cell with a better verdict.</summary>
    internal static int Rank(EvaluatedCell cell) => cell switch
    {
        { Passes: true, IsTested: true } => 0,
        { Passes: true } => 1,
        { Verdict: Verdict.Undecided } => 2,
        _ => 3,
    };

    /// <summary>Computes the recommendation among evaluated cells, which are given in cell order.</summary>
    internal static Frontier Recommend(Campaign campaign, CellGrid grid, List<EvaluatedCell> cells)
    {
        cells = campaign.StressCases.IsUserDefined ? cells : [.. EvaluatedCell.RemoveIneffectiveCases(cells)];
        var objectives = campaign.Objectives.Select(o => new Objective(
            o.Axis, $"{campaign.Measures[o.Measure].Name}.{o.Statistic}",
            o.Maximise ? Direction.Maximise : Direction.Minimise)
        {
            Label = MeasureLabels.Get(campaign, o.Measure, o.Statistic),
            UpperBound = campaign.GetUpperBound(o.Measure, o.Statistic),
        }).ToList();
        var recommendation = cells.Count == 0 || objectives.Count == 0
            ? null
            : ChooseCell(campaign, grid, cells, objectives);
        return new Frontier(objectives, cells, new bool[cells.Count], new double[cells.Count], recommendation, [], []);
    }

    private static Recommendation ChooseCell(
        Campaign campaign, CellGrid grid, List<EvaluatedCell> cells, List<Objective> objectives)
    {
        var currentSettings = campaign.Current is { } current ? grid.Settings(current) : null;
        return Recommendation.Create(
            cells, [.. grid.Axes.Select(a => a.Name)], objectives, currentSettings,
            [.. grid.Axes.Select(a => a.Unit is not null)]);
    }

    /// <summary>Evaluates a cell's result against the objectives and limits of the campaign.</summary>
    public static EvaluatedCell EvaluateCell(Campaign campaign, CellGrid grid, CellResult result)
    {
        Estimate[] criteria = [.. campaign.CriterionStatistics()
            .Select(criterion => result.At(criterion.Measure, criterion.Statistic, campaign.Statistics.Count))];
        var cases = new List<StressCaseResult>();
        foreach (var (index, estimates) in result.StressCases.Index().Where(stressCase => stressCase.Item.Length > 0))
        {
            var limits = StressCaseVerdict.Evaluate(campaign, estimates);
            cases.Add(new StressCaseResult(
                campaign.StressCases.All[index].Name, estimates[..campaign.Objectives.Count], limits,
                StressCaseVerdict.Passes(campaign.StressCases, limits)));
        }

        var objectives = criteria[..campaign.Objectives.Count];
        var isUserDefined = campaign.StressCases.IsUserDefined;
        return new EvaluatedCell(
            result.Cell, grid.Settings(result.Cell), objectives, StressCaseVerdict.Evaluate(campaign, criteria))
        {
            Name = campaign.GetCellName(result.Cell),
            IsSwept = result.Cell < grid.SweptCount,
            StressCases = cases,
            InfeasibleAttacks = AttackFeasibility.FindInfeasible(campaign, result),
            Residuals = [.. result.Residuals.Take(objectives.Length)],
            PassesRequiredCases = !isUserDefined || cases.Count(c => !c.IsAccepted) <= campaign.StressCases.MaxFailures,
            Means = isUserDefined
                ? [.. objectives.Select((o, j) => Mean([o, .. cases.Select(c => c.Objectives[j])]))]
                : objectives,
            MeanResiduals = [.. result.Residuals.Skip(isUserDefined ? criteria.Length : 0).Take(objectives.Length)],
            FailsRequiredCases = isUserDefined
                && cases.Count(c => c.Limits.Any(l => l.Verdict == Verdict.Fail)) > campaign.StressCases.MaxFailures,
        };
    }

    /// <summary>
    /// Averages estimates over cases. The cases share random numbers, so the mean of their standard errors is used as
    /// an upper bound.
    /// </summary>
    private static Estimate Mean(Estimate[] cases)
    {
        double Average(Func<Estimate, double> select) =>
            cases.Aggregate(0.0, (sum, e) => sum + select(e)) / cases.Length;
        return new Estimate(
            Average(e => e.Value), Average(e => e.Low), Average(e => e.High), Average(e => e.StandardError),
            cases.Min(e => e.Paths));
    }

    /// <summary>
    /// Computes the sensitivity of an objective over the swept cells. Extra cells such as presets are excluded, because
    /// they would overweight some levels.
    /// </summary>
    private static SensitivityAnalysis? ComputeSensitivity(List<EvaluatedCell> cells, CellGrid grid, int objective)
    {
        var swept = grid.SweptAxes;
        double[] values = [.. cells.Select(c => c.Objectives[objective].Value)];
        if (values.Length == 0 || !values.All(double.IsFinite) || grid.SweptCount < grid.DesignCount)
        {
            return null;
        }

        var effect = SensitivityAnalysis.Compute(
            [.. cells.Select(c => c.Settings[..swept.Count])], values, [.. swept.Select(a => a.Name)]);
        if (grid.Design != Design.Saltelli)
        {
            return effect;
        }

        var byCell = Enumerable.Repeat(double.NaN, (int)grid.SweptCount).ToArray();
        cells.ForEach(c => byCell[c.Index] = c.Objectives[objective].Value);
        var indices = SobolIndices.Compute(byCell, swept.Count);
        if (indices.Count == 0)
        {
            return effect;
        }

        var axes = effect.Axes.Zip(indices, (axis, sobol) =>
            axis with { Share = sobol.First.Value, TotalShare = sobol.Total.Value, Indices = sobol });
        return effect with { Axes = [.. axes] };
    }
}
