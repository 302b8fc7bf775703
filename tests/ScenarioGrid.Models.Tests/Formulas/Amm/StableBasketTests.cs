using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

public class StableBasketTests
{
    private static readonly Gen<double> Amplification = Gen.Double[0, 1].Select(u => 1.1 * Math.Pow(5e3, u));

    [Fact]
    public void The_vectorised_curve_matches_the_general_n_coin_formulas() =>
        Gen.Select(Gen.Int[2, 8], Gen.Double[-6, 6], Amplification).Sample((n, skew, a) =>
        {
            var x = 1000 * Math.Exp(skew);
            double y = 1000 * (n - 1);
            var ann = a * n;
            double[] balances = [x, .. Enumerable.Repeat(1000.0, n - 1)];
            var basket = new StableBasket(ann, n);
            var d = StableBalances.Invariant(balances, ann);
            Assert.Equal(d, basket.Invariant(x, y, x + y)[0], 1e-13 * d);
            Assert.Equal(d, basket.Invariant(x, y, 0.7 * d)[0], 1e-13 * d);
            var price = StableBalances.Price(balances, i: 0, j: 1, ann);
            Assert.Equal(price, basket.Price(x, y, d)[0], 1e-11 * price);
            Assert.Equal(x, basket.FirstBalance(y, d)[0], 1e-9 * (x + y));
            Assert.Equal(y, basket.OtherBalances(x, d)[0], 1e-9 * (x + y));
        }, iter: 2000);

    [Fact]
    public void A_basket_of_two_coins_matches_the_two_coin_curve() =>
        Gen.Select(Gen.Double[-4, 4], Amplification, Gen.Double[1e-9, 5]).Sample((skew, a, share) =>
        {
            var x = 1000 * Math.Exp(skew);
            double y = 1000;
            Vec ratio = 1;
            Vec basketRatio = 1;
            Vec d = StableBalances.Invariant([x, y], 2 * a);
            var pair = new StablePair(2 * a);
            var basket = new StableBasket(2 * a, 2);
            AssertClose(pair.Sell(share * x, x, y, d), basket.Sell(share * x, x, y, d));
            AssertClose(pair.Buy(share * y, x, y, d), basket.Buy(share * y, x, y, d));
            AssertClose(
                pair.BalancesAtPrice(Math.Exp(skew), ref ratio),
                basket.BalancesAtPrice(Math.Exp(skew), ref basketRatio));
            Vec u = x / d[0];
            Vec v = y / d[0];
            var elasticity = pair.Elasticity(u, v)[0];
            Assert.Equal(elasticity, basket.Elasticity(u, v)[0], 1e-9 * elasticity);

            static void AssertClose((Vec First, Vec Second) one, (Vec First, Vec Second) two)
            {
                Assert.Equal(one.First[0], two.First[0], 1e-8 * one.First[0]);
                Assert.Equal(one.Second[0], two.Second[0], 1e-8 * one.Second[0]);
            }
        });

    // Three coins with A = 2000, as in Curve's 3pool. The reference alternates small contract swaps between the two
    // other coins.
    [Theory]
    [InlineData(4e8, 2e8, 1e7)]
    [InlineData(1e8, 1e8, 9e7)]
    [InlineData(3e8, 1e8, 1e8)]
    public void A_sale_matches_many_small_contract_swaps_into_each_other_coin(double x, double other, double input)
    {
        const int Slices = 2000;
        const double Ann = 6000;
        double[] balances = [x, other, other];
        for (var slice = 0; slice < Slices; slice++)
        {
            var to = 1 + slice % 2;
            balances[to] -= StableBalances.Out(balances, i: 0, to, input / Slices, Ann);
            balances[0] += input / Slices;
        }

        Vec d = StableBalances.Invariant([x, other, other], Ann);
        var paid = new StableBasket(Ann, 3).Sell(input, x, 2 * other, d).Out[0];
        Assert.Equal(2 * other - balances[1] - balances[2], paid, 1e-6 * paid);
    }

    [Fact]
    public void A_swap_preserves_the_invariant_and_a_small_swap_executes_at_the_spot_price() =>
        Gen.Select(Gen.Int[3, 8], Gen.Double[-3, 3], Amplification, Gen.Double[1e-6, 5]).Sample((n, skew, a, share) =>
        {
            var x = 1000 * Math.Exp(skew);
            double y = 1000 * (n - 1);
            var basket = new StableBasket(a * n, n);
            var d = basket.Invariant(x, y, x + y);
            var sold = basket.Sell(share * x, x, y, d);
            var bought = basket.Buy(share * y, x, y, d);
            Assert.Equal(d[0], basket.Invariant(x * (1 + share), sold.Left, d)[0], 1e-9 * d[0]);
            Assert.Equal(d[0], basket.Invariant(bought.Left, y * (1 + share), d)[0], 1e-9 * d[0]);
            Assert.Equal(y, (sold.Out + sold.Left)[0], 1e-12 * y);
            Assert.Equal(x, (bought.Out + bought.Left)[0], 1e-12 * x);
            var price = basket.Price(x, y, d)[0];
            Assert.Equal(price, basket.Sell(1e-9 * x, x, y, d).Out[0] / (1e-9 * x), 1e-6 * price);
            Assert.Equal(1 / price, basket.Buy(1e-9 * y, x, y, d).Out[0] / (1e-9 * y), 1e-6 / price);
        });

    [Fact]
    public void The_balances_for_a_price_lie_on_the_curve_and_have_that_price() =>
        Gen.Select(Gen.Int[3, 8], Gen.Double[-12, 12], Amplification, Gen.Double[-0.1, 0.1]).Sample((n, log, a, next) =>
        {
            var basket = new StableBasket(a * n, n);
            Vec ratio = 1;
            foreach (var price in new[] { Math.Exp(log), Math.Exp(log + next) })
            {
                var (x, y) = basket.BalancesAtPrice(price, ref ratio);
                Assert.Equal(1, basket.Invariant(x, y, 1)[0], 1e-12);
                Assert.Equal(price, basket.Price(x, y, 1)[0], 1e-9 * price);
            }
        }, iter: 10_000);

    [Fact]
    public void Elasticity_and_price_per_share_are_slopes_of_the_curve() =>
        Gen.Select(Gen.Int[3, 8], Gen.Double[-2, 2], Amplification).Sample((n, log, a) =>
        {
            const double Step = 1e-7;
            var basket = new StableBasket(a * n, n);
            double At(double shift)
            {
                Vec ratio = 1;
                var (balance, _) = basket.BalancesAtPrice(Math.Exp(log + shift), ref ratio);
                return balance[0];
            }

            Vec start = 1;
            var low = At(-Step);
            var high = At(Step);
            var (x, y) = basket.BalancesAtPrice(Math.Exp(log), ref start);
            var slope = (low - high) / (2 * Step);
            Assert.Equal(slope, basket.Elasticity(x, y)[0], 1e-3 * slope + 1e-6);
        });

    [Fact]
    public void Extreme_prices_give_finite_balances_and_an_empty_balance_gives_no_invariant()
    {
        foreach (var n in new[] { 3, 8 })
        {
            foreach (var price in new[] { 1e-300, 1e-12, 1e-5, 1, 1e5, 1e12, double.PositiveInfinity })
            {
                Vec ratio = 1;
                var (x, y) = new StableBasket(n, n).BalancesAtPrice(price, ref ratio);
                Assert.True(x[0] > 0 && y[0] > 0 && double.IsFinite((x + y)[0]), $"{n} coins, {price}: {x[0]} {y[0]}");
            }

            Assert.True(double.IsNaN(new StableBasket(200, n).Invariant(0, 1, 1)[0]));
        }
    }
}
