using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>Tests the output of <c>show --details</c>.</summary>
[Collection(SmallRun.Collection)]
public class OutcomePrinterTests(SmallRun run)
{
    [Fact]
    public async Task The_details_list_every_configuration_and_mark_the_recommended_one()
    {
        var text = LayOut(await Outcome());

        Assert.Contains("Configurations (12 of 12)", text);
        Assert.Matches(@"(?m)^\d+ Recommended", string.Join('\n', text));
    }

    [Fact]
    public async Task The_printed_command_reproduces_the_results_of_a_run_with_overrides()
    {
        using var folder = new TempFolder();
        var first = await ConsoleRun.RunAsync(
            "run", SmallRun.File, "--runs", folder.Path, "--id", "a", "--paths", "8", "--seed", "5", "--cells",
            "twap.window=5m");
        var details = await ConsoleRun.RunAsync("show", folder["a"], "--details");
        var command = details.OutLines.Single(line => line.EndsWith("campaign.yaml", StringComparison.Ordinal));

        var arguments = command.Trim().Split(' ')[1..];
        (await ConsoleRun.RunAsync([.. arguments, "--runs", folder.Path, "--id", "b"])).Expect(ExitCode.Ok);

        string? ReadHash(string id) => RunManifest.Read(Path.Combine(folder[id], "manifest.json")).ResultHash;
        Assert.Equal(ReadHash("a"), ReadHash("b"));
        Assert.InRange(first.Out.Count(character => character == '\n'), 5, 24);
    }

    [Fact]
    public async Task Details_cannot_be_combined_with_a_format_for_programs() =>
        (await ConsoleRun.RunAsync("show", run.Run, "--details", "-o", "json")).Expect(ExitCode.Usage);

    [Fact]
    public async Task Without_objectives_the_first_cells_are_listed_and_the_others_counted()
    {
        var outcome = await Outcome();
        var campaign = outcome.Campaign with { Objectives = [] };
        var frontier = Frontier.Compute(campaign, outcome.Grid, outcome.Results);
        var text = LayOut(outcome with { Campaign = campaign, Frontier = frontier });
        Assert.Contains("Configurations not shown: 9; use --output csv to list all.", text);
    }

    private async Task<RunOutcome> Outcome()
    {
        using var folder = await RunFolder.OpenAsync(run.Run, BuiltInComponents.Catalog);
        return StoredRun.Analyse(folder);
    }

    private static string[] LayOut(RunOutcome outcome) =>
        [.. new TerminalSummary(new ReportData(outcome)).LayOutDetails(width: 120).Select(line => line.ToString())];
}
