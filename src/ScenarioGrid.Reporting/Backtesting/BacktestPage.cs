using System.Text;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Html.Sections;

namespace ScenarioGrid.Reporting.Backtesting;

/// <summary>A backtest as one self-contained HTML file with a chart.</summary>
public sealed class BacktestPage : IDocumentView
{
    private const string Definitions = "Coverage counts the events whose actual amount is within the 5-95 % range. "
        + "Ratio is the predicted amount divided by the actual one. CRPS is the continuous ranked probability score. "
        + "Skill is 1 minus the CRPS divided by that of the baseline, which applies the liquidated shares of the other "
        + "events to an event's debt. Leave-one-out fits the share of responsive borrowers to the other events.";

    /// <param name="result">The forecasts and scores.</param>
    /// <param name="warnings">The warnings about the campaign and the events.</param>
    public BacktestPage(BacktestResult result, IEnumerable<Diagnostic> warnings)
    {
        ArgumentNullException.ThrowIfNull(result);
        var text = new BacktestText(result);
        var chart = BacktestChart.Create(result);
        FiguresView[] sections =
        [
            new("scores", "Scores", "Scores")
            {
                Sentences = text.Conclusion, Note = Definitions, Tables = [text.Scores],
            },
            new("warnings", "Warnings", "Warnings") { Sentences = [.. warnings.Select(warning => warning.ToString())] },
            new("events", "Events", "Events") { Chart = chart, Tables = [text.Events] },
        ];
        Sections = Array.FindAll(sections, section => section.HasContent);
        Charts = new ChartSet(new ChartData([], [], [], null), [], [chart]);
        Name = $"Backtest of {result.Campaign.Name}";
        Facts = FormattableString.Invariant($"{result.Campaign.Paths:N0} paths per event, seed {result.Campaign.Seed}");
    }

    public string Name { get; }

    public string Description => "";

    public string Facts { get; }

    public required string EngineVersion { get; init; }

    public ChartSet Charts { get; }

    public IReadOnlyList<SectionView> Sections { get; }

    /// <summary>Writes the HTML.</summary>
    public void Write(Stream to) =>
        to.Write(Encoding.UTF8.GetBytes(ComponentRenderer.Render<ReportDocument, IDocumentView>(this)));
}
