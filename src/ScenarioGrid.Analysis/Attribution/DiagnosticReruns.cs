using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>
/// Simulates the reported cells again to obtain their time series, the effect of their liquidation feedback loops
/// (<see cref="FeedbackAttribution"/>), their cost breakdown and their service level (<see cref="ServiceCurve"/>).
/// </summary>
public static class DiagnosticReruns
{
    private const int MaxMeasures = 8;
    private const int MaxFeedbackCells = 3;

    /// <summary>The number of paths behind the time series and feedback loops, unless a run is exhaustive.</summary>
    private const int ShortPaths = 128;

    /// <summary>Returns the number of paths behind the time series and the feedback loops of a campaign.</summary>
    public static int GetPathCount(Campaign campaign) =>
        Math.Min(campaign.Paths, campaign.IsExhaustive ? SeriesRecorder.MaxPaths : ShortPaths);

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
    /// price impact of forced sales.
    /// </summary>
    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="frontier">The analysis of the campaign's results.</param>
    /// <param name="feedbackCells">The cells selected for feedback attribution.</param>
    public static DiagnosticResults Run(ScenarioPlan plan, Frontier frontier, IReadOnlyList<long> feedbackCells)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(frontier);
        var monitored = new ScenarioPlan(ServiceCurve.AddMonitor(plan.Campaign), plan.BlockPaths);
        var serviceMeasure = ServiceCurve.IndexOfLevel(monitored.Campaign);
        var charted = SelectChartedCells(plan.Campaign, frontier);
        var measures = SelectMeasures(plan.Campaign);
        int[] recorded = serviceMeasure < 0 ? measures : [.. measures, serviceMeasure];
        var noImpact = new ScenarioPlan(plan.Campaign, plan.BlockPaths, withoutFeedback: true);
        int[] GetRecordedMeasures(long cell) => charted.Contains(cell) ? recorded : [];
        var paths = GetPathCount(plan.Campaign);
        CellPaths? Simulate((long Cell, bool HasImpact) run) => run.HasImpact
            ? SeriesRecorder.Record(monitored, run.Cell, GetRecordedMeasures(run.Cell), paths)
            : TryRecord(noImpact, run.Cell, paths);

        var cells = charted.Union(feedbackCells);
        var requests = cells.Select(cell => (cell, true)).Concat(feedbackCells.Select(cell => (cell, false))).ToList();
        var runs = requests.AsParallel().Select(run => KeyValuePair.Create(run, Simulate(run))).ToDictionary();
        CellPaths GetPaths(long cell) => runs[(cell, true)]!;

        var series = charted.SelectMany(cell => CreateAllSeries(plan, cell, measures, GetPaths(cell)));
        var feedback = feedbackCells.SelectMany(cell => runs[(cell, false)] is { } withoutImpact
            ? FeedbackAttribution.Compute(plan.Campaign, cell, GetPaths(cell).FinalValues, withoutImpact.FinalValues)
            : []);
        ServiceCurve? curve = null;
        if (charted is [var recommended, ..] && serviceMeasure >= 0)
        {
            var levels = CreateSeries(plan, recommended, ServiceCurve.Name, GetPaths(recommended), measures.Length);
            curve = ServiceCurve.Create(monitored.Campaign, levels, GetPaths(recommended));
        }

        return new DiagnosticResults([.. series], [.. feedback], CompareCosts(plan, frontier), curve);
    }

    /// <summary>Computes the cost breakdowns from all paths, so that their totals agree with the results.</summary>
    private static CostBenefit[] CompareCosts(ScenarioPlan plan, Frontier frontier)
    {
        var changes = CostBenefit.FindChanges(plan.Campaign, frontier);
        var values = changes.SelectMany(change => new[] { change.From, change.To }).Distinct().AsParallel()
            .Select(cell => KeyValuePair.Create(cell, SeriesRecorder.Record(plan, cell, []).FinalValues))
            .ToDictionary();
        return [.. changes.Select(c => CostBenefit.Compute(plan.Campaign, c.From, c.To, cell => values[cell]))];
    }

    /// <summary>Simulates a cell, or returns null if the simulation violates an invariant.</summary>
    private static CellPaths? TryRecord(ScenarioPlan plan, long cell, int paths)
    {
        try
        {
            return SeriesRecorder.Record(plan, cell, [], paths);
        }
        catch (ScenarioFaultException)
        {
            return null;
        }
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
        ScenarioPlan plan, long cell, int[] measures, CellPaths paths) =>
        Enumerable.Range(0, measures.Length).Where(m => !paths.Values[m].Any(v => v.Any(double.IsNaN)))
            .Select(m => CreateSeries(plan, cell, plan.Campaign.Measures[measures[m]].Name, paths, m));

    private static CellSeries CreateSeries(ScenarioPlan plan, long cell, string name, CellPaths paths, int measure)
    {
        double[] seconds = [.. paths.Ticks.Select(tick => plan.Campaign.Grid[tick].End)];
        return new CellSeries(cell, name, seconds, Quantiles(paths.Values[measure]));
    }

    private static double[][] Quantiles(double[][] points)
    {
        var samples = points.Select(p => new Sample(p)).ToArray();
        return [.. CellSeries.Levels.Select(q => samples.Select(s => s.Quantile(q)).ToArray())];
    }
}
