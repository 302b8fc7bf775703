using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Describes the liquidation feedback loops that have a material effect.</summary>
/// <remarks>
/// A loop is material if, at 95 % confidence, it adds liquidations or bad debt of more than 5 % of the amount that is
/// liquidated without price impact.
/// </remarks>
public static class FeedbackText
{
    /// <summary>The number of loops that are described in words. The table has all of them.</summary>
    private const int MaxSentences = 3;

    /// <summary>The column headings of <see cref="GetRows"/>.</summary>
    public static IReadOnlyList<string> Headings { get; } =
    [
        "Configuration", "Forced sales of", "Additional liquidations per dollar", "Liquidated",
        "Without price impact", "Bad debt", "Without price impact",
    ];

    /// <summary>
    /// Returns one sentence per instance with a material loop. The sentence describes the first cell in which the loop
    /// is material.
    /// </summary>
    public static IEnumerable<string> GetSentences(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        return data.Outcome.Feedback.Where(loop => loop.IsMaterial).DistinctBy(loop => loop.Instance)
            .OrderByDescending(loop => loop.BadDebt.WithImpact - loop.BadDebt.WithoutImpact).Take(MaxSentences)
            .Select(loop => Describe(data, loop));
    }

    /// <summary>
    /// Returns a table row for each instance with a material loop, in every cell for which the loop was measured.
    /// </summary>
    public static IEnumerable<(long Cell, IReadOnlyList<string> Texts)> GetRows(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        var instances = data.Outcome.Feedback.Where(loop => loop.IsMaterial).Select(loop => loop.Instance).ToHashSet();
        return data.Outcome.Feedback.Where(loop => instances.Contains(loop.Instance))
            .Select(loop => (loop.Cell, FormatRow(data, loop)));
    }

    private static IReadOnlyList<string> FormatRow(ReportData data, FeedbackAttribution loop) =>
    [
        $"{NameCell(data, loop.Cell)}: {ListSettings(data, loop.Cell)}",
        loop.Instance,
        FormatGain(loop),
        Figures.FormatDollars(loop.Liquidated.WithImpact),
        Figures.FormatDollars(loop.Liquidated.WithoutImpact),
        Figures.FormatDollars(loop.BadDebt.WithImpact),
        Figures.FormatDollars(loop.BadDebt.WithoutImpact),
    ];

    private static string Describe(ReportData data, FeedbackAttribution loop)
    {
        var reported = data.Reported!;
        var context = loop.Cell switch
        {
            var cell when cell == reported.Index => "",
            var cell when cell == data.Campaign.Current => "in the current configuration, ",
            var cell => $"{ConfigurationText.DescribeCell(data, data.FindCell(cell)!, reported)}, ",
        };
        var subject = Prose.Capitalise($"{context}forced sales of {loop.Instance}");
        var badDebt = $"Average bad debt is {Figures.FormatDollars(loop.BadDebt.WithImpact)} with price impact and "
            + $"{Figures.FormatDollars(loop.BadDebt.WithoutImpact)} without.";
        if (!loop.AddsLiquidations)
        {
            return $"{subject} lower their own sale price. {badDebt}";
        }

        var amplification = double.IsFinite(loop.Gain)
            ? $"each dollar liquidated without price impact leads to {FormatGain(loop)} more"
            : "without price impact, nothing would be liquidated";
        return $"{subject} cause further liquidations: {amplification}. "
            + (loop.BadDebt.WithImpact > loop.BadDebt.WithoutImpact ? badDebt : "Bad debt does not rise as a result.");
    }

    private static string ListSettings(ReportData data, long cell)
    {
        var settings = data.Axes.Zip(data.Outcome.Grid.Settings(cell), (axis, value) =>
            $"{SettingLabels.ToLowerCase(axis.Label)} {ConfigurationText.FormatValue(axis, value)}");
        return data.Axes.Count == 0 ? "the scenario's settings" : string.Join(", ", settings);
    }

    private static string NameCell(ReportData data, long cell) => data.Recommendation?.Cell.Index == cell
        ? data.GetStanding(cell)
        : data.Campaign.GetCellName(cell) ?? "for comparison";

    private static string FormatGain(FeedbackAttribution loop) =>
        Figures.Format(Math.Round(loop.Gain, 2), Number.Info);
}
