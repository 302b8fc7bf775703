using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Coverage tests, in which drawn values take the place of a measure's simulated ones.</summary>
public sealed class CaseEstimatorTests
{
    private const int Seeds = 200;
    private const int PopulationSize = 100_000;
    private const double Exposure = 100e6;

    /// <summary>A loss with an exposure that is an objective, one that is none, and a measure without any.</summary>
    private static readonly string[] Measures = ["a.stolen", "b.stolen", "a.locked"];

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, 0.3, 384)]
    [InlineData(1, 2, 384)]
    [InlineData(0.1, 2, 384)]
    [InlineData(0.05, 1.5, 128)]
    [InlineData(0.05, 1.5, 384)]
    [InlineData(0.01, 1, 1536)]
    [InlineData(0.002, 0, 384)]
    public void At_most_one_run_in_ten_prints_an_interval_that_misses(double lossShare, double sigma, int paths)
    {
        var population = CreatePopulation(lossShare, sigma);

        // Only a loss is known to be able to differ from a sample of zeros.
        foreach (var measure in lossShare < 0.01 ? Measures[..2] : Measures)
        {
            AssertCoverage(population, measure, paths);
        }
    }

    [Theory]
    [InlineData("a.stolen")]
    [InlineData("b.stolen")]
    public void Common_small_losses_do_not_hide_a_rare_total_loss(string measure)
    {
        var population = CreatePopulation(lossShare: 1, sigma: 0.3);
        Array.Fill(population, Exposure, 0, PopulationSize / 1000);

        AssertCoverage(population, measure, paths: 384);
    }

    [Theory]
    [InlineData("a.stolen", "mean")]
    [InlineData("a.locked", "mean")]
    [InlineData("a.locked", "es95")]
    public void A_well_sampled_figure_keeps_both_bounds(string measure, string statistic)
    {
        var estimates = Draw(CreatePopulation(lossShare: 1, sigma: 0.3), measure, statistic, paths: 1536);

        Assert.All(estimates, estimate => Assert.InRange(estimate.High / estimate.Low, 1, 2));
    }

    [Fact]
    public void A_small_sample_of_a_common_loss_has_a_true_interval()
    {
        var population = CreatePopulation(lossShare: 1, sigma: 0.3);

        Assert.InRange(Draw(population, "a.locked", "mean", paths: 16).Count(e => e.HasInterval), 180, Seeds);
        AssertCoverage(population, "a.locked", paths: 16);
    }

    [Fact]
    public void A_limit_keeps_the_bound_that_its_verdict_needs()
    {
        var estimate = Draw(new double[PopulationSize], "a.stolen", "es90", paths: 384)[0];

        Assert.Equal(3.689 * Exposure / 38.4, estimate.High, tolerance: 1e4);
    }

    [Fact]
    public void An_attackers_profit_keeps_its_bound_however_few_paths_differ()
    {
        var population = Array.ConvertAll(CreatePopulation(lossShare: 0.02, sigma: 0), gain => gain - 4e6);

        Assert.All(Draw(population, "pump.profit", "mean", paths: 64), profit => Assert.True(profit.High < 0));
    }

    [Fact]
    public void A_tail_of_less_than_one_path_has_no_interval()
    {
        Assert.All(Draw(CreatePopulation(1, 0.3), "a.stolen", "es99", paths: 64), e => Assert.False(e.HasInterval));
    }

    [Fact]
    public void A_flag_that_was_never_set_has_the_bound_of_a_probability()
    {
        var estimate = Draw(new double[PopulationSize], "a.isExploited", "mean", paths: 384)[0];

        Assert.Equal(3.689 / 384, estimate.High, tolerance: 1e-5);
    }

    private static void AssertCoverage(double[] population, string measure, int paths)
    {
        foreach (var statistic in new[] { "mean", "es95", "es99" })
        {
            var truth = StatisticCatalog.Find(statistic)!.Evaluate(new Sample(population)).Value;
            var misses = Draw(population, measure, statistic, paths).Count(e => truth < e.Low || truth > e.High);
            Assert.True(misses <= Seeds / 10, $"{measure}.{statistic} missed {truth} with {misses} of {Seeds} seeds");
        }
    }

    private static double[] CreatePopulation(double lossShare, double sigma)
    {
        var population = new double[PopulationSize];
        var losses = (int)(lossShare * PopulationSize);
        for (var i = 0; i < losses; i++)
        {
            population[i] = Math.Min(Exposure, 1e6 * Math.Exp(sigma * Gaussian.Inverse((i + 0.5) / losses)));
        }

        return population;
    }

    private static Estimate[] Draw(double[] population, string measure, string statistic, int paths)
    {
        var campaign = CreateCampaign();
        var index = campaign.IndexOfMeasure(measure);
        var values = new double[campaign.Measures.Count][];
        var estimator = new CaseEstimator(new ScenarioPlan(campaign), settings: [], values);
        Estimate Evaluate(int seed)
        {
            values[index] = new Random(seed).GetItems(population, paths);
            var position = campaign.Statistics.ToList().IndexOf(statistic);
            return estimator.Evaluate(index, position, estimator.CreateSample(index, paths), paths);
        }

        return [.. Enumerable.Range(0, Seeds).Select(Evaluate)];
    }

    private static Campaign CreateCampaign() => TestCampaigns.Parse("""
        version: 1
        campaign: coverage
        paths: 384
        scenario:
          horizon: 2h
          tick: 1m
          instances:
            a: {kind: multisig-bridge, tvl: 100M USD}
            b: {kind: multisig-bridge, tvl: 100M USD}
            token: {kind: gbm-market, spot: 1 USD}
            pool: {kind: constant-product-venue, market: token, liquidity: 2M USD}
            twap: {kind: twap-oracle, venue: pool, window: 2m}
            lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 20M USD, cohorts: 4, policy: top-up}
          stress:
            - {name: pump, at: 2m, attack: twap-manipulation, target: twap, lending: lender, budget: 20M USD}
        objectives: {loss: minimise a.stolen.es99, near: {report: a.stolen.es95}}
        limits: [a.stolen.es90 < 50M USD]
        """);
}
