using System.Text.Json.Nodes;
using ScenarioGrid.Analysis;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Trait("Run", "Nightly")]
public sealed class ConditionalRunTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_library_a_local_run_and_a_cluster_give_equal_findings()
    {
        var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "library", "library.yaml");
        await using var silo = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, 1);
        await using var cluster = await FakeCluster.StartForAsync(silo.Service);
        string[] options = [file, "--runs", _folder.Path, "-o", "json"];

        var library = await CampaignRunner.RunAsync(CampaignLoader.Load(file, BuiltInComponents.Catalog));
        var local = await ConsoleRun.RunAsync(["run", .. options, "--id", "local"]);
        var remote = await ConsoleRun.RunAsync(["submit", .. options, "--id", "remote", "--cluster", cluster.Address]);

        var report = JsonNode.Parse(local.Expect(ExitCode.Open).Out)!;
        var remoteReport = JsonNode.Parse(remote.Expect(ExitCode.Open).Out)!;
        Assert.Equal("open", (string?)report["status"]);
        Assert.Equal(report["assumptions"]!.ToJsonString(), remoteReport["assumptions"]!.ToJsonString());
        Assert.Equal(report["findings"]!.ToJsonString(), remoteReport["findings"]!.ToJsonString());
        var page = await File.ReadAllTextAsync(_folder["local/report.html"]);
        Assert.DoesNotContain("class=\"status pass\"", page, StringComparison.Ordinal);
        using var stored = await RunFolder.OpenAsync(_folder["remote"], BuiltInComponents.Catalog);
        Assert.Equivalent(library.Assessment, StoredRun.Analyse(stored).Assessment, strict: true);
    }
}
