using ScenarioGrid.Models.Balancers.Parts;
using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Tests.Formulas.Routing;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/routing.txt.
/// </summary>
public class OptimalSplitTests
{
    private static readonly Pool[] Two = [new(100, 100, 1), new(1, 2, 1)];

    internal static readonly Pool[] Three = [new(1000, 2e6, 0.997), new(500, 1.01e6, 0.997), new(100, 1.98e5, 0.9995)];

    internal static readonly Gen<Pool[]> Pools = Gen.Select(
        Gen.Double[1, 1e6], Gen.Double[0.1, 10], Gen.Double[0.9, 1], (r, price, gamma) => new Pool(r, r * price, gamma))
        .Array[1, 8];

    internal delegate void Rule(OptimalSplit split);

    [Fact]
    public void Two_pools_give_the_published_case()
    {
        var mu = 0.0;
        var (amounts, paid) = Run(Two, split => mu = split.Solve(5.0)[0]);
        ReferenceCases.Check("A26", [.. amounts, mu, paid, Run(Two, s => s.ProRata(5.0)).Out,
            Run(Two, s => s.Uniform(5.0)).Out, Run(Two, s => s.BestQuote(5.0)).Out,
            Run(Two, s => s.BestPrice(5.0)).Out]);
    }

    [Fact]
    public void Three_pools_give_the_computed_case()
    {
        var mu = 0.0;
        var (amounts, paid) = Run(Three, split => mu = split.Solve(50.0)[0]);
        var fiveSlices = Run(Three, s => s.Greedy(50.0, 5));
        ReferenceCases.Check("A27", [.. amounts, mu, paid, Run(Three, s => s.ProRata(50.0)).Out,
            Run(Three, s => s.Uniform(50.0)).Out, Run(Three, s => s.BestQuote(50.0)).Out,
            Run(Three, s => s.BestPrice(50.0)).Out, fiveSlices.Out, Run(Three, s => s.Greedy(50.0, 10)).Out,
            Run(Three, s => s.Greedy(50.0, 50)).Out]);
        Assert.Equal([30, 20, 0], fiveSlices.Amounts);
    }

    [Fact]
    public void The_split_satisfies_the_optimality_conditions() =>
        Gen.Select(Pools, Gen.Double[1e-3, 1e6]).Sample((pools, order) =>
        {
            var mu = 0.0;
            var (amounts, _) = Run(pools, split => mu = split.Solve(order)[0]);
            Assert.Equal(order, amounts.Sum(), 1e-9 * (order + pools.Sum(p => p.In)));
            foreach (var (pool, amount) in pools.Zip(amounts))
            {
                var depth = pool.In + pool.Gamma * amount;
                var marginal = pool.Gamma * pool.In * pool.Out / (depth * depth);
                Assert.True(amount == 0 ? marginal <= mu * (1 + 1e-9) : Math.Abs(marginal - mu) <= 1e-9 * mu,
                    $"marginal {marginal:R} at {amount:R}, mu {mu:R}");
            }
        });

    [Fact]
    public void The_vectorised_split_matches_the_scalar_reference() =>
        Gen.Select(Pools, Gen.Double[1e-3, 1e6]).Sample((pools, order) =>
        {
            var expected = SolveBySorting(pools, order);
            var (amounts, _) = Run(pools, split => split.Solve(order));
            Assert.All(expected.Zip(amounts), pair =>
                Assert.Equal(pair.First, pair.Second, 1e-9 * (order + pools.Max(p => p.In))));
        });

    [Fact]
    public void Pools_without_fee_at_one_price_act_as_one_merged_pool() =>
        Gen.Select(Gen.Double[1, 1e6].Array[2, 6], Gen.Double[0.01, 1e6], Gen.Double[0.1, 1e4]).Sample(
            (reserves, order, price) =>
            {
                var pools = reserves.Select(r => new Pool(r, r * price, 1)).ToArray();
                var (amounts, paid) = Run(pools, split => split.Solve(order));
                var total = reserves.Sum();
                Assert.All(amounts.Zip(reserves), pair =>
                    Assert.Equal(order * pair.Second / total, pair.First, 1e-9 * (order + total)));
                Assert.Equal(
                    ConstantProduct.AmountOut(order, total, total * price, gamma: 1)[0], paid, 1e-9 * total * price);
            });

    [Fact]
    public void Legs_that_do_not_cover_their_gas_are_dropped() =>
        Gen.Select(Pools, Gen.Double[1e-3, 1e5], Gen.Double[0, 1e4]).Sample((pools, order, gas) =>
        {
            var (amounts, paid) = Run(pools, split => split.Solve(order, gas));
            double Net(double[] split, double total) => total - gas * split.Count(a => a > 0);
            var net = Net(amounts, paid);
            var (gasFree, freePaid) = Run(pools, split => split.Solve(order));
            Assert.True(net >= Net(gasFree, freePaid) - 1e-9 * freePaid, "gas made the split worse than ignoring gas");
            var exact = Subsets(pools).Max(subset =>
            {
                var (a, total) = Run(subset, split => split.Solve(order));
                return Net(a, total);
            });
            Assert.True(net <= exact + 1e-9 * freePaid);

            // Greedy removal may miss the best subset, but removing one more leg must never help.
            Pool[] kept = [.. pools.Where((_, v) => amounts[v] > 0)];
            Assert.All(kept.Where(_ => kept.Length > 1), leg =>
            {
                var (a, total) = Run([.. kept.Where(other => other != leg)], split => split.Solve(order));
                Assert.True(net >= Net(a, total) - 1e-9 * freePaid, $"net {net:R} without {leg}: {Net(a, total):R}");
            });
        }, iter: 200);

    [Fact]
    public void Legs_that_cost_nothing_are_kept_however_small_the_order_is() =>
        Gen.Select(Pools, Gen.Double[-6, 5]).Sample((pools, power) =>
        {
            var order = Math.Pow(10, power);
            Assert.Equal(Run(pools, s => s.Solve(order)).Amounts, Run(pools, s => s.Solve(order, 0)).Amounts);
        });

    [Fact]
    public void The_slippage_limit_caps_every_leg_at_the_limit_price() =>
        Gen.Select(Pools, Gen.Double[1, 1e6], Gen.Double[0.001, 0.5]).Sample((pools, order, limit) =>
        {
            var floor = pools.Max(p => p.Gamma * p.Out / p.In) * (1 - limit);
            foreach (Rule rule in new Rule[] { s => s.Solve(order), s => s.ProRata(order), s => s.BestQuote(order) })
            {
                var (amounts, _) = Run(pools, split =>
                {
                    rule(split);
                    split.ApplySlippageLimit(limit);
                });
                Assert.All(pools.Zip(amounts).Where(pair => pair.Second > 0), pair =>
                {
                    var depth = pair.First.In + pair.First.Gamma * pair.Second;
                    var marginal = pair.First.Gamma * pair.First.In * pair.First.Out / (depth * depth);
                    Assert.True(marginal >= floor * (1 - 1e-9));
                });
            }
        });

    [Fact]
    public void Venues_that_are_not_usable_get_nothing()
    {
        Pool[] pools = [new(1000, 2e6, 0.997), new(0, 0, 0.997), new(500, 1e6, 0.997)];
        Rule[] rules = [s => s.Solve(5.0), s => s.ProRata(5.0), s => s.Uniform(5.0), s => s.Greedy(5.0, 3)];
        foreach (var rule in rules)
        {
            var (amounts, _) = Run(pools, rule);
            Assert.Equal(0, amounts[1]);
            Assert.Equal(5, amounts.Sum(), 1e-10);
        }

        var (none, paid) = Run([new(0, 0, 1)], split => split.Solve(5.0));
        Assert.Equal((0.0, 0.0), (none[0], paid));
    }

    internal static Vec[] Vectors(double[] values) => [.. values.Select(v => new Vec(v))];

    private static IEnumerable<Pool[]> Subsets(Pool[] pools) => Enumerable.Range(1, (1 << pools.Length) - 1)
        .Select(bits => pools.Where((_, v) => (bits >> v & 1) == 1).ToArray());

    internal static (double[] Amounts, double Out) Run(Pool[] pools, Rule rule)
    {
        var split = new OptimalSplit(pools.Length, new Vec[OptimalSplit.ScratchPerVenue * pools.Length]);
        for (var v = 0; v < pools.Length; v++)
        {
            split.Set(v, pools[v].In, pools[v].Out, pools[v].Gamma, new Vec(1.0) > Vec.Zero);
        }

        rule(split);
        return ([.. split.Amounts.ToArray().Select(a => a[0])], split.TotalOut()[0]);
    }

    /// <summary>
    /// Solves the split by sorting. It uses the m best-priced venues, for the largest m at which no amount is negative.
    /// </summary>
    private static double[] SolveBySorting(Pool[] pools, double order)
    {
        var sorted = pools.OrderByDescending(p => p.Gamma * p.Out / p.In).ToArray();
        for (var m = sorted.Length; ; m--)
        {
            var rootMu = sorted[..m].Sum(p => Math.Sqrt(p.In * p.Out / p.Gamma))
                / (order + sorted[..m].Sum(p => p.In / p.Gamma));
            double Amount(Pool p) => (Math.Sqrt(p.Gamma * p.In * p.Out) / rootMu - p.In) / p.Gamma;
            if (m == 1 || sorted[..m].All(p => Amount(p) >= 0))
            {
                return [.. pools.Select(p => Array.IndexOf(sorted, p) < m ? Amount(p) : 0)];
            }
        }
    }

    internal sealed record Pool(double In, double Out, double Gamma);
}
