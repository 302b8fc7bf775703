using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>
/// Simulates the reported cells again to obtain their time series, the effect of their liquidation feedback loops
/// (<see cref="FeedbackAttribution"/>), their cost breakdown, their service level (<see cref="ServiceCurve"/>) and
/// their losses without stress (<see cref="CalmLoss"/>).
/// </summary>
public static class DiagnosticReruns
{
    private const int MaxMeasures = 8;
    private const int MaxFeedbackCells = 3;

    /// <summary>The number of paths behind the time series and feedback loops, unless a run is exhaustive.</summary>
    private const int ShortPaths = 128;

    /// <summary>The largest number of paths. Only the first paths of a larger cell are simulated again.</summary>
    private const int MaxPaths = 4096;

    /// <summary>Returns the number of paths behind the time series and the feedback loops of a campaign.</summary>
    public static int GetPathCount(Campaign campaign) =>
        Math.Min(campaign.Paths, campaign.IsExhaustive ? MaxPaths : ShortPaths);

    /// <summary>
    /// Selects the cells for feedback attribution. In order of priority, they are the recommended cell, the current
    /// configuration, the first option and the cells next to the recommended one in the sweep.
    /// </summary>
    public static IReadOnlyList<long> SelectFeedbackCells(Campaign campaign, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        if (!FeedbackAttribution.HasFeedbackLoop(campaign))
        {
            return [];
        }

        var charted = SelectChartedCells(campaign, frontier);
        var current = frontier.Cells.Select(c => c.Index).Where(c => c == campaign.Current);
        var neighbours = frontier.Recommendation?.Steps.Select(step => step.Neighbour.Index) ?? [];
        var byPriority = charted.Take(1).Concat(current).Concat(charted).Concat(neighbours);
        return [.. byPriority.Distinct().Take(MaxFeedbackCells)];
    }

    /// <summary>
    /// Simulates the cells again. Cells selected for feedback attribution are simulated twice, with and without the
    /// price impact of forced sales. A result is left out if one of its simulations violates an invariant.
    /// </summary>
    /// <param name="campaign">The campaign, including the cells that the decision added.</param>
    /// <param name="frontier">The analysis of the campaign's results.</param>
    /// <param name="runner">The executor of the campaign's cases. It receives at most one batch.</param>
    public static DiagnosticResults Run(Campaign campaign, Frontier frontier, ICaseRunner runner)
    {
        var monitored = ServiceMonitor.AddTo(campaign);
        Rerun[] requests = [.. CreateRequests(campaign, monitored, frontier), .. RequestCalm(campaign, frontier)];
        runner.BeginStep(WorkMeter.Report);
        var simulated = CellPaths.Simulate([.. requests.Select(r => r.Case)], ScenarioPlan.DefaultBlockPaths, runner);
        Dictionary<long, CellPaths> GetPaths(Purpose purpose) => requests.Zip(simulated)
            .Where(run => run.First.Purpose == purpose && run.Second.Error is null)
            .ToDictionary(run => run.First.Cell, run => run.Second);

        var paths = GetPaths(Purpose.WithImpact);
        var withoutImpact = GetPaths(Purpose.WithoutImpact);
        var charted = SelectChartedCells(campaign, frontier).TakeWhile(paths.ContainsKey).ToArray();
        var measures = SelectMeasures(campaign);
        var series = charted.SelectMany(cell => CreateAllSeries(campaign, cell, measures, paths[cell]));
        var compared = SelectFeedbackCells(campaign, frontier).Intersect(paths.Keys).Intersect(withoutImpact.Keys);
        var feedback = compared.SelectMany(cell =>
            FeedbackAttribution.Compute(campaign, cell, paths[cell].FinalValues, withoutImpact[cell].FinalValues));
        ServiceCurve? curve = null;
        if (charted is [var recommended, ..] && ServiceCurve.IndexOfLevel(monitored) >= 0)
        {
            var levels = CreateSeries(campaign, recommended, ServiceMonitor.Name, paths[recommended].Values[^1]);
            curve = ServiceCurve.Create(monitored, levels, paths[recommended]);
        }

        var costs = CompareCosts(campaign, frontier, GetPaths(Purpose.Costs));
        var calm = GetPaths(Purpose.Calm);
        var hasAllCalm = calm.Count > 0 && calm.Count == requests.Count(request => request.Purpose == Purpose.Calm);
        return new DiagnosticResults([.. series], [.. feedback], costs, curve)
        {
            CalmLosses = hasAllCalm ? [.. calm.SelectMany(run => CalmLoss.Read(campaign, run.Key, run.Value))] : null,
        };
    }

    private static IEnumerable<Rerun> CreateRequests(Campaign campaign, Campaign monitored, Frontier frontier)
    {
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        Rerun Create(long cell, Purpose purpose, BlockRequest block)
        {
            // The cost breakdowns use all paths, so that their totals agree with the results.
            var paths = purpose == Purpose.Costs ? Math.Min(campaign.Paths, MaxPaths) : GetPathCount(campaign);
            return new Rerun(cell, purpose, new CaseRequest(grid.Settings(cell), paths) { Block = block });
        }

        var level = ServiceCurve.IndexOfLevel(monitored);
        var loops = new BlockRequest([.. FeedbackAttribution.GetMeasures(campaign)]);
        var charts = new BlockRequest([.. loops.Measures, .. ServiceCurve.GetMeasures(monitored)])
        {
            Series = level < 0 ? SelectMeasures(campaign) : [.. SelectMeasures(campaign), level],
            MonitorsService = true,
        };
        var charted = SelectChartedCells(campaign, frontier);
        var attributed = SelectFeedbackCells(campaign, frontier);
        var costed = CostBenefit.FindChanges(campaign, frontier).SelectMany(c => new[] { c.From, c.To }).Distinct();
        var withImpact = charted.Union(attributed)
            .Select(cell => Create(cell, Purpose.WithImpact, charted.Contains(cell) ? charts : loops));
        return withImpact
            .Concat(attributed.Select(cell => Create(cell, Purpose.WithoutImpact, loops with { OmitsFeedback = true })))
            .Concat(costed.Select(cell => Create(cell, Purpose.Costs, new(CostBenefit.GetMeasures(campaign)))));
    }

    private static IEnumerable<Rerun> RequestCalm(Campaign campaign, Frontier frontier)
    {
        var cells = CalmLoss.IsNeeded(campaign) ? frontier.FindAssessed(campaign) : [];
        var paths = Math.Min(campaign.Paths, MaxPaths);
        return cells.Select(
            cell => new Rerun(cell.Index, Purpose.Calm, CalmLoss.CreateRequest(campaign, cell.Settings, paths)));
    }

    private static CostBenefit[] CompareCosts(Campaign campaign, Frontier frontier, Dictionary<long, CellPaths> paths)
    {
        var changes = CostBenefit.FindChanges(campaign, frontier)
            .TakeWhile(change => paths.ContainsKey(change.From) && paths.ContainsKey(change.To));
        return [.. changes.Select(c => CostBenefit.Compute(campaign, c.From, c.To, cell => paths[cell].FinalValues))];
    }

    /// <summary>
    /// Returns the recommended cell and one to compare it with: the current configuration or the first option.
    /// </summary>
    private static long[] SelectChartedCells(Campaign campaign, Frontier frontier)
    {
        if (frontier.Recommendation is not { } choice)
        {
            return [];
        }

        var alternatives = frontier.Cells.Where(cell => cell.Index == campaign.Current)
            .Concat(choice.Options.Select(option => option.Cell))
            .Select(cell => cell.Index)
            .Where(index => index != choice.Cell.Index);
        return [choice.Cell.Index, .. alternatives.Take(1)];
    }

    /// <summary>Returns the measures to chart: those of the objectives and limits, then the market prices.</summary>
    private static int[] SelectMeasures(Campaign campaign)
    {
        var prices = Enumerable.Range(0, campaign.Measures.Count).Where(m =>
            campaign.Instances[campaign.Measures[m].Instance].Kind.Family == Family.Markets
                && campaign.Measures[m].Port.Name == WellKnownNames.Ports.Price);
        return [.. campaign.Objectives.Select(o => o.Measure)
            .Concat(campaign.Limits.Select(limit => limit.Measure))
            .Concat(prices)
            .Distinct().Take(MaxMeasures)];
    }

    /// <summary>
    /// Creates the series of a cell. A port that is NaN at some tick gets no series, which does not affect the results.
    /// </summary>
    private static IEnumerable<CellSeries> CreateAllSeries(
        Campaign campaign, long cell, int[] measures, CellPaths paths) =>
        Enumerable.Range(0, measures.Length).Where(m => !paths.Values[m].Any(v => v.Any(double.IsNaN)))
            .Select(m => CreateSeries(campaign, cell, campaign.Measures[measures[m]].Name, paths.Values[m]));

    private static CellSeries CreateSeries(Campaign campaign, long cell, string name, double[][] points) =>
        new(cell, name, CellPaths.GetSeconds(campaign.Grid), Quantiles(points));

    private static double[][] Quantiles(double[][] points)
    {
        var samples = points.Select(p => new Sample(p)).ToArray();
        return [.. CellSeries.Levels.Select(q => samples.Select(s => s.Quantile(q)).ToArray())];
    }

    private enum Purpose
    {
        WithImpact,
        WithoutImpact,
        Costs,
        Calm,
    }

    private sealed record Rerun(long Cell, Purpose Purpose, CaseRequest Case);
}
