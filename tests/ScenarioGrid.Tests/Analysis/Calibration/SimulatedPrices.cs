using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Tests.Analysis.Calibration;

/// <summary>Hourly prices that the real market components produce.</summary>
internal static class SimulatedPrices
{
    public const double Hour = 3600;

    /// <summary>Markets with known parameters, by the name of their model.</summary>
    public static IReadOnlyDictionary<string, string> Markets { get; } = new Dictionary<string, string>
    {
        ["gbm"] = "kind: gbm-market, volatility: 80 %/yr",
        ["merton"] = "kind: merton-jump-market, volatility: 50 %/yr, jumpIntensity: 400 /yr, jumpMean: -0.005, "
            + "jumpVolatility: 0.025",
        ["kou"] = "kind: kou-jump-market, volatility: 50 %/yr, jumpIntensity: 900 /yr, upShare: 40 %, upRate: 80, "
            + "downRate: 50",
        ["heston"] = "kind: heston-market, initialVariance: 0.6 /yr, varianceMean: 0.6 /yr, meanReversion: 50 /yr, "
            + "volatilityOfVariance: 5 /yr, leverage: -0.5",
        ["bates"] = "kind: bates-market, initialVariance: 0.4 /yr, varianceMean: 0.4 /yr, meanReversion: 50 /yr, "
            + "volatilityOfVariance: 4 /yr, leverage: -0.4, jumpIntensity: 200 /yr, jumpMean: -0.01, "
            + "jumpVolatility: 0.03",
        ["regime"] = "kind: regime-market, calmToTurbulent: 80 /yr, turbulentToCalm: 300 /yr, turbulentStress: 0 %",
    };

    /// <summary>Creates a campaign of eight paths.</summary>
    public static Campaign CreateCampaign(string instances, int bars, string correlations = "", int seed = 1) =>
        TestCampaigns.Parse($$"""
            version: 1
            campaign: prices
            seed: {{seed}}
            paths: 8
            scenario: {horizon: {{bars}}h, tick: 1h, instances: { {{instances}} }, correlations: [{{correlations}}]}
            """);

    /// <summary>Returns the returns of the market <c>a</c>, one path after another.</summary>
    public static double[] Simulate(Campaign campaign) => SimulatedReturns.Record(campaign, ["a"], default)[0];

    /// <summary>Returns the returns of eight paths of one of <see cref="Markets"/>, one path after another.</summary>
    public static double[] Simulate(string model, int bars) =>
        Simulate(CreateCampaign($"a: {{{Markets[model]}}}", bars));

    /// <summary>Converts returns to closes. The close after a return of NaN is missing.</summary>
    public static MarketHistory ToHistory(string name, IEnumerable<double> returns, double spot = 2000)
    {
        List<PriceBar> rows = [new(1, 0, spot, spot, spot, spot)];
        foreach (var (index, logReturn) in returns.Index().Where(pair => double.IsFinite(pair.Item)))
        {
            var close = rows[^1].Close * Math.Exp(logReturn);
            rows.Add(new PriceBar(index + 2, (index + 1) * Hour, close, close, close, close));
        }

        return new MarketHistory(name, new PriceBars($"{name}.csv", "line", rows, hasRange: false));
    }

    /// <summary>Returns the true values of a market, in the order of an estimator's parameters.</summary>
    public static double[] GetValues(Campaign campaign, MaximumLikelihood estimator)
    {
        var market = campaign.Instances[0];
        var values = market.Kind.Parameters.Zip(market.Values).ToDictionary(p => p.First.Name, p => p.Second);
        return [.. estimator.Parameters.Select(parameter => values.GetValueOrDefault(parameter.Name))];
    }
}
