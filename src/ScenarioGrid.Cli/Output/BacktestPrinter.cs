using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Reporting.Backtesting;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the result of a backtest.</summary>
internal static class BacktestPrinter
{
    /// <summary>Prints the events, the scores and a conclusion.</summary>
    public static void PrintText(BacktestSummary summary, Terminal terminal)
    {
        if (summary.Liquidations is { } result)
        {
            var text = new BacktestText(result);
            Print([text.Events, text.Scores], text.Conclusion, terminal);
        }

        if (summary.BadDebt.Count > 0)
        {
            var text = new BadDebtText(summary.BadDebt);
            Print(text.Tables, text.Notes, terminal);
        }
    }

    /// <summary>Prints one JSON object. Amounts are in dollars.</summary>
    public static void PrintJson(BacktestSummary summary)
    {
        var badDebt = summary.BadDebt.Count > 0 ? ToDocument(summary.BadDebt) : JsonOutput.Null;
        JsonOutput.PrintValue(summary.Liquidations is { } result
            ? ToDocument(result, summary.ResultHash, badDebt)
            : new { summary.ResultHash, BadDebt = badDebt });
    }

    private static void Print(IEnumerable<TextTable> tables, IEnumerable<string> sentences, Terminal terminal)
    {
        foreach (var table in tables)
        {
            terminal.WriteTable(table);
        }

        Terminal.WriteLine();
        foreach (var sentence in sentences)
        {
            terminal.WriteParagraph(sentence);
        }
    }

    private static object ToDocument(IReadOnlyList<BadDebtScore> scores) => new
    {
        Final = HitCount.Compute(scores, score => score.IsFinalHit),
        Peak = HitCount.Compute(scores, score => score.IsPeakHit),
        Shortfall = HitCount.Compute(scores, score => score.IsShortfallHit),
        DepthMultiple = HitCount.Compute(scores, score => score.IsDepthHit),
        Events = scores.Select(ToDocument),
    };

    private static object ToDocument(BadDebtScore score) => new
    {
        Event = score.Replay.Name,
        score.Class,
        score.Replay.Measure,
        score.Replay.Debt,
        score.Actual,
        Final = ToDocument(score.Final, score.IsFinalHit),
        Peak = ToDocument(score.Peak, score.IsPeakHit),
        Shortfall = ToDocument(score.Replay.Shortfall, score.IsShortfallHit),
        DepthMultiple = ToDocument(score.Replay.DepthMultiple, score.IsDepthHit),
        Liquidated = score.Liquidated ?? double.NaN,
        ActualLiquidated = score.Replay.Facts.Outcome.Liquidated ?? double.NaN,
        score.Replay.NotApplied,
        Run = score.Run.Id,
        score.Run.ResultHash,
    };

    private static object ToDocument(double? value, bool? isHit) =>
        new { Value = value ?? double.NaN, Hit = isHit ?? JsonOutput.Null };

    private static object ToDocument(BacktestResult result, string resultHash, object badDebt) => new
    {
        Campaign = result.Campaign.Name,
        result.Lender,
        EventCount = result.Events.Count,
        result.Scores.Coverage,
        result.Scores.TiesAtZero,
        result.Scores.Ratio,
        result.Scores.Crps,
        Skill = result.Scores.Skill.Value,
        SkillLow = result.Scores.Skill.Low,
        SkillHigh = result.Scores.Skill.High,
        result.Scores.RangeWidth,
        result.Scores.Predicted,
        result.Actual,
        result.BaselineCrps,
        LeaveOneOut = result.LeaveOneOut is { } scores ? ToDocument(scores) : JsonOutput.Null,
        Passive = ToDocument(result.Passive),
        ResultHash = resultHash,
        Events = result.Events.Select(ToDocument),
        BadDebt = badDebt,
    };

    private static object ToDocument(BacktestScores scores) => new
    {
        scores.Coverage,
        scores.TiesAtZero,
        scores.Ratio,
        scores.Crps,
        Skill = scores.Skill.Value,
        SkillLow = scores.Skill.Low,
        SkillHigh = scores.Skill.High,
        scores.RangeWidth,
        scores.Predicted,
    };

    private static object ToDocument(EventScore score) => new
    {
        Event = score.Event.Name,
        Start = DateTime.UnixEpoch.AddSeconds(score.Event.Start),
        End = DateTime.UnixEpoch.AddSeconds(score.Event.End),
        Accounts = score.Event.Book.Accounts.Count,
        score.Debt,
        score.Actual,
        Predicted = score.Forecast.Mean,
        P5 = score.Forecast.Low,
        P95 = score.Forecast.High,
        Covered = score.Forecast.Covers(score.Actual),
        score.Forecast.Crps,
        Run = score.Run.Id,
        score.Run.ResultHash,
        Passive = score.Passive.Mean,
        score.BaselineCrps,
        LeaveOneOut = score.LeaveOneOut is { } refitted ? ToDocument(refitted, score.Actual) : JsonOutput.Null,
    };

    private static object ToDocument(RefittedForecast refitted, double actual) => new
    {
        refitted.ResponsiveShare,
        Predicted = refitted.Forecast.Mean,
        P5 = refitted.Forecast.Low,
        P95 = refitted.Forecast.High,
        Covered = refitted.Forecast.Covers(actual),
        refitted.Forecast.Crps,
        Run = refitted.Run.Id,
        refitted.Run.ResultHash,
    };
}
