using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Silo.Store;

namespace ScenarioGrid.Silo.Tests.Store;

/// <summary>A Redis whose memory is full can be emptied by those who filled it.</summary>
public sealed class FullStoreTests : IAsyncLifetime
{
    private const int ChunkBytes = 64 * 1024;

    private readonly RedisServer server =
        new(redis: true, "--maxmemory", "8mb", "--maxmemory-policy", "noeviction");

    public async Task InitializeAsync()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        await server.InitializeAsync();
    }

    public Task DisposeAsync() => RedisServer.IsRedis ? server.DisposeAsync() : Task.CompletedTask;

    [SkippableFact]
    public async Task A_full_store_rejects_tables_and_releases_those_of_removed_campaigns()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        var bytes = new byte[TableChunk.MaxBytes];
        var table = new Table(bytes);
        var chunk = new TableChunk(table.Hash, bytes.Length, 0, bytes);
        await campaigns.Tables.WriteAsync("ann", chunk);
        await campaigns.AcceptAsync(new($"a: {table.Reference}", 8), "first", 10, "ann", "1");
        await campaigns.AcceptAsync(new($"b: {table.Reference}", 8), "second", 10, "ann", "1");
        await Fill(store, "second-01");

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
    public async Task A_full_store_refuses_campaigns_and_is_emptied_by_removing_what_has_ended()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        await campaigns.AcceptAsync(Submission("a"), "old", 10, "ann", "1");
        await campaigns.AcceptAsync(Submission("b"), "running", 10, "ann", "1");
        await campaigns.AcceptAsync(Submission("d"), "ended", 10, "ann", "1");
        await campaigns.UpdateAsync("ended-01", (record, _) => (record with { State = CampaignState.Completed },
            [new StoreEffect.Add(StoreKeys.Counters("ended-01"), CounterNames.Failed, 1)]));
        await Fill(store, "old-01");
        Assert.InRange((await store.GetMemoryUsageAsync()).UsedFraction, 0.8, 1.1);
        foreach (var ask in new Func<Task>[]
            { () => campaigns.PrecheckAsync(new string('c', 64), "ann", "1"), () => campaigns.RetryAsync("ended-01") })
        {
            var refused = await Assert.ThrowsAsync<GridException>(ask);
            Assert.Equal(GridErrorCode.Busy, refused.Code);
            Assert.Contains("full: remove campaigns that have ended", refused.Message, StringComparison.Ordinal);
        }

        Assert.Equal(CampaignState.Cancelled, (await campaigns.CancelAsync("old-01", "full"))!.State);
        await campaigns.RemoveAsync("old-01");
        Assert.InRange((await store.GetMemoryUsageAsync()).UsedFraction, 0, 0.5);
        Assert.Null(await campaigns.PrecheckAsync(new string('c', 64), "ann", "1"));
        Assert.True((await campaigns.AcceptAsync(Submission("c"), "new", 10, "ann", "1")).IsNew);
        Assert.NotNull(await campaigns.FindAsync("running-01"));
        Assert.Equal(CampaignState.Running, (await campaigns.RetryAsync("ended-01"))!.State);
    }

    [SkippableFact]
    public async Task A_campaign_is_refused_when_its_results_do_not_fit_beside_those_that_are_promised()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        Task<SubmitResponse> Submit(string text, long cells) =>
            campaigns.AcceptAsync(Submission(text), text, cells, "ann", "1", new CellSize(1, 1, 1000));

        Assert.True((await Submit("a", 4000)).IsNew);
        var refused = await Assert.ThrowsAsync<GridException>(() => Submit("b", 4000));
        Assert.Equal(GridErrorCode.Busy, refused.Code);
        Assert.StartsWith("the results need 4 MB and the store has ", refused.Message, StringComparison.Ordinal);
        Assert.Equal(GridErrorCode.Invalid, (await Assert.ThrowsAsync<GridException>(() => Submit("c", 9000))).Code);
        await campaigns.CancelAsync("a-01", "room");
        Assert.True((await Submit("b", 4000)).IsNew);
    }

    [SkippableFact]
    public async Task A_removal_that_broke_off_is_repeated_in_a_full_store()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        await campaigns.AcceptAsync(Submission("a"), "old", 10, "ann", "1");
        await campaigns.CancelAsync("old-01", "enough");
        await campaigns.UpdateAsync("old-01", (record, _) =>
            (record with { IsRemoving = true }, [new StoreEffect.Delete(StoreKeys.Incarnation("old-01"))]));
        await Fill(store, "old-01");
        await campaigns.RemoveAsync("old-01");
        Assert.Null(await campaigns.FindAsync("old-01"));
        Assert.InRange((await store.GetMemoryUsageAsync()).UsedFraction, 0, 0.5);
    }

    /// <summary>Stores results of a campaign until Redis takes no more.</summary>
    private static async Task Fill(RedisStore store, string campaign)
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

        Assert.Fail("the store is never full");
    }

    private static CampaignSubmission Submission(string text) => new(text, 8);
}
