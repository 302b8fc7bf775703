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
        await using var store = await RedisStore.Open(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignLedger(store, new AdmissionLimits());
        var bytes = new byte[TableChunk.MaxBytes];
        var table = new Table(bytes);
        var chunk = new TableChunk(table.Hash, bytes.Length, 0, bytes);
        await campaigns.Tables.WriteAsync("ann", chunk);
        await campaigns.Accept(new($"a: {table.Reference}", 8), "first", 10, "ann", "1");
        await campaigns.Accept(new($"b: {table.Reference}", 8), "second", 10, "ann", "1");
        await Fill(store, "second-01");

        var error = await Assert.ThrowsAsync<GridException>(() => campaigns.Tables.WriteAsync("bob", chunk));
        Assert.Equal("BUSY", error.Code);
        await campaigns.Cancel("first-01", "full");
        await campaigns.Remove("first-01");
        Assert.Single((await campaigns.Tables.LoadAsync("ann", [table.Hash])).All);
        await campaigns.Cancel("second-01", "full");
        await campaigns.Remove("second-01");
        Assert.Null((await store.Read(LedgerKeys.TableChunk("ann", table.Hash, 0)))[0].Value);
    }

    [SkippableFact]
    public async Task A_full_store_refuses_campaigns_and_is_emptied_by_removing_what_has_ended()
    {
        await using var store = await RedisStore.Open(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignLedger(store, new AdmissionLimits());
        await campaigns.Accept(Submission("a"), "old", 10, "ann", "1");
        await campaigns.Accept(Submission("b"), "running", 10, "ann", "1");
        await campaigns.Accept(Submission("d"), "ended", 10, "ann", "1");
        await campaigns.Change("ended-01", (record, _) => (record with { State = CampaignState.Completed },
            [new StoreEffect.Add(LedgerKeys.Counters("ended-01"), Counter.Failed, 1)]));
        await Fill(store, "old-01");
        Assert.InRange((await store.Memory()).Part, 0.8, 1.1);
        foreach (var ask in new Func<Task>[]
            { () => campaigns.Known(new string('c', 64), "ann", "1"), () => campaigns.Retry("ended-01") })
        {
            var refused = await Assert.ThrowsAsync<GridException>(ask);
            Assert.Equal("BUSY", refused.Code);
            Assert.Contains("full: remove campaigns that have ended", refused.Message, StringComparison.Ordinal);
        }

        Assert.Equal(CampaignState.Cancelled, (await campaigns.Cancel("old-01", "full"))!.State);
        await campaigns.Remove("old-01");
        Assert.InRange((await store.Memory()).Part, 0, 0.5);
        Assert.Null(await campaigns.Known(new string('c', 64), "ann", "1"));
        Assert.True((await campaigns.Accept(Submission("c"), "new", 10, "ann", "1")).IsNew);
        Assert.NotNull(await campaigns.Find("running-01"));
        Assert.Equal(CampaignState.Running, (await campaigns.Retry("ended-01"))!.State);
    }

    [SkippableFact]
    public async Task A_campaign_is_refused_when_its_results_do_not_fit_beside_those_that_are_promised()
    {
        await using var store = await RedisStore.Open(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignLedger(store, new AdmissionLimits());
        Task<SubmitAnswer> Submit(string text, long cells) =>
            campaigns.Accept(Submission(text), text, cells, "ann", "1", new CellSize(1, 1, 1000));

        Assert.True((await Submit("a", 4000)).IsNew);
        var refused = await Assert.ThrowsAsync<GridException>(() => Submit("b", 4000));
        Assert.Equal("BUSY", refused.Code);
        Assert.StartsWith("the results need 4 MB and the store has ", refused.Message, StringComparison.Ordinal);
        Assert.Equal("INVALID", (await Assert.ThrowsAsync<GridException>(() => Submit("c", 9000))).Code);
        await campaigns.Cancel("a-01", "room");
        Assert.True((await Submit("b", 4000)).IsNew);
    }

    [SkippableFact]
    public async Task A_removal_that_broke_off_is_repeated_in_a_full_store()
    {
        await using var store = await RedisStore.Open(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignLedger(store, new AdmissionLimits());
        await campaigns.Accept(Submission("a"), "old", 10, "ann", "1");
        await campaigns.Cancel("old-01", "enough");
        await campaigns.Change("old-01", (record, _) =>
            (record with { IsRemoving = true }, [new StoreEffect.Delete(LedgerKeys.Life("old-01"))]));
        await Fill(store, "old-01");
        await campaigns.Remove("old-01");
        Assert.Null(await campaigns.Find("old-01"));
        Assert.InRange((await store.Memory()).Part, 0, 0.5);
    }

    /// <summary>Stores results of a campaign until Redis takes no more.</summary>
    private static async Task Fill(RedisStore store, string campaign)
    {
        for (var part = 0; part < 1000; part++)
        {
            try
            {
                await store.Apply(new(
                    "filler", part, [], new StoreEffect.Append(LedgerKeys.Results(campaign, 0), new byte[ChunkBytes])));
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
