using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class CorrelationTests
{
    private static readonly string[] Names = ["eth", "btc", "sol"];

    [Fact]
    public void Pairs_that_are_not_given_are_uncorrelated() => Assert.Equal(
        [1, 0.8, 0, 0.8, 1, 0, 0, 0, 1],
        Correlation.BuildMatrix(Names, [new CorrelationSpec("btc", "eth", 0.8)]).SelectMany(row => row));

    /// <summary>
    /// The hourly correlation of ETH and BTC from 2020 to 2023 was 0.837. Jumps account for half of the default
    /// market's variance.
    /// </summary>
    [Theory]
    [InlineData("gbm-market", 0.84)]
    [InlineData("merton-jump-market", 0.84)]
    [InlineData("merton-jump-market", -0.3)]
    [InlineData("merton-jump-market", 0)]
    [InlineData("kou-jump-market", 0.84)]
    [InlineData("heston-market", 0.84)]
    public void Returns_have_the_configured_correlation(string kind, double expected)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: together
            seed: 3
            paths: 1024
            scenario:
              horizon: 100h
              tick: 1h
              instances:
                eth: {kind: {{kind}}}
                btc: {kind: {{kind}}, spot: 60000 USD}
              correlations:
                - {between: [eth, btc], correlation: {{expected.ToString(CultureInfo.InvariantCulture)}}}
            """);
        var series = CampaignRuns.RecordSeries(campaign, ["eth.price", "btc.price"]);

        // Fat tails make the standard error larger than (1 - r^2)/sqrt(n), so it is estimated across ticks.
        double[] correlations =
            [.. Enumerable.Range(1, 99).Select(t => Pearson(Returns(series[0], t), Returns(series[1], t)))];
        var mean = correlations.Average();
        var squaredDeviations = correlations.Sum(r => (r - mean) * (r - mean));
        var error = Math.Sqrt(squaredDeviations / correlations.Length / (correlations.Length - 1));
        Assert.True(Math.Abs(mean - expected) < 4 * error, $"{mean}, expected {expected}, standard error {error}");
    }

    /// <summary>
    /// In a stressed regime, a market takes a share of its variance from a factor common to all markets. If these
    /// shares are w and u, and the configured correlation is rho, the markets have the correlation sqrt((1 - w) * (1 -
    /// u)) * rho + sqrt(w * u).
    /// </summary>
    [Theory]
    [InlineData("true", 3)]
    [InlineData("false", 9)]
    public void Each_regime_has_the_configured_correlation(string isShared, int pairs)
    {
        var stress = "calmStress: 0 %, elevatedStress: 30 %, turbulentStress: 80 %";
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: regimes
            seed: 5
            paths: 1024
            scenario:
              horizon: 100h
              tick: 1h
              instances:
                eth: {kind: regime-market, isShared: {{isShared}}, {{stress}}}
                btc: {kind: regime-market, isShared: {{isShared}}, {{stress}}}
              correlations:
                - {between: [eth, btc], correlation: 0.5}
            """);
        var series = CampaignRuns.RecordSeries(campaign, ["eth.price", "btc.price", "eth.state", "btc.state"]);
        IEnumerable<(double First, double Second)> Moves(int t) => Returns(series[0], t).Zip(Returns(series[1], t));
        var groups = Enumerable.Range(1, 99)
            .SelectMany(t => Moves(t).Zip(series[2][t].Zip(series[3][t]), (move, state) => (Move: move, State: state)))
            .GroupBy(x => x.State).ToArray();
        Assert.Equal(pairs, groups.Length);
        double[] weight = [0, 0.3, 0.8];
        foreach (var group in groups)
        {
            var w = weight[(int)group.Key.First];
            var u = weight[(int)group.Key.Second];
            var expected = Math.Sqrt((1 - w) * (1 - u)) * 0.5 + Math.Sqrt(w * u);
            var measured = Pearson([.. group.Select(x => x.Move.First)], [.. group.Select(x => x.Move.Second)]);
            var error = (1 - expected * expected) / Math.Sqrt(group.Count());
            Assert.True(Math.Abs(measured - expected) < 4 * error,
                $"states {group.Key}: {measured}, expected {expected}, standard error {error}");
        }
    }

    private static double[] Returns(double[][] prices, int tick) =>
        [.. prices[tick].Zip(prices[tick - 1], (now, before) => Math.Log(now / before))];

    private static double Pearson(double[] a, double[] b)
    {
        var meanA = a.Average();
        var meanB = b.Average();
        return a.Zip(b, (u, v) => (u - meanA) * (v - meanB)).Sum()
            / Math.Sqrt(a.Sum(u => (u - meanA) * (u - meanA)) * b.Sum(v => (v - meanB) * (v - meanB)));
    }

    [Fact]
    public void The_error_for_an_invalid_matrix_names_the_inconsistent_pairs()
    {
        var matrix = Correlation.BuildMatrix(
            Names, [new("eth", "btc", 0.9), new("btc", "sol", 0.9), new("eth", "sol", -0.5)]);

        Assert.Null(CorrelationMatrix.CholeskyFactor(matrix));
        Assert.Equal("the correlation matrix is not positive semidefinite (smallest eigenvalue -0.55); "
            + "move these correlations closer to 0: eth with btc 0.9, btc with sol 0.9, "
            + "eth with sol -0.5", Correlation.DescribeInvalidMatrix(Names, matrix));
    }
}
