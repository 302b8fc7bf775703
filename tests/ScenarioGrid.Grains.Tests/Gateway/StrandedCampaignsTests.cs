using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Tests.Coordination;

namespace ScenarioGrid.Grains.Tests.Gateway;

/// <summary>Tests what becomes of the campaigns of an old engine, on a silo that computes nothing.</summary>
public sealed class StrandedCampaignsTests : IAsyncLifetime
{
    private const string OldEngine = "0.0.9+feed";

    private static readonly Caller Ann = new("ann", Role.Submitter);
    private static readonly string Text = ReferenceCampaign.Text(paths: 16, skipIdle: false);

    private readonly ManualTime _time = new();
    private readonly FakeRuntime _peers = new() { Report = ReportOldEngine };
    private TestCluster _cluster = null!;

    public async Task InitializeAsync() =>
        _cluster = await TestCluster.Start(silos: 1, limits: new(MaxCampaignsPerOwner: 1), workers: 0);

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task A_campaign_is_submitted_again_once_its_engine_has_been_missing_for_ten_minutes_in_a_row()
    {
        await AcceptAsync(Text);
        using var first = CreateService();
        using var second = CreateService();
        await CheckAfterAsync(minutes: 0, first, second);
        _peers.Members.Add("old-silo");
        await CheckAfterAsync(minutes: 30, first, second);
        _peers.Members.Clear();
        await CheckAfterAsync(minutes: 1, first, second);
        await CheckAfterAsync(minutes: 9, first, second);
        Assert.False(Assert.Single(await _cluster.Service.ListAsync(Ann)).HasEnded);

        await CheckAfterAsync(minutes: 1, first, second);

        var old = await _cluster.Service.GetStatusAsync("old", Ann);
        var successor = Assert.Single(await _cluster.Service.ListAsync(Ann), status => status.Campaign != "old");
        Assert.Equal(CampaignState.Cancelled, old.State);
        Assert.EndsWith($" {successor.Campaign}", old.Reason, StringComparison.Ordinal);
        Assert.Equal((Get<LocalSilo>().Engine, Priority.Low), (successor.Engine, successor.Priority));
    }

    [Fact]
    public async Task A_campaign_that_the_new_engine_rejects_is_cancelled_with_the_error()
    {
        await AcceptAsync(Text + "\nformerSetting: 1\n");
        using var service = CreateService();
        await CheckAfterAsync(minutes: 0, service);

        await CheckAfterAsync(minutes: 10, service);

        var old = Assert.Single(await _cluster.Service.ListAsync(Ann));
        Assert.Equal(CampaignState.Cancelled, old.State);
        Assert.Contains("formerSetting", old.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_silo_with_too_little_memory_leaves_the_campaign_to_others_for_a_day()
    {
        await _cluster.DisposeAsync();
        _cluster = await TestCluster.Start(silos: 1, limits: new(WorkerBytes: 1), workers: 0);
        await AcceptAsync(Text);
        using var service = CreateService();
        await CheckAfterAsync(minutes: 0, service);
        await CheckAfterAsync(minutes: 10, service);
        await CheckAfterAsync(minutes: 10, service);
        var log = await _cluster.Service.GetLogAsync("old", from: 0, Ann);
        Assert.Single(log.Lines, line => line.Text.Contains("MEMORY", StringComparison.Ordinal));
        Assert.False((await _cluster.Service.GetStatusAsync("old", Ann)).HasEnded);

        await CheckAfterAsync(minutes: 24 * 60, service);

        Assert.Equal(CampaignState.Cancelled, Assert.Single(await _cluster.Service.ListAsync(Ann)).State);
    }

    [Fact]
    public async Task A_campaign_waits_for_room_in_the_quota_of_its_owner()
    {
        await AcceptAsync(Text);
        await _cluster.Service.SubmitAsync(new CampaignSubmission(Text, BlockPaths: 64, Id: "other"), Ann);
        using var service = CreateService();
        await CheckAfterAsync(minutes: 0, service);
        await CheckAfterAsync(minutes: 10, service);
        Assert.False((await _cluster.Service.GetStatusAsync("old", Ann)).HasEnded);

        await _cluster.Service.CancelAsync("other", "enough", Ann);
        await CheckAfterAsync(minutes: 1, service);

        Assert.Equal(3, (await _cluster.Service.ListAsync(Ann)).Length);
        Assert.True((await _cluster.Service.GetStatusAsync("old", Ann)).HasEnded);
    }

    private static Task<SiloReport> ReportOldEngine(string silo)
    {
        var summary = new SiloSummary(silo, OldEngine, 0, 0, SiloSummary.Working, 0, 0, [], Host: "");
        return Task.FromResult(new SiloReport(summary, StoreUptime: TimeSpan.Zero));
    }

    private T Get<T>()
        where T : notnull => _cluster.Cluster.Silos[0].ServiceProvider.GetRequiredService<T>();

    private StrandedCampaigns CreateService() => new(
        Get<ICampaignService>(), Get<CampaignRepository>(), new ClusterView(_peers, _time), Get<LocalSilo>(), _time,
        NullLogger<StrandedCampaigns>.Instance);

    private Task<SubmitResponse> AcceptAsync(string text) => Get<CampaignRepository>().AcceptAsync(
        new CampaignSubmission(text, BlockPaths: 64, Priority: Priority.Low, Id: "old"), "old", 1, Ann.Name, OldEngine);

    private async Task CheckAfterAsync(int minutes, params StrandedCampaigns[] silos)
    {
        _time.Advance(TimeSpan.FromMinutes(minutes));
        await Task.WhenAll(silos.Select(silo => silo.CheckAsync()));
    }
}
