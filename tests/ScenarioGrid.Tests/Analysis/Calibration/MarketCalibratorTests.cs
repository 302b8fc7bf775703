using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Analysis.Calibration;

[Trait("Run", "Nightly")]
public class MarketCalibratorTests
{
    private static readonly double[] Normal = SimulatedPrices.Simulate("gbm", 100);

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("gbm")]
    [InlineData("merton")]
    [InlineData("regime")]
    public void The_information_criterion_selects_the_model_that_produced_the_prices(string model)
    {
        var result = Calibrate(SimulatedPrices.Simulate(model, 4000)[..4000], model: null);

        Assert.Equal(model, result.Model);
        Assert.Equal(MarketCalibrator.Models.Order(), result.Comparison.Select(score => score.Model).Order());
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Fitted_markets_reproduce_the_correlation_of_the_data_with_another_seed()
    {
        const int Bars = 10_000;
        var instances = $"a: {{{SimulatedPrices.Markets["merton"]}}}, "
            + "b: {kind: merton-jump-market, volatility: 60 %/yr, jumpIntensity: 60 /yr, jumpVolatility: 0.06}";
        var data = Record(SimulatedPrices.CreateCampaign(instances, Bars, "{between: [a, b], correlation: 0.8}"));
        MarketHistory[] markets =
            [SimulatedPrices.ToHistory("a", data[0][..Bars]), SimulatedPrices.ToHistory("b", data[1][..Bars])];

        var result = MarketCalibrator.Calibrate(markets, "merton", BuiltInComponents.Catalog);

        var pair = Assert.Single(result.Correlations);
        var fitted = result.Markets.Select(market => $"{market.Name}: {{kind: {market.Kind}, "
            + string.Join(", ", market.Parameters.Select(p => $"{p.Info.Name}: {p.Text}")) + "}");
        var simulated = Record(SimulatedPrices.CreateCampaign(
            string.Join(", ", fitted), 2 * Bars, $"{{between: [a, b], correlation: {pair.Value}}}", seed: 2));
        Assert.Equal(Moments.Correlation(data[0].AsSpan(0, Bars), data[1].AsSpan(0, Bars)), pair.Observed, 1e-9);
        Assert.Equal(pair.Observed, Moments.Correlation(simulated[0], simulated[1]), 0.02);
        Assert.InRange(pair.Value - pair.Observed, 0.1, 0.4);
    }

    [Fact]
    public void Identical_and_opposite_prices_give_a_valid_correlation_matrix()
    {
        MarketHistory[] markets =
        [
            SimulatedPrices.ToHistory("a", Normal),
            SimulatedPrices.ToHistory("b", Normal),
            SimulatedPrices.ToHistory("c", Normal.Select(x => -x)),
        ];

        var result = MarketCalibrator.Calibrate(markets, "gbm", BuiltInComponents.Catalog);

        Assert.All(result.Correlations, pair => Assert.Equal(pair.Observed, pair.Simulated, 0.001));
    }

    [Fact]
    public void A_trend_changes_neither_the_volatility_nor_the_drift()
    {
        var flat = Calibrate(Normal).Markets[0];
        var rising = Calibrate(Normal.Select(x => x + 0.002)).Markets[0];

        Assert.Equal(0.002 * 8760, rising.SampleTrend - flat.SampleTrend, 1e-6);
        Assert.Equal(flat.Parameters[0].Value, Assert.Single(rising.Parameters).Value, 1e-3);
    }

    [Fact]
    public void A_rise_of_the_volatility_in_the_test_period_rejects_the_model()
    {
        var result = Calibrate(Normal.Select((x, bar) => bar < 560 ? x : 3 * x));

        Assert.All(result.Markets[0].Tests, test => Assert.Equal(ValueAtRiskOutcome.TooManyExceedances, test.Outcome));
        Assert.Contains(result.Warnings, warning => warning.Code == "REJECTED");
    }

    [Theory]
    [InlineData("GAPS")]
    [InlineData("STALE_PRICES")]
    [InlineData("OUTLIER")]
    [InlineData("AT_BOUND")]
    [InlineData("MEAN_REVERSION")]
    public void A_doubtful_history_gets_a_warning(string code)
    {
        var returns = Normal.Select((x, bar) => (code, bar) switch
        {
            ("GAPS", > 100 and < 110) => double.NaN,
            ("STALE_PRICES", _) when bar % 5 == 0 => 0,
            ("OUTLIER", 300) => -2,
            ("AT_BOUND", _) => 15 * x,
            ("MEAN_REVERSION", > 0) => x - Normal[bar - 1],
            _ => x,
        });

        Assert.Contains(Calibrate(returns).Warnings, warning => warning.Code == code);
        Assert.DoesNotContain(Calibrate(Normal).Warnings, warning => warning.Code == code);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Every_model_gives_finite_values_for_a_short_history_with_a_gap_and_an_extreme_move()
    {
        double[] returns = [.. Normal[..50], double.NaN, .. Normal[50..70], -8, .. Normal[70..120]];

        foreach (var model in MarketCalibrator.Models)
        {
            var market = Calibrate(returns, model).Markets[0];
            Assert.All(market.Parameters, p => Assert.InRange(p.Value, p.Info.Low, p.Info.High));
        }
    }

    [Fact]
    public void Short_constant_and_pegged_histories_are_refused()
    {
        var pegged = SimulatedPrices.ToHistory("usdc", Normal.Select(x => x / 100), spot: 1);

        Assert.Throws<PriceFileException>(() => Calibrate(Normal[..99]));
        Assert.Throws<PriceFileException>(() => Calibrate(new double[500]));
        Assert.Throws<PriceFileException>(() => Calibrate(Enumerable.Repeat(0.001, 500)));
        Assert.Throws<PriceFileException>(() => MarketCalibrator.Calibrate([pegged], null, BuiltInComponents.Catalog));
        Assert.Contains(
            MarketCalibrator.Calibrate([pegged], "gbm", BuiltInComponents.Catalog).Warnings, w => w.Code == "PEGGED");
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public void Regime_markets_reproduce_the_volatility_and_correlation_of_real_ETH_and_BTC_prices()
    {
        var folder = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(folder), "SCENARIOGRID_DATA does not name a folder with prices");
        PriceBars Read(string name) => PriceFile.Read(Path.Combine(folder!, "prices", $"{name}-1h.csv"), new());
        var files = new PriceJoin([Read("eth"), Read("btc")]).Files;
        MarketHistory[] markets = [new("eth", files[0]), new("btc", files[1])];

        var regime = MarketCalibrator.Calibrate(markets, "regime", BuiltInComponents.Catalog);
        var normal = MarketCalibrator.Calibrate(markets, "gbm", BuiltInComponents.Catalog);

        Assert.Equal(0.841, regime.Correlations[0].Observed, 0.001);
        Assert.Equal(0.841, regime.Correlations[0].Simulated, 0.005);
        Assert.All(regime.Markets, market => Assert.Equal(market.SampleVolatility, market.ModelVolatility, 0.005));
        Assert.InRange(normal.Comparison[0].Bic - regime.Comparison[0].Bic, 29_000, 31_000);
        Assert.Equal(ValueAtRiskOutcome.TooManyExceedances, normal.Markets[0].Tests[1].Outcome);
    }

    private static double[][] Record(Campaign campaign) => SimulatedReturns.Record(campaign, ["a", "b"], default);

    private static MarketCalibration Calibrate(IEnumerable<double> returns, string? model = "gbm") =>
        MarketCalibrator.Calibrate([SimulatedPrices.ToHistory("a", returns)], model, BuiltInComponents.Catalog);
}
