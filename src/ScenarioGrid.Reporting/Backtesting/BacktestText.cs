using System.Globalization;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Backtesting;

/// <summary>The tables and sentences that describe a backtest, in the terminal and in the report.</summary>
public sealed class BacktestText(BacktestResult result)
{
    private const string Absent = "-";

    /// <summary>With fewer events, one of them always has at least half of the liquidations.</summary>
    private const int MinEventsForDominance = 3;

    /// <summary>One row per event.</summary>
    public TextTable Events => new(
        $"Debt of {result.Lender} that was liquidated in each event, in USD",
        ["Event", "Debt", "Passive", "Predicted", "5 %", "95 %", "Actual", "In range", "CRPS"],
        [.. result.Events.Select(FormatEvent)]);

    /// <summary>One row per kind of forecast.</summary>
    public TextTable Scores
    {
        get
        {
            List<string[]> rows = [FormatScores("campaign", result.Scores)];
            if (result.LeaveOneOut is { } leaveOneOut)
            {
                rows.Add(FormatScores("leave-one-out", leaveOneOut));
            }

            rows.Add(FormatScores("passive borrowers", result.Passive));
            rows.Add(["no-model baseline", Absent, Absent, FormatAmount(result.BaselineCrps), Absent, Absent]);
            return new(
                "Scores over all events. CRPS and width are means in USD, and lower is better",
                ["Forecast", "Coverage", "Ratio", "CRPS", "Skill (95 % interval)", "Width of range"], rows);
        }
    }

    /// <summary>Sentences that state the scores and their limits.</summary>
    public IReadOnlyList<string> Conclusion
    {
        get
        {
            var scores = result.Scores;
            var ties = scores.TiesAtZero == 0 ? "" : FormattableString.Invariant(
                $" In {scores.TiesAtZero} of those, nothing was liquidated and the range starts at 0.");
            return
            [
                FormattableString.Invariant($"The actual amount was within the 5-95 % range in {scores.Coverage} of ")
                    + $"{Prose.Count(result.Events.Count, "event")}.{ties}",
                $"In total, ${FormatAmount(scores.Predicted)} were predicted and ${FormatAmount(result.Actual)} "
                    + "were liquidated." + DescribeDominantEvent(),
                DescribeSkill(),
                "Scoring liquidated debt does not validate bad debt, auction results or price impact.",
            ];
        }
    }

    /// <summary>Formats a number without decimals and with thousands separators.</summary>
    internal static string FormatAmount(double value) =>
        double.IsFinite(value) ? value.ToString("N0", CultureInfo.InvariantCulture) : Absent;

    private static string FormatNumber(double value) =>
        double.IsFinite(value) ? value.ToString("F2", CultureInfo.InvariantCulture) : Absent;

    private static string CompareWithBaseline(Estimate skill) => skill switch
    {
        { Low: > 0 } => "significantly better than",
        { High: < 0 } => "significantly worse than",
        _ => "not significantly different from",
    };

    private string DescribeSkill()
    {
        if (!result.Scores.Skill.HasData)
        {
            return "The skill is undefined, because it needs three separate events, and different liquidated shares.";
        }

        var comparison = CompareWithBaseline(result.Scores.Skill);
        return result.LeaveOneOut is { } leaveOneOut
            ? "With borrowers fitted to the other events (leave-one-out), the forecasts are "
                + $"{CompareWithBaseline(leaveOneOut.Skill)} the no-model baseline. The campaign's own forecasts are "
                + $"{comparison} it, which is evidence only if the campaign was not fitted to these events."
            : $"The forecasts are {comparison} the no-model baseline. This is evidence only if the campaign was not "
                + "fitted to these events.";
    }

    /// <summary>Returns the totals without an event that has most of the liquidations, since errors can cancel.
    /// </summary>
    private string DescribeDominantEvent()
    {
        var largest = result.Events.MaxBy(score => score.Actual)!;
        if (result.Events.Count < MinEventsForDominance || largest.Actual <= result.Actual / 2)
        {
            return "";
        }

        return $" Most of that was in {largest.Event.Name}. In the other events, "
            + $"${FormatAmount(result.Scores.Predicted - largest.Forecast.Mean)} were predicted and "
            + $"${FormatAmount(result.Actual - largest.Actual)} were liquidated.";
    }

    private static string[] FormatEvent(EventScore score)
    {
        var forecast = score.Forecast;
        double[] amounts = [score.Debt, score.Passive.Mean, forecast.Mean, forecast.Low, forecast.High, score.Actual];
        var covered = forecast.Covers(score.Actual) ? "yes" : "no";
        var note = forecast.IsTieAtZero(score.Actual) ? ", at 0" : "";
        return [score.Event.Name, .. amounts.Select(FormatAmount), covered + note, FormatAmount(forecast.Crps)];
    }

    private string[] FormatScores(string name, BacktestScores scores)
    {
        var skill = scores.Skill;
        var interval = double.IsFinite(skill.Low) ? $" ({FormatNumber(skill.Low)} to {FormatNumber(skill.High)})" : "";
        return
        [
            name, FormattableString.Invariant($"{scores.Coverage} of {result.Events.Count}"),
            FormatNumber(scores.Ratio), FormatAmount(scores.Crps), FormatNumber(skill.Value) + interval,
            FormatAmount(scores.RangeWidth),
        ];
    }
}
