using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>Tests the output of <c>show --details</c>.</summary>
[Collection(SmallRun.Collection)]
public class OutcomePrinterTests(SmallRun run)
{
    [Theory]
    [InlineData(14, false, "14 of 41 configurations", 15)]
    [InlineData(15, false, "15 of 41 configurations, 1 of them not shown", 15)]
    [InlineData(15, true, "15 of 41 configurations", 15)]
    [InlineData(20, true, "20 of 41 configurations, 5 of them not shown", 15)]
    public async Task The_recommended_cell_is_listed_even_if_it_is_not_on_the_frontier(
        int members, bool isChosenOn, string line, int rows)
    {
        var outcome = await Outcome();
        var choice = outcome.Frontier.Recommendation!.Cell;
        var others = Enumerable.Range(100, 40).Select(i => choice with { Index = i });
        var firstMember = isChosenOn ? 0 : 1;
        var text = await PrintAsync(outcome with
        {
            Grid = new CellGrid(outcome.Campaign.Sweep with { Design = Design.Sobol, Points = 41 }, seed: 0),
            Frontier = outcome.Frontier with
            {
                Cells = [choice, .. others],
                IsOnFrontier = [.. Enumerable.Range(0, 41).Select(i => i >= firstMember && i < firstMember + members)],
                MembershipProbability = new double[41],
            },
        });
        var heading = $"Pareto frontier (base case, ignoring limits): {line}";
        Assert.Contains(heading, text);
        var table = text[(Array.IndexOf(text, heading) + 2)..];
        Assert.Equal(rows, table.Length);
        Assert.Single(table, l => l.Contains(" recommended", StringComparison.Ordinal));
        Assert.Equal(!isChosenOn, table.Any(l => l.Contains("dominated", StringComparison.Ordinal)));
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
        Assert.InRange(first.Out.Count(character => character == '\n'), 5, 35);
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
        var text = await PrintAsync(outcome with { Campaign = campaign, Frontier = frontier });
        Assert.Contains("Cells not shown: 9; use --output csv to list all.", text);
    }

    private async Task<RunOutcome> Outcome()
    {
        using var folder = await RunFolder.OpenAsync(run.Run, BuiltInComponents.Catalog);
        return StoredRun.Analyse(folder);
    }

    private static async Task<string[]> PrintAsync(RunOutcome outcome) => (await ConsoleRun.RunAsync(() =>
    {
        OutcomePrinter.PrintDetails(outcome, runFolder: null, new Terminal(noColor: true));
        return Task.FromResult(0);
    })).OutLines;
}
