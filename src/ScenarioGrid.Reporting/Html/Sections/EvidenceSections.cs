using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The six sections of the report that follow its summary.</summary>
internal sealed class EvidenceSections(ReportData data, SummaryScreen screen, PlottedSweep? sweep)
{
    private const int MaxErrors = 50;

    /// <summary>The number of swept parameters that the pictures of the first screen can show together.</summary>
    private const int MaxPicturedParameters = 2;

    private readonly EvidenceBlocks _evidence = new(data);

    public ReportSection[] Create() =>
    [
        CreateConfigurations(),
        new("exposure", "Exposure") { Blocks = _evidence.Exposure(screen.Summary) },
        CreateOverTime(),
        CreateChecks(),
        new InputsSection(data).Create(),
        CreateReproduce(),
    ];

    private TextTable CreateServiceTable(ServiceCurve curve)
    {
        string[] CreateRow(string name, ServiceLoss loss) =>
        [
            name,
            Figures.Format(loss.LowestLevel, Fraction.Info, curve.FullService),
            double.IsFinite(loss.DegradedSeconds) ? Figures.Format(loss.DegradedSeconds, Second.Info) : "never ends",
            double.IsFinite(loss.RecoverySeconds) ? Figures.Format(loss.RecoverySeconds, Second.Info) : "not recovered",
        ];

        var full = Figures.FormatExact(curve.FullService, Fraction.Info);
        var title = ServiceText.GetTitle(data.Campaign);
        return new TextTable(
            curve.WeakestInstance is { } weakest ? $"{title}, which is lowest in {weakest}" : title,
            ["Path", "Lowest service level", $"Time below {full}", "Recovery time"],
            [CreateRow("Median", curve.Median), CreateRow("95th percentile", curve.Tail)]);
    }

    private ReportSection CreateConfigurations()
    {
        Chart?[] charts = sweep is not null && data.Outcome.Grid.SweptAxes.Count > MaxPicturedParameters
            ? [ParallelChart.Create(sweep), SensitivityChart.Create(data)]
            : [];
        var summary = screen.Summary;
        var notes = screen.Grid
            .Select(row => new TextNote(row.Label, string.Join(" · ", row.Items.Select(i => i.Text))));
        var grid = new TextBlock("whole-grid", "The whole grid", [], [.. notes]);
        TextBlock[] results =
            [grid, SummaryTables.Limits(screen), SummaryTables.Cases(summary), SummaryTables.Configurations(summary)];
        return new ReportSection("configurations", "Configurations")
        {
            Note = data.IsShortlist
                ? "The command 'scenariogrid export' writes every configuration."
                : "The files report.json and cells.csv contain every configuration.",
            Charts = [.. charts.Prepend(GridChart.Create(summary)).OfType<Chart>()],
            Blocks = [.. results, .. _evidence.Specification(), CostTables.Create(data)],
        };
    }

    private ReportSection CreateOverTime()
    {
        var cells = data.Outcome.Series.Select(series => series.Cell).Distinct();
        string Name(long cell) =>
            sweep?.FindRole(cell) ?? Figures.WithDollarSign(data.FormatSettings(data.Outcome.Grid.Settings(cell)));

        var charts = cells.Select(cell => FanChart.Create(data, cell, Name(cell))).Append(FanChart.CreateService(data));
        return new ReportSection("over-time", "Over time")
        {
            Charts = [.. charts.OfType<Chart>()],
            Tables = data.Outcome.Service is { } service ? [CreateServiceTable(service)] : [],
        };
    }

    private ReportSection CreateChecks()
    {
        var failed = data.Frontier.Failed;
        var rows = failed.Take(MaxErrors).Select(result =>
            new[] { $"{result.Cell}", data.FormatSettings(data.Outcome.Grid.Settings(result.Cell)), result.Error! });
        var title = $"Errors ({rows.Count()} of {data.Assessment.Counts.Errors})";
        var errors = new TextTable(title, ["Configuration", "Values", "Error"], rows, textColumns: 3);
        var timeStep = new TextBlock(
            "time-step", "Time step, on a separate sample",
            [.. TimeStepText.GetTables(data.Campaign, data.Assessment)], []);
        return new ReportSection("checks", "Checks")
        {
            Tables = [errors],
            Blocks = [SummaryTables.Findings(screen.Summary), .. _evidence.Checks(), timeStep],
        };
    }

    private ReportSection CreateReproduce()
    {
        var run = screen.Summary.Provenance;
        TextNote[] identity =
            [new("Input hash", run.InputHash), new("Result hash", run.ResultHash), new("Machine", run.Machine)];
        var file = new TextNote("campaign.yaml", "") { Command = data.Campaign.Text };
        return new ReportSection("reproduce", "Reproduce")
        {
            Note = "Intervals cover sampling error, but not errors of the model. "
                + "The same input, seed and engine give the same results on any machine and with any number of silos.",
            Blocks = [_evidence.Reproduce() with { Title = "Method" }],
            Details = [new TextBlock("campaign", "Campaign file and full hashes", [], [.. identity, file])],
        };
    }
}
