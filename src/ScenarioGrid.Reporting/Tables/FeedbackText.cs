using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>Describes the liquidation feedback loops that have a material effect.</summary>
/// <remarks>
/// A loop is material if, at 95 % confidence, it adds liquidations or bad debt of more than 5 % of the amount that is
/// liquidated without price impact.
/// </remarks>
public static class FeedbackText
{
    /// <summary>The column headings of <see cref="GetRows"/>.</summary>
    public static IReadOnlyList<string> Headings { get; } =
    [
        "Configuration", "Forced sales of", "Additional liquidations per dollar", "Liquidated",
        "Without price impact", "Bad debt", "Without price impact",
    ];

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
