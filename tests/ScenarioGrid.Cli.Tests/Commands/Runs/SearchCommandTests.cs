using System.Text.Json;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>The search commands, run in this process.</summary>
[Collection(SmallRun.Collection)]
public class SearchCommandTests(SmallRun run)
{
    private static string Million => Repository.Path("bench", "bridge-million.yaml");

    [Fact]
    public async Task A_search_leaves_one_ordinary_run_and_no_temporary_files()
    {
        using var folder = new TempFolder();

        var ended = (await ConsoleRun.RunAsync(
            "balance", SmallRun.File, "--runs", folder.Path, "--id", "found", "--cluster", "none")).Expect(ExitCode.Ok);

        Assert.Contains("the whole grid: 12 configurations", ended.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(RunHints.SearchCaveat, ended.Error, StringComparison.Ordinal);
        Assert.Equal([folder["found"]], Directory.GetDirectories(folder.Path));
        Assert.Contains("only: [", await File.ReadAllTextAsync(Path.Combine(folder["found"], "campaign.yaml")),
            StringComparison.Ordinal);
        (await ConsoleRun.RunAsync("verify", "found", "--runs", folder.Path)).Expect(ExitCode.Ok);

        // A sweep this small is searched exhaustively, so the results equal those of a normal run bit for bit.
        var found = await ReadRecommendationAsync(folder.Path, "found");
        var exhaustive = await ReadRecommendationAsync(run.Root, "done");
        Assert.Equal(exhaustive, found);
    }

    [Fact]
    public async Task A_taken_id_is_refused_before_the_search()
    {
        var ended = await ConsoleRun.RunAsync("balance", SmallRun.File, "--runs", run.Root, "--id", "done");

        var message = Assert.Single(ended.Expect(ExitCode.Usage).ErrorLines);
        Assert.Contains($"{run.Run} exists", message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_search_uses_the_cluster_of_the_environment()
    {
        using var folder = new TempFolder();
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = _ => throw new GridException(GridErrorCode.Forbidden, "not today");

        using var search = CliProcess.StartWith(
            new() { ["SCENARIOGRID_CLUSTER"] = cluster.Address }, "balance", SmallRun.File, "--runs", folder.Path);

        Assert.Contains("not today", (await search.WaitForExitAsync()).Error, StringComparison.Ordinal);
    }

    /// <summary>An independent model of the bridge passes 87 configurations, all within these bounds.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public async Task A_search_finds_a_checked_pass_among_a_million_configurations()
    {
        using var folder = new TempFolder();

        var ended = (await ConsoleRun.RunAsync("balance", Million, "--runs", folder.Path, "--id", "found"))
            .Expect(ExitCode.Ok);

        Assert.Contains(RunHints.SearchCaveat, ended.Error, StringComparison.Ordinal);
        using var found = await RunFolder.OpenAsync(folder["found"], BuiltInComponents.Catalog);
        var settings = StoredRun.Analyse(found).Frontier.Recommendation!.Cell.Settings;
        Assert.Equal(2e6, settings[0]);
        Assert.InRange(settings[1] * 86_400, 41.36e6, 50.01e6);
        Assert.InRange(settings[2] / 60, 10, 16.4);
        Assert.InRange(found.Count, 1, 200);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_plan_suggests_a_search_only_for_a_long_sweep()
    {
        var large = (await ConsoleRun.RunAsync("plan", Million)).Expect(ExitCode.Ok);
        var small = (await ConsoleRun.RunAsync("plan", SmallRun.File)).Expect(ExitCode.Ok);

        Assert.Contains("scenariogrid balance", large.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("scenariogrid balance", small.Out, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_reverse_stress_test_reports_the_smallest_stress_that_violates_a_limit()
    {
        using var folder = new TempFolder();
        var file = folder["small.yaml"];
        await File.WriteAllTextAsync(file, await File.ReadAllTextAsync(SmallRun.File)
            + "uncertainties: {eth.volatility: [150 %/yr]}\nlimits: [twap.lag.mean < 1 %]\n");

        var ended =
            (await ConsoleRun.RunAsync("reverse-stress", file, "--cell", "11", "--runs", folder.Path, "-o", "json"))
            .Expect(ExitCode.Ok);

        using var json = JsonDocument.Parse(ended.Out);
        Assert.StartsWith("The settings of configuration 11 fail with the volatility of eth at ",
            json.RootElement.GetProperty("sentences")[0].GetString(), StringComparison.Ordinal);
        Assert.True(json.RootElement.GetProperty("points")[0].GetProperty("distance").GetDouble() > 0);
        Assert.Equal([file], Directory.GetFileSystemEntries(folder.Path));
    }

    [Theory]
    [InlineData("--cell must be 0 to", "--cell", "999")]
    [InlineData("there is nothing to test")]
    public async Task An_impossible_reverse_stress_test_is_a_usage_error(string message, params string[] options)
    {
        using var folder = new TempFolder();

        var ended = (await ConsoleRun.RunAsync(["reverse-stress", SmallRun.File, "--runs", folder.Path, .. options]))
            .Expect(ExitCode.Usage);

        Assert.StartsWith(message, Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }

    private static async Task<string> ReadRecommendationAsync(string runs, string id)
    {
        using var folder = await CommonOptions.OpenAsync(runs, id, BuiltInComponents.Catalog);
        var outcome = StoredRun.Analyse(folder);
        var recommended = outcome.Frontier.Recommendation!.Cell;
        return $"{string.Join(' ', recommended.Settings)}: {string.Join(' ', recommended.Objectives)}";
    }
}
