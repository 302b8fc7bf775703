using ScenarioGrid.Models.Services;
using static ScenarioGrid.Models.Tests.Services.PoolRig;

namespace ScenarioGrid.Models.Tests.Services.Parts;

/// <summary>Tests of failures, health checks, compromises, failover and autoscaling.</summary>
[Trait("Run", "Nightly")]
public class ServerFleetTests
{
    /// <summary>All servers fail at once. They must leave rotation within threshold * interval + timeout.</summary>
    [Theory]
    [InlineData(5, 3, 1)]
    [InlineData(2, 1, 0)]
    [InlineData(10, 4, 3)]
    public void Health_checks_remove_failed_servers_and_restore_recovered_ones(
        double interval, double threshold, double timeout)
    {
        var pool = new ServicePool(Gateway with
        {
            Fleet = Gateway.Fleet with
            {
                HealthInterval = new(interval),
                HealthThreshold = new(threshold),
                HealthTimeout = new(timeout),
            },
        });
        var harness = Run(pool).Step(30);
        var bound = (int)(interval * threshold + timeout) + 1;
        harness.Set(pool.ServerFleet.ServersDown, 1).Step(1);
        Assert.True(pool.LostInFlight.Span[0] > 0);
        harness.Step(bound - 1);
        Assert.All(pool.ServerFleet.InRotation.AllRows.ToArray(), inRotation => Assert.Equal(0, inRotation));
        harness.Step();
        Assert.Equal(0, pool.LostInFlight.Span[0]);
        Assert.Equal(pool.Attempts.Span[0], pool.Rejected.Span[0]);
        harness.Set(pool.ServerFleet.ServersDown, 0).Step(bound);
        Assert.All(pool.ServerFleet.InRotation.AllRows.ToArray(), inRotation => Assert.Equal(1, inRotation));
        harness.Step(30);
        Assert.Equal(1, pool.Availability.Span.ToArray().Average(), 0.02);
    }

    /// <summary>Half a server rounds up, so the default outage of 50 % takes down a pool with one server.</summary>
    [Theory]
    [InlineData(1, 0.5, 1)]
    [InlineData(1, 0.4, 0)]
    [InlineData(3, 0.5, 2)]
    [InlineData(8, 0.5, 4)]
    [InlineData(8, 0, 0)]
    public void An_outage_is_rounded_to_the_nearest_number_of_servers(double servers, double share, int expectedDown)
    {
        var pool = new ServicePool(Gateway with
        {
            Fleet = Gateway.Fleet with { Servers = new(servers), Mtbf = new(3.2e9) },
        });
        Run(pool).Set(pool.ServerFleet.ServersDown, share).Step();
        Assert.Equal(8 * expectedDown, pool.ServerFleet.Status.AllRows.ToArray().Count(down => down > 0));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_share_of_failed_servers_matches_the_failure_and_repair_rates()
    {
        var pool = new ServicePool(Gateway with
        {
            Fleet = Gateway.Fleet with { Mtbf = new(500), Mttr = new(100) },
            Traffic = Gateway.Traffic with { BaseLoad = new(0) },
        });
        var harness = Run(pool, paths: 64, seconds: 5).Step(200);
        var down = 0.0;
        harness.Step(400, _ => down += pool.ServerFleet.Status.AllRows.ToArray().Count(d => d > 0) / (400.0 * 8 * 64));
        Assert.Equal(1.0 / 6, down, 0.01);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Compromised_servers_are_detected_cleaned_and_restored()
    {
        var pool = new ServicePool(Gateway with
        {
            Fleet = Gateway.Fleet with
            {
                CompromiseRate = new(1e5), CompromiseDetection = new(60), CleanTime = new(120),
            },
        });
        var harness = Run(pool, paths: 64).Step(500);
        double compromised = 0;
        double cleaning = 0;
        double compromisedRequests = 0;
        double served = 0;
        harness.Step(500, _ =>
        {
            compromised += pool.ServerFleet.IsCompromised.AllRows.ToArray().Sum() / (500.0 * 512);
            cleaning += pool.ServerFleet.Status.AllRows.ToArray().Count(d => d == 2) / (500.0 * 512);
            compromisedRequests += pool.CompromisedRequests.Span.ToArray().Sum();
            served += pool.Served.Span.ToArray().Sum();
        });

        // On average, a server is clean for 315.4 s, compromised for 60 s and being cleaned for 120 s.
        var cycle = 315.36 + 60 + 120;
        Assert.Equal(60 / cycle, compromised, 0.02);
        Assert.Equal(120 / cycle, cleaning, 0.02);
        Assert.Equal(60 / (60 + 315.36), compromisedRequests / served, 0.05);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Autoscaling_scales_out_after_its_delay_and_scales_in_after_its_cooldown()
    {
        var pool = new ServicePool(Gateway with
        {
            Fleet = Gateway.Fleet with { Autoscale = true, Servers = new(4), MaxServers = new(32) },
            Traffic = Gateway.Traffic with { BaseLoad = new(24) },
            Retry = Gateway.Retry with { RetryBudget = new(0.1) },
        });
        var harness = Run(pool, paths: 8, seconds: 2).Step(600);
        Assert.InRange(pool.ServerFleet.ServersInUse.Span.ToArray().Average(), 1.9, 3.7);
        harness.Set(pool.Traffic.LoadMultiple, 10).Step(55);
        Assert.InRange(pool.ServerFleet.ServersInUse.Span.ToArray().Average(), 1.9, 3.7);
        harness.Step(800);
        Assert.InRange(pool.ServerFleet.ServersInUse.Span.ToArray().Average(), 20, 26);
        Assert.Equal(0.6, pool.ServerFleet.AverageUtilisation.Span.ToArray().Average(), 0.06);
        harness.Set(pool.Traffic.LoadMultiple, 1).Step(1200);
        Assert.InRange(pool.ServerFleet.ServersInUse.Span.ToArray().Average(), 1.9, 4.4);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_standby_improves_uptime_only_if_the_failover_succeeds()
    {
        double Up(bool standby, double success)
        {
            var pool = new ServicePool(Gateway with
            {
                Fleet = Gateway.Fleet with
                {
                    Servers = new(1),
                    Standby = standby,
                    Mtbf = new(3600),
                    Mttr = new(1800),
                    FailoverTime = new(10),
                    FailoverSuccess = new(success),
                },
                Traffic = Gateway.Traffic with { BaseLoad = new(0.1) },
            });
            var harness = Run(pool, paths: 128, seconds: 30);
            return Total(pool, harness, ticks: 1000, s => s.IsUp) / (1000.0 * 128);
        }

        var alone = Up(standby: false, success: 1);
        Assert.Equal(3600.0 / 5400, alone, 0.03);
        Assert.Equal(alone, Up(standby: true, success: 0), 0.01);
        Assert.True(Up(standby: true, success: 1) > 0.98);
    }
}
