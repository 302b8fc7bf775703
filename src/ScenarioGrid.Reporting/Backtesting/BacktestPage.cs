using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Html.Sections;

namespace ScenarioGrid.Reporting.Backtesting;

/// <summary>A backtest as one self-contained HTML file.</summary>
public sealed class BacktestPage : HtmlDocument
{
    private const string Definitions = "Coverage counts the events whose actual amount is within the 5-95 % range. "
        + "Ratio is the predicted amount divided by the actual one. CRPS is the continuous ranked probability score. "
        + "Skill is 1 minus the CRPS divided by that of the baseline, which applies the liquidated shares of the other "
        + "events to an event's debt. Leave-one-out fits the share of responsive borrowers to the other events.";

    /// <param name="summary">The forecasts and scores.</param>
    /// <param name="warnings">The warnings about the campaign and the events.</param>
    public BacktestPage(BacktestSummary summary, IEnumerable<Diagnostic> warnings)
    {
        ArgumentNullException.ThrowIfNull(summary);
        List<ReportSection> sections =
        [
            new("warnings", "Warnings") { Sentences = [.. warnings.Select(warning => warning.ToString())] },
        ];
        var campaigns = summary.BadDebt.Select(score => score.Replay.Campaign).ToList();
        if (summary.Liquidations is { } result)
        {
            var text = new BacktestText(result);
            sections.Insert(0, new("scores", "Scores")
            {
                Sentences = text.Conclusion, Note = Definitions, Tables = [text.Scores],
            });
            sections.Add(
                new("events", "Events") { Charts = [BacktestChart.Create(result)], Tables = [text.Events] });
            campaigns.Add(result.Campaign);
        }

        if (summary.BadDebt.Count > 0)
        {
            var text = new BadDebtText(summary.BadDebt);
            sections.Insert(
                0, new("bad-debt", "Bad debt") { Sentences = text.Notes, Tables = text.Tables });
        }

        Sections = sections;
        Name = $"Backtest of {summary.Name}";
        var samples = campaigns.Select(
            campaign => FormattableString.Invariant($"{campaign.Paths:N0} paths per event, seed {campaign.Seed}"));
        Facts = string.Join(", or ", samples.Distinct());
    }
}
