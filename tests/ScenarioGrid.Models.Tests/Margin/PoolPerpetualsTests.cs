using ScenarioGrid.Models.Margin;

namespace ScenarioGrid.Models.Tests.Margin;

public class PoolPerpetualsTests
{
    private const double Hour = 3600;

    /// <summary>Traders open one million per side per hour and practically never close.</summary>
    private static readonly PoolPerpetuals.Parameters SteadyDemand = new()
    {
        Pool = new(100e6), Volume = new(2e6 / Hour), MinuteBurst = new(0), Momentum = new(0),
        HoldingTime = new(31_536_000),
        TradeFee = new(0), BorrowFee = new(0), OpenInterestCap = new(10e6),
    };

    [Fact]
    public void Open_interest_does_not_exceed_the_cap()
    {
        var (exchange, harness) = Run(SteadyDemand);
        harness.Step(30);
        Assert.Equal(10e6, Value(exchange.OpenInterest), 1e4);
        Assert.InRange(Value(exchange.RejectedShare), 0.99, 1);
        harness.Set(exchange.CapMultiple, 2).Step(30);
        Assert.Equal(20e6, Value(exchange.OpenInterest), 1e4);
    }

    /// <summary>
    /// Longs and shorts of one million each offset each other until one side's loss exceeds its margin. A rise of 30 %
    /// pays the longs 300,000, but the shorts can lose only 100,000.
    /// </summary>
    [Fact]
    public void The_pool_pays_the_profits_that_exceed_the_margin_of_the_losing_side()
    {
        var (exchange, harness) = Run(SteadyDemand);
        harness.Step();
        harness.Set(exchange.OraclePrice, 1.3).Set(exchange.Halted, 1).Step();
        Assert.Equal(200_000 / 100e6, Value(exchange.ProviderLoss), 1e-5);
    }

    /// <summary>A position that has lost its margin stays closed even if the price recovers.</summary>
    [Fact]
    public void A_liquidated_position_does_not_return()
    {
        var (exchange, harness) = Run(SteadyDemand);
        harness.Step().Set(exchange.CapMultiple, 0);
        harness.Set(exchange.OraclePrice, 0.5).Step();
        harness.Set(exchange.OraclePrice, 1).Step();
        Assert.Equal(-100_000 / 100e6, Value(exchange.ProviderLoss), 1e-5);
    }

    /// <summary>The oracle lags by 2 %, so each dollar traded earns 2 % less the opening and closing fees.</summary>
    [Fact]
    public void Latency_arbitrageurs_profit_from_a_lagging_oracle()
    {
        var (exchange, harness) = Run(SteadyDemand with { TradeFee = new(0.001), InformedVolume = new(1e6 / Hour) });
        harness.Set(exchange.Valuation.NamedMarketPrice, 1.02).Step();
        Assert.Equal(1e6 * (0.02 - 0.002), Value(exchange.LatencyArbitrageLoss), 1e-3);
        harness.Set(exchange.Valuation.NamedMarketPrice, 1.0015).Step();

        // No new position pays its fees, and the open one gives back most of its gain.
        Assert.Equal(1e6 * (1.0015 - 1.02), Value(exchange.LatencyArbitrageLoss), 1e-3);
    }

    [Fact]
    public void A_pool_that_is_empty_leaves_profits_unpaid()
    {
        var (exchange, harness) = Run(SteadyDemand);
        harness.Set(exchange.AttackGain, 130e6).Step();
        Assert.Equal((0, 30e6), (Value(exchange.Pool), Value(exchange.Unpaid)));
        Assert.Equal(30.0 / 130, Value(exchange.Haircut), 1e-9);
    }

    [Fact]
    public void Reported_losses_are_the_amounts_that_the_pool_paid()
    {
        var (exchange, harness) = Run(SteadyDemand with { InformedVolume = new(1e6 / Hour) });

        // Latency arbitrageurs claim 300M and a manipulator claims 100M from a pool of 100M.
        harness.Set(exchange.Valuation.NamedMarketPrice, 301).Set(exchange.AttackGain, 100e6).Step();

        Assert.Equal(75e6, Value(exchange.LatencyArbitrageLoss), 1.0);
        Assert.Equal(25e6, Value(exchange.Manipulated), 1.0);
        Assert.Equal(300e6, Value(exchange.Unpaid), 1.0);
        Assert.Equal(1, Value(exchange.ProviderLoss));
    }

    [Fact]
    public void A_higher_oracle_price_does_not_fill_the_open_interest_cap()
    {
        var (exchange, harness) = Run(SteadyDemand with { InformedVolume = new(0) });
        harness.Step();

        harness.Set(exchange.OraclePrice, 20).Step();

        Assert.Equal(0, Value(exchange.RejectedShare));
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (PoolPerpetuals Exchange, Harness Harness) Run(PoolPerpetuals.Parameters p)
    {
        var exchange = new PoolPerpetuals(p);
        var harness = new Harness(exchange, seconds: Hour).Set(exchange.OraclePrice, 1);

        // A cap of 0 at the start leaves the book empty.
        return (exchange, harness.Set(exchange.CapMultiple, 0).Start().Set(exchange.CapMultiple, 1));
    }
}
