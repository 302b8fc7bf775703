using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Silo.Store;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Tests.Store;

/// <summary>A store that lost its data is said to whoever comes back, however late.</summary>
public sealed class LostStoreTests(RedisServer server) : IClassFixture<RedisServer>
{
    private static readonly Caller s_ann = new("ann", ScenarioGrid.Client.Contracts.Role.Submitter);

    [Fact]
    public async Task Silos_that_start_on_the_emptied_store_still_say_that_campaigns_were_lost()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
        var (old, oldPulse) = await PlainSilo.Start(store, "old");
        await new CampaignRepository(store, new AdmissionLimits()).AcceptAsync(
            new("text", 8, Id: "mine"), "n", 1, "ann", "1");
        Assert.Equal("mine", (await old.GetStatusAsync("mine", s_ann)).Campaign);
        await Refused(GridErrorCode.UnknownCampaign, old, "never");

        await using var admin = await ConnectionMultiplexer.ConnectAsync($"{server.Address},allowAdmin=true");
        await admin.GetServers()[0].FlushAllDatabasesAsync();
        await oldPulse.SendAsync();
        await Refused(GridErrorCode.StoreLost, old, "mine");

        var (next, _) = await PlainSilo.Start(store, "next");
        Assert.Contains(
            "submit it again", await Refused(GridErrorCode.StoreLost, next, "mine"), StringComparison.Ordinal);
        await new CampaignRepository(store, new AdmissionLimits()).AcceptAsync(
            new("text", 8, Id: "mine"), "n", 1, "ann", "1");
        Assert.Equal("mine", (await next.GetStatusAsync("mine", s_ann)).Campaign);

        // Another's campaign and none at all have the same answer, so that nobody learns of either.
        await new CampaignRepository(store, new AdmissionLimits()).AcceptAsync(
            new("text", 8, Id: "bobs"), "n", 1, "bob", "1");
        Assert.Equal(
            (await Refused(GridErrorCode.StoreLost, next, "none")).Replace("none", "bobs", StringComparison.Ordinal),
            await Refused(GridErrorCode.StoreLost, next, "bobs"));
    }

    [SkippableFact]
    public async Task A_campaign_that_an_older_copy_of_the_store_does_not_know_is_reported_as_lost()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var redis = new RedisServer(redis: true, "--appendonly", "no", "--enable-debug-command", "yes");
        await redis.InitializeAsync();
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(redis.Address), "sg:test:");
        var (front, pulse) = await PlainSilo.Start(store, "silo");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        await campaigns.AcceptAsync(new("text", 8, Id: "kept"), "n", 1, "ann", "1");
        await using var admin = await ConnectionMultiplexer.ConnectAsync($"{redis.Address},allowAdmin=true");
        await admin.GetDatabase().ExecuteAsync("SAVE");
        await campaigns.AcceptAsync(new("text 2", 8, Id: "late"), "n", 1, "ann", "1");
        await pulse.SendAsync();
        await Refused(GridErrorCode.UnknownCampaign, front, "never");

        await admin.GetDatabase().ExecuteAsync("DEBUG", "RELOAD", "NOSAVE");
        Assert.Contains(
            "submit it again", await Refused(GridErrorCode.StoreLost, front, "late"), StringComparison.Ordinal);
        Assert.Equal("kept", (await front.GetStatusAsync("kept", s_ann)).Campaign);
        await redis.DisposeAsync();
    }

    private static async Task<string> Refused(GridErrorCode code, CampaignService front, string campaign)
    {
        var refused = await Assert.ThrowsAsync<GridException>(() => front.GetStatusAsync(campaign, s_ann));
        Assert.Equal(code, refused.Code);
        return refused.Message;
    }
}
