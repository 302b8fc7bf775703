using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Grains.Tests.Instances;

/// <summary>Small snapshots and their assertions.</summary>
internal static class TestSnapshots
{
    public static DateTimeOffset Start { get; } = new(2025, 3, 1, 12, 0, 0, TimeSpan.Zero);

    /// <summary>Returns a user of its own for a test.</summary>
    public static Caller CreateUser() => new($"user-{Guid.NewGuid():N}", Role.Submitter);

    /// <summary>Returns a snapshot on a chain that has one block a day.</summary>
    public static SnapshotContent Create(string definition, int block = 0) =>
        new(definition, Start.AddDays(block), new SnapshotBlock(1, block, "0x" + new string('a', 64)));

    public static SnapshotContent Pool(int millions, int block = 0) =>
        Create($"{{kind: constant-product-venue, liquidity: {millions}000000 USD, fee: 30 bps}}", block);

    /// <summary>Returns a lender with small, healthy borrowers and one who pledges 100M USD at a threshold of 80 %.
    /// </summary>
    public static PreparedSnapshot Lender(int largeDebtMillions, int block = 0, int smallBorrowers = 3)
    {
        using var folder = new TempFolder();
        void Write(string name, params IEnumerable<string> lines) =>
            File.WriteAllLines(Path.Combine(folder.Path, name), lines);
        var small = Enumerable.Range(1, smallBorrowers).Select(i => $"a{i},WETH,{10 + i},0\na{i},USDC,0,{900 * i}");
        var large = $"large,WETH,50000,0\nlarge,USDC,0,{largeDebtMillions}000000";
        Write("positions.csv", ["account,asset,supplied,borrowed", large, .. small]);
        Write("assets.csv", "asset,price,threshold,bonus,follows", "WETH,2000,0.8,0.05,ETH", "USDC,1,0.8,0.05,USD");
        Write("instances.yaml", """
            description: Read from a test chain.
            warnings: [The reserve is frozen.]
            scenario:
              instances:
                lending:
                  kind: cdp-lending
                  positions: {file: positions.csv, assets: assets.csv, units: tokens}
                  policy: passive
            """);
        var content = Create("", block);
        Write("provenance.json", $$"""
            {"chainId": 1, "blockNumber": {{block}}, "blockHash": "{{content.Block!.Hash}}",
             "blockTime": "{{content.DataTime:O}}"}
            """);
        return SnapshotFiles.Read(folder.Path, MonitoringCluster.Catalog, new SnapshotFileOptions());
    }

    public static PreparedSnapshot WithoutTables(this SnapshotContent content) => new(content, TableSet.Empty);

    public static double Figure(this InstanceAnswers answers, string name) =>
        answers.Figures.Single(figure => figure.Name == name).Value;

    public static async Task<GridException> AssertFailsAsync(GridErrorCode code, Func<Task> call)
    {
        var error = await Assert.ThrowsAsync<GridException>(call);
        Assert.True(code == error.Code, $"expected {code}, but got {error.Code}: {error.Message}");
        return error;
    }
}
