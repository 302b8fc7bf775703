using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>Whether the change from today's settings pays, by cause, and what each part of it brings alone.</summary>
internal static class LedgerSections
{
    /// <summary>Years and interest by which a change that is paid for once is judged (own choice).</summary>
    private const int Years = 5;
    private const double Interest = 0.1;
    private const double LongRun = 0.9;

    public static void Ledger(ReportData data, ChartSet charts, Html html)
    {
        if (data.Outcome.Ledgers.Count == 0)
        {
            return;
        }

        var all = data.Outcome.Ledgers[0];
        var alone = data.Outcome.Ledgers.Skip(1).ToList();

        html.Section("ledger", "Cost and benefit", () =>
        {
            html.Add($"<p>{Sentence(data, all)}</p>");
            const string Sure = "95 % confidence interval";
            html.Table([$"cost in {Horizon(data)}, on average", "today", data.ChoiceName, "difference", Sure],
                all.Lines.Select(l => new Row([Prose.Capitalise(l.Cause), Money(l.From), Money(l.To),
                    Signed(l.More.Value), Interval(l.More)])), 1, 2, 3, 4);
            if (alone.Count > 0)
            {
                html.Add($"<h4>Each change alone, everything else as today</h4>");
                html.Table(["change", "net benefit", Sure], alone.Select(l => new Row(
                [
                    ExecutiveSummary.Differences(data, data.Cell(l.To)!, data.Cell(l.From)!),
                    Signed(l.NetBenefit.Value), Interval(l.NetBenefit),
                ])), 1, 2);
            }
        });
    }

    /// <summary>"Against today's settings it costs 188k USD more in 90 days on average and avoids 17.5M USD: it pays
    /// even where such losses are 90 times rarer."</summary>
    internal static string Sentence(ReportData data, CostBenefit change)
    {
        var net = change.NetBenefit;
        var dearer = change.Dearer;
        var cheaper = change.Cheaper;
        var isSure = net.Low > 0 || net.High < 0;
        var told =
            $"Against today's settings it costs {QuantityFormatter.Text(dearer, Usd.Info)} more in {Horizon(data)} on "
            + $"average and avoids {QuantityFormatter.Text(cheaper, Usd.Info)}"
            + (isSure ? "" : ", which may be chance");
        var rarer = dearer > 0 && cheaper > 2 * dearer ? ": it pays even where such losses are "
            + $"{QuantityFormat.Number(QuantityFormat.Rounded(cheaper / dearer, 2))} times rarer" : "";
        var years = data.Campaign.Ticks * data.Campaign.TickSeconds / Tick.SecondsPerYear;
        var once = PresentValue.Compute(Interest, Enumerable.Repeat(net.Value / years, Years));

        // A crisis of some days does not come every week: only a run as long as a year says what a year brings.
        return $"{told}{rarer}." + (isSure && net.Value > 0 && years >= LongRun
            ? $" Who pays for it once may pay up to {QuantityFormatter.Text(once, Usd.Info)}: so much are {Years} such years "
                + $"worth at {QuantityFormatter.Text(Interest, Fraction.Info)}." : "");
    }

    private static string Horizon(ReportData data) =>
        QuantityFormatter.Time(data.Campaign.Ticks * data.Campaign.TickSeconds);

    private static string Money(double value) => DisplayUnit.Text(value, Usd.Info);

    private static string Signed(double value) => (value < 0 ? "\u2212" : "+") + Money(Math.Abs(value));

    private static string Interval(Estimate estimate) => $"{Signed(estimate.Low)} to {Signed(estimate.High)}";
}
