using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>Runs the cells that a report speaks of again: for their paths over time, for what loops add to them, and
/// for how well the whole system serves.</summary>
public static class DiagnosticReruns
{
    private const int MeasuresMax = 8;
    private const int LoopedMax = 3;

    /// <summary>Cells whose loops are cut: the recommended one, and what it is compared with first: that of today, the
    /// first runner-up, neighbours.</summary>
    public static IReadOnlyList<long> Looped(Campaign campaign, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        return !FeedbackAttribution.IsIn(campaign) ? [] : [.. Charted(campaign, frontier).Take(1)
            .Concat(frontier.Cells.Select(c => c.Index).Where(c => c == campaign.Current))
            .Concat(Charted(campaign, frontier))
            .Concat(frontier.Recommendation?.Steps.Select(step => step.Neighbour.Index) ?? [])
            .Distinct().Take(LoopedMax)];
    }

    /// <summary>Runs the recommended cell and its first runner-up for fan charts, and some cells twice: as they are,
    /// and with forced sales that are filled but move no price.</summary>
    /// <param name="plan">The campaign.</param>
    /// <param name="frontier">What it came to.</param>
    /// <param name="looped">Cells whose loops are cut.</param>
    public static (IReadOnlyList<CellSeries> Series, IReadOnlyList<FeedbackAttribution> Loops,
        IReadOnlyList<CostBenefit> Ledgers,
        ServiceCurve? Service) Of(ScenarioPlan plan, Frontier frontier, IReadOnlyList<long> looped)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(frontier);
        var watched = new ScenarioPlan(ServiceCurve.AddMonitor(plan.Campaign), plan.BlockPaths);
        var service = ServiceCurve.IndexOfLevel(watched.Campaign);
        var charted = Charted(plan.Campaign, frontier);
        var measures = MeasuresOf(plan.Campaign);
        int[] recorded = service < 0 ? measures : [.. measures, service];
        var cut = new ScenarioPlan(plan.Campaign, plan.BlockPaths, withoutFeedback: true);
        var changes = CostBenefit.Changes(plan.Campaign, frontier);
        var runs = charted.Union(looped).Union(changes.SelectMany(c => new[] { c.From, c.To }))
            .Select(c => (Cell: c, IsCut: false))
            .Concat(looped.Select(c => (Cell: c, IsCut: true))).ToList().AsParallel()
            .Select(r => (Run: r, Paths: r.IsCut ? Cut(cut, r.Cell)
                : SeriesRecorder.Record(watched, r.Cell, charted.Contains(r.Cell) ? recorded : [])))
            .ToDictionary(r => r.Run, r => r.Paths);
        return (
            [.. charted.SelectMany(cell => Fans(plan, cell, measures, runs[(cell, false)]!))],
            [.. looped.Where(cell => runs[(cell, true)] is not null).SelectMany(cell =>
                FeedbackAttribution.Of(
                    plan.Campaign, cell, runs[(cell, false)]!.FinalValues, runs[(cell, true)]!.FinalValues))],
            [.. changes.Select(
                c => CostBenefit.Of(plan.Campaign, c.From, c.To, cell => runs[(cell, false)]!.FinalValues))],
            charted.Length == 0 || service < 0 ? null : ServiceCurve.Create(watched.Campaign,
                Fan(plan, charted[0], ServiceCurve.Name, runs[(charted[0], false)]!, measures.Length),
                runs[(charted[0], false)]!));
    }

    /// <summary>Runs a cell with its loops cut; null where it breaks as it never did whole.</summary>
    private static CellPaths? Cut(ScenarioPlan plan, long cell)
    {
        try
        {
            return SeriesRecorder.Record(plan, cell, []);
        }
        catch (ScenarioFaultException)
        {
            return null;
        }
    }

    /// <summary>The choice, and what it is compared with first: the settings of today, else the runner-up.</summary>
    private static long[] Charted(Campaign campaign, Frontier frontier) => frontier.Recommendation is { } choice
        ? [choice.Cell.Index, .. frontier.Cells.Where(c => c.Index == campaign.Current)
            .Concat(choice.RunnersUp.Select(r => r.Cell)).Select(c => c.Index)
            .Where(c => c != choice.Cell.Index).Take(1)] : [];

    /// <summary>Measures worth a chart: those that objectives and thresholds name, then market prices.</summary>
    private static int[] MeasuresOf(Campaign campaign)
    {
        var prices = Enumerable.Range(0, campaign.Measures.Count).Where(m =>
            campaign.Instances[campaign.Measures[m].Instance].Kind.Stage == Stage.Market
                && campaign.Measures[m].Port.Name == "price");
        return [.. campaign.Objectives.Select(o => o.Measure)
            .Concat(campaign.Limits.Select(t => t.Measure))
            .Concat(prices)
            .Distinct().Take(MeasuresMax)];
    }

    /// <summary>A port may be no number for a tick that no measure saw: it has no fan then, and the results
    /// stand.</summary>
    private static IEnumerable<CellSeries> Fans(ScenarioPlan plan, long cell, int[] measures, CellPaths paths) =>
        Enumerable.Range(0, measures.Length).Where(m => !paths.Values[m].Any(v => v.Any(double.IsNaN)))
            .Select(m => Fan(plan, cell, plan.Campaign.Measures[measures[m]].Name, paths, m));

    private static CellSeries Fan(ScenarioPlan plan, long cell, string name, CellPaths paths, int measure) => new(
        cell, name, [.. paths.Ticks.Select(t => (t + 1) * plan.Campaign.TickSeconds)],
        Quantiles(paths.Values[measure]));

    private static double[][] Quantiles(double[][] points)
    {
        var samples = points.Select(p => new Sample(p)).ToArray();
        return [.. CellSeries.Levels.Select(q => samples.Select(s => s.Quantile(q)).ToArray())];
    }
}
