using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Tests that the loss of the job store's data is reported to clients, however late they return.</summary>
[Trait("Length", "Long")]
public sealed class LostStoreTests(RedisServer server) : IClassFixture<RedisServer>
{
    private static readonly Caller Ann = new("ann", ScenarioGrid.Client.Contracts.Role.Submitter);

    [Fact]
    public async Task Silos_that_start_after_the_store_was_emptied_still_report_the_loss()
    {
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
        var (old, oldMonitor) = await MinimalSilo.StartAsync(store, "old");
        await new CampaignRepository(store, new AdmissionLimits()).AcceptAsync(
            new("text", 8, Id: "mine"), "n", 1, "ann", "1");
        Assert.Equal("mine", (await old.GetStatusAsync("mine", Ann)).Campaign);
        await AssertErrorAsync(GridErrorCode.UnknownCampaign, old, "never");

        await using var admin = await ConnectionMultiplexer.ConnectAsync($"{server.Address},allowAdmin=true");
        await admin.GetServers()[0].FlushAllDatabasesAsync();
        await oldMonitor.TryCheckAsync();
        await AssertErrorAsync(GridErrorCode.StoreLost, old, "mine");

        var (next, _) = await MinimalSilo.StartAsync(store, "next");
        Assert.Contains(
            "submit it again", await AssertErrorAsync(GridErrorCode.StoreLost, next, "mine"), StringComparison.Ordinal);
        await new CampaignRepository(store, new AdmissionLimits()).AcceptAsync(
            new("text", 8, Id: "mine"), "n", 1, "ann", "1");
        Assert.Equal("mine", (await next.GetStatusAsync("mine", Ann)).Campaign);

        // Another user's campaign gives the same error as a missing one, so its existence is not revealed.
        await new CampaignRepository(store, new AdmissionLimits()).AcceptAsync(
            new("text", 8, Id: "bobs"), "n", 1, "bob", "1");
        Assert.Equal(
            (await AssertErrorAsync(GridErrorCode.StoreLost, next, "none")).Replace(
                "none", "bobs", StringComparison.Ordinal),
            await AssertErrorAsync(GridErrorCode.StoreLost, next, "bobs"));
    }

    [SkippableFact]
    public async Task A_campaign_that_is_missing_after_a_rollback_is_reported_as_lost()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var redis = new RedisServer(redis: true, "--appendonly", "no", "--enable-debug-command", "yes");
        await redis.InitializeAsync();
        await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(redis.Address), "sg:test:");
        var (service, monitor) = await MinimalSilo.StartAsync(store, "silo");
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        await campaigns.AcceptAsync(new("text", 8, Id: "kept"), "n", 1, "ann", "1");
        await using var admin = await ConnectionMultiplexer.ConnectAsync($"{redis.Address},allowAdmin=true");
        await admin.GetDatabase().ExecuteAsync("SAVE");
        await campaigns.AcceptAsync(new("text 2", 8, Id: "late"), "n", 1, "ann", "1");
        await monitor.TryCheckAsync();
        await AssertErrorAsync(GridErrorCode.UnknownCampaign, service, "never");

        await admin.GetDatabase().ExecuteAsync("DEBUG", "RELOAD", "NOSAVE");
        Assert.Contains(
            "submit it again", await AssertErrorAsync(
                GridErrorCode.StoreLost, service, "late"), StringComparison.Ordinal);
        Assert.Equal("kept", (await service.GetStatusAsync("kept", Ann)).Campaign);
        await redis.DisposeAsync();
    }

    private static async Task<string> AssertErrorAsync(GridErrorCode code, CampaignService service, string campaign)
    {
        var error = await Assert.ThrowsAsync<GridException>(() => service.GetStatusAsync(campaign, Ann));
        Assert.Equal(code, error.Code);
        return error.Message;
    }
}
