using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Analysis.Calibration;

/// <summary>The likelihoods and forecasts agree with the components that campaigns run.</summary>
public class PriceModelTests
{
    public static TheoryData<string> Models => [.. PriceModel.Names];

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Models))]
    public void Estimates_lie_within_four_standard_errors_of_the_simulated_parameters(string name)
    {
        const int Bars = 12_000;
        var campaign = SimulatedPrices.CreateCampaign($"a: {{{SimulatedPrices.Markets[name]}}}", Bars);
        var estimator = CreateEstimator(name, SimulatedPrices.Simulate(campaign)[..Bars]);
        var truth = SimulatedPrices.GetValues(campaign, estimator);

        var fit = estimator.Maximise();
        var errors = estimator.ComputeStandardErrors(fit.Values);

        Assert.True(fit.HasConverged);
        for (var i = 1; i < truth.Length; i++)
        {
            var context = $"{estimator.Parameters[i].Name}: {fit.Values[i]} +- {errors[i]}, true {truth[i]}, seed 1";
            Assert.True(Math.Abs(fit.Values[i] - truth[i]) < 4 * errors[i], context);
            Assert.True(errors[i] < Math.Abs(truth[i]), context);
        }
    }

    [Fact]
    public void The_volatility_of_normal_returns_has_the_textbook_estimate_and_standard_error()
    {
        var returns = SimulatedPrices.Simulate("gbm", 1000);
        var mean = returns.Average();
        var volatility = Math.Sqrt(returns.Average(x => (x - mean) * (x - mean)) * 8760);
        var estimator = CreateEstimator("gbm", returns);

        var values = estimator.Maximise().Values;

        Assert.Equal(volatility, values[1], 1e-4);
        Assert.Equal(1, estimator.ComputeStandardErrors(values)[1] / (volatility / Math.Sqrt(2 * 8000)), 0.15);
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Models))]
    public void The_value_at_risk_of_the_true_model_is_exceeded_at_the_nominal_rate(string name)
    {
        const int Bars = 40_000;
        var campaign = SimulatedPrices.CreateCampaign($"a: {{{SimulatedPrices.Markets[name]}}}", Bars);
        var model = PriceModel.Create(name, new(SimulatedPrices.Simulate(campaign)[..Bars], SimulatedPrices.Hour));
        var truth = SimulatedPrices.GetValues(campaign, new(model, BuiltInComponents.Catalog, default));

        var tests = ValueAtRiskBacktest.Run(model, truth, firstBar: 0);

        Assert.Equal([Bars, Bars, Bars / 24, Bars / 24], tests.Select(test => test.Periods));
        Assert.All(tests, test => Assert.True(test.ChristoffersenPValue > 0.001,
            $"{test.Exceedances} instead of {test.ExpectedExceedances} over {test.HorizonSeconds} s, seed 1"));
    }

    [Theory]
    [InlineData("heston")]
    [InlineData("regime")]
    public void A_forecast_does_not_depend_on_its_own_bar_or_later_ones(string name)
    {
        var returns = SimulatedPrices.Simulate(name, 50);
        double[] changed = [.. returns[..200], -0.2, .. returns[201..]];
        var values = PriceModel.Create(name, new(returns, SimulatedPrices.Hour)).GetStartingValues().Last();
        double Difference(int bar) => Predict(returns, bar).Zip(Predict(changed, bar), (a, b) => Math.Abs(a - b)).Sum();
        double[] Predict(double[] data, int bar) =>
            PriceModel.Create(name, new(data, SimulatedPrices.Hour)).PredictStates(values)(bar);

        // The grouping of returns into levels causes a small difference.
        Assert.InRange(Difference(200), 0, 0.03);
        Assert.InRange(Difference(201), 0.3, 2);
    }

    [Theory]
    [InlineData(10, 20, 15)]
    [InlineData(9000, 400, 60)]
    public void The_density_of_Kou_returns_integrates_to_the_inverse_of_their_characteristic_function(
        double intensity, double upRate, double downRate)
    {
        const double Step = 2e-5;
        var model = new KouModel(new([0.01, -0.01], SimulatedPrices.Hour));
        double[] values = [0, 0.5, intensity, 0.4, upRate, downRate];
        var growth = 0.125 + intensity * (0.4 / (upRate - 1) - 0.6 / (downRate + 1));
        values[0] = (intensity * (0.4 / upRate - 0.6 / downRate) - growth) / 8760;
        var logDensity = model.GetLogDensity(values);
        var distribution = new ReturnDistribution(model.GetCharacteristicFunction(values, 0, 1), 0.01);

        foreach (var from in new[] { -0.06, -0.02, -0.004, 0.01 })
        {
            var integral = Enumerable.Range(0, 500).Sum(i => Math.Exp(logDensity(from + (i + 0.5) * Step)) * Step);
            Assert.Equal(1, (distribution.Cdf(from + 500 * Step) - distribution.Cdf(from)) / integral, 0.02);
        }
    }

    private static MaximumLikelihood CreateEstimator(string name, double[] returns) =>
        new(PriceModel.Create(name, new(returns, SimulatedPrices.Hour)), BuiltInComponents.Catalog, default);
}
