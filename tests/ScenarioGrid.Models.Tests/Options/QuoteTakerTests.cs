using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Options;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Options;

public class QuoteTakerTests
{
    private const double Week = 7 * 86_400, Years = 7 / 365.0;

    /// <summary>A market with one volatility, 80 %, as Black and Scholes have it.</summary>
    private static readonly QuoteTaker.Parameters Plain = new()
    {
        JumpIntensity = new(0), VarianceMean = new(0.64), VolatilityOfVariance = new(0.001), Leverage = new(0),
        Fee = new(0), TradeGas = new(0), Depth = new(1e6 / 3600),
    };

    [Fact]
    public void Nothing_is_earned_where_quotes_are_right()
    {
        var (taker, _) = Run(Plain with { Fee = new(1e-6) }, 0.8);
        Assert.Equal((0, 0), (Value(taker.Profit), Value(taker.Trades)));
        Assert.InRange(Value(taker.Mispricing), 0, 1e-6);
    }

    /// <summary>At the money a point of volatility is worth 0.4 % of the price and the root of the years.</summary>
    [Fact]
    public void A_wrong_volatility_is_paid_for()
    {
        var (taker, _) = Run(Plain, 0.7);
        double At(double years) => Black76.Price(1, 1, 0, 0.8 * Math.Sqrt(years), 1, out _)[0]
            - Black76.Price(1, 1, 0, 0.7 * Math.Sqrt(years), 1, out _)[0];
        Assert.Equal(0.1 * 0.3989 * Math.Sqrt(4 * Years), At(4 * Years), 2e-4);
        Assert.Equal(At(4 * Years), Value(taker.Mispricing), 1e-6);
        Assert.Equal(0.1, Value(taker.VolatilityError), 1e-4);
        Assert.Equal(10, Value(taker.Trades));
        Assert.InRange(Value(taker.Profit), 1e6 * (At(Years) + At(4 * Years)), 5e6 * (At(Years) + At(4 * Years)));
    }

    /// <summary>The price of the oracle is 1 % old: calls near the money miss half of it.</summary>
    [Fact]
    public void An_old_price_is_paid_for()
    {
        var (taker, harness) = Run(Plain, 0.8);
        harness.Set(taker.OraclePrice, 2000 / 1.01).Step();
        Assert.Equal(0.0052, Value(taker.Mispricing), 3e-4);
    }

    [Fact]
    public void Fee_and_gas_keep_him_away()
    {
        var free = Run(Plain, 0.7).Taker;
        var gas = Run(Plain with { TradeGas = new(1e5) }, 0.7, gasPrice: 20).Taker;
        Assert.Equal(Value(gas.MakersLoss) - 6 * Value(gas.Trades), Value(gas.Profit), 1e-6);
        Assert.Equal(Value(free.MakersLoss), Value(free.Profit), 1e-9);
        Assert.Equal(0, Value(Run(Plain with { Fee = new(0.02) }, 0.7).Taker.Trades));
        Assert.Equal(0, Value(Run(Plain with { TradeGas = new(1e7) }, 0.7, gasPrice: 2000).Taker.Trades));
    }

    [Fact]
    public void By_default_he_knows_the_law_of_the_bates_market()
    {
        var (taker, market) = (new QuoteTaker.Parameters(), new BatesMarket.Parameters());
        Assert.Equal(
            (market.Variance.VarianceMean, market.Variance.MeanReversion, market.Variance.VolatilityOfVariance,
                market.Variance.Leverage),
            (taker.VarianceMean, taker.MeanReversion, taker.VolatilityOfVariance, taker.Leverage));
        Assert.Equal((market.JumpIntensity, market.JumpMean, market.JumpVolatility),
            (taker.JumpIntensity, taker.JumpMean, taker.JumpVolatility));
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (QuoteTaker Taker, Harness Harness) Run(
        QuoteTaker.Parameters p, double volatility, double gasPrice = 0)
    {
        var taker = new QuoteTaker(p with { Tenor = new(Week) });
        var variance = volatility * volatility;
        var harness = new Harness(taker, seconds: 3600).Set(taker.OraclePrice, 2000).Set(taker.MarketPrice, 2000)
            .Set(taker.MarketVariance, 0.64).Set(taker.MarketStress, 1).Set(taker.ChainIsUp, 1)
            .Set(taker.Smile.Now, variance).Set(taker.Smile.Later, variance).Set(taker.Smile.Return, 1)
            .Set(taker.Smile.Fading, 365).Set(taker.Smile.Curvature, 0).Set(taker.Smile.Decay, 0.1)
            .Set(taker.GasBill.GasPrice, gasPrice).Set(taker.GasBill.NativePrice, 3000);
        return (taker, harness.Start().Step());
    }
}
