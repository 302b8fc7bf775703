using ScenarioGrid.Analysis;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Plugins;

/// <summary>A client and a silo that have the same plug-in, another build of it, or none.</summary>
[Collection(SmallRun.Collection)]
[Trait("Run", "Nightly")]
public sealed class PluginClusterTests : IDisposable
{
    private static readonly ComponentCatalog WithPlugin =
        PluginLoader.Load(BuiltInComponents.Catalog, [PluginCopy.Original]);

    private readonly TempFolder _runs = new();

    public void Dispose() => _runs.Dispose();

    [Fact]
    public async Task Any_client_shows_the_stored_status_but_only_the_same_build_computes()
    {
        await using var silo = await EmbeddedGrid.StartAsync(WithPlugin, 1);
        await using var cluster = await FakeCluster.StartForAsync(silo.Service);
        using var rebuilt = new PluginCopy().Touch();
        string[] run = ["first", "--cluster", cluster.Address, "--runs", _runs["other"]];

        (await SubmitAsync(cluster, PluginCopy.Original)).Expect(ExitCode.Ok);
        var shown = (await ConsoleRun.RunAsync(["show", .. run])).Expect(ExitCode.Ok);
        var without = (await ConsoleRun.RunAsync(["verify", .. run])).Expect(ExitCode.NotFound);
        var otherBuild = (await ConsoleRun.RunAsync(["verify", .. run, "--plugin", rebuilt.Dll]))
            .Expect(ExitCode.Usage);
        (await ConsoleRun.RunAsync(["verify", .. run, "--plugin", PluginCopy.Original])).Expect(ExitCode.Ok);

        var expected = await CampaignRunner.RunAsync(CampaignLoader.Load(PluginCopy.Campaign, WithPlugin));
        Assert.All([_runs["first"], _runs["other/first"]], folder =>
            Assert.Equal(expected.ResultHash, RunManifest.Read(Path.Combine(folder, "manifest.json")).ResultHash));
        Assert.Contains("No limits", shown.OutLines[0]);
        Assert.Contains(PluginCopy.Name, Assert.Single(without.ErrorLines));
        Assert.Contains(PluginCopy.Name, Assert.Single(otherBuild.ErrorLines));
    }

    [Fact]
    public async Task A_submission_is_withdrawn_if_the_cluster_has_another_build()
    {
        await using var silo = await EmbeddedGrid.StartAsync(WithPlugin, 1);
        await using var cluster = await FakeCluster.StartForAsync(silo.Service);
        using var rebuilt = new PluginCopy().Touch();

        var ended = (await SubmitAsync(cluster, rebuilt.Dll, "--no-wait")).Expect(ExitCode.Usage);

        Assert.StartsWith("PLUGIN_MISMATCH", Assert.Single(ended.ErrorLines));
        Assert.Empty(ended.Out);
        Assert.Empty(await silo.Service.ListAsync(Caller.Local));
    }

    [Fact]
    public async Task A_cluster_without_the_plug_in_rejects_the_campaign_and_the_client_names_the_plug_in()
    {
        await using var silo = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, 1);
        await using var cluster = await FakeCluster.StartForAsync(silo.Service);

        var ended = (await SubmitAsync(cluster, PluginCopy.Original)).Expect(ExitCode.Usage);

        Assert.StartsWith("PLUGIN_MISSING", Assert.Single(ended.ErrorLines));
        Assert.Contains(PluginCopy.Name, ended.Error);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_client_without_the_plug_in_can_run_built_in_kinds_on_a_cluster_that_has_it()
    {
        await using var silo = await EmbeddedGrid.StartAsync(WithPlugin, 1);
        await using var cluster = await FakeCluster.StartForAsync(silo.Service);

        (await ConsoleRun.RunAsync("submit", SmallRun.File, "--cluster", cluster.Address, "--runs", _runs.Path))
            .Expect(ExitCode.Ok);
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_local_cluster_passes_its_plug_ins_to_its_silos_and_is_not_extended_with_others()
    {
        Skip.If(OperatingSystem.IsWindows(), "cluster up needs Linux or macOS");
        async Task<CliResult> RunAsync(params string[] arguments)
        {
            using var child = CliProcess.StartIn(_runs.Path, arguments);
            return await child.WaitForExitAsync();
        }

        try
        {
            (await RunAsync("cluster", "up", "--silos", "1", "--plugin", PluginCopy.Original)).Expect(ExitCode.Ok);
            (await RunAsync("submit", PluginCopy.Campaign, "--plugin", PluginCopy.Original)).Expect(ExitCode.Ok);

            var mixed = (await RunAsync("cluster", "up", "--silos", "2")).Expect(ExitCode.Usage);
            Assert.Contains(PluginCopy.Name, mixed.ErrorLines[^1]);
        }
        finally
        {
            await RunAsync("cluster", "down");
        }
    }

    private Task<CliResult> SubmitAsync(FakeCluster cluster, string plugin, params string[] options) =>
        ConsoleRun.RunAsync(
    [
        "submit", PluginCopy.Campaign, "--id", "first", "--cluster", cluster.Address, "--runs", _runs.Path,
        "--plugin", plugin, .. options,
    ]);
}
