using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the result of a reverse stress test.</summary>
internal static class ReverseStressPrinter
{
    /// <summary>Prints a report as text or JSON.</summary>
    /// <param name="report">The report.</param>
    /// <param name="engine">The version that has computed it.</param>
    /// <param name="format">The output format.</param>
    /// <param name="terminal">The output.</param>
    public static void Print(ReverseStressReport report, string engine, string format, Terminal terminal)
    {
        if (report.Unscaled.Count > 0)
        {
            terminal.WriteMessage($"not varied, because they cannot be scaled: {string.Join(", ", report.Unscaled)}");
        }

        if (format == "json")
        {
            PrintJson(report, engine);
            return;
        }

        foreach (var sentence in report.Sentences)
        {
            terminal.WriteParagraph(sentence);
        }

        if (report.Rows.Count > 0)
        {
            Terminal.WriteLine();
            terminal.WriteTable(
                ReverseStressReport.Headings, report.Rows.Select(row => Array.ConvertAll(row, t => new TextValue(t))));
        }
    }

    private static void PrintJson(ReverseStressReport report, string engine) => JsonOutput.Print(json =>
    {
        json.WriteString("status", report.Reason.GetStatus().ToCode());
        json.WriteStrings("sentences", report.Sentences);
        json.WriteString("engine", engine);
        json.WriteNumber("failedCases", report.FailedCases);
        json.WriteStartArray("points");
        foreach (var point in report.Points)
        {
            json.WriteStartObject();
            foreach (var (name, severity) in point.Stresses)
            {
                json.WriteNumberOrNull(name, severity);
            }

            json.WriteNumberOrNull("distance", point.Distance);
            json.WriteNumberOrNull("lastPass", point.LastPass);
            json.WriteNumberOrNull("firstFailure", point.FirstFailure);
            json.WriteString("violation", point.Violation);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    });
}
