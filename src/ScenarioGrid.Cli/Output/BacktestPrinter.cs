using System.Text.Json;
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
    public static void PrintJson(BacktestResult result) => JsonOutput.Print(json =>
    {
        json.WriteString("campaign", result.Campaign.Name);
        json.WriteString("lender", result.Lender);
        json.WriteNumber("eventCount", result.Events.Count);
        WriteScores(json, result.Scores);
        json.WriteNumber("actual", result.Actual);
        json.WriteNumberOrNull("baselineCrps", result.BaselineCrps);
        WriteObject(json, "leaveOneOut", result.LeaveOneOut, scores => WriteScores(json, scores));
        WriteObject(json, "passive", result.Passive, scores => WriteScores(json, scores));
        json.WriteString("resultHash", result.ResultHash);
        json.WriteStartArray("events");
        foreach (var score in result.Events)
        {
            WriteEvent(json, score);
        }

        json.WriteEndArray();
    });

    private static void WriteObject<T>(Utf8JsonWriter json, string name, T? value, Action<T> writeMembers)
        where T : class
    {
        if (value is null)
        {
            json.WriteNull(name);
            return;
        }

        json.WriteStartObject(name);
        writeMembers(value);
        json.WriteEndObject();
    }

    private static void WriteScores(Utf8JsonWriter json, BacktestScores scores)
    {
        json.WriteNumber("coverage", scores.Coverage);
        json.WriteNumber("tiesAtZero", scores.TiesAtZero);
        json.WriteNumberOrNull("ratio", scores.Ratio);
        json.WriteNumberOrNull("crps", scores.Crps);
        json.WriteNumberOrNull("skill", scores.Skill.Value);
        json.WriteNumberOrNull("skillLow", scores.Skill.Low);
        json.WriteNumberOrNull("skillHigh", scores.Skill.High);
        json.WriteNumberOrNull("rangeWidth", scores.RangeWidth);
        json.WriteNumberOrNull("predicted", scores.Predicted);
    }

    private static void WriteEvent(Utf8JsonWriter json, EventScore score)
    {
        json.WriteStartObject();
        json.WriteString("event", score.Event.Name);
        json.WriteString("start", DateTime.UnixEpoch.AddSeconds(score.Event.Start));
        json.WriteString("end", DateTime.UnixEpoch.AddSeconds(score.Event.End));
        json.WriteNumber("accounts", score.Event.Book.Accounts.Count);
        json.WriteNumber("debt", score.Debt);
        json.WriteNumber("actual", score.Actual);
        WriteForecast(json, score.Forecast, score.Actual, score.Run);
        json.WriteNumberOrNull("passive", score.Passive.Mean);
        json.WriteNumberOrNull("baselineCrps", score.BaselineCrps);
        WriteObject(json, "leaveOneOut", score.LeaveOneOut, refitted =>
        {
            json.WriteNumber("responsiveShare", refitted.ResponsiveShare);
            WriteForecast(json, refitted.Forecast, score.Actual, refitted.Run);
        });
        json.WriteEndObject();
    }

    private static void WriteForecast(Utf8JsonWriter json, Forecast forecast, double actual, EventRun run)
    {
        json.WriteNumberOrNull("predicted", forecast.Mean);
        json.WriteNumberOrNull("p5", forecast.Low);
        json.WriteNumberOrNull("p95", forecast.High);
        json.WriteBoolean("covered", forecast.Covers(actual));
        json.WriteNumberOrNull("crps", forecast.Crps);
        json.WriteString("run", run.Id);
        json.WriteString("resultHash", run.ResultHash);
    }
}
