using System.Numerics;
using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/amm.txt.
/// </summary>
public class StableSwapTests
{
    private static readonly Gen<double> Amplification = Gen.Double[0, 1].Select(u => 2 * Math.Pow(5e3, u));

    // The factors 0.9996 and 0.9999 are 1 minus the fee.
    [Fact]
    public void Swaps_of_three_coins_equal_the_integer_simulation()
    {
        double[] even = [1e6, 1e6, 1e6];
        var beforeFee = StableBalances.Out(even, i: 0, j: 1, input: 1e5, ann: 300);
        ReferenceCases.Check("A21", StableBalances.Invariant(even, ann: 300), beforeFee * 0.9996, beforeFee);
        double[] uneven = [3e8, 4e8, 1e8];
        ReferenceCases.Check("A22",
            StableBalances.Invariant(uneven, 6000), StableBalances.Out(uneven, 1, 2, 1e7, 6000) * 0.9999);
    }

    [Fact]
    public void A_large_swap_of_two_coins_equals_the_integer_simulation()
    {
        ReferenceCases.Check("A23", StableBalances.Out([1.5e8, 1.5e8], i: 0, j: 1, input: 8.5e7, ann: 200));
        Assert.Equal(84313595.928905553, Pair(200).Sell(8.5e7, 1.5e8, 1.5e8, 3e8).Out[0], 1e-5);
    }

    [Fact]
    public void The_published_balances_of_2022_give_the_published_discount()
    {
        ReferenceCases.Check("A30", StableBalances.Price([68.3, 31.7], i: 0, j: 1, ann: 100));
        ReferenceCases.Check("A31", StableBalances.Price([491_000, 111_300], i: 0, j: 1, ann: 100));
        Assert.Equal(0.98, StableBalances.Price([68.3, 31.7], i: 0, j: 1, ann: 100), 0.005);
        Assert.InRange(StableBalances.Price([491_000, 111_300], i: 0, j: 1, ann: 100), 0.93, 0.945);
    }

    [Fact]
    public void The_published_3pool_balances_of_2023_give_the_published_price()
    {
        double[] balances = [73.79, 13.16, 13.05];
        ReferenceCases.Check("A38",
            StableBalances.Price(balances, 0, 1, 6000), StableBalances.Price(balances, 0, 2, 6000));
        Assert.Equal(0.997, StableBalances.Price(balances, i: 0, j: 1, ann: 6000), 0.0005);
    }

    [Fact]
    public void The_price_is_flat_and_then_falls_off()
    {
        double[] shares = [0.6, 0.7, 0.8, 0.9, 0.95];
        ReferenceCases.Check("A32", [.. shares.Select(s => StableBalances.Price([s, 1 - s], i: 0, j: 1, ann: 200))]);
        ReferenceCases.Check("A33", [.. shares.Select(s => StableBalances.Price([s, 1 - s], i: 0, j: 1, ann: 4000))]);
    }

    // The reference is tests/simulation.py of curve-contract @574f4402, in integers with 18 decimals.
    [Fact]
    public void Floating_point_results_match_the_integer_arithmetic_of_the_contract() =>
        Gen.Select(Gen.Int[2, 8], Gen.Int[1, 5000], Gen.Double[-2, 2].Array[8], Gen.Double[0.001, 0.5]).Sample(
            (n, a, spread, share) =>
            {
                double[] balances = [.. spread.Take(n).Select(s => Math.Round(1e6 * Math.Exp(s)))];
                var input = Math.Round(share * balances[0]);
                BigInteger[] wei = [.. balances.Select(b => new BigInteger(b) * BigInteger.Pow(10, 18))];
                var d = ContractInvariant(wei, a * n);
                Assert.Equal(ToDouble(d), StableBalances.Invariant(balances, a * n), 1e-13 * ToDouble(d));
                var inputWei = new BigInteger(input) * BigInteger.Pow(10, 18);
                var expected = ToDouble(ContractOut(wei, 0, n - 1, inputWei, a * n));
                Assert.Equal(expected, StableBalances.Out(balances, i: 0, n - 1, input, a * n), 1e-11 * balances[^1]);
            }, iter: 300);

    [Fact]
    public void The_vectorised_two_coin_curve_matches_the_general_formulas() =>
        Gen.Select(Gen.Double[-6, 6], Amplification, Gen.Double[1e-9, 10]).Sample((logRatio, ann, share) =>
        {
            var x = 1000 * Math.Exp(logRatio);
            double y = 1000;
            var d = StableBalances.Invariant([x, y], ann);
            Assert.Equal(d, Pair(ann).Invariant(x, y, x + y)[0], 1e-13 * d);
            Assert.Equal(d, Pair(ann).Invariant(x, y, 0.3 * d)[0], 1e-13 * d);
            Assert.Equal(StableBalances.Price([x, y], i: 0, j: 1, ann), Pair(ann).Price(x, y, d)[0], 1e-11);
            Assert.Equal(y, Pair(ann).OtherBalances(x, d)[0], 1e-9 * y);
            var expected = StableBalances.Out([x, y], i: 0, j: 1, share * x, ann);
            Assert.Equal(expected, Pair(ann).Sell(share * x, x, y, d).Out[0], 1e-9 * y);
        });

    [Fact]
    public void A_swap_preserves_the_invariant_and_a_small_swap_executes_at_the_spot_price() =>
        Gen.Select(Gen.Double[-4, 4], Amplification, Gen.Double[1e-6, 5]).Sample((logRatio, ann, share) =>
        {
            var x = 1000 * Math.Exp(logRatio);
            double y = 1000;
            Vec d = StableBalances.Invariant([x, y], ann);
            var paid = Pair(ann).Sell(share * x, x, y, d).Out[0];
            Assert.Equal(d[0], StableBalances.Invariant([x * (1 + share), y - paid], ann), 1e-9 * d[0]);
            var rate = Pair(ann).Sell(1e-9 * x, x, y, d).Out[0] / (1e-9 * x);
            Assert.Equal(Pair(ann).Price(x, y, d)[0], rate, 1e-6 * rate);
        });

    [Fact]
    public void The_balances_for_a_price_lie_on_the_curve_and_have_that_price() =>
        Gen.Select(Gen.Double[-12, 12], Amplification).Sample((log, ann) =>
        {
            var price = Math.Exp(log);
            var (x, y) = Point(price, ann);
            Assert.Equal(1, StableBalances.Invariant([x[0], y[0]], ann), 1e-12);
            Assert.Equal(price, Pair(ann).Price(x, y, 1.0)[0], 1e-9 * Math.Max(price, 1 / price) * price);
        }, iter: 10_000);

    // The reference uses 60 bisection steps on the input, until the marginal price equals the target.
    [Fact]
    public void The_balances_for_a_price_match_a_bisection_search() =>
        Gen.Select(Gen.Double[-3, 0], Amplification).Sample((log, ann) =>
        {
            double low = 0;
            double high = 100;
            var price = Math.Exp(log);
            for (var step = 0; step < 60; step++)
            {
                var half = 0.5 * (low + high);
                var y = Pair(ann).OtherBalances(0.5 + half, 1.0);
                (low, high) = Pair(ann).Price(0.5 + half, y, 1.0)[0] > price ? (half, high) : (low, half);
            }

            var point = Point(price, ann).First[0];
            var slope = Pair(ann).Elasticity(point, Pair(ann).OtherBalances(point, 1.0))[0];
            Assert.Equal(low + 0.5, point, 1e-12 * (1 + 100 * slope));
        });

    [Fact]
    public void Elasticity_is_the_slope_of_the_curve_in_the_log_price() =>
        Gen.Select(Gen.Double[-3, 3], Amplification).Sample((log, ann) =>
        {
            const double Step = 1e-7;
            double Amount(double shift) => Point(Math.Exp(log + shift), ann).First[0];
            var (x, y) = Point(Math.Exp(log), ann);
            var slope = (Amount(-Step) - Amount(Step)) / (2 * Step);
            Assert.Equal(slope, Pair(ann).Elasticity(x, y)[0], 1e-4 * slope + 1e-6);
        });

    [Fact]
    public void Extreme_prices_give_finite_balances_and_an_empty_balance_gives_no_invariant()
    {
        foreach (var price in new[] { 1e-300, 1e-12, 1e-5, 1, 1e5, 1e12, double.PositiveInfinity })
        {
            var (x, y) = Point(price, 200);
            Assert.True(x[0] > 0 && y[0] > 0 && double.IsFinite(x[0]) && double.IsFinite(y[0]), $"{price}: {x[0]}");
        }

        Assert.True(double.IsNaN(Pair(200).Invariant(0, 1, 1)[0]));
        Assert.Contains("balance 0 is 0", Assert.Throws<ArgumentException>(
            () => StableBalances.Invariant([0, 1], ann: 200)).Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => StableBalances.Invariant([1], ann: 200));
    }

    private static StablePair Pair(double ann) => new(ann);

    private static (Vec First, Vec Others) Point(Vec price, double ann)
    {
        Vec ratio = 1;
        return Pair(ann).BalancesAtPrice(price, ref ratio);
    }

    private static BigInteger ContractInvariant(BigInteger[] x, int ann)
    {
        var n = x.Length;
        var sum = x.Aggregate(BigInteger.Add);
        var d = sum;
        BigInteger last = 0;
        while (BigInteger.Abs(d - last) > 1)
        {
            var p = x.Aggregate(d, (p, b) => p * d / (n * b));
            last = d;
            d = (ann * sum + p * n) * d / ((ann - 1) * d + (n + 1) * p);
        }

        return d;
    }

    private static BigInteger ContractOut(BigInteger[] x, int i, int j, BigInteger input, int ann)
    {
        var n = x.Length;
        var d = ContractInvariant(x, ann);
        var c = d;
        BigInteger sum = 0;
        for (var k = 0; k < n; k++)
        {
            if (k != j)
            {
                var b = k == i ? x[k] + input : x[k];
                sum += b;
                c = c * d / (b * n);
            }
        }

        c = c * d / (n * ann);
        var shift = sum + d / ann - d;
        var y = d;
        BigInteger last = 0;
        while (BigInteger.Abs(y - last) > 1)
        {
            last = y;
            y = (y * y + c) / (2 * y + shift);
        }

        return x[j] - y - 1;
    }

    private static double ToDouble(BigInteger wei) => (double)wei / 1e18;
}
