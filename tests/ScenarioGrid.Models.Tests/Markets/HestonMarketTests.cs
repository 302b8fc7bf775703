using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

[Trait("Run", "Nightly")]
public class HestonMarketTests
{
    private const double Quarter = 0.25 * 31_536_000;

    /// <summary>The expected price is case E8 in src/ScenarioGrid.Models/References/markets.txt.</summary>
    [Theory]
    [InlineData(13, 400_000)]
    [InlineData(91, 400_000)]
    [Trait("Length", "Long")]
    public void The_simulated_call_price_matches_the_closed_form(int ticks, int paths)
    {
        var (market, _) = MarketRig.Run(new HestonMarket(new()), ticks, paths, Quarter / ticks);

        var prices = market.MarketPrice.Price.Span.ToArray();
        MarketRig.AssertMean(358.2829848541, [.. prices.Select(s => Math.Max(s - 1900, 0))]);
        MarketRig.AssertMean(2000, prices);
    }

    /// <summary>The expected moments are case E9 in src/ScenarioGrid.Models/References/markets.txt.</summary>
    [Fact]
    public void The_variance_after_a_quarter_has_the_moments_of_the_closed_form()
    {
        var (market, _) = MarketRig.Run(new HestonMarket(new()), ticks: 13, paths: 100_000, Quarter / 13);

        var variances = market.StochasticVariance.SpotVariance.Span.ToArray();
        MarketRig.AssertMean(0.671658006836, variances);
        MarketRig.AssertMean(0.192712695294, [.. variances.Select(v => Math.Pow(v - 0.671658006836, 2))]);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(2, -0.3)]
    [InlineData(0.5, -0.3)]
    [InlineData(1, 0.6)]
    public void Log_returns_match_the_Heston_characteristic_function(double multiple, double leverage)
    {
        // A multiplier scales the volatility of variance, and its square scales the variance.
        var p = new HestonMarket.Parameters { Variance = new() { Leverage = new(leverage) } };
        var (market, _) = MarketRig.Run(
            new HestonMarket(p), 90, 40_000, Quarter / 90, (m, h) => h.Set(m.MarketPrice.VolatilityMultiple, multiple));
        double[] logs = [.. market.MarketPrice.Price.Span.ToArray().Select(s => Math.Log(s / 2000))];
        var square = multiple * multiple;
        foreach (var u in new[] { 1.0, 3, 6 })
        {
            var expected = CharacteristicFunctions.Heston(
                u, years: 0.25, 0.64 * square, reversion: 3, 0.7 * square, 1.5 * multiple, leverage);
            MarketRig.AssertMean(expected.Real, [.. logs.Select(x => Math.Cos(u * x))]);
            MarketRig.AssertMean(expected.Imaginary, [.. logs.Select(x => Math.Sin(u * x))]);
        }
    }

    [Fact]
    public void Negative_leverage_raises_the_variance_when_the_price_falls()
    {
        var p = new HestonMarket.Parameters { Variance = new() { Leverage = new(-0.8) } };
        var (market, _) = MarketRig.Run(new HestonMarket(p), ticks: 24, paths: 4_000, seconds: 3600);
        var pairs =
            market.MarketPrice.Price.Span.ToArray().Zip(market.StochasticVariance.SpotVariance.Span.ToArray())
                .ToArray();

        Assert.True(pairs.Where(x => x.First < 2000).Average(x => x.Second)
            > pairs.Where(x => x.First > 2000).Average(x => x.Second));
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_prices()
    {
        var p = new HestonMarket.Parameters
        {
            Variance = new() { InitialVariance = new(0.02), VolatilityOfVariance = new(8) },
        };
        var (market, _) = MarketRig.Run(new HestonMarket(p), ticks: 50, paths: 4, seconds: 3600);

        Assert.Equal(Pinned, market.MarketPrice.Price.Span[..4].ToArray());
        Assert.Equal(PinnedVariance, market.StochasticVariance.SpotVariance.Span[1]);
    }

    private static readonly double[] Pinned =
        [2013.7404200784079, 2022.2502296603841, 2003.894791200803, 1998.7880363020195];

    private const double PinnedVariance = 0.015229553623563983;
}
