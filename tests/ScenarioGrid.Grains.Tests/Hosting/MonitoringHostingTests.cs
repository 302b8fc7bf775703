using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Tests.Hosting;

public class MonitoringHostingTests
{
    [Theory]
    [InlineData(5, 5)]
    [InlineData(120, 60)]
    public void Orleans_accepts_the_reminders_of_both_monitors_and_campaigns(int interval, int minimum)
    {
        var silo = new Builder().AddMonitoring(new MonitoringOptions { MinInterval = TimeSpan.FromSeconds(interval) });

        using var services = silo.Services.BuildServiceProvider();

        var reminders = services.GetRequiredService<IOptions<ReminderOptions>>().Value;
        Assert.Equal(minimum, reminders.MinimumReminderPeriod.TotalSeconds);
    }

    private sealed class Builder : ISiloBuilder
    {
        public IServiceCollection Services { get; } = new ServiceCollection();

        public IConfiguration Configuration { get; } = new ConfigurationBuilder().Build();
    }
}
