using Microsoft.AspNetCore.Components;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The selection of the rows and pictures that fit the first screen of the report.</summary>
public sealed class SummaryView
{
    internal const int MaxStresses = 5;

    private const int MaxObjectives = 2;
    private const int MaxLimitsBesideThreePictures = 4;
    private const int MaxLossesBesideThreePictures = 8;
    private const int MaxHeadlineLength = 108;
    private const int MaxListedCases = 8;
    private const int MaxLinesAboveTheft = 8;

    /// <summary>The characters that the rows of findings share. Each row shows at least one finding.</summary>
    private const int FindingsLength = 280;

    /// <summary>The number of losing instances from which their picture precedes the configurations.</summary>
    private const int WideSpread = 3;

    internal SummaryView(ReportData data, SummaryScreen screen, PlottedSweep? sweep)
    {
        Screen = screen;
        Question = data.Campaign.Description.Trim();

        // Another statistic of a limited measure is left out, unless it guided the choice.
        var limits = screen.Summary.Limits;
        var isChosen = screen.Summary.Reported?.Role == CellRole.Recommended;
        bool IsNeeded(Metric metric) => metric.Limit is not null || (isChosen && metric.IsHigherBetter is not null)
            || limits.All(limit => limit.ShortLabel != metric.ShortLabel);
        var needed = screen.Rows.Where(row => IsNeeded(row.Metric)).ToLookup(row => row.Metric.Limit is not null);
        Rows = [.. needed[true], .. needed[false].Take(MaxObjectives)];
        OmittedRows = screen.Rows.Count - Rows.Count;
        if (sweep is not null)
        {
            var spread = SpreadChart.Create(sweep, data.Plan.WiringVariants.ResolveSlots(sweep.Reported.Settings));
            var thefts = ComparedTheft.List(screen.Summary);
            if (thefts is [var largest, ..])
            {
                var flow = TheftCharts.CreateFlow(screen.Summary, largest);
                Chart?[] charts = [flow ?? spread, TheftCharts.CreateVictims(screen.Summary, largest)];
                TheftPictures = [.. charts.Select(Show).OfType<RenderFragment>()];
                spread = null;
            }

            // A stress map or a long list of losses needs half of the width.
            var hasMap = IsSingle(sweep) && data.Outcome.Map is not null;
            var hasManyLosses = spread is not null && CountLosers(sweep) > MaxLossesBesideThreePictures;
            var count = hasMap || hasManyLosses || limits.Count > MaxLimitsBesideThreePictures ? 2 : 3;
            var smallerThefts = thefts.Skip(1).Select(theft => Show(TheftCharts.CreateVictims(screen.Summary, theft)));
            var pictures = ListPictures(data, sweep, Show(spread), count).Concat(smallerThefts)
                .OfType<RenderFragment>().ToList();
            Pictures = [.. pictures.Take(count)];
            FurtherPictures = [.. pictures.Skip(count)];
        }
    }

    public SummaryScreen Screen { get; }

    public IReadOnlyList<LabelledRow> Scenario =>
        Screen.Scenario.Count > MaxListedCases ? Screen.BriefScenario : Screen.Scenario;

    /// <summary>The description of the campaign, in its author's words. It may be empty.</summary>
    public string Question { get; }

    /// <summary>Every limit, and the first objectives.</summary>
    public IReadOnlyList<MetricRow> Rows { get; }

    /// <summary>The number of further objectives, which only the section of the configurations has.</summary>
    public int OmittedRows { get; }

    /// <summary>The flow and the victims of the largest theft. They precede the other pictures.</summary>
    public IReadOnlyList<RenderFragment> TheftPictures { get; } = [];

    public IReadOnlyList<RenderFragment> Pictures { get; } = [];

    /// <summary>The pictures below the first screen.</summary>
    public IReadOnlyList<RenderFragment> FurtherPictures { get; } = [];

    /// <summary>True if what is still at risk stays on the first screen below the pictures of a theft.</summary>
    public bool ShowsTheftFirst => Rows.Count + Scenario.Count
        + Screen.Summary.Findings.Count(finding => finding.Topic < FindingTopic.StillAtRisk) <= MaxLinesAboveTheft;

    public bool HasLongHeadline => Screen.Title.Length > MaxHeadlineLength;

    /// <summary>The words before the values, or null if the values are the advice or the proposal.</summary>
    public string? Lead => Screen switch
    {
        { Headline: [] } => Screen.Summary.Campaign,
        { Summary.Reported.Role: CellRole.Recommended or CellRole.Proposed } => null,
        { Summary.Reported.Role: CellRole.Closest } => "Closest to passing:",
        _ => $"{Screen.Action}:",
    };

    public int ReportedColumn => Screen.Summary.Columns.TakeWhile(column => column != Screen.Summary.Reported).Count();

    /// <summary>The rows of findings and checks, each with the number of items that it leaves out.</summary>
    public IEnumerable<(LabelledRow Row, int Omitted)> Findings
    {
        get
        {
            // Open questions and warnings are shown even if they exceed the room.
            string[] urgent = [Screen.Summary.GetLabel(FindingTopic.Open), ReadingText.GetLabel(FindingTopic.Warning)];
            int CountRequired(LabelledRow row) => urgent.Contains(row.Label) ? Math.Min(row.Items.Count, 3) : 1;
            var rows = Screen.Findings;
            var required = rows.SelectMany(row => row.Items.Take(CountRequired(row)));
            var room = FindingsLength - required.Sum(item => item.Text.Length);
            foreach (var row in rows)
            {
                var count = CountRequired(row);
                while (count < row.Items.Count && row.Items[count].Text.Length <= room)
                {
                    room -= row.Items[count].Text.Length;
                    count++;
                }

                yield return (row with { Items = [.. row.Items.Take(count)] }, row.Items.Count - count);
            }

            var isLarge = Screen.Summary.Counts.Total > SummaryTables.MaxConfigurations;
            foreach (var row in Screen.Grid.Take(isLarge ? 2 : 1).Prepend(Screen.Weakest).Where(r => r.Items.Count > 0))
            {
                yield return (row, 0);
            }

            if (isLarge && Screen.Summary is { Limits.Count: > 0, Grid: null })
            {
                yield return (SummaryTables.CountByStatus(Screen.Summary), 0);
            }

            if (Screen.Checks.Items.Count > 0)
            {
                yield return (Screen.Checks, 0);
            }
        }
    }

    /// <summary>Returns true if the run judges one given configuration instead of choosing among several.</summary>
    private static bool IsSingle(PlottedSweep sweep) =>
        sweep.Summary.Reported?.Role is CellRole.Proposed or CellRole.Scenario || sweep.All.Count == 1;

    private static int CountLosers(PlottedSweep sweep) =>
        sweep.Summary.Losses.DistinctBy(loss => loss.Instance).Count();

    /// <summary>Returns the pictures, most important first. Those that do not apply are null.</summary>
    private static IEnumerable<RenderFragment?> ListPictures(
        ReportData data, PlottedSweep sweep, RenderFragment? spread, int count)
    {
        var tradeOffs = new TradeOffCharts(sweep).Create().Select(Show).ToList();
        var byParameter =
            sweep is { Axes: [var axis, ..], Metrics.Count: > 0 } ? new ParameterChart(sweep, axis) : null;
        var limits = Show(byParameter?.Create());
        var grid = Show(GridView.FromConfigurations(sweep));
        var stresses = data.Outcome.Map is { } map
            ? ComponentRenderer.CreateFragment<MapSection, MapPanel>(new MapPanel(data.Campaign, map))
            : Show(GridView.FromCases(sweep));
        if (IsSingle(sweep))
        {
            var lead = limits ?? Show(FanChart.Create(data, sweep.Reported.Cell, "Over time"));
            return [lead, stresses, spread, .. tradeOffs, grid];
        }

        var charts = tradeOffs.Append(limits).ToList();
        if (tradeOffs.Count == 0 && sweep.Metrics.Skip(1).FirstOrDefault(m => m.Metric.Limit is null) is { } objective)
        {
            charts.Add(Show(byParameter?.Create(objective)));
        }

        if (byParameter is null && tradeOffs.Count == 0 && sweep.Metrics.Count > 0)
        {
            charts.Add(Show(ParallelChart.Create(sweep)));
        }

        var isWide = CountLosers(sweep) >= WideSpread;
        RenderFragment?[] overviews = isWide ? [spread, grid] : [grid, spread];
        return [.. charts.Take(count - 1), .. overviews, stresses, .. charts.Skip(count - 1)];
    }

    private static RenderFragment? Show(Chart? chart) =>
        chart is null ? null : ComponentRenderer.CreateFragment<ChartFigure, Chart>(chart);

    private static RenderFragment? Show(GridView? grid) =>
        grid is null ? null : ComponentRenderer.CreateFragment<GridPanel, GridView>(grid);
}
