using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Reporting.Backtesting;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the result of a backtest.</summary>
internal static class BacktestPrinter
{
    /// <summary>Prints the events, the scores and a conclusion.</summary>
    public static void PrintText(BacktestResult result, Terminal terminal)
    {
        var text = new BacktestText(result);
        terminal.WriteTable(text.Events);
        terminal.WriteTable(text.Scores);
        Terminal.WriteLine();
        foreach (var sentence in text.Conclusion)
        {
            terminal.WriteParagraph(sentence);
        }
    }

    /// <summary>Prints one JSON object. Amounts are in dollars.</summary>
    public static void PrintJson(BacktestResult result) => JsonOutput.PrintValue(new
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
        result.ResultHash,
        Events = result.Events.Select(ToDocument),
    });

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
