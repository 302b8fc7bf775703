using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Connection;

[Collection(SmallRun.Collection)]
public class ClusterCheckTests
{
    [Fact]
    public async Task An_interrupted_check_is_cancelled_on_the_cluster()
    {
        await using var cluster = await FakeCluster.StartAsync(new FakeCampaignService { AreChecksEndless = true });
        using var stop = new CancellationTokenSource();
        var terminal = new Terminal(noColor: true);
        await using var link = await ClusterConnection.OpenAsync(
            ClusterAddress.Parse(cluster.Address), terminal, stop.Token);
        var file = Repository.Path("examples", "model-checking", "bridge.yaml");
        var request = new CheckRequest(await File.ReadAllTextAsync(file), [], 10);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => new ClusterCheck(link, BuiltInComponents.Catalog, terminal).RunAsync(
                request.ParseModel(), request, _ => stop.Cancel(), stop.Token));

        Assert.Equal(CheckState.Cancelled, cluster.Service.Check!.State);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_check_can_be_listed_and_cancelled_by_its_id()
    {
        await using var cluster = await FakeCluster.StartAsync();
        var owner = new Caller("ann", Role.Submitter);
        var job = await cluster.Service.SubmitCheckAsync(new CheckRequest("model", [], 10), owner);

        var listed = (await ConsoleRun.RunAsync("list", "--checks", "-c", cluster.Address, "-o", "csv")).Expect(
            ExitCode.Ok);
        (await ConsoleRun.RunAsync("cancel", job.Id, "-c", cluster.Address, "--reason", "too large")).Expect(
            ExitCode.Ok);

        Assert.StartsWith("check:1,ann,running,", listed.OutLines[1], StringComparison.Ordinal);
        Assert.Equal((CheckState.Cancelled, "too large"), (cluster.Service.Check!.State, cluster.Service.Check.Reason));
    }
}
