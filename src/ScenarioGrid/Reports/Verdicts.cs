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
    /// <summary>True when the cell judged keeps every threshold, and today's settings do where they are named; null
    /// when nothing can be judged, the paths are too few to tell, or an attack could not work.</summary>
    public static bool? Passed(ReportData data) =>
        data.Judged is null || data.Campaign.Thresholds.Count == 0 || data.Outcome.IsGrowing
            || data.Outcome.Doubtful > 0 ? null
        : Today(data) == Verdict.Fail ? false
        : Today(data) == Verdict.Undecided ? null
        : data.Judged.Passes ? UntriedAttack.Disarmed(data).Any() ? null : true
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
        if (data.Judged.Passes)
        {
            return Passing(data, Invariant($"{passing} of {cells} cells {(passing == 1 ? "keeps" : "keep")} {rule}"));
        }

        var open = Today(data) == Verdict.Fail ? "\u2717 Today's settings fail, and" : "? Undecided:";
        return undecided > 0 && without is not null
            ? $"{open} no data for {without.Text}; what it measures happened on no path."
            : undecided > 0
            ? Invariant($"{open} {undecided} of {cells} cells may keep {rule}, but not on the confidence bound;")
                + " more paths would tell."
            : Invariant($"\u2717 Fail: no cell of {cells} keeps {rule} on its confidence bound")
                + (data.Campaign.Worlds.IsAsked ? " in every world." : ".");
    }

    /// <summary>That some cells pass is a pass only where today's settings do too, as for the exit code, and where
    /// every attack could have worked.</summary>
    private static string Passing(ReportData data, string tally)
    {
        var disarmed = UntriedAttack.Disarmed(data).ToList();
        var but = disarmed.Count == 0 ? "" : $", but {Wording.List(disarmed)} cannot work in this scenario";
        return Today(data) switch
        {
            Verdict.Fail => $"\u2717 Today's settings fail; {tally}{but}.",
            Verdict.Undecided => $"? Today's settings may fail; {tally}{but}.",
            _ when disarmed.Count > 0 => $"? Not tested: {tally}{but}.",
            Verdict.Pass when data.Campaign.Current != data.Judged!.Index =>
                $"\u2713 Pass: {tally}; today's settings do too.",
            _ => $"\u2713 Pass: {tally}.",
        };
    }

    /// <summary>The verdict on the settings of today; null where the campaign does not name them.</summary>
    private static Verdict? Today(ReportData data) =>
        data.Campaign.Current is { } current ? data.Cell(current)?.Verdict : null;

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
