using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class MeasureAccumulatorTests
{
    [Fact]
    public void A_mean_over_requests_counts_each_request_once()
    {
        var share = Attach(Lane.State<Fraction>());
        var requests = Attach(Lane.State<Count>());
        var overRequests = Measure("rejectShare", share, requests);
        var overTime = Measure("isUp", share, requests);
        foreach (var (failed, all) in new[] { (0.0, 10.0), (45, 90), (0, 0) })
        {
            share.Span.Fill(all > 0 ? failed / all : 1);
            requests.Span.Fill(all);
            overRequests.Add(duration: 1);
            overTime.Add(duration: 1);
        }

        // In total 45 of 100 requests fail. The shares in the three ticks are 0, 0.5 and 1.
        Assert.Equal(0.45, Read(overRequests), 1e-15);
        Assert.Equal(0.5, Read(overTime), 1e-15);
    }

    [Fact]
    public void A_time_average_weights_each_tick_by_its_length()
    {
        var isUp = Attach(Lane.State<Fraction>());
        var measure = Measure("isUp", isUp, Attach(Lane.State<Count>()));
        measure.Add(duration: 0.25);
        isUp.Span.Fill(1);
        measure.Add(duration: 1);
        Assert.Equal(0.8, Read(measure), 1e-15);
    }

    [Fact]
    public void A_mean_over_a_level_weights_each_tick_by_the_level_and_its_length()
    {
        var utilisation = Attach(Lane.State<Fraction>());
        var servers = Attach(Lane.State<Count>());
        var measure = Measure("utilisation", utilisation, servers);
        servers.Span.Fill(4);
        measure.Add(duration: 0.25);
        utilisation.Span.Fill(1);
        servers.Span.Fill(3);
        measure.Add(duration: 1);
        Assert.Equal(0.75, Read(measure), 1e-15);
    }

    [Fact]
    public void A_mean_over_requests_has_no_value_without_requests()
    {
        var share = Attach(Lane.State<Fraction>());
        var requests = Attach(Lane.State<Count>());
        var measure = Measure("rejectShare", share, requests);
        share.Span.Fill(0.7);
        measure.Add(duration: 1);
        Assert.Equal(double.NaN, Read(measure));
        Assert.False(measure.HasData(0));
    }

    [Fact]
    public void A_NaN_count_is_not_treated_as_missing_data()
    {
        var share = Attach(Lane.State<Fraction>());
        var requests = Attach(Lane.State<Count>());
        var measure = Measure("rejectShare", share, requests);
        requests.Span.Fill(double.NaN);
        measure.Add(duration: 1);
        Assert.True(measure.HasData(0));
    }

    private static MeasureAccumulator Measure(string port, Lane share, Lane requests) => new(
        BuiltInComponents.Catalog.Components["service-pool"].Ports.First(p => p.Name == port),
        name => name == port ? share : requests);

    private static double Read(MeasureAccumulator measure)
    {
        var values = new double[Vec.MaxWidth];
        measure.Read(values);
        return values[^1];
    }

    private static Lane Attach(Lane lane)
    {
        lane.Attach(Vec.MaxWidth);
        return lane;
    }
}
