using System.CommandLine;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>reverse-stress</c> command: finds the smallest stress that makes a configuration fail.</summary>
public static class BreakCommand
{
    public static Command Create()
    {
        var input = new CampaignInput();
        var search = new SearchOptions();
        var cell = new Option<long?>("--cell")
        {
            Description = "Cell to test (default: the current configuration, otherwise the scenario's settings)",
            HelpName = "n",
        };
        var output = CommonOptions.Output("table", "json");
        var command = new Command("reverse-stress", "Find the smallest stress that violates a limit.\n\n"
            + "Scales the stresses under 'uncertainties', individually and combined, until a limit is violated. A "
            + "severity of 1 is the stress that the campaign declares.\n\n"
            + "Example: scenariogrid reverse-stress examples/oracle-window.yaml --cell 17" + ClusterOption.Help);
        command.Aliases.Add("break");
        input.AddTo(command);
        search.AddTo(command);
        CommonOptions.AddTo(command, cell, output);
        command.SetAction(async (parsed, stop) =>
        {
            var campaign = await input.ReadAsync(parsed);
            var grid = new CellGrid(campaign.Sweep, campaign.Seed);
            var number = parsed.GetValue(cell) ?? campaign.Current ?? (grid.Count == 1 ? 0 : null);
            CommonOptions.Check(number is null || (number >= 0 && number < grid.Count),
                FormattableString.Invariant($"--cell must be 0 to {grid.Count - 1}"));
            return await search.RunAsync(parsed, campaign, async (rounds, terminal) =>
            {
                var found = await rounds.SearchAsync(
                    runRound => ReverseStressTest.RunAndAssessAsync(campaign, number, runRound), stop);
                CommonOptions.Check(found is not null,
                    "there is nothing to test: the campaign needs 'limits' and 'uncertainties'");
                rounds.MarkSucceeded();
                if (found!.UnscaledUncertainties.Select(axis => axis.Name).ToList() is [_, ..] left)
                {
                    terminal.Note($"not varied by the search, because it cannot be scaled: {string.Join(", ", left)}");
                }

                var who = number is null ? "The settings as written" : number == campaign.Current ? "Today's settings"
                    : FormattableString.Invariant($"The settings of cell {number}");
                Print(found!, who, rounds.Engine!, parsed.GetValue(output) == "json", terminal);
                return ExitCode.FromStatus(found!.Status);
            }, stop);
        });
        return command;
    }

    private static void Print(ReverseStressResult found, string who, string engine, bool isJson, Terminal terminal)
    {
        var words = found.CreateText();
        var hardships = found.Directions;
        var alone = found.SingleStresses;
        var sentences = found.Describe(who);
        if (isJson)
        {
            JsonOut.Print(json =>
            {
                json.WriteString("status", found.Status.ToCode());
                json.Strings("sentences", sentences);
                json.WriteString("engine", engine);
                json.WriteNumber("failedCases", found.FailedCases.Count);
                json.WriteStartArray("points");
                foreach (var point in found.BreakingPoints)
                {
                    json.WriteStartObject();
                    foreach (var (h, hardship) in hardships.Index().Where(
                        h => point.Evaluation.Severities[h.Index] > 0))
                    {
                        json.NumberOrNull(hardship.Name, point.Evaluation.Severities[h]);
                    }

                    json.NumberOrNull("distance", point.Evaluation.Distance);
                    json.NumberOrNull("lastPass", point.LastPassDistance);
                    json.NumberOrNull("firstFailure", point.FirstFailureDistance);
                    json.WriteString("violation", words.Missed(point.Evaluation));
                    json.WriteEndObject();
                }

                json.WriteEndArray();
            });
            return;
        }

        foreach (var sentence in sentences)
        {
            terminal.WriteParagraph(sentence);
        }

        if (alone.Count > 0)
        {
            Terminal.Line();
            terminal.Table(
                ["STRESS", "BASE", "DECLARED", "LAST PASS", "BREAKING POINT", "FIRST FAILURE", "VIOLATION"],
                [.. hardships.Select((h, i) => (IReadOnlyList<StyledText>)
                [
                    h.Name, words.Value(i, 0), words.Value(i, 1),
                    words.Value(
                        i, alone[i]?.LastPassDistance ?? Math.Min(h.MaxSeverity, ReverseStressSearch.MaxDistance)),
                    alone[i] is { } point ? words.Value(i, point.Evaluation.Distance) : "never",
                    alone[i] is { FirstFailureDistance: < double.PositiveInfinity } broken
                        ? words.Value(i, broken.FirstFailureDistance) : "",
                    alone[i] is { } why ? words.Missed(why.Evaluation) : "",
                ])]);
        }
    }
}
