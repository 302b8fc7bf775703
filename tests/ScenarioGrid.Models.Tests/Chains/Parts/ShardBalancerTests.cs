using ScenarioGrid.Models.Chains.Parts;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Chains.Parts;

public class ShardBalancerTests
{
    private static readonly ShardBalancerParameters Exact = new() { ZipfExponent = new(1) };

    private static readonly ShardBalancerParameters Eager = Exact with
    {
        Assignment = Assignment.Dynamic, Threshold = new(1), Release = new(1), MigrationDelay = new(0),
    };

    [Fact]
    public void Apps_are_assigned_to_shards_uniformly()
    {
        var chain = new Chain(Exact with { Shards = new(5), Apps = new(20) });
        var harness = new Harness(chain, paths: 8000).Start();
        for (var shard = 0; shard < 5; shard++)
        {
            var count = chain.Balancer.Placement.Row(19).Count(shard);
            AssertShare(0.2, (double)count / harness.Paths, harness.Paths);
        }

        Assert.All(chain.Balancer.Placement.Row(0).ToArray(), shard => Assert.Equal(0, shard));
        Assert.All(chain.Balancer.Placement.Row(5).ToArray(), shard => Assert.Equal(0, shard));
    }

    [Fact]
    public void A_shards_traffic_share_is_the_sum_over_its_apps()
    {
        foreach (var assignment in Enum.GetValues<Assignment>())
        {
            var chain = new Chain(Exact with { Assignment = assignment, MigrationDelay = new(0) });
            new Harness(chain, paths: 32).Start().Set(chain.HotAppMultiple, 8).Step(50);
            for (var path = 0; path < 32; path++)
            {
                var shares = new double[8];
                for (var app = 1; app < 64; app++)
                {
                    var isSplit = assignment == Assignment.Split && chain.Balancer.IsSplit.Row(app)[path] > 0;
                    shares[(int)chain.Balancer.Placement.Row(app)[path]] += Share(app, 64) * (isSplit ? 0.3 : 1);
                }

                Assert.All(Enumerable.Range(0, 8), s =>
                    Assert.Equal(shares[s], chain.Balancer.ShardShare.Row(s)[path], 1e-12));
                Assert.Equal(1 - Share(0, 64), shares.Sum() + chain.Balancer.Spread.Span[path], 1e-12);
            }
        }
    }

    [Fact]
    public void Nothing_moves_under_a_static_hash()
    {
        var chain = new Chain(Exact);
        var harness = new Harness(chain, paths: 8).Start();
        double[] placement = [.. chain.Balancer.Placement.AllRows];
        harness.Set(chain.HotAppMultiple, 100).Step(100);
        Assert.Equal(placement, chain.Balancer.Placement.AllRows.ToArray());
        Assert.Equal(0, chain.Balancer.Migrations.Span[0] + chain.Balancer.MigrationCost.Span[0]);
    }

    [Fact]
    public void Inconsistent_parameters_are_reported_with_their_values()
    {
        Assert.Empty(new ShardBalancerParameters().Check());
        var inconsistent = new ShardBalancerParameters
        {
            Shards = new(4), HomeShard = new(4), Apps = new(5), HomeApp = new(5), Threshold = new(1.1),
        };
        Assert.Equal(["homeShard", "homeApp", "release"], inconsistent.Check().Select(b => b.Parameter));
        Assert.Equal("homeShard is 4; there are 4 shards, numbered from 0", inconsistent.Check().First().Message);
    }

    [Fact]
    public void Equal_apps_in_equal_numbers_are_spread_evenly() =>
        Gen.Select(Gen.Int[1, 9], Gen.Int[1, 6]).Where((s, k) => s * k > 1).Sample((shards, appsPerShard) =>
        {
            var chain = new Chain(Eager with
            {
                Shards = new(shards), Apps = new(shards * appsPerShard), ZipfExponent = new(0), HomeApp = new(1),
            });
            new Harness(chain).Start().Step(60);
            Assert.All(chain.Balancer.Imbalance.Span.ToArray(), x => Assert.Equal(1, x, 1e-9));
        });

    [Fact]
    public void Every_move_lowers_the_highest_load() =>
        Gen.Select(Gen.Int[2, 10], Gen.Double[0.1, 40], Gen.Double[0, 2]).Sample((shards, hot, exponent) =>
        {
            var chain = new Chain(Eager with { Shards = new(shards), ZipfExponent = new(exponent) });
            var harness = new Harness(chain, paths: 16).Start().Set(chain.HotAppMultiple, hot);
            double[] last = [.. Enumerable.Repeat(double.MaxValue, 16)];
            double[] moves = [.. last];
            for (var tick = 0; tick < 80; tick++)
            {
                harness.Step();
                for (var path = 0; path < 16; path++)
                {
                    Assert.True(chain.Balancer.Imbalance.Span[path] <= last[path] + 1e-12);
                }

                last = [.. chain.Balancer.Imbalance.Span];
                moves = [.. chain.Balancer.Migrations.Span];
            }

            Assert.All(moves, m => Assert.Equal(0, m));
        }, iter: 40);

    /// <summary>
    /// Compares with an exhaustive search over a few apps. The balancer's highest load exceeds the optimum by at most
    /// the smallest app on that shard.
    /// </summary>
    [Fact]
    public void Without_delay_or_threshold_the_balancer_is_within_one_app_of_the_optimum() =>
        Gen.Select(Gen.Int[2, 4], Gen.Int[3, 7], Gen.Double[0.05, 20]).Sample((shards, apps, hot) =>
        {
            var chain = new Chain(Eager with { Shards = new(shards), Apps = new(apps), HomeApp = new(2) });
            new Harness(chain).Start().Set(chain.HotAppMultiple, hot).Step(30);
            double[] sizes = [.. Enumerable.Range(0, apps).Select(a => Share(a, apps) * (a == 0 ? hot : 1))];
            var best = OptimalMaxLoad(sizes, shards);
            for (var path = 0; path < 8; path++)
            {
                var busiest = sizes.Select((size, app) => (Size: size, Shard: chain.Balancer.Placement.Row(app)[path]))
                    .GroupBy(x => x.Shard).MaxBy(g => g.Sum(x => x.Size))!;
                Assert.InRange(busiest.Sum(x => x.Size), best - 1e-12, best + busiest.Min(x => x.Size) + 1e-12);
            }
        }, iter: 60);

    [Fact]
    public void Between_release_and_threshold_the_balancer_continues_but_does_not_start()
    {
        var chain = new Chain(Eager with
        {
            Threshold = new(1.6), Release = new(1.1), Apps = new(256), ZipfExponent = new(0.5),
        });
        var harness = new Harness(chain, paths: 64).Start();
        var movesAbove = 0;
        var movesBelow = 0;
        for (var tick = 0; tick < 120; tick++)
        {
            harness.Set(chain.HotAppMultiple, tick < 40 ? 1 : 7).Step();
            for (var path = 0; path < 64; path++)
            {
                var imbalance = chain.Balancer.Imbalance.Span[path];
                var isMoved = chain.Balancer.Migrations.Span[path] > 0;
                movesAbove += isMoved && imbalance > 1.6 ? 1 : 0;
                movesBelow += isMoved && imbalance < 1.6 ? 1 : 0;
                Assert.False(isMoved && imbalance <= 1.1);
                Assert.True(tick >= 40 || !isMoved);
            }
        }

        Assert.True(movesAbove > 0 && movesBelow > 0, $"{movesAbove} moves above the threshold, {movesBelow} below it");
    }

    private static double OptimalMaxLoad(double[] sizes, int shards)
    {
        var best = double.MaxValue;
        for (var code = 0; code < Math.Pow(shards, sizes.Length); code++)
        {
            var loads = new double[shards];
            var rest = code;
            foreach (var size in sizes)
            {
                loads[rest % shards] += size;
                rest /= shards;
            }

            best = Math.Min(best, loads.Max());
        }

        return best;
    }

    /// <summary>Returns an app's share of the normal traffic under Zipf's law.</summary>
    private static double Share(int app, int apps) => 1.0 / (app + 1) / Enumerable.Range(1, apps).Sum(k => 1.0 / k);

    private sealed class Chain(ShardBalancerParameters p) : Component
    {
        public ShardBalancer Balancer { get; } = new(p);

        public Lane<Number> HotAppMultiple { get; } = Lane.StressInput<Number>(1);

        protected override void Start(in Tick tick, int i) => Balancer.Start(tick, i);

        protected override void Step(in Tick tick, int i)
        {
            var traffic = Balancer.ComputeTraffic(i, 1, HotAppMultiple[i]);
            var extremes = Balancer.FindExtremes(i, traffic);
            Balancer.Publish(i, extremes, traffic);
            var upSeconds = Vec.Where(HotAppMultiple[i] >= 0, tick.Seconds);
            Balancer.Balance(i, upSeconds, tick.Seconds, HotAppMultiple[i], traffic, extremes);
        }
    }
}
