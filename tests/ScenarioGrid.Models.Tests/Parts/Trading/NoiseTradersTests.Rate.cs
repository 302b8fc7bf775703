using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>Tests of the arrival rate of noise trades.</summary>
public partial class NoiseTradersTests
{
    private const double Hour = 3600;
    private const double Day = 86_400;

    [Fact]
    public void The_trade_count_is_a_power_of_volatility() =>
        Assert.Equal(100 * 4, Rate(index: 0, Hour, elasticity: 2).MeanTradeCount(100, 2, 0.0)[0], 1e-10);

    [Fact]
    public void Self_excitation_does_not_change_the_long_run_mean() =>
        Gen.Select(Gen.Double[0, 0.95], Gen.Double[1, Day], Gen.Double[0.25, Day]).Sample((excitation, time, seconds) =>
        {
            // In the steady state, the excitation is the share of trades that are triggered, for any tick length.
            var rate = Rate(index: 0, seconds, excitation: excitation, excitationTime: time);
            var excess = 2 * 7.0 * excitation / time / (1 - Math.Exp(-seconds / time));
            Assert.Equal(7, rate.MeanTradeCount(7, 1, excess)[0], 1e-9);
            Assert.Equal(excess, rate.NextExcessRate(excess, 14.0)[0], 1e-9 * (1e-9 + excess));
        });

    [Fact]
    public void Each_trade_triggers_as_many_trades_as_the_branching_ratio()
    {
        var rate = Rate(index: 0, seconds: 60, excitation: 0.6, excitationTime: 1800);
        var excess = rate.NextExcessRate(0.0, 1.0);
        var triggered = 0.0;
        for (var tick = 0; tick < 1000; tick++)
        {
            triggered += 2 * rate.MeanTradeCount(0, 1, excess)[0];
            excess = rate.NextExcessRate(excess, 0.0);
        }

        Assert.Equal(0.6, triggered, 1e-9);
    }

    [Fact]
    public void The_daily_cycle_averages_to_the_mean_for_any_tick_length()
    {
        Assert.Equal(140, Rate(57_600 / 12 - 0.5, seconds: 12, amplitude: 0.4).MeanTradeCount(100, 1, 0.0)[0], 1e-4);
        Assert.Equal(60, Rate(14_400 / 12 - 0.5, seconds: 12, amplitude: 0.4).MeanTradeCount(100, 1, 0.0)[0], 1e-4);
        Assert.Equal(100, Rate(index: 3, Day, amplitude: 0.4).MeanTradeCount(100, 1, 0.0)[0], 1e-10);

        var hours = Enumerable.Range(0, 24).Average(
            hour => Rate(hour, Hour, amplitude: 1).MeanTradeCount(100, 1, 0.0)[0]);
        Assert.Equal(100, hours, 1e-9);
        var minutes = Enumerable.Range(0, 60).Average(
            m => Rate(600 + m, seconds: 60, amplitude: 1).MeanTradeCount(100, 1, 0.0)[0]);
        Assert.Equal(Rate(index: 10, Hour, amplitude: 1).MeanTradeCount(100, 1, 0.0)[0], minutes, 1e-9);
    }

    private static NoiseTraders Rate(
        double index, double seconds, double elasticity = 1, double excitation = 0, double excitationTime = 60,
        double amplitude = 0)
    {
        var users = new NoiseTraders(new()
        {
            VolumeElasticity = new(elasticity), Excitation = new(excitation),
            ExcitationTime = new(excitationTime), IntradayAmplitude = new(amplitude), BusiestTime = new(57_600),
        });
        users.Begin(new Tick((int)Math.Floor(index), 100_000, seconds, 0, 8, default, default), 1e6, 0);
        return users;
    }
}
