using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Tests the quotas on submissions, and the listing of campaigns, on a real Redis server.</summary>
public sealed class AdmissionControlTests(RedisServer server) : IClassFixture<RedisServer>
{
    [Fact]
    [Trait("Length", "Long")]
    public async Task Concurrent_submissions_do_not_exceed_the_quotas()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
        var campaigns = new CampaignRepository(
            store, new AdmissionLimits(MaxCampaignsPerOwner: 3, MaxQueuedCells: 50));
        var accepted = await Task.WhenAll(Enumerable.Range(0, 20).Select(async n =>
        {
            try
            {
                var submission = new CampaignSubmission($"text {n}", 8);
                return (await campaigns.AcceptAsync(submission, $"job{n}", 20, n % 2 == 0 ? "ann" : "bob", "1")).IsNew;
            }
            catch (GridException e) when (e.Code == GridErrorCode.Busy)
            {
                return false;
            }
        }));
        var active = await campaigns.ListAsync(isActive: true);
        Assert.Equal((4, 4), (accepted.Count(isNew => isNew), active.Count));
        Assert.All(active.GroupBy(c => c.Owner), own => Assert.Equal(2, own.Count()));
    }

    [Fact]
    public async Task The_list_contains_the_newest_1000_campaigns_that_the_caller_may_see()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:many:");
        var records = Enumerable.Range(0, 1200)
            .Select(n => new CampaignRecord($"c{n}", n % 10 == 0 ? "bob" : "ann", "1", 1, Priority.Normal, "", n));

        // A write's timeout includes its wait for earlier writes, so only a few are under way at once.
        foreach (var batch in records.Chunk(10))
        {
            await Task.WhenAll(batch.Select(record => store.ApplyAsync(new(
                StoreKeys.Campaign(record.Id), 0, record.ToBytes(),
                new StoreEffect.Include(StoreKeys.Campaigns, record.Id)))));
        }

        var (service, _) = await MinimalSilo.StartAsync(store, "silo");
        var all = await service.ListAsync(new Caller("eve", Role.Operator));
        Assert.Equal((1000, "c1199", "c200"), (all.Length, all[0].Campaign, all[^1].Campaign));
        Assert.Equal(120, (await service.ListAsync(new Caller("bob", Role.Viewer))).Length);
    }
}
