using ScenarioGrid.Models.Services;

namespace ScenarioGrid.Models.Tests.Services;

public class SharedHostTests
{
    [Theory]
    [InlineData(3600)]
    [InlineData(86_400)]
    public void The_time_shares_of_outages_and_compromises_match_their_rates(double seconds)
    {
        // On average, the host is healthy for 1/(10 + 20) years. It is then down for 1/100 years with probability 1/3,
        // or compromised for 1/50 years.
        var host = new SharedHost(new()
        {
            OutageRate = new(10), OutageTime = new(Tick.SecondsPerYear / 100), TakeoverRate = new(20),
            DetectionTime = new(Tick.SecondsPerYear / 50),
        });
        const int Paths = 512;
        var ticks = (int)(4 * Tick.SecondsPerYear / seconds / 8);
        var harness = new Harness(host, Paths, seconds).Start();
        double down = 0;
        double compromised = 0;
        for (var tick = 0; tick < ticks; tick++)
        {
            harness.Step();
            down += 1 - host.IsUp.Mean();
            compromised += host.IsReportingFalseData.Mean();
        }

        Assert.Equal(10 / 100.0 / (1 + 0.1 + 0.4), down / ticks, tolerance: 0.006);
        Assert.Equal(20 / 50.0 / (1 + 0.1 + 0.4), compromised / ticks, tolerance: 0.015);
    }

    [Fact]
    public void A_compromise_that_ends_within_its_tick_is_reported()
    {
        var host = new SharedHost(new() { OutageRate = new(0), TakeoverRate = new(365), DetectionTime = new(1) });
        new Harness(host, paths: 4096, seconds: 86_400).Start().Step();
        StandardErrors.AssertShare(1 - Math.Exp(-1), host.HasReportedFalseData.Mean(), 4096);
    }

    [Fact]
    public void A_host_with_zero_rates_fails_only_through_shocks()
    {
        var host = new SharedHost(new() { OutageRate = new(0), TakeoverRate = new(0), PriceError = new(-0.5) });
        var harness = new Harness(host, seconds: 3600).Start().Step(100);
        Assert.Equal((1, 0, 0), (host.IsUp.Span[0], host.IsReportingFalseData.Span[0], host.PriceError.Span[0]));
        harness.Set(host.Compromised, 1).Step();
        Assert.Equal((1, 1, -0.5), (host.IsUp.Span[0], host.IsReportingFalseData.Span[0], host.PriceError.Span[0]));
        harness.Set(host.Halted, 1).Step();
        Assert.Equal((0, 0, 0), (host.IsUp.Span[0], host.IsReportingFalseData.Span[0], host.PriceError.Span[0]));
    }
}
