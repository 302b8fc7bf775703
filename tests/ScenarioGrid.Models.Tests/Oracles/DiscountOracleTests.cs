using ScenarioGrid.Models.Oracles;
using Parameters = ScenarioGrid.Models.Oracles.DiscountOracle.Parameters;

namespace ScenarioGrid.Models.Tests.Oracles;

public class DiscountOracleTests
{
    private const double Hour = 3600;
    private const double Day = 24 * Hour;

    private static readonly Parameters Compound = new() { Discount = DiscountOracle.Rule.Compound };

    // At a constant yield, the mean log price over a window equals the log price at its midpoint.
    [Theory]
    [InlineData(0)]
    [InlineData(1800)]
    [InlineData(5 * Day)]
    public void The_feed_window_does_not_affect_the_price_at_a_constant_yield(double window)
    {
        var (oracle, _) = Make(Compound, yield: 0.2, 90 * Day, window);

        Assert.Equal(Math.Exp(-0.2 * 90 / 365), oracle.OracleAnswer.Price.Span[0], 1e-12);
        Assert.Equal(0, oracle.OracleAnswer.Error.Span[0], 1e-12);
    }

    [Fact]
    public void A_linear_discount_follows_the_yield_up_to_its_limit()
    {
        var p = new Parameters { MaxYield = new(0.25) };
        Assert.Equal(1 - 0.2 * 90 / 365, Make(p, yield: 0.2, 90 * Day).Oracle.OracleAnswer.Price.Span[0], 1e-12);
        Assert.Equal(1 - 0.25 * 90 / 365, Make(p, yield: 0.6, 90 * Day).Oracle.OracleAnswer.Price.Span[0], 1e-12);
    }

    [Fact]
    public void The_yield_is_fixed_between_updates_while_the_time_to_maturity_falls()
    {
        var (oracle, harness) = Make(new() { UpdateInterval = new(Day) }, yield: 0.1, 90 * Day);
        harness.Set(oracle.FeedPrice, Math.Exp(-0.3 * 89 / 365)).Set(oracle.TimeLeft, 89 * Day);

        Assert.Equal(1 - 0.1 * 89 / 365, Step(22), 1e-12);
        Assert.Equal(1 - 0.3 * 89 / 365, Step(1), 1e-12);

        double Step(int hours)
        {
            harness.Step(hours);
            return oracle.OracleAnswer.Price.Span[0];
        }
    }

    [Fact]
    public void A_pegged_oracle_ignores_a_fall_in_the_underlying_asset()
    {
        double Price(bool isPegged)
        {
            var (oracle, harness) = Make(
                new() { IsPegged = isPegged, UpdateInterval = new(Day) }, yield: 0.1, 90 * Day);
            harness.Set(oracle.FaceValue, 0.7).Step();
            return oracle.OracleAnswer.Price.Span[0] / (1 - 0.1 * 90 / 365);
        }

        Assert.Equal((1, 0.7), (Math.Round(Price(true), 12), Math.Round(Price(false), 12)));
    }

    [Fact]
    public void Only_a_linear_discount_stays_fresh_without_a_valid_feed()
    {
        double IsFresh(Parameters p)
        {
            var (oracle, harness) = Make(p, yield: 0.1, 90 * Day);
            harness.Set(oracle.FeedIsFresh, 0).Set(oracle.FeedIsValid, 0).Step();
            return oracle.OracleAnswer.IsFresh.Span[0];
        }

        Assert.Equal((1, 0), (IsFresh(new()), IsFresh(Compound)));
    }

    private static (DiscountOracle Oracle, Harness Harness) Make(
        Parameters p, double yield, double timeLeft, double window = 0)
    {
        var oracle = new DiscountOracle(p);
        var harness = new Harness(oracle, paths: 8, Hour);
        harness.Set(oracle.FeedPrice, Math.Exp(-yield * (timeLeft + window / 2) / 365 / Day));
        harness.Set(oracle.FeedIsFresh, 1).Set(oracle.FeedWindow, window).Set(oracle.FaceValue, 1);
        harness.Set(oracle.MarketPrice, Math.Exp(-yield * timeLeft / 365 / Day)).Set(oracle.TimeLeft, timeLeft);
        return (oracle, harness.Start().Step());
    }
}
