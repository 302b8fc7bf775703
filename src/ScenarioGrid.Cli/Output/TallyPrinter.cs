using System.Globalization;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints what a large run came to, and says what is left out.</summary>
public static class TallyPrinter
{
    /// <summary>Prints for people (table) or programs (json); rows of cells are for export.</summary>
    public static void Print(RunFolder folder, LargeRunSummary tally, string output, Terminal terminal)
    {
        var counts = tally.Assessment.Counts;
        if (output == "json")
        {
            JsonOut.Print(json =>
            {
                json.WriteString("run", folder.Id);
                AssessmentJson.WriteProperties(json, tally.Assessment);
                json.WriteNumber("cells", counts.Total);
                json.WriteNumber("done", counts.Done);
                json.WriteNumber("failed", counts.Errors);
                json.WriteNumber("passing", counts.Passing);
                json.WriteNumber("undecided", counts.Undecided);
                json.WriteString("resultHash", tally.ResultHash);
                json.WriteStartObject("best");
                for (var o = 0; o < tally.Best.Count; o++)
                {
                    if (tally.Best[o] is { } cell)
                    {
                        json.WriteNumber(folder.Campaign.Objectives[o].Text(folder.Campaign), cell.Index);
                    }
                }

                json.WriteEndObject();
            });
        }
        else if (output == "table")
        {
            PrintTable(folder, tally, terminal);
        }

        terminal.Note(string.Create(CultureInfo.InvariantCulture,
            $"above {RunFolder.KeptCellsMost:N0} cells frontier, recommendation, intervals and report are left out; ")
            + $"ask with: scenariogrid query {folder.Id} \"select ...\" | scenariogrid export {folder.Id} "
            + "--format csv --out cells.csv");
    }

    private static void PrintTable(RunFolder folder, LargeRunSummary tally, Terminal terminal)
    {
        var campaign = folder.Campaign;
        var counts = tally.Assessment.Counts;
        Terminal.Line(terminal.Bold(folder.Id) + string.Create(CultureInfo.InvariantCulture,
            $"  {counts.Done}/{counts.Total} cells  {campaign.PathsText} paths  seed {campaign.Seed}  "
            + $"sha256 {tally.ResultHash[..16]}"));
        Terminal.Line(VerdictText.Line(tally.Assessment, campaign.Limits.Count));
        Terminal.Line(string.Create(CultureInfo.InvariantCulture,
            $"{counts.Passing} cells pass every threshold, {counts.Undecided} are undecided, {counts.Errors} failed"));
        for (var o = 0; o < tally.Best.Count; o++)
        {
            if (tally.Best[o] is not { } cell)
            {
                continue;
            }

            var objective = campaign.Objectives[o];
            var value = OutcomePrinter.Value(
                cell.Objectives[o].Value, campaign.GetUnit(objective.Measure, objective.Statistic));
            Terminal.Line(string.Create(CultureInfo.InvariantCulture,
                $"best {objective.Text(campaign)}: {value} in {cell.Title} ")
                + $"({OutcomePrinter.Settings(folder.Grid, cell.Settings)})");
        }

        OutcomePrinter.PrintFailed(folder.Id, folder.Grid, tally.FirstFailed, terminal);
    }
}
