using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;

namespace ScenarioGrid.Cli.Tests.Commands.Monitoring;

/// <summary>Tests the commands that use instances and monitors in a folder whose cluster is stopped.</summary>
[Trait("Length", "Long")]
public sealed class StoppedClusterTests : IDisposable
{
    private const string Campaign = """
        version: 1
        campaign: watched
        paths: 64
        scenario:
          horizon: 1h
          tick: 5m
          instances:
            eth: {kind: gbm-market}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {from: pool, chain: ethereum, market: eth}
        limits: [pool.volume.mean > 1 USD]
        """;

    private const string Pool = "kind: constant-product-venue, liquidity: 40M USD";

    private readonly TempFolder _folder = new();

    public StoppedClusterTests()
    {
        File.WriteAllText(_folder["campaign.yaml"], Campaign);
        File.WriteAllText(_folder["plain.yaml"], Campaign.Replace("from: pool", Pool, StringComparison.Ordinal));
        File.WriteAllText(_folder["pool.yaml"], $"{{{Pool}}}");
        var cluster = new ClusterFolder(_folder[ClusterFolder.Default.Path]);
        ClusterSecretFiles.PrepareFolder(cluster);
        ClusterSecretFiles.CreateMissing(cluster);
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("instance push pool pool.yaml --time now")]
    [InlineData("monitor list")]
    [InlineData("validate campaign.yaml")]
    [InlineData("init --from pool --dir system")]
    public async Task A_command_fails_instead_of_using_the_state_folder(string command)
    {
        var result = (await RunAsync(command)).Expect(ExitCode.Unreachable);

        Assert.Contains("cluster up", result.Error, StringComparison.Ordinal);
        Assert.Contains("--cluster none", result.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["runs"]));
    }

    [Theory]
    [Trait("Run", "Nightly")]
    [InlineData("instance push pool pool.yaml --time now --cluster none")]
    [InlineData("instance list --state elsewhere")]
    [InlineData("validate plain.yaml")]
    public async Task A_command_that_needs_no_cluster_still_works(string command) =>
        (await RunAsync(command)).Expect(ExitCode.Ok);

    private async Task<CliResult> RunAsync(string command)
    {
        using var process = CliProcess.StartIn(_folder.Path, command.Split(' '));
        return await process.WaitForExitAsync();
    }
}
