using System.Globalization;
using ScenarioGrid.Frontiers;
using ScenarioGrid.Measures;

namespace ScenarioGrid.Reports;

/// <summary>A threshold as tables show it.</summary>
/// <param name="Text">As written.</param>
/// <param name="Value">Estimate in the cell judged.</param>
/// <param name="Interval">Its 95 % confidence interval.</param>
/// <param name="Verdict">Whether the bound holds.</param>
/// <param name="Passing">In how many cells it holds.</param>
public sealed record ThresholdLine(string Text, string Value, string Interval, Verdict Verdict, int Passing);

/// <summary>The first lines of every report: did it pass, and what is recommended.</summary>
public static class Verdicts
{
    /// <summary>True when the cell judged keeps every threshold; null when nothing can be judged or the paths are too
    /// few to tell.</summary>
    public static bool? Passed(ReportData data) =>
        data.Judged is null || data.Campaign.Thresholds.Count == 0 || data.Outcome.IsGrowing
            || data.Outcome.Doubtful > 0 ? null
        : data.Judged.Passes ? true
        : data.Verdict == Verdict.Undecided ? null : false;

    /// <summary>The verdict in a few words, with its sign.</summary>
    public static string Line(ReportData data)
    {
        var (count, cells) = (data.Campaign.Thresholds.Count, data.Cells.Count);
        if (data.Outcome.Doubtful > 0)
        {
            return $"? {Wording.Capital(Runs.RunLine.Doubt(data.Outcome.Doubtful))}.";
        }

        if (data.Judged is null)
        {
            return "\u2717 No cell has a result.";
        }

        if (count == 0)
        {
            return "\u25cb No thresholds are set, so nothing can fail.";
        }

        var passing = data.Cells.Count(c => c.Passes);
        var rule = Wording.All(count);
        if (data.Outcome.IsGrowing)
        {
            return Invariant($"Too early to say: {data.Outcome.Results.Count} of {data.Outcome.Grid.Count} cells have ")
                + Invariant($"a result, and {passing} of these keep {rule}.");
        }

        var undecided = data.Cells.Count(c => c.Verdict == Verdict.Undecided);
        var without = data.Judged.Thresholds.FirstOrDefault(t => !t.HasData);
        return data.Judged.Passes
            ? Invariant($"\u2713 Pass: {passing} of {cells} cells ")
                + $"{(passing == 1 ? "keeps" : "keep")} {rule}{Today(data)}."
            : undecided > 0 && without is not null
            ? $"? Undecided: no data for {without.Text}; what it measures happened on no path."
            : undecided > 0
            ? Invariant($"? Undecided: {undecided} of {cells} cells may keep {rule}, but not on the confidence bound;")
                + " more paths would tell."
            : Invariant($"\u2717 Fail: no cell of {cells} keeps {rule} on its confidence bound")
                + (data.Campaign.Worlds.IsAsked ? " in every world." : ".");
    }

    /// <summary>Whether the settings of today do; nothing where the campaign does not name them, or they are the
    /// choice.</summary>
    private static string Today(ReportData data) => data.Campaign.Current is { } current
        && current != data.Judged!.Index && data.Cell(current) is { } cell ? cell.Verdict switch
        {
            Verdict.Pass => "; today's settings do too",
            Verdict.Fail => "; today's settings do not",
            _ => "; today's settings may",
        } : "";

    /// <summary>Every threshold in the cell judged.</summary>
    public static IEnumerable<ThresholdLine> Thresholds(ReportData data) => data.Campaign.Thresholds.Select((t, i) =>
    {
        var unit = data.Campaign.UnitOf(t.Measure, t.Statistic);
        var estimate = data.EstimateOf(data.Judged!.Index, t.Measure, t.Statistic)!.Value;
        return new ThresholdLine(t.Text, DisplayUnit.Text(estimate.Value, unit),
            ReportData.Interval(estimate, unit) + ReportData.Behind(estimate, data.Results[data.Judged.Index])
                + LedOdds.Gain(data.Campaign, t.Statistic, estimate),
            data.Judged.Thresholds[i].Verdict, data.Cells.Count(c => c.Thresholds[i].Verdict == Verdict.Pass));
    });

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
