using System.Globalization;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Backtesting;

/// <summary>The tables and sentences that compare bad debt with its record, in the terminal and in the report.
/// </summary>
public sealed class BadDebtText(IReadOnlyList<BadDebtScore> scores)
{
    /// <summary>The books, the bad debt of each event, and the hits of each kind of forecast.</summary>
    public IReadOnlyList<TextTable> Tables => [Books, Events, Hits];

    /// <summary>Sentences that define the scores, and state what was not applied.</summary>
    public IReadOnlyList<string> Notes =>
    [
        $"A loss is a hit if the mean is within a factor of {BadDebtScore.HitFactor}. The outcome of a clean event is "
            + $"an upper bound. A false alarm exceeds both {BadDebtScore.HitFactor} times that bound and 0.1 % of the "
            + "debt. Near misses are not scored.",
        "The shortfall baseline is the debt above collateral at the worst close, if no account is liquidated. The "
            + $"depth baseline predicts a loss of any size if the largest debt exceeds {BadDebtScore.MaxDepthMultiple} "
            + "times the depth at 2 %.",
        .. scores.Where(score => score.Peak is null).Select(DescribeMeasure),
        .. DescribeNotApplied(),
        "A replay is given the recorded prices. It does not show that a loss would have been foreseen.",
    ];

    private TextTable Books => new(
        "Debt and liquidations in the events with recorded bad debt, in USD",
        ["Event", "Debt", "Largest debt / depth", "Liquidated, model", "Liquidated, actual"],
        [.. scores.Select(FormatBook)]);

    private TextTable Events => new(
        "Bad debt in each event, in USD. A miss or a false alarm is marked with *",
        ["Event", "Outcome", "Actual", "Final", "Peak", "Shortfall"], [.. scores.Select(FormatEvent)]);

    private TextTable Hits => new(
        "Scores of bad debt, over the events to which each forecast applies",
        ["Forecast", "Losses hit", "False alarms"],
        [
            FormatHits("final bad debt", score => score.IsFinalHit),
            FormatHits("peak bad debt", score => score.IsPeakHit),
            FormatHits("shortfall baseline", score => score.IsShortfallHit),
            FormatHits("depth baseline", score => score.IsDepthHit),
        ]);

    private static string DescribeMeasure(BadDebtScore score) =>
        $"In {score.Replay.Name} the measure is {score.Replay.Measure}, whose final value also counts as its peak.";

    private static string Format(double? amount, bool? isHit = null) =>
        (amount is not null && isHit == false ? "*" : "") + BacktestText.FormatAmount(amount ?? double.NaN);

    private static string[] FormatBook(BadDebtScore score)
    {
        var replay = score.Replay;
        var multiple = replay.DepthMultiple?.ToString("F1", CultureInfo.InvariantCulture) ?? "-";
        var actual = Format(replay.Facts.Outcome.Liquidated);
        return [replay.Name, Format(replay.Debt), multiple, Format(score.Liquidated), actual];
    }

    private static string[] FormatEvent(BadDebtScore score)
    {
        var outcome = score.Class switch
        {
            OutcomeClass.Loss => "loss",
            OutcomeClass.Clean => "upper bound",
            _ => "near miss",
        };
        return
        [
            score.Replay.Name, outcome, Format(score.Actual), Format(score.Final, score.IsFinalHit),
            Format(score.Peak, score.IsPeakHit), Format(score.Replay.Shortfall, score.IsShortfallHit),
        ];
    }

    private string[] FormatHits(string name, Func<BadDebtScore, bool?> isHit)
    {
        var count = HitCount.Compute(scores, isHit);
        return [name, $"{count.LossHits} of {count.Losses}", $"{count.FalseAlarms} of {count.CleanEvents}"];
    }

    private IEnumerable<string> DescribeNotApplied()
    {
        static string ListKeys(BadDebtReplay replay) =>
            string.Join(", ", replay.NotApplied.Select(key => Diagnostic.Quote(key)));
        var replays = scores.Select(score => score.Replay).Where(replay => replay.NotApplied.Count > 0);
        foreach (var group in replays.GroupBy(ListKeys, replay => replay.Name))
        {
            var events = group.Count() == scores.Count ? "any event" : string.Join(", ", group);
            yield return $"These keys of {EventFacts.FileName} are not applied in {events}: {group.Key}.";
        }
    }
}
