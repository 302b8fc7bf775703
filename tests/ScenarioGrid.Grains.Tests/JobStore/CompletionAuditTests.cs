using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>
/// Tests of the final verification of a campaign's results. A campaign of 300 cells has 256 in shard 0 and 44 in shard
/// 1.
/// </summary>
public sealed class CompletionAuditTests
{
    private readonly JobStoreFixture _grid = new();

    [Fact]
    public async Task An_intact_campaign_completes_with_the_hash_of_its_results()
    {
        var campaign = await _grid.Accept(cells: 300);
        await _grid.Compute(campaign, fails: c => c == 7);
        var ended = (await _grid.Audit(campaign))!;
        Assert.Equal(CampaignState.Completed, ended.State);
        Assert.Null(ended.Passing);
        Assert.Equal(
            CellResult.Hash(Enumerable.Range(0, 300).Select(c => JobStoreFixture.Result(c, c == 7))), ended.ResultHash);
        Assert.Empty(await _grid.Store.GetMembersAsync(StoreKeys.Active));
        Assert.Null(await _grid.Audit(campaign));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Results_that_are_missing_or_damaged_are_computed_again(bool isDamaged)
    {
        var campaign = await _grid.Accept(cells: 300);
        await _grid.Compute(campaign);
        var hash = CellResult.Hash(Enumerable.Range(0, 300).Select(c => JobStoreFixture.Result(c)));
        var resultsKey = StoreKeys.Results("job", shard: 1);
        StoreEffect[] damage = isDamaged ? [new StoreEffect.Append(resultsKey, [1, 2, 3])] : [];
        await _grid.ApplyEffectsAsync([new StoreEffect.Delete(resultsKey), .. damage]);
        var running = (await _grid.Audit(campaign))!;
        Assert.Equal((CampaignState.Running, 256L, 44L),
            (running.State, await _grid.GetCounter(CounterNames.Done), await _grid.GetCounter(CounterNames.Reopened)));
        await _grid.Compute(campaign);
        Assert.Equal(hash, (await _grid.Audit(running))!.ResultHash);
        Assert.Equal(300, await _grid.GetCounter(CounterNames.Done));
    }

    [Fact]
    public async Task A_shard_that_the_store_lost_is_reopened()
    {
        var campaign = await _grid.Accept(cells: 300);
        await _grid.Compute(campaign);
        await _grid.ApplyEffectsAsync(
            new StoreEffect.Delete(StoreKeys.Shard("job", shard: 0)),
            new StoreEffect.Delete(StoreKeys.Results("job", shard: 0)));
        Assert.Equal(CampaignState.Running, (await _grid.Audit(campaign))!.State);
        await _grid.Compute(campaign);
        Assert.Equal(CampaignState.Completed, (await _grid.Audit(campaign))!.State);
    }

    [Fact]
    public async Task The_audit_corrects_wrong_counters()
    {
        var campaign = await _grid.Accept(cells: 10);
        await _grid.Compute(campaign, fails: c => c < 2);
        await _grid.ApplyEffectsAsync(
            new StoreEffect.Add(StoreKeys.Counters("job"), CounterNames.Done, By: 5),
            new StoreEffect.Add(StoreKeys.Counters("job"), CounterNames.Failed, By: -1));
        Assert.Equal(CampaignState.Completed, (await _grid.Audit(campaign))!.State);
        Assert.Equal(
            (10L, 2L), (await _grid.GetCounter(CounterNames.Done), await _grid.GetCounter(CounterNames.Failed)));
    }

    [Fact]
    public async Task A_retry_reopens_only_the_failed_cells()
    {
        var campaign = await _grid.Accept(cells: 300);
        await _grid.Compute(campaign, fails: c => c is 3 or 299);
        await _grid.Audit(campaign);
        var retried = (await _grid.Campaigns.RetryAsync("job"))!;
        Assert.True(retried is { State: CampaignState.Running, IsRetrying: true });
        Assert.True((await _grid.Audit(retried)) is { State: CampaignState.Running, IsRetrying: false });
        Assert.Equal(
            (298L, 0L), (await _grid.GetCounter(CounterNames.Done), await _grid.GetCounter(CounterNames.Failed)));
        await _grid.Compute(campaign);
        Assert.Equal(CellResult.Hash(Enumerable.Range(0, 300).Select(c => JobStoreFixture.Result(c))),
            (await _grid.Audit(retried))!.ResultHash);
    }

    [Fact]
    public async Task A_retry_finds_results_that_were_damaged_after_the_campaign_completed()
    {
        var campaign = await _grid.Accept(cells: 300);
        await _grid.Compute(campaign);
        var hash = (await _grid.Audit(campaign))!.ResultHash;
        var resultsKey = StoreKeys.Results("job", shard: 1);
        await _grid.ApplyEffectsAsync(
            new StoreEffect.Delete(resultsKey), new StoreEffect.Append(resultsKey, [2, 2, 3]));
        var retried = (await _grid.Campaigns.RetryAsync("job"))!;
        await _grid.Audit(retried);
        Assert.Equal(CampaignState.Running, (await _grid.Audit(retried))!.State);
        await _grid.Compute(campaign);
        Assert.Equal(hash, (await _grid.Audit(retried))!.ResultHash);
    }
}
