using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Gateway;

/// <summary>Tests that no campaign needs a message that a silo would reject.</summary>
public sealed class MessageSizeTests : IAsyncLifetime
{
    private TestCluster _cluster = null!;

    public async Task InitializeAsync() => _cluster = await TestCluster.Start(silos: 1);

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task A_campaign_whose_result_exceeds_a_message_is_refused_unless_it_stores_less()
    {
        var limits = Enumerable.Range(1, 98).Select(percent => $"  - vaults.badDebt.p{percent} < 1B USD\n");
        var text = $"{CreateText(paths: 8, pools: 200)}\nlimits:\n{string.Concat(limits)}";

        await AssertRefusedAsync(new CampaignSubmission(text, BlockPaths: 8));
        await _cluster.Service.SubmitAsync(new CampaignSubmission($"{text}store: []", BlockPaths: 8), Caller.Local);
    }

    [Fact]
    public async Task Partitions_whose_lanes_exceed_a_message_are_refused_unless_the_block_is_smaller()
    {
        var partitioned = new CampaignSubmission(CreateText(paths: 8192, pools: 10), 8192) { IsPartitioned = true };

        await AssertRefusedAsync(partitioned);
        await _cluster.Service.SubmitAsync(partitioned with { BlockPaths = 64 }, Caller.Local);
    }

    [Fact]
    public async Task Evidence_that_exceeds_a_message_is_read_in_parts()
    {
        var (status, _) = await _cluster.Run(new CampaignSubmission(CreateText(paths: 8, pools: 0), BlockPaths: 8));
        var evidence = new byte[MessageSize.MaxBytes + 1];
        new Random(1).NextBytes(evidence);
        var key = StoreKeys.Decision(status.Campaign);
        var stored = await _cluster.Store.ReadAsync(key);
        await _cluster.Store.ApplyAsync(new StoreChange(key, stored[0].Version, evidence));

        var service = _cluster.Grains.GetGrain<ICampaignServiceGrain>(0);
        var read = new List<byte>();
        while (await service.GetDecisionPartAsync(status.Campaign, read.Count, Caller.Local) is [_, ..] part)
        {
            Assert.InRange(part.Length, 1, MessageSize.BatchBytes);
            read.AddRange(part);
        }

        Assert.True(read.SequenceEqual(evidence));
    }

    private static string CreateText(int paths, int pools)
    {
        var added = Enumerable.Range(0, pools)
            .Select(pool => $"    pool-{pool}: {{kind: constant-product-venue, market: eth}}\n");
        return ReferenceCampaign.Text(paths, skipIdle: false)
            .Replace("horizon: 600000s", "horizon: 600s", StringComparison.Ordinal)
            .Replace("  instances:\n", $"  instances:\n    eth: {{kind: gbm-market}}\n{string.Concat(added)}",
                StringComparison.Ordinal);
    }

    private async Task AssertRefusedAsync(CampaignSubmission submission)
    {
        var error = await Assert.ThrowsAsync<GridException>(
            () => _cluster.Service.SubmitAsync(submission, Caller.Local));
        Assert.Equal(GridErrorCode.Invalid, error.Code);
        Assert.StartsWith("MESSAGE_SIZE", error.Message, StringComparison.Ordinal);
    }
}
