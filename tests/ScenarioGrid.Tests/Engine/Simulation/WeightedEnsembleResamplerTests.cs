using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// Tests of importance splitting against closed-form probabilities that are too small for crude Monte Carlo.
/// </summary>
public class WeightedEnsembleResamplerTests
{
    private static readonly ComponentCatalog Catalog =
        new(BuiltInComponents.Assembly, typeof(WeightedEnsembleResamplerTests).Assembly);

    [Fact]
    public void The_barrier_crossing_probability_matches_the_first_passage_formula()
    {
        Assert.InRange(BelowBarrier, 1e-6, 1e-5);
        AssertCovers(BelowBarrier, Run(Barrier(1)), "watch.isBelow", 0.4);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_ruin_probability_matches_the_Lundberg_formula()
    {
        // With at most one exponential claim per tick, the ruin probability is exp(-R * capital) * (1 - R). Capital and
        // premium are in mean claims, and p is the probability of a claim in one hourly tick. R is the root of exp(-R *
        // premium) * (1 - p + p / (1 - R)) = 1 (Asmussen and Albrecher, "Ruin Probabilities", 2010, chapter IV).
        var p = -LaneMath.Expm1(-100 / 8760.0);
        var capital = 22.0;
        var premium = 2 * (1 - Math.Exp(-capital)) * 100 / 8760;
        var low = 0.1;
        var high = 0.9;
        for (var halving = 0; halving < 60; halving++)
        {
            var middle = (low + high) / 2;
            (low, high) = Math.Exp(-middle * premium) * (1 - p + p / (1 - middle)) < 1
                ? (middle, high)
                : (low, middle);
        }

        var truth = Math.Exp(-low * capital) * (1 - low);
        Assert.InRange(truth, 1e-6, 1e-5);
        AssertCovers(truth, Run("""
            version: 1
            campaign: ruin
            seed: 1
            paths: 4096
            scenario:
              horizon: 200d
              tick: 1h
              instances:
                claims: {kind: test-claims}
                fund: {kind: insurance-fund, covered: [claims], capital: 22M USD, claimRate: 100 /yr,
                       meanClaim: 1M USD, loading: 1}
            limits: [fund.isRuined.prob < 0.01 %]
            rareEvent: fund.funds falls
            """), "fund.isRuined", 0.6);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_key_compromise_probability_matches_the_binomial_tail()
    {
        // At least 10 of 19 keys are compromised within a year, at a rate of 0.1 per key and year.
        var truth = BinomialTail.AtLeast(19, 10, -LaneMath.Expm1(-0.1));
        Assert.InRange(truth, 1e-6, 1e-5);
        AssertCovers(truth, Run(Keys(1)), "bridge.isCompromised", 0.6);
    }

    [Theory]
    [InlineData(8)]
    [InlineData(1024)]
    public void Results_do_not_depend_on_the_block_size(int blockPaths)
    {
        var text = Barrier(1).Replace("365d", "100d", StringComparison.Ordinal);
        Assert.Equal(Run(text).Result.ToBytes(), Run(text, blockPaths).Result.ToBytes());
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Confidence_intervals_have_their_nominal_coverage()
    {
        // With a true coverage of 95 %, about one in a thousand sets of seeds would fail this test.
        var covered = Enumerable.Range(1, 60).AsParallel()
            .Count(seed => Run(Barrier(seed)).GetEstimate("watch.isBelow", "prob") is var estimate
                && estimate.Low <= BelowBarrier && BelowBarrier <= estimate.High);
        Assert.InRange(covered, 51, 60);
    }

    [Fact]
    public void A_cloned_path_keeps_the_values_drawn_once_per_path()
    {
        var changed = Run(Barrier(1)).GetEstimate("watch.hasChanged", "prob");
        Assert.Equal((0, 4096), (changed.Value, changed.Paths));
    }

    [Fact]
    public void Ordinary_measures_agree_with_crude_Monte_Carlo()
    {
        var text = Barrier(1);
        var weighted = Run(text);
        var crude = Run(text.Replace("rareEvent: eth.price falls", "", StringComparison.Ordinal));
        Assert.All(["mean", "p50", "p95", "p99", "es99"], statistic =>
        {
            var one = weighted.GetEstimate("eth.price", statistic);
            var other = crude.GetEstimate("eth.price", statistic);
            var error = Math.Sqrt(one.StandardError * one.StandardError + other.StandardError * other.StandardError);
            Assert.InRange(one.Value - other.Value, -3 * error, 3 * error);
            Assert.InRange(one.StandardError, 0.8 * other.StandardError, 4 * other.StandardError);
        });
    }

    [Fact]
    public void Sequential_sampling_adds_paths_while_a_limit_is_undecided()
    {
        var text = Barrier(1).Replace("< 0.01 %", "< 0.0008 %", StringComparison.Ordinal);
        Assert.Equal(
            Run(text.Replace("paths: 4096", "paths: 8192", StringComparison.Ordinal)).Result.ToBytes(),
            Run(text.Replace("4096", "{from: 4096, to: 8192}", StringComparison.Ordinal)).Result.ToBytes());
    }

    [Theory]
    [InlineData("paths: 4096", "paths: 1000", "paths must be a multiple of 512 and at least 4096")]
    [InlineData("isBelow.prob", "isBelow.sd", "sd cannot be estimated with importance splitting")]
    [InlineData("price falls", "price sinks", "'instance.measure falls'")]
    [InlineData("price falls", "prices", "eth has no measure 'prices'")]
    public void Invalid_rare_event_settings_are_rejected(string written, string wrong, string message)
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(Barrier(1).Replace(written, wrong, StringComparison.Ordinal), Catalog, problems));
        Assert.Contains(message, problems.ToString(), StringComparison.Ordinal);
    }

    private static void AssertCovers(double truth, Outcome run, string measure, double maxRelativeError)
    {
        var estimate = run.GetEstimate(measure, "prob");
        Assert.True(estimate.Low <= truth && truth <= estimate.High, $"{estimate} but {truth}");
        Assert.True(estimate.StandardError < maxRelativeError * estimate.Value, $"{estimate}");
    }

    /// <summary>
    /// First-passage probability of Brownian motion with drift (Reiner and Rubinstein, 1991). The price is observed
    /// every five days, so the barrier is shifted by 0.5826 five-day standard deviations (Broadie, Glasserman and Kou,
    /// Mathematical Finance 7, 1997).
    /// </summary>
    private static double BelowBarrier
    {
        get
        {
            var volatility = 0.6;
            var drift = -0.18; // The drift of the log price is -volatility^2 / 2.
            var barrier = Math.Log(120.0 / 2000) - 0.5826 * volatility * Math.Sqrt(1 / 73.0);
            var reflection = Math.Exp(2 * drift * barrier / (volatility * volatility));
            return Gaussian.Cdf((barrier - drift) / volatility)
                + reflection * Gaussian.Cdf((barrier + drift) / volatility);
        }
    }

    private static string Barrier(int seed) => $$"""
        version: 1
        campaign: barrier
        seed: {{seed}}
        paths: 4096
        scenario:
          horizon: 365d
          tick: 5d
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
            watch: {kind: test-barrier, market: eth}
        limits: [watch.isBelow.prob < 0.01 %]
        rareEvent: eth.price falls
        """;

    private static string Keys(int seed) => $$"""
        version: 1
        campaign: keys
        seed: {{seed}}
        paths: 4096
        scenario:
          horizon: 365d
          tick: 5d
          instances:
            chain: {kind: proof-of-stake-chain}
            bridge: {kind: multisig-bridge, chain: chain, signers: 19, threshold: 10, keyCompromise: 0.1 /yr,
                     keyRotation: 0 /yr, commonCause: 0 /yr, launchRate: 0 /yr, limit: both,
                       dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
        limits: [bridge.isCompromised.prob < 0.01 %]
        rareEvent: bridge.keysCompromised
        """;

    private static Outcome Run(string text, int blockPaths = 64)
    {
        var plan = new ScenarioPlan(TestCampaigns.Parse(text, Catalog), blockPaths);
        var result = CellRunner.Run(plan, [0]).Single();
        Assert.Null(result.Error);
        return new Outcome(plan, result);
    }

    private sealed record Outcome(ScenarioPlan Plan, CellResult Result)
    {
        public Estimate GetEstimate(string measure, string statistic) =>
            Result.At(Plan.Campaign.IndexOfMeasure(measure),
            Plan.Campaign.Statistics.ToList().IndexOf(statistic), Plan.Campaign.Statistics.Count);
    }
}

/// <summary>
/// A component that records whether the price ever fell below 120 USD, and whether a value drawn once per path ever
/// changed.
/// </summary>
[Component("test-barrier", Family.Venues)]
public sealed class TestBarrier : Component
{
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price");

    public FlagLane IsBelow { get; } = FlagLane.Output(false, Aggregation.Final);

    public Lane<Number> Trait { get; } = Lane.State<Number>();

    public FlagLane HasChanged { get; } = FlagLane.Output(false, Aggregation.Max);

    protected override void Start(in Tick tick, int i) => Trait[i] = tick.PathUniform(0, i);

    protected override void Step(in Tick tick, int i)
    {
        IsBelow[i] |= Price[i] < 120;
        HasChanged[i] = !Vec.Equal(Trait[i], tick.PathUniform(0, i));
    }
}

/// <summary>A source of claims with a constant arrival rate and exponentially distributed sizes.</summary>
[Component("test-claims", Family.Lending)]
public sealed class TestClaims : Component
{
    public Lane<Usd> CoverPaid { get; } = Lane.Inbox<Usd>();

    public Lane<Usd> CoverLeft { get; } = Lane.Inbox<Usd>();

    public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>();

    protected override void Step(in Tick tick, int i) => Shortfall[i] = Vec.Where(
        tick.Uniform(0, i) < -LaneMath.Expm1(-100 * tick.Years), -1e6 * LaneMath.Log(tick.Uniform(1, i)));
}
