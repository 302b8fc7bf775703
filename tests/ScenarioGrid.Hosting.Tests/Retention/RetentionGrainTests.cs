using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Retention;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting.Tests.Retention;

/// <summary>Tests that results are kept for the retention period and then deleted.</summary>
public sealed class RetentionGrainTests(SiloHostTests.TwoSilos silos) : IClassFixture<SiloHostTests.TwoSilos>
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

    [SkippableFact]
    public async Task A_campaign_is_deleted_only_after_the_retention_period()
    {
        var campaigns = silos.First.Services.GetRequiredService<ICampaignService>();
        await campaigns.SubmitAsync(new CampaignSubmission(Text, 8, Id: "old"), Caller.Local);
        await campaigns.CancelAsync("old", "over", Caller.Local);
        var retention = silos.Second.Services.GetRequiredService<IGrainFactory>().GetGrain<IRetentionGrain>(0);
        await retention.SetPeriod(TimeSpan.FromDays(1));
        Assert.Equal(0, await retention.Sweep());
        Assert.Equal("old", (await campaigns.GetStatusAsync("old", Caller.Local)).Campaign);

        await retention.SetPeriod(TimeSpan.FromMilliseconds(1));
        var ended = (await campaigns.GetStatusAsync("old", Caller.Local)).EndedMs;
        var store = silos.First.Services.GetRequiredService<IJobStore>();
        for (var poll = 0; poll < 100_000 && await store.GetTimeAsync() <= ended + 1; poll++)
        {
            // Poll until the store's clock has passed the retention period.
        }

        Assert.Equal(1, await retention.Sweep());
        var error = await Assert.ThrowsAsync<GridException>(() => campaigns.GetStatusAsync("old", Caller.Local));
        Assert.Equal(GridErrorCode.UnknownCampaign, error.Code);
    }

    [SkippableFact]
    public async Task A_period_of_zero_disables_an_earlier_retention_period()
    {
        var services = silos.First.Services;
        var campaigns = services.GetRequiredService<ICampaignService>();
        await campaigns.SubmitAsync(new CampaignSubmission(Text, 8, Id: "kept"), Caller.Local);
        await campaigns.CancelAsync("kept", "over", Caller.Local);
        var retention = services.GetRequiredService<IGrainFactory>().GetGrain<IRetentionGrain>(0);
        await retention.SetPeriod(TimeSpan.FromDays(30));
        var reminders = services.GetRequiredService<IReminderTable>();
        var reminder = Assert.Single((await reminders.ReadRows(retention.GetGrainId())).Reminders);

        // Setting the period again, as every starting silo does, must not postpone the reminder.
        await retention.SetPeriod(TimeSpan.FromDays(31));
        Assert.Equal(reminder.ETag, Assert.Single((await reminders.ReadRows(retention.GetGrainId())).Reminders).ETag);

        await retention.SetPeriod(TimeSpan.Zero);
        Assert.Empty((await reminders.ReadRows(retention.GetGrainId())).Reminders);
        await retention.Sweep();
        Assert.Equal("kept", (await campaigns.GetStatusAsync("kept", Caller.Local)).Campaign);
        await campaigns.RemoveAsync("kept", Caller.Local);
    }

    [SkippableFact]
    public async Task A_silo_that_starts_with_a_period_of_zero_removes_the_reminder()
    {
        var services = silos.First.Services;
        var retention = services.GetRequiredService<IGrainFactory>().GetGrain<IRetentionGrain>(0);
        await retention.SetPeriod(TimeSpan.FromDays(30));
        using var service = new RetentionService(
            services.GetRequiredService<IGrainFactory>(),
            services.GetRequiredService<SiloSettings>() with { Retention = TimeSpan.Zero },
            services.GetRequiredService<IHostApplicationLifetime>(), TimeProvider.System,
            NullLogger<RetentionService>.Instance);
        await service.StartAsync(CancellationToken.None);
        await service.ExecuteTask!;
        var reminders = services.GetRequiredService<IReminderTable>();
        Assert.Empty((await reminders.ReadRows(retention.GetGrainId())).Reminders);
    }
}
