using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Retention;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Models;

namespace ScenarioGrid.Hosting.Tests.Retention;

/// <summary>Tests which campaigns a cluster deletes, given the settings of its silos.</summary>
[Trait("Length", "Long")]
public sealed class RetentionGrainTests : IAsyncLifetime
{
    private const string Text = """
        version: 1
        campaign: kept
        seed: 7
        paths: 8
        scenario:
          horizon: 1h
          tick: 1m
          instances:
            eth: {kind: merton-jump-market, spot: 194 USD}
        objectives:
          price: maximise eth.price.mean
        """;

    private readonly ShiftedTime _time = new();
    private readonly ClusterPeriod _history = new();
    private IHost _host = null!;

    private ICampaignService Campaigns => _host.Services.GetRequiredService<ICampaignService>();

    private IGrainFactory Grains => _host.Services.GetRequiredService<IGrainFactory>();

    private IRetentionGrain Retention => Grains.GetGrain<IRetentionGrain>(0);

    public async Task InitializeAsync()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { DisableDefaults = true });
        builder.Services.AddSingleton<TimeProvider>(_time).AddSingleton<IJobStore>(new MemoryStore(_time));
        EmbeddedGrid.AddSilo(builder, silo => silo.UseInMemoryReminderService().AddMemoryGrainStorageAsDefault()
            .AddScenarioGrid(BuiltInComponents.Catalog, workers: 1));
        _host = builder.Build();
        await _host.StartAsync();
        foreach (var id in (string[])["person", "monitor"])
        {
            var caller = Caller.Local with { IsMonitor = id == "monitor" };
            await Campaigns.SubmitAsync(new CampaignSubmission(Text, 8, Id: id), caller);
            await Campaigns.CancelAsync(id, "over", caller);
        }
    }

    public async Task DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
    }

    [Theory]
    [InlineData(new[] { "", "" }, 29, "monitor person")]
    [InlineData(new[] { "", "" }, 400, "person")]
    [InlineData(new[] { "0", "" }, 400, "monitor person")]
    [InlineData(new[] { "", "1" }, 29, "monitor person")]
    [InlineData(new[] { "1", "90" }, 89, "monitor person")]
    [InlineData(new[] { "1", "90" }, 91, "")]
    [InlineData(new[] { "7", "7" }, 8, "")]
    public async Task A_campaign_is_deleted_only_if_every_silo_would_delete_it(string[] silos, int days, string kept)
    {
        foreach (var elapsed in new[] { 0, days - 0.5, days })
        {
            _time.Shift = TimeSpan.FromDays(elapsed);
            foreach (var silo in silos)
            {
                await ReportAsync(silo == "" ? [] : ["--retention-days", silo]);
            }
        }

        await Retention.Sweep();

        Assert.Equal(kept, await ListAsync());
    }

    [Fact]
    public async Task A_stored_period_deletes_nothing_before_the_silos_have_reported()
    {
        await ReportAsync("--retention-days", "1");
        _time.Shift = TimeSpan.FromDays(2);
        await ReportAsync("--retention-days", "1");
        await Retention.Cast<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();

        await Retention.Sweep();

        Assert.Contains("person", await ListAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_silo_cannot_shorten_the_history_of_monitors()
    {
        await ReportAsync("--history-days", "900");
        _time.Shift = TimeSpan.FromHours(1);
        await ReportAsync();

        Assert.Equal(900, _history.Value.TotalDays);
    }

    [Fact]
    public async Task Unused_uploads_are_swept_although_campaigns_are_kept_for_ever()
    {
        var reminders = _host.Services.GetRequiredService<IReminderTable>();
        await ReportAsync("--retention-days", "0");
        var reminder = Assert.Single((await reminders.ReadRows(Retention.GetGrainId())).Reminders);

        // A further report must not postpone the reminder.
        await ReportAsync("--retention-days", "0");

        Assert.Equal(reminder.ETag, Assert.Single((await reminders.ReadRows(Retention.GetGrainId())).Reminders).ETag);
    }

    private async Task ReportAsync(params string[] flags)
    {
        var settings = SiloSettings.From(SettingSource.Read(flags, _ => null, "none"));
        using var service = new RetentionService(
            Grains, settings, _history, _host.Services.GetRequiredService<IHostApplicationLifetime>(), _time,
            NullLogger<RetentionService>.Instance);
        await service.ReportAsync();
    }

    private async Task<string> ListAsync() =>
        string.Join(' ', (await Campaigns.ListAsync(Caller.Local)).Select(status => status.Campaign).Order());

    /// <summary>A clock whose date can be moved. Its timers stay real, because the silo uses them too.</summary>
    private sealed class ShiftedTime : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;
    }
}
