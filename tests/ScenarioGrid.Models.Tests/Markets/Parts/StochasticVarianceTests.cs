using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Markets.Parts;

namespace ScenarioGrid.Models.Tests.Markets.Parts;

public class StochasticVarianceTests
{
    public static TheoryData<string> Kinds { get; } = ["heston-market", "bates-market"];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_moments_of_the_variance_match_the_closed_form_for_any_volatility_multiplier(string kind)
    {
        foreach (var multiple in new[] { 1.0, 3 })
        {
            var (market, variance) = Make(kind);
            MarketRig.Run(market, 10, 30_000, 86_400, (m, h) => h.Set(m.MarketPrice.VolatilityMultiple, multiple));

            var variances = variance.SpotVariance.Span.ToArray();
            var mean = HestonVariance.Mean(years: 10.0 / 365, variance: 0.64, reversion: 3, mean: 0.7);
            MarketRig.AssertMean(mean, variances);
            MarketRig.AssertMean(HestonVariance.Variance(10.0 / 365, 0.64, 3, 0.7, 1.5),
                [.. variances.Select(v => (v - mean) * (v - mean))]);
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_process_starts_at_the_initial_variance(string kind)
    {
        var (market, variance) = Make(kind);
        MarketRig.Run(market, ticks: 0, paths: 8, seconds: 12);

        Assert.Equal(0.64, variance.SpotVariance.Span[0]);
        Assert.InRange(market.MarketPrice.Volatility.Span[0], 0.8, 0.85);
    }

    private static (Market Market, StochasticVariance Variance) Make(string kind)
    {
        var heston = new HestonMarket(new());
        var bates = new BatesMarket(new());
        return kind == "heston-market" ? (heston, heston.StochasticVariance) : (bates, bates.StochasticVariance);
    }
}
