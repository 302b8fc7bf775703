using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>validate</c> command: reports all errors in a campaign file.</summary>
internal static class ValidateCommand
{
    public static Command Create()
    {
        var input = new CampaignArguments();
        var output = CommonOptions.Output("table", "json");
        var command = new Command("validate",
            "Check a campaign file for errors.\n\n"
            + "Reports every error with its line and column. The exit code is 2 if there are any. For a valid "
            + "campaign, it prints the key figures of each input file.");
        input.AddTo(command);
        CommonOptions.AddTo(command, output);
        command.SetAction(async (parsed, stop) =>
        {
            var isJson = parsed.GetValue(output) == "json";
            try
            {
                var campaign = await input.ReadAsync(parsed, stop);
                input.SuggestEnoughPaths(parsed, campaign);
                if (isJson)
                {
                    PrintJson([], campaign.Warnings, campaign);
                    return ExitCode.Ok;
                }

                var cells = new CellGrid(campaign.Sweep, campaign.Seed).Count;
                Terminal.WriteLine(
                    $"{parsed.GetValue(input.File)}: valid: {CountParts(campaign)}, "
                    + $"{Prose.Count(cells, "configuration")} "
                    + FormattableString.Invariant($"x {campaign.PathsText} paths x {campaign.Ticks} ticks"));
                Terminal.WriteLine($"time grid: {campaign.Grid.Describe()}");
                PrintInputData(campaign);
                return ExitCode.Ok;
            }
            catch (CommandException e) when (isJson && e.Problems is not null)
            {
                PrintJson(e.Problems.Sorted(), e.Problems.Warnings, null);
                return ExitCode.Usage;
            }
        });
        return command;
    }

    /// <summary>Counts the parts of a scenario, as in "5 instances, 1 shock, 1 attack".</summary>
    internal static string CountParts(Campaign campaign)
    {
        var attacks = campaign.Instances.Count(instance => instance.Kind.IsAttack);
        return $"{Prose.Count(campaign.Instances.Count - attacks, "instance")}, "
            + Prose.Count(campaign.Shocks.Count, "shock")
            + (attacks > 0 ? $", {Prose.Count(attacks, "attack")}" : "");
    }

    private static void PrintInputData(Campaign campaign)
    {
        foreach (var input in InputDataSummary.List(campaign))
        {
            Terminal.WriteLine("");
            Terminal.WriteLine(input.Title);
            var width = input.Figures.Select(figure => figure.Label.Length).DefaultIfEmpty().Max();
            foreach (var (label, value) in input.Figures)
            {
                Terminal.WriteLine($"  {label.PadRight(width)}  {value}");
            }
        }
    }

    private static void PrintJson(
        IReadOnlyList<Diagnostic> problems, IReadOnlyList<Diagnostic> warnings, Campaign? campaign) =>
        JsonOutput.PrintValue(new
        {
            Valid = problems.Count == 0,
            Cells = campaign is null ? (long?)null : new CellGrid(campaign.Sweep, campaign.Seed).Count,
            campaign?.Ticks,
            TimeGrid = campaign?.Grid.Describe(),
            InputData = campaign is null ? null : InputDataSummary.ToJson(campaign),
            Problems = problems,
            Warnings = warnings,
        });
}
