using Microsoft.AspNetCore.Components;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.DecisionCharts;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.MemoParts;

/// <summary>The decision memo and its chart, which form the top of the report.</summary>
public sealed class MemoView
{
    internal MemoView(ReportData data)
    {
        Memo = DecisionMemo.Create(data);
        ErrorCount = data.Frontier.Failed.Count;
        var (svg, error) = DecisionChart.TryDraw(() => SvgWriter.Write(DecisionChart.Create(data)));
        Chart = new MarkupString(svg ?? "");
        ChartError = error;
    }

    public DecisionMemo Memo { get; }

    public string Headline => $"{Memo.Label}: {Memo.Title}";

    /// <summary>The CSS classes of the verdict.</summary>
    public string Style => Memo.Status switch
    {
        RunStatus.Pass => "verdict pass",
        RunStatus.Fail => "verdict fail",
        _ => "verdict",
    };

    /// <summary>The number of configurations that ended with an error.</summary>
    public int ErrorCount { get; }

    /// <summary>The content of chart.svg, in which all text is already escaped.</summary>
    public MarkupString Chart { get; }

    /// <summary>The reason why there is no chart, or null.</summary>
    public string? ChartError { get; }

    /// <summary>True if the chart is on the first screen, because that has neither a map nor attack routes.</summary>
    public bool LeadsWithChart => Memo.Screen is { Map: null, LeadsWithRoutes: false };

    /// <summary>The largest attack routes.</summary>
    public MemoTable LeadingRoutes => Memo.Routes.Tables[0] with { Rows = [.. Memo.Routes.Tables[0].Rows.Take(4)] };

    public IEnumerable<LinkView> Menu => (Memo.IsPost ? Memo.BlocksBeforeChart : []).Concat(Memo.BlocksAfterChart)
        .Select(block => new LinkView(block.Title, $"#{GetId(block)}")).Prepend(new LinkView("Verdict", "#verdict"));

    /// <summary>Returns the CSS classes of a value.</summary>
    public static string GetStyle(MemoValue value) =>
        value.Verdict?.ToString().ToLowerInvariant() + (value.IsTested ? " tested" : "");

    /// <summary>Formats a position from 0 to 1 as a percentage for SVG.</summary>
    public static string FormatPosition(double position) => FormattableString.Invariant($"{100 * position:0.#}%");

    /// <summary>Returns the element id of a block, which differs from those of the appendix.</summary>
    public static string GetId(MemoBlock block) => $"memo-{block.Id}";
}
