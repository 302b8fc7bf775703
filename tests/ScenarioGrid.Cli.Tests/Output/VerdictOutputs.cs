using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.VisualBasic.FileIO;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>The comparison of the verdicts in all outputs of a run with each other and with the reference.</summary>
internal static class VerdictOutputs
{
    /// <summary>The status and the words of each reason, as the reference lists them.</summary>
    private static readonly Dictionary<string, (string Status, string Words)> Documented = ReadReference();

    /// <summary>Asserts that all outputs agree on every configuration, and returns the reasons in cell order.</summary>
    public static async Task<string[]> AssertAgreementAsync(string run)
    {
        var report = JsonNode.Parse(await PrintAsync("show", run, "-o", "json"))!;
        var cells = report["cells"]!.AsArray().Select(ReadCell).ToList();
        var lines = (await PrintAsync("show", run, "-o", "jsonl")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var passing = cells.Count(cell => cell.Status == "pass");

        Assert.NotEmpty(cells);
        Assert.All(cells, cell => Assert.Equal(Documented[cell.Reason].Status, cell.Status));
        Assert.Equal(cells, lines.Select(line => ReadCell(JsonNode.Parse(line))));
        Assert.Equal(cells, ReadCsv(await PrintAsync("show", run, "-o", "csv")));
        Assert.Equal(passing, (int)report["recommendation"]!["cellsPassing"]!);

        var words = cells.ToDictionary(cell => cell.Cell, cell => Documented[cell.Reason].Words);
        AssertHtml(await PrintAsync("report", run, "--format", "html", "--out", "-"), words);
        await AssertTerminalAsync(run, words);
        return [.. cells.Select(cell => cell.Reason)];
    }

    private static void AssertHtml(string html, Dictionary<long, string> words)
    {
        var page = WebUtility.HtmlDecode(html);
        if (words.Count == 1)
        {
            var isPass = words.Values.Single().StartsWith("pass", StringComparison.Ordinal);
            Assert.Equal(isPass, page.Contains("class=\"status pass\"", StringComparison.Ordinal));
            return;
        }

        var table = Regex.Match(page, "(?s)id=\"block-configurations\".*?</table>").Value;
        var later = table.Contains("Worse in a check", StringComparison.Ordinal) ? "<td(?:(?!<td).)*?</td>" : "";
        var rows = Regex.Matches(table, $@"(?s)<tr><td><span>(\d+).*?>([^<]*)</span></td>{later}</tr>");
        var shown = rows.Select(row => (ParseNumber(row.Groups[1].Value), row.Groups[2].Value));
        Assert.Equal(words.Where(pair => pair.Value.Length > 0).Select(pair => (pair.Key, pair.Value)), shown);
    }

    private static async Task AssertTerminalAsync(string run, Dictionary<long, string> words)
    {
        var text = await PrintAsync("show", run, "--details");

        // A terminal wraps its rows, so they come from the table that it lays out.
        using var folder = await RunFolder.OpenAsync(run, BuiltInComponents.Catalog);
        var block = SummaryTables.Configurations(new ReportData(StoredRun.Analyse(folder)).Summarise());
        foreach (var row in block.Tables.SelectMany(table => table.Rows).Where(_ => folder.Campaign.Limits.Count > 0))
        {
            var status = block.Tables[0].Columns.Select(column => column.Heading).ToList().IndexOf("Status");
            Assert.Equal(words[row.Cell!.Value], row.Values[status].Text);
            Assert.Contains(block.Title, text, StringComparison.Ordinal);
        }
    }

    private static IEnumerable<ShownCell> ReadCsv(string text)
    {
        using var parser = new TextFieldParser(new StringReader(text)) { Delimiters = [","] };
        var headings = parser.ReadFields()!.ToList();
        while (parser.ReadFields() is { } row)
        {
            yield return new(ParseNumber(row[0]), row[headings.IndexOf("verdict")], row[headings.IndexOf("reason")]);
        }
    }

    private static ShownCell ReadCell(JsonNode? cell) =>
        new((long)cell!["cell"]!, (string)cell["verdict"]!, (string)cell["reason"]!);

    private static Dictionary<string, (string Status, string Words)> ReadReference()
    {
        var page = File.ReadAllText(Repository.Path("docs", "reference", "verdicts.md"));
        var rows = Regex.Matches(page, @"(?m)^\| `([a-z-]+)` \| `([a-z-]+)` \| `?([a-z ()]*)`? \|");
        return rows.ToDictionary(row => row.Groups[2].Value, row => (row.Groups[1].Value, row.Groups[3].Value));
    }

    private static long ParseNumber(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static async Task<string> PrintAsync(params string[] args) =>
        (await ConsoleRun.RunAsync(args)).Expect(0).Out;

    private sealed record ShownCell(long Cell, string Status, string Reason);
}
