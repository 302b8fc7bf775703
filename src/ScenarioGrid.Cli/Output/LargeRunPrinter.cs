using System.Globalization;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Overview;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the summary of a run that is too large for a report.</summary>
internal static class LargeRunPrinter
{
    /// <summary>Prints the summary as text or JSON, and explains how to get the results of individual cells.</summary>
    public static void Print(RunFolder folder, LargeRunSummary summary, string output, Terminal terminal)
    {
        var counts = summary.Assessment.Counts;
        if (output == "json")
        {
            JsonOutput.Print(json =>
            {
                json.WriteString("run", folder.Id);
                AssessmentJson.WriteProperties(json, summary.Assessment);
                json.WriteNumber("cells", counts.Total);
                json.WriteNumber("done", counts.Done);
                json.WriteNumber("failed", counts.Errors);
                json.WriteNumber("passing", counts.Passing);
                json.WriteNumber("notChecked", counts.NotChecked);
                json.WriteNumber("undecided", counts.Undecided);
                json.WriteString("resultHash", summary.ResultHash);
                json.WriteStartObject("best");
                for (var o = 0; o < summary.Best.Count; o++)
                {
                    if (summary.Best[o] is { } cell)
                    {
                        json.WriteNumber(folder.Campaign.Objectives[o].Text(folder.Campaign), cell.Index);
                    }
                }

                json.WriteEndObject();
            });
        }
        else if (output == "table")
        {
            PrintTable(folder, summary, terminal);
        }

        terminal.WriteMessage(string.Create(CultureInfo.InvariantCulture,
            $"runs with more than {RunFolder.MaxCellsInMemory:N0} configurations, or whose results do not fit ")
            + "in memory, have no frontier, recommendation or report; "
            + $"read the results with: scenariogrid export {folder.Id} --out cells.csv");
    }

    private static void PrintTable(RunFolder folder, LargeRunSummary summary, Terminal terminal)
    {
        var campaign = folder.Campaign;
        var counts = summary.Assessment.Counts;
        terminal.WriteParagraph(StyledText.Bold(folder.Id) + string.Create(CultureInfo.InvariantCulture,
            $"  {counts.Done}/{counts.Total} configurations  {campaign.PathsText} paths  seed {campaign.Seed}  "
            + $"sha256 {summary.ResultHash[..16]}"));
        Terminal.WriteLine(VerdictText.Label(summary.Assessment.Status, summary.Assessment.JudgesProposal));
        foreach (var finding in summary.Assessment.Findings.Where(f => f.Severity == FindingSeverity.Error))
        {
            var figures = finding.Figures.Select(figure => $"{figure.Key} {QuantityFormat.Number(figure.Value)}");
            var facts = figures.Prepend(finding.Subject).OfType<string>();
            terminal.WriteItem($"{ReadingText.GetLabel(finding.Code)}  ", string.Join(", ", facts.DefaultIfEmpty(" ")));
        }


        if (summary.Assessment.PathsNeeded is { } paths)
        {
            var note = MorePathsNote.Create(campaign, paths, "the status", RunHints.GetShortPath(folder));
            Terminal.WriteLine($"{note.Text}\n{note.Command}".TrimEnd());
        }

        var warnings = TimeStepText.GetWarnings(campaign, summary.Assessment).Select(note => note.ToString());
        foreach (var sentence in warnings.Concat(TimeStepText.GetNotes(campaign, summary.Assessment)))
        {
            terminal.WriteParagraph(sentence);
        }

        Terminal.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"{counts.Passing} configurations pass, {counts.NotChecked} hold so far, "
            + $"{counts.Undecided} are undecided, {counts.Errors} failed"));
        for (var o = 0; o < summary.Best.Count; o++)
        {
            if (summary.Best[o] is not { } cell)
            {
                continue;
            }

            var objective = campaign.Objectives[o];
            var value = Figures.Format(
                cell.Objectives[o].Value, campaign.GetUnit(objective.Measure, objective.Statistic),
                Figures.GetLimits(campaign, objective.Measure, objective.Statistic));
            Terminal.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"best {objective.Text(campaign)}: {value} in {cell.Title} ")
                + $"({OutcomePrinter.FormatSettings(folder.Grid, cell.Settings)})");
        }

        OutcomePrinter.PrintFailed(folder.Id, folder.Grid, summary.FirstFailed, terminal);
    }
}
