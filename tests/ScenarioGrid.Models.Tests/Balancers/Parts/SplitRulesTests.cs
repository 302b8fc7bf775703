using ScenarioGrid.Models.Balancers.Parts;
using static ScenarioGrid.Models.Tests.Formulas.Routing.OptimalSplitTests;

namespace ScenarioGrid.Models.Tests.Balancers.Parts;

public class SplitRulesTests
{
    [Fact]
    public void No_rule_beats_the_optimum() =>
        Gen.Select(Pools, Gen.Double[1e-3, 1e6], Gen.Double[0, 0.999].Array[8]).Sample((pools, order, uniforms) =>
        {
            var best = Run(pools, split => split.Solve(order)).Out;
            Rule[] rules =
            [
                s => s.ProRata(order), s => s.Uniform(order), s => s.BestPrice(order), s => s.BestQuote(order),
                s => s.Greedy(order, 7), s => s.PowerOfD(order, 2, Vectors(uniforms)),
            ];
            foreach (var rule in rules)
            {
                var (amounts, paid) = Run(pools, rule);
                Assert.Equal(order, amounts.Sum(), 1e-9 * order);
                Assert.True(paid <= best * (1 + 1e-9), $"{paid:R} > {best:R}");
            }
        });

    [Fact]
    public void Power_of_d_equals_best_quote_for_all_venues_and_is_uniform_for_one()
    {
        Gen.Select(Pools, Gen.Double[0, 0.999].Array[8]).Sample((pools, uniforms) =>
            Assert.Equal(
                Run(pools, s => s.BestQuote(10.0)).Out,
                Run(pools, s => s.PowerOfD(10.0, pools.Length, Vectors(uniforms))).Out));
        var counts = new int[3];
        var random = new Random(1);
        for (var draw = 0; draw < 3000; draw++)
        {
            var uniforms = Vectors([random.NextDouble(), random.NextDouble(), random.NextDouble()]);
            var (amounts, _) = Run(Three, s => s.PowerOfD(1.0, 1, uniforms));
            counts[Array.IndexOf(amounts, 1.0)]++;
        }

        Assert.All(counts, count => Assert.Equal(1000, count, 4 * Math.Sqrt(3000 * (1 / 3.0) * (2 / 3.0))));
    }

    [Fact]
    public void Round_robin_skips_venues_that_are_down()
    {
        Pool[] pools = [new(0, 0, 1), new(100, 200, 1), new(100, 200, 1)];
        Assert.Equal([0, 5, 0], Run(pools, s => s.RoundRobin(5, 0)).Amounts);
        Assert.Equal([0, 5, 0], Run(pools, s => s.RoundRobin(5, 6)).Amounts);
        Assert.Equal([0, 0, 5], Run(pools, s => s.RoundRobin(5, 7)).Amounts);
    }

    /// <summary>The second venue has the better price but almost no depth.</summary>
    [Fact]
    public void The_best_price_of_one_token_is_not_the_best_quote_for_fifty()
    {
        Pool[] pools = [new(1000, 2e6, 1), new(1, 2100, 1)];
        Assert.Equal([0, 50], Run(pools, s => s.BestPrice(50)).Amounts);
        Assert.Equal([50, 0], Run(pools, s => s.BestQuote(50)).Amounts);
    }

    [Fact]
    public void A_fee_of_50_percent_doubles_the_gross_depth_of_a_pool()
    {
        Pool[] pools = [new(1000, 2e6, 1), new(200, 4e5, 0.5)];
        var (amounts, _) = Run(pools, s => s.DepthWeighted(14, 1 / Math.Sqrt(0.99)));
        Assert.Equal([10, 4], amounts.Select(a => Math.Round(a, 9)));
    }

    /// <summary>With ten clients and two equal venues, each venue takes at most ceil(1.25 * 10 / 2) = 7.</summary>
    [Theory]
    [InlineData(0, 7, 3)]
    [InlineData(1, 3, 7)]
    public void Clients_beyond_the_load_bound_move_to_the_next_venue(double home, double first, double second)
    {
        Pool[] pools = [new(100, 200, 1), new(100, 200, 1)];
        var homes = Vectors([.. Enumerable.Repeat(home, 10)]);
        Assert.Equal([first, second], Run(pools, s => s.Sticky(10, homes, 1.25)).Amounts);
    }
}
