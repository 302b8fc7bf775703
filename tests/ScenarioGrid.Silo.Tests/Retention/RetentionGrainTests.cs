using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Orleans;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Silo.Retention;
using ScenarioGrid.Silo.Settings;
using ScenarioGrid.Silo.Tests.Hosting;

namespace ScenarioGrid.Silo.Tests.Retention;

/// <summary>Results are kept for as long as was said, and no longer.</summary>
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
    public async Task What_ended_longer_ago_than_results_are_kept_is_forgotten_and_nothing_else_is()
    {
        var front = silos.First.Services.GetRequiredService<ICampaignService>();
        await front.SubmitAsync(new CampaignSubmission(Text, 8, Id: "old"), Caller.Local);
        await front.CancelAsync("old", "over", Caller.Local);
        var retention = silos.Second.Services.GetRequiredService<IGrainFactory>().GetGrain<IRetentionGrain>(0);
        await retention.Keep(TimeSpan.FromDays(1));
        Assert.Equal(0, await retention.Sweep());
        Assert.Equal("old", (await front.GetStatusAsync("old", Caller.Local)).Campaign);

        await retention.Keep(TimeSpan.FromMilliseconds(1));
        var ended = (await front.GetStatusAsync("old", Caller.Local)).EndedMs;
        var store = silos.First.Services.GetRequiredService<IJobStore>();
        for (var look = 0; look < 100_000 && await store.GetTimeAsync() <= ended + 1; look++)
        {
            // The store's clock has moved on after some milliseconds.
        }

        Assert.Equal(1, await retention.Sweep());
        var gone = await Assert.ThrowsAsync<GridException>(() => front.GetStatusAsync("old", Caller.Local));
        Assert.Equal(GridErrorCode.UnknownCampaign, gone.Code);
    }

    [SkippableFact]
    public async Task Zero_days_keep_results_for_ever_whatever_was_said_before()
    {
        var services = silos.First.Services;
        var front = services.GetRequiredService<ICampaignService>();
        await front.SubmitAsync(new CampaignSubmission(Text, 8, Id: "dear"), Caller.Local);
        await front.CancelAsync("dear", "over", Caller.Local);
        var retention = services.GetRequiredService<IGrainFactory>().GetGrain<IRetentionGrain>(0);
        await retention.Keep(TimeSpan.FromDays(30));
        var reminders = services.GetRequiredService<IReminderTable>();
        var reminder = Assert.Single((await reminders.ReadRows(retention.GetGrainId())).Reminders);

        // Silos that start all the time do not put off the hour in which it looks.
        await retention.Keep(TimeSpan.FromDays(31));
        Assert.Equal(reminder.ETag, Assert.Single((await reminders.ReadRows(retention.GetGrainId())).Reminders).ETag);

        await retention.Keep(TimeSpan.Zero);
        Assert.Empty((await reminders.ReadRows(retention.GetGrainId())).Reminders);
        await retention.Sweep();
        Assert.Equal("dear", (await front.GetStatusAsync("dear", Caller.Local)).Campaign);
        await front.RemoveAsync("dear", Caller.Local);
    }

    [SkippableFact]
    public async Task A_silo_that_starts_with_zero_days_says_so()
    {
        var services = silos.First.Services;
        var retention = services.GetRequiredService<IGrainFactory>().GetGrain<IRetentionGrain>(0);
        await retention.Keep(TimeSpan.FromDays(30));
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
