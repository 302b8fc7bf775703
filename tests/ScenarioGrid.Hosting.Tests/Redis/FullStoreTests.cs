using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Tests that users can free a full Redis server by cancelling and removing campaigns.</summary>
[Trait("Length", "Long")]
public sealed class FullStoreTests : IAsyncLifetime
{
    private const int ChunkBytes = 64 * 1024;

    private readonly RedisServer _server =
        new(redis: true, "--maxmemory", "8mb", "--maxmemory-policy", "noeviction");

    public async Task InitializeAsync()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        await _server.InitializeAsync();
    }

    public Task DisposeAsync() => RedisServer.IsRedis ? _server.DisposeAsync() : Task.CompletedTask;

    [SkippableFact]
    public async Task A_full_store_rejects_tables_and_releases_those_of_removed_campaigns()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(_server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        var bytes = new byte[TableChunk.MaxBytes];
        var table = new Table(bytes);
        var chunk = new TableChunk(table.Hash, bytes.Length, 0, bytes);
        await campaigns.Tables.WriteAsync("ann", chunk);
        await campaigns.AcceptAsync(new($"a: {table.Reference}", 8), "first", 10, "ann", "1");
        await campaigns.AcceptAsync(new($"b: {table.Reference}", 8), "second", 10, "ann", "1");
        await FillAsync(store, "second-01");

        var error = await Assert.ThrowsAsync<GridException>(() => campaigns.Tables.WriteAsync("bob", chunk));
        Assert.Equal(GridErrorCode.Busy, error.Code);
        await campaigns.CancelAsync("first-01", "full");
        await campaigns.RemoveAsync("first-01");
        Assert.Single((await campaigns.Tables.LoadAsync("ann", [table.Hash])).All);
        await campaigns.CancelAsync("second-01", "full");
        await campaigns.RemoveAsync("second-01");
        Assert.Null((await store.ReadAsync(StoreKeys.TableChunk("ann", table.Hash, 0)))[0].Value);
    }

    [SkippableFact]
    public async Task A_full_store_rejects_campaigns_until_ended_ones_are_removed()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(_server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        await campaigns.AcceptAsync(Submission("a"), "old", 10, "ann", "1");
        await campaigns.AcceptAsync(Submission("b"), "running", 10, "ann", "1");
        await campaigns.AcceptAsync(Submission("d"), "ended", 10, "ann", "1");
        await campaigns.UpdateAsync("ended-01", (record, _) => (record with { State = CampaignState.Completed },
            [new StoreEffect.Add(StoreKeys.Counters("ended-01"), CounterNames.Failed, 1)]));
        await FillAsync(store, "old-01");
        Assert.InRange((await store.GetMemoryUsageAsync()).UsedFraction, 0.8, 1.1);
        var pending = Task.FromResult(new SubmissionIdentity(StoredId: null, new string('c', 64), Known: null));
        foreach (var call in new Func<Task>[]
            { () => campaigns.PrecheckAsync(pending, "ann", "1"), () => campaigns.RetryAsync("ended-01") })
        {
            var rejection = await Assert.ThrowsAsync<GridException>(call);
            Assert.Equal(GridErrorCode.Busy, rejection.Code);
            Assert.Contains("full: remove campaigns that have ended", rejection.Message, StringComparison.Ordinal);
        }

        Assert.Equal(CampaignState.Cancelled, (await campaigns.CancelAsync("old-01", "full"))!.State);
        await campaigns.RemoveAsync("old-01");
        Assert.InRange((await store.GetMemoryUsageAsync()).UsedFraction, 0, 0.5);
        Assert.Null((await campaigns.PrecheckAsync(pending, "ann", "1")).Existing);
        Assert.True((await campaigns.AcceptAsync(Submission("c"), "new", 10, "ann", "1")).IsNew);
        Assert.NotNull(await campaigns.FindAsync("running-01"));
        Assert.Equal(CampaignState.Running, (await campaigns.RetryAsync("ended-01"))!.State);
    }

    [SkippableFact]
    public async Task A_campaign_is_rejected_if_its_results_do_not_fit_beside_those_of_running_campaigns()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(_server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        Task<SubmitResponse> SubmitAsync(string text, long cells) =>
            campaigns.AcceptAsync(Submission(text), text, cells, "ann", "1", new CellSize(1, 1, 1000));

        Assert.True((await SubmitAsync("a", 2000)).IsNew);
        var rejection = await Assert.ThrowsAsync<GridException>(() => SubmitAsync("b", 2000));
        Assert.Equal(GridErrorCode.Busy, rejection.Code);
        Assert.StartsWith("the results need 2 MB, ", rejection.Message, StringComparison.Ordinal);
        Assert.Equal(
            GridErrorCode.Invalid, (await Assert.ThrowsAsync<GridException>(() => SubmitAsync("c", 4500))).Code);
        await campaigns.CancelAsync("a-01", "room");
        Assert.True((await SubmitAsync("b", 2000)).IsNew);
    }

    [SkippableFact]
    public async Task The_largest_campaign_of_one_owner_leaves_room_for_another_owner()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(_server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits(MaxCampaignsPerOwner: 100));
        var size = new CellSize(1, 1, 1000);
        for (var cells = 8192; cells > 0; cells /= 2)
        {
            var accepted = campaigns.AcceptAsync(Submission($"{cells}"), "large", cells, "mallory", "1", size);
            Assert.True(await Record.ExceptionAsync(() => accepted) is null or GridException);
        }

        Assert.True((await campaigns.AcceptAsync(Submission("a"), "small", 1000, "ann", "1", size)).IsNew);
    }

    [SkippableFact]
    public async Task A_running_campaign_keeps_room_for_its_decision()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(_server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        var size = new CellSize(1, 1, 1000) { DecisionBytes = 2_000_000 };
        await campaigns.AcceptAsync(Submission("a"), "a", 10, "ann", "1", size);

        var rejection = await Assert.ThrowsAsync<GridException>(
            () => campaigns.AcceptAsync(Submission("b"), "b", 10, "ann", "1", size));

        Assert.Contains("with room for 0 of the 10 configurations", rejection.Message, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task An_interrupted_removal_can_be_repeated_in_a_full_store()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(_server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        await campaigns.AcceptAsync(Submission("a"), "old", 10, "ann", "1");
        await campaigns.CancelAsync("old-01", "enough");
        await campaigns.UpdateAsync("old-01", (record, _) =>
            (record with { IsRemoving = true }, [new StoreEffect.Delete(StoreKeys.Head("old-01"))]));
        await FillAsync(store, "old-01");
        await campaigns.RemoveAsync("old-01");
        Assert.Null(await campaigns.FindAsync("old-01"));
        Assert.InRange((await store.GetMemoryUsageAsync()).UsedFraction, 0, 0.5);
    }

    /// <summary>Appends results to a campaign until Redis runs out of memory.</summary>
    private static async Task FillAsync(RedisStore store, string campaign)
    {
        for (var part = 0; part < 1000; part++)
        {
            try
            {
                await store.ApplyAsync(new(
                    "filler", part, [], new StoreEffect.Append(StoreKeys.Results(campaign, 0), new byte[ChunkBytes])));
            }
            catch (StoreException e)
            {
                Assert.Contains("Its memory is full", e.Message, StringComparison.Ordinal);
                return;
            }
        }

        Assert.Fail("The store did not fill up.");
    }

    private static CampaignSubmission Submission(string text) => new(text, 8);
}
