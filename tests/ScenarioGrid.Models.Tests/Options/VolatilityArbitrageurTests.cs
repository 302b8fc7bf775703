using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Options;

namespace ScenarioGrid.Models.Tests.Options;

public class VolatilityArbitrageurTests
{
    private const double Week = 7 * 86_400;
    private const double Years = 7 / 365.0;

    /// <summary>A Black-Scholes market with a constant volatility of 80 %.</summary>
    private static readonly VolatilityArbitrageur.Parameters Plain = new()
    {
        JumpIntensity = new(0), VarianceMean = new(0.64), VolatilityOfVariance = new(0.001), Leverage = new(0),
        Fee = new(0), TradeGas = new(0), Depth = new(1e6 / 3600),
    };

    [Fact]
    public void Correct_quotes_give_no_profit()
    {
        var (taker, _) = Run(Plain with { Fee = new(1e-6) }, 0.8);
        Assert.Equal((0, 0), (Value(taker.Profit), Value(taker.Trades)));
        Assert.InRange(Value(taker.Mispricing), 0, 1e-6);
    }

    /// <summary>
    /// At the money, one volatility point is worth 0.4 % of the price times the square root of the time in years.
    /// </summary>
    [Fact]
    public void A_wrong_volatility_gives_an_arbitrage_profit()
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

    /// <summary>The oracle price is off by 1 %, so calls near the money are mispriced by about half of that.</summary>
    [Fact]
    public void A_stale_price_causes_mispricing()
    {
        var (taker, harness) = Run(Plain, 0.8);
        harness.Set(taker.OraclePrice, 2000 / 1.01).Step();
        Assert.Equal(0.0052, Value(taker.Mispricing), 3e-4);
    }

    [Fact]
    public void Fees_and_gas_prevent_unprofitable_trades()
    {
        var free = Run(Plain, 0.7).Taker;
        var gas = Run(Plain with { TradeGas = new(1e5) }, 0.7, gasPrice: 20).Taker;
        Assert.Equal(Value(gas.MakersLoss) - 6 * Value(gas.Trades), Value(gas.Profit), 1e-6);
        Assert.Equal(Value(free.MakersLoss), Value(free.Profit), 1e-9);
        Assert.Equal(0, Value(Run(Plain with { Fee = new(0.02) }, 0.7).Taker.Trades));
        Assert.Equal(0, Value(Run(Plain with { TradeGas = new(1e7) }, 0.7, gasPrice: 2000).Taker.Trades));
    }

    [Fact]
    public void The_default_parameters_match_those_of_the_Bates_market()
    {
        var taker = new VolatilityArbitrageur.Parameters();
        var market = new BatesMarket.Parameters();
        Assert.Equal(
            (market.Variance.VarianceMean, market.Variance.MeanReversion, market.Variance.VolatilityOfVariance,
                market.Variance.Leverage),
            (taker.VarianceMean, taker.MeanReversion, taker.VolatilityOfVariance, taker.Leverage));
        Assert.Equal((market.JumpIntensity, market.JumpMean, market.JumpVolatility),
            (taker.JumpIntensity, taker.JumpMean, taker.JumpVolatility));
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (VolatilityArbitrageur Taker, Harness Harness) Run(
        VolatilityArbitrageur.Parameters p, double volatility, double gasPrice = 0)
    {
        var taker = new VolatilityArbitrageur(p with { Tenor = new(Week) });
        var variance = volatility * volatility;
        var smile = taker.Smile;
        var harness = new Harness(taker, seconds: 3600).Set(taker.OraclePrice, 2000).Set(taker.MarketPrice, 2000);
        harness.Set(taker.MarketVariance, 0.64).Set(taker.MarketStress, 1).Set(taker.ChainIsUp, 1);
        harness.Set(smile.CurrentVariance, variance).Set(smile.LongRunVariance, variance).Set(smile.ReversionSpeed, 1);
        harness.Set(smile.Fading, 365).Set(smile.Curvature, 0).Set(smile.Decay, 0.1);
        harness.Set(taker.GasCost.GasPrice, gasPrice).Set(taker.GasCost.NativePrice, 3000);
        return (taker, harness.Start().Step());
    }
}
