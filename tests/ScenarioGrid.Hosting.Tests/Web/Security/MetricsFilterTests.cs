using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry.Exporter;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Hosting.Tests.Web.Api;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

public class MetricsFilterTests
{
    [Fact]
    public async Task A_viewer_sees_only_its_own_monitors_and_a_withdrawn_gauge_is_not_exported()
    {
        using var meter = new Meter(nameof(MetricsFilterTests));
        string[] owners = [FakeCampaignService.Owner, "bob"];
        meter.CreateObservableGauge("scenariogrid.monitor_state",
            () => owners.Select(owner => new Measurement<int>(1, new KeyValuePair<string, object?>("owner", owner))));
        await using var server = await TestApiServer.StartAsync(addServices: services =>
        {
            services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter(meter.Name));
            services.Configure<PrometheusAspNetCoreOptions>(o => o.ScrapeResponseCacheDurationMilliseconds = 0);
        });
        async Task<int> CountSamplesAsync(Role role)
        {
            using var client = server.CreateClient(role);
            var lines = (await client.GetStringAsync("/metrics")).Split('\n');
            return lines.Count(line => line.StartsWith("scenariogrid_monitor_state{", StringComparison.Ordinal));
        }

        Assert.Equal(2, await CountSamplesAsync(Role.Operator));
        Assert.Equal(1, await CountSamplesAsync(Role.Viewer));
        owners = ["bob"];
        Assert.Equal(1, await CountSamplesAsync(Role.Operator));
        Assert.Equal(0, await CountSamplesAsync(Role.Viewer));
    }
}
