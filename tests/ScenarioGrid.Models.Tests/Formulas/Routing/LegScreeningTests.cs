using ScenarioGrid.Models.Formulas.Routing;
using Pool = ScenarioGrid.Models.Tests.Formulas.Routing.OptimalSplitTests.Pool;

namespace ScenarioGrid.Models.Tests.Formulas.Routing;

public class LegScreeningTests
{
    private const double Gas = 20;

    /// <summary>Among equal pools, the optimum divides the order equally among the best number of them.</summary>
    [Theory]
    [InlineData(0.01, false)]
    [InlineData(100, false)]
    [InlineData(100, true)]
    [InlineData(1000, true)]
    [InlineData(20_000, false)]
    public void A_split_among_1024_equal_pools_is_within_one_leg_of_the_optimum(double order, bool hasLimits)
    {
        Pool[] pools = [.. Enumerable.Repeat(new Pool(500, 1e6, 0.997), 1024)];
        var best = Enumerable.Range(1, pools.Length).Max(legs => legs * (GetOutput(pools[0], order / legs) - Gas));

        var amounts = Split(pools, order, hasLimits);

        Assert.Equal(order, amounts.Sum(), 1e-9 * order);
        Assert.InRange(GetNetOutput(pools, amounts), best - Gas, best + 1e-6 * Math.Abs(best));
    }

    /// <summary>For any marginal price, the order's value at it plus the pools' gains bounds every split.</summary>
    [Fact]
    public void A_split_among_many_different_pools_is_within_one_leg_of_an_upper_bound()
    {
        var pool = Gen.Select(Gen.Double[10, 5000], Gen.Double[1990, 2010], (x, spot) => new Pool(x, x * spot, 0.997));
        Gen.Select(pool.Array[33, 300], Gen.Double[-2, 4], Gen.Bool).Sample((pools, exponent, hasLimits) =>
        {
            var order = Math.Pow(10, exponent);
            double GetBound(double price) => price * order + pools.Sum(p => Math.Max(GetSurplus(p, price) - Gas, 0));
            var low = 1.0;
            var high = 2010.0;
            while (high - low > 1e-7)
            {
                var third = (high - low) / 3;
                var isLower = GetBound(low + third) < GetBound(high - third);
                high -= isLower ? third : 0;
                low += isLower ? 0 : third;
            }

            var amounts = Split(pools, order, hasLimits);

            Assert.Equal(order, amounts.Sum(), 1e-9 * order);
            Assert.InRange(GetNetOutput(pools, amounts), GetBound(low) - 1.01 * Gas, GetBound(low) + 0.01);
        }, iter: 30);
    }

    private static double GetOutput(Pool pool, double input) =>
        pool.Out * pool.Gamma * input / (pool.In + pool.Gamma * input);

    private static double GetSurplus(Pool pool, double price)
    {
        var input = Math.Max(Math.Sqrt(pool.Gamma * pool.In * pool.Out / price) - pool.In, 0) / pool.Gamma;
        return GetOutput(pool, input) - price * input;
    }

    private static double GetNetOutput(Pool[] pools, double[] amounts) =>
        pools.Zip(amounts, (pool, amount) => amount > 0 ? GetOutput(pool, amount) - Gas : 0).Sum();

    /// <remarks>A limit never binds here, but selects the general solver.</remarks>
    private static double[] Split(Pool[] pools, double order, bool hasLimits)
    {
        var general = new Vec[hasLimits ? OptimalSplit.GeneralPerVenue * pools.Length : 0];
        var split = new OptimalSplit(pools.Length, new Vec[OptimalSplit.ScratchPerVenue * pools.Length], general);
        for (var v = 0; v < pools.Length; v++)
        {
            split.Set(v, pools[v].In, pools[v].Out, pools[v].Gamma, usable: true);
            if (hasLimits)
            {
                split.SetLimit(v, 2 * order);
            }
        }

        split.Solve(order, Gas);
        return [.. split.Amounts.ToArray().Select(amount => amount[0])];
    }
}
