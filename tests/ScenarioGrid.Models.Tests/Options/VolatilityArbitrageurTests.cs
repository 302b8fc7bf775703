using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Options;

namespace ScenarioGrid.Models.Tests.Options;

public class VolatilityArbitrageurTests
{
    private const double Week = 7 * 86_400;
    private const double Years = 7 / 365.0;

    /// <summary>A trader without costs in a Black-Scholes market with a constant volatility of 80 %.</summary>
    private static readonly VolatilityArbitrageur.Parameters BlackScholes = new()
    {
        Fee = new(0), TradeGas = new(0), Depth = new(1e6 / 3600),
    };

    [Fact]
    public void Correct_quotes_give_no_profit()
    {
        var (trader, _) = Run(BlackScholes with { Fee = new(1e-6) }, volatility: 0.8);
        Assert.Equal((0, 0), (Value(trader.Profit), Value(trader.Trades)));
        Assert.InRange(Value(trader.Mispricing), 0, 1e-6);
    }

    /// <summary>
    /// At the money, one volatility point is worth 0.4 % of the price times the square root of the time in years.
    /// </summary>
    [Fact]
    public void A_wrong_volatility_gives_an_arbitrage_profit()
    {
        var (trader, _) = Run(BlackScholes, volatility: 0.7);
        double CallMispricing(double years) =>
            Black76.Price(1, 1, 0, 0.8 * Math.Sqrt(years), 1, out _)[0]
            - Black76.Price(1, 1, 0, 0.7 * Math.Sqrt(years), 1, out _)[0];
        Assert.Equal(0.1 * 0.3989 * Math.Sqrt(4 * Years), CallMispricing(4 * Years), 2e-4);
        Assert.Equal(CallMispricing(4 * Years), Value(trader.Mispricing), 1e-6);
        Assert.Equal(0.1, Value(trader.VolatilityError), 1e-4);
        Assert.Equal(10, Value(trader.Trades));

        // Each expiry has five quotes of 1M, and the one at the money is mispriced the most.
        var profitAtTheMoney = 1e6 * (CallMispricing(Years) + CallMispricing(4 * Years));
        Assert.InRange(Value(trader.Profit), profitAtTheMoney, 5 * profitAtTheMoney);
    }

    /// <summary>The oracle price is off by 1 %, so calls near the money are mispriced by about half of that.</summary>
    [Fact]
    public void A_stale_price_causes_mispricing()
    {
        var (trader, harness) = Run(BlackScholes, volatility: 0.8);
        harness.Set(trader.OraclePrice, 2000 / 1.01).Step();
        Assert.Equal(0.0052, Value(trader.Mispricing), 3e-4);
    }

    [Fact]
    public void Fees_and_gas_prevent_unprofitable_trades()
    {
        var withoutGas = Run(BlackScholes, volatility: 0.7).Trader;
        var withGas = Run(BlackScholes with { TradeGas = new(1e5) }, volatility: 0.7, gasPrice: 20).Trader;

        // A trade uses 100,000 gas at 20 gwei and 3000 dollars, which costs 6 dollars.
        Assert.Equal(Value(withGas.MakersLoss) - 6 * Value(withGas.Trades), Value(withGas.Profit), 1e-6);
        Assert.Equal(Value(withoutGas.MakersLoss), Value(withoutGas.Profit), 1e-9);
        Assert.Equal(0, Value(Run(BlackScholes with { Fee = new(0.02) }, volatility: 0.7).Trader.Trades));
        var withCostlyGas = Run(BlackScholes with { TradeGas = new(1e7) }, volatility: 0.7, gasPrice: 2000).Trader;
        Assert.Equal(0, Value(withCostlyGas.Trades));
    }

    [Fact]
    public void A_market_whose_options_cannot_be_valued_is_rejected()
    {
        static int CountErrors(Market market)
        {
            var trader = new VolatilityArbitrageur(new());
            ((IModelReader)trader).ReadModel(market);
            return trader.CheckStart().Count();
        }

        Assert.Equal(1, CountErrors(new KouJumpMarket(new())));
        Assert.Equal(1, CountErrors(new GbmMarket(new() { Market = new() { SystemicIntensity = new(2) } })));
        Assert.Equal(0, CountErrors(new HestonMarket(new())));
        Assert.Equal(0, CountErrors(new BatesMarket(new())));
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (VolatilityArbitrageur Trader, Harness Harness) Run(
        VolatilityArbitrageur.Parameters p, double volatility, double gasPrice = 0)
    {
        var trader = new VolatilityArbitrageur(p with { Tenor = new(Week) });
        ((IModelReader)trader).ReadModel(new GbmMarket(new() { Volatility = new(0.8) }));
        var variance = volatility * volatility;
        var smile = trader.Smile;
        var harness = new Harness(trader, seconds: 3600).Set(trader.OraclePrice, 2000).Set(trader.MarketPrice, 2000);
        harness.Set(trader.MarketVariance, 0.64).Set(trader.MarketStress, 1).Set(trader.ChainIsUp, 1);
        harness.Set(smile.CurrentVariance, variance).Set(smile.LongRunVariance, variance).Set(smile.ReversionSpeed, 1);
        harness.Set(smile.Fading, 365).Set(smile.Curvature, 0).Set(smile.Decay, 0.1);
        harness.Set(trader.GasCost.GasPrice, gasPrice).Set(trader.GasCost.NativePrice, 3000);
        return (trader, harness.Start().Step());
    }
}
