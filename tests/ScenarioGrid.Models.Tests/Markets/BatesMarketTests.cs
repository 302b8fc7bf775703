using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class BatesMarketTests
{
    private const double Quarter = 0.25 * 31_536_000;

    [Fact]
    [Trait("Length", "Long")]
    public void Log_returns_match_the_Bates_characteristic_function()
    {
        var (market, _) = MarketRig.Run(new BatesMarket(new()), ticks: 45, paths: 60_000, Quarter / 45);
        double[] logs = [.. market.MarketPrice.Price.Span.ToArray().Select(s => Math.Log(s / 2000))];
        foreach (var u in new[] { 1.0, 3, 6 })
        {
            var expected = CharacteristicFunctions.Heston(u, 0.25, 0.64, 3, 0.7, 1.5, -0.3)
                * CharacteristicFunctions.Merton(
                    u, years: 0.25, volatility: 0, intensity: 6, mean: -0.05, deviation: 0.08);
            MarketRig.AssertMean(expected.Real, [.. logs.Select(x => Math.Cos(u * x))]);
            MarketRig.AssertMean(expected.Imaginary, [.. logs.Select(x => Math.Sin(u * x))]);
        }

        MarketRig.AssertMean(2000, market.MarketPrice.Price.Span.ToArray());
    }

    [Fact]
    public void The_initial_volatility_includes_the_jump_variance()
    {
        var (market, _) = MarketRig.Run(new BatesMarket(new()), ticks: 0, paths: 8, seconds: 3600);

        Assert.Equal(Math.Sqrt(0.64 + 6 * (0.05 * 0.05 + 0.08 * 0.08)), market.MarketPrice.Volatility.Span[0], 1e-14);
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_prices()
    {
        var (market, _) = MarketRig.Run(
            new BatesMarket(new() { JumpIntensity = new(500) }), ticks: 50, paths: 4, seconds: 3600);

        Assert.Equal(Pinned, market.MarketPrice.Price.Span[..4].ToArray());
    }

    private static readonly double[] Pinned =
        [2048.2214302123407, 2121.3196956963288, 2176.373535903323, 2013.6701002303669];
}
