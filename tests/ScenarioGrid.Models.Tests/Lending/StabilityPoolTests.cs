using ScenarioGrid.Models.Lending;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>
/// Tests of how liquidations change a deposit in Liquity's stability pool. Reference cases are in
/// src/ScenarioGrid.Models/References/lending.txt.
/// </summary>
public class StabilityPoolTests
{
    [Fact]
    public void Each_of_three_deposits_bears_a_third()
    {
        var start = Pool.Create(30_000);
        var after = start.Offset(debt: 10_000, collateral: 100 * 0.995); // The liquidator keeps 0.5 %.
        ReferenceCases.Check("C19b", after.Remaining(10_000, start)[0], after.Gain(10_000, start)[0]);
    }

    [Fact]
    public void The_running_product_and_sum_match_per_deposit_accounting() =>
        Gen.Select(Gen.Double[1.0, 1e6].Array[1, 6],
            Gen.Select(Gen.Double[0.0, 0.9], Gen.Double[0.0, 100]).Array[1, 20]).Sample((deposits, liquidations) =>
            {
                var pool = Pool.Create(0);
                var balances = new List<double>();
                var gains = new List<double>();
                var snapshots = new List<Pool>();
                for (var step = 0; step < liquidations.Length; step++)
                {
                    if (step < deposits.Length)
                    {
                        snapshots.Add(pool);
                        balances.Add(deposits[step]);
                        gains.Add(0);
                        pool = pool.Add(deposits[step]);
                    }

                    var (share, tokens) = liquidations[step];
                    pool = pool.Offset(pool.Coins * share, tokens);
                    var total = balances.Sum();
                    for (var k = 0; k < balances.Count; k++)
                    {
                        gains[k] += share > 0 ? tokens * balances[k] / total : 0;
                        balances[k] *= 1 - share;
                    }
                }

                for (var k = 0; k < balances.Count; k++)
                {
                    Assert.Equal(balances[k], pool.Remaining(deposits[k], snapshots[k])[0], 1e-9 * deposits[k]);
                    Assert.Equal(gains[k], pool.Gain(deposits[k], snapshots[k])[0], 1e-9 * (1 + gains[k]));
                }

                Assert.Equal(balances.Sum(), pool.Coins[0], 1e-9 * balances.Sum());
            });

    [Fact]
    public void A_debt_as_large_as_the_pool_empties_it()
    {
        var after = Pool.Create(100).Offset(debt: 100, collateral: 5);
        Assert.Equal((0.0, 0.0, 0.05), (after.Coins[0], after.Product[0], after.Sum[0]));
        Assert.Equal(after, after.Offset(10, 1));
    }

    /// <summary>
    /// Running totals of the pool. Product is the remaining share of an initial deposit, and Sum is the collateral
    /// gained per coin of it. A later deposit is valued against a snapshot of the pool from when it was made.
    /// </summary>
    private readonly record struct Pool(Vec Coins, Vec Product, Vec Sum)
    {
        public static Pool Create(Vec coins) => new(coins, 1, 0);

        public Pool Offset(Vec debt, Vec collateral)
        {
            var (coins, product, sum) = LiquityLending.Offset(Coins, Product, Sum, debt, collateral);
            return new Pool(coins, product, sum);
        }

        public Pool Add(Vec coins) => this with { Coins = Coins + coins };

        public Vec Remaining(Vec deposit, in Pool snapshot) => deposit * Product / snapshot.Product;

        public Vec Gain(Vec deposit, in Pool snapshot) => deposit * (Sum - snapshot.Sum) / snapshot.Product;
    }
}
