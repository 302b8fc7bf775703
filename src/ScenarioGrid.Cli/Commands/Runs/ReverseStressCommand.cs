using System.CommandLine;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>reverse-stress</c> command: finds the smallest stress that makes a configuration fail.</summary>
internal static class ReverseStressCommand
{
    public static Command Create()
    {
        var search = new SearchOptions();
        var input = new CampaignArguments(search.Cluster);
        var cell = new Option<long?>("--cell")
        {
            Description = "Configuration to test (default: the current one, otherwise the scenario's settings)",
            HelpName = "n",
        };
        var output = CommonOptions.Output("table", "json");
        var command = new Command("reverse-stress", "Find the smallest stress that violates a limit.\n\n"
            + "Scales the stresses under 'uncertainties', individually and combined, until a limit is violated. A "
            + "severity of 1 is the stress that the campaign declares.\n\n"
            + "Example: scenariogrid reverse-stress campaign.yaml --cell 17" + ClusterOption.Help);
        input.AddTo(command);
        search.AddTo(command);
        CommonOptions.AddTo(command, cell, output);
        command.SetAction(async (parsed, stop) =>
        {
            var campaign = await input.ReadAsync(parsed, stop);
            var grid = new CellGrid(campaign.Sweep, campaign.Seed);
            var number = parsed.GetValue(cell) ?? campaign.Current ?? (grid.Count == 1 ? 0 : null);
            CommonOptions.Require(number is null || (number >= 0 && number < grid.Count),
                FormattableString.Invariant($"--cell must be 0 to {grid.Count - 1}"));
            var options = search.GetParallelOptions(parsed, stop);
            return await search.RunAsync(parsed, campaign, async (rounds, terminal) =>
            {
                var display = new ReverseStressDisplay(terminal, StressDirection.FromCampaign(campaign));
                var found = await rounds.SearchAsync(
                    runRound => ReverseStressTest.RunAndAssessAsync(
                        campaign, number, runRound, display.Show, rounds.GetFollowUpRunner(stop), options), stop);
                CommonOptions.Require(found is not null,
                    "there is nothing to test: the campaign needs 'limits', and levels under 'uncertainties' such as "
                    + "'SHOCK.severity: [1.2]'; cases with judgedBy give no direction to search");
                rounds.MarkSucceeded();
                if (found!.UnscaledUncertainties.Select(axis => axis.Name).ToList() is [_, ..] unscaled)
                {
                    terminal.WriteMessage($"not varied, because they cannot be scaled: {string.Join(", ", unscaled)}");
                }

                var sentences = found.Describe(DescribeSubject(number, campaign));
                if (parsed.GetValue(output) == "json")
                {
                    PrintJson(found, sentences, rounds.Engine!);
                }
                else
                {
                    PrintText(found, sentences, terminal);
                }

                if (found.Assessment.PathsNeeded is int paths and < PathForecast.MaxPaths)
                {
                    terminal.WriteMessage($"next: {input.FormatCommand(command.Name, parsed, paths)}");
                }

                return ExitCode.FromStatus(found.Status);
            }, stop);
        });
        return command;
    }

    private static string DescribeSubject(long? cell, Campaign campaign) => cell switch
    {
        null => "The scenario's settings",
        _ when cell == campaign.Current => "The current settings",
        _ => FormattableString.Invariant($"The settings of configuration {cell}"),
    };

    private static void PrintJson(ReverseStressResult result, IEnumerable<string> sentences, string engine)
    {
        var text = result.CreateText();
        JsonOutput.Print(json =>
        {
            json.WriteString("status", result.Status.ToCode());
            json.WriteStrings("sentences", sentences);
            json.WriteString("engine", engine);
            json.WriteNumber("failedCases", result.FailedCases.Count);
            json.WriteStartArray("points");
            foreach (var point in result.BreakingPoints)
            {
                json.WriteStartObject();
                foreach (var (direction, severity) in result.Directions.Zip(point.Evaluation.Severities))
                {
                    if (severity > 0)
                    {
                        json.WriteNumberOrNull(direction.Name, severity);
                    }
                }

                json.WriteNumberOrNull("distance", point.Evaluation.Distance);
                json.WriteNumberOrNull("lastPass", point.LastPassDistance);
                json.WriteNumberOrNull("firstFailure", point.FirstFailureDistance);
                json.WriteString("violation", text.DescribeViolation(point.Evaluation));
                json.WriteEndObject();
            }

            json.WriteEndArray();
        });
    }

    private static void PrintText(ReverseStressResult result, IEnumerable<string> sentences, Terminal terminal)
    {
        foreach (var sentence in sentences)
        {
            terminal.WriteParagraph(sentence);
        }

        if (result.SingleStresses.Count > 0)
        {
            Terminal.WriteLine();
            terminal.WriteTable(
                ["STRESS", "BASE", "DECLARED", "LAST PASS", "BREAKING POINT", "FIRST FAILURE", "VIOLATION"],
                Enumerable.Range(0, result.Directions.Count).Select(index => CreateRow(result, index)));
        }
    }

    /// <summary>Returns the row for one uncertainty that is stressed on its own.</summary>
    private static IReadOnlyList<TextValue> CreateRow(ReverseStressResult result, int index)
    {
        var text = result.CreateText();
        string Format(double severity) => text.FormatValue(index, severity);

        var direction = result.Directions[index];
        TextValue[] declared = [direction.Name, Format(severity: 0), Format(severity: 1)];
        if (result.SingleStresses[index] is not { } point)
        {
            var maxSeverity = Math.Min(direction.MaxSeverity, ReverseStressSearch.MaxDistance);
            return [.. declared, Format(maxSeverity), "not reached", "", ""];
        }

        var firstFailure = double.IsFinite(point.FirstFailureDistance) ? Format(point.FirstFailureDistance) : "";
        return
        [
            .. declared, Format(point.LastPassDistance), Format(point.Evaluation.Distance), firstFailure,
            text.DescribeViolation(point.Evaluation),
        ];
    }
}
