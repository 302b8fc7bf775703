using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class LoanPoolBackstopTests
{
    private static readonly LoanPool.Parameters Backed = new()
    {
        SafetyStake = new(10e6), SafetyShare = new(0.3), MintCapacity = new(4e6), TokenBeta = new(1.5),
        MintImpact = new(0.1),
    };

    /// <summary>
    /// When the collateral falls to a quarter, the tokens fall to an eighth. They never rise above their initial price,
    /// and sell for 10 % less because of the price impact.
    /// </summary>
    [Theory]
    [InlineData(0.25, 0.1125)]
    [InlineData(1, 0.9)]
    [InlineData(4, 0.9)]
    public void Tokens_fall_further_than_the_collateral_and_do_not_rise_with_it(double priceRatio, double price) =>
        Assert.Equal(price, Start(Backed).TokenPrice(priceRatio)[0], 1e-12);

    /// <summary>
    /// At 0.5 dollars per token, the stake raises 1.5M of the required 2M, and a million minted tokens raise the rest.
    /// </summary>
    [Fact]
    public void The_stake_is_sold_before_any_token_is_minted()
    {
        var backstop = Start(Backed);
        Assert.Equal((1.5e6, 0.5e6), Sell(2e6));
        Assert.Equal((0, 3e6), (backstop.Stake.Span[0], backstop.MintLeft.Span[0]));
        Assert.Equal((0, 1.5e6), Sell(9e6));
        Assert.Equal((0, 0), Sell(9e6));

        (double, double) Sell(double needed)
        {
            var (byStake, byMint) = backstop.SellTokens(needed, 0.5, 0);
            return (byStake[0], byMint[0]);
        }
    }

    [Fact]
    public void Only_the_required_amount_is_sold_and_at_the_given_price() =>
        Gen.Select(Gen.Double[0, 10e6], Gen.Double[0.01, 1]).Sample((needed, price) =>
        {
            var backstop = Start(Backed);
            var (byStake, byMint) = backstop.SellTokens(needed, price, 0);

            // The slashable stake of 3M and the mintable 4M add up to 7M.
            var sold = 7e6 - backstop.Stake.Span[0] - backstop.MintLeft.Span[0];
            Assert.Equal(Math.Min(needed, 7e6 * price), (byStake + byMint)[0], 1e-6);
            Assert.Equal((byStake + byMint)[0], sold * price, 1e-6);
        });

    [Fact]
    public void By_default_there_is_nothing_to_sell() =>
        Assert.Equal((false, true), (Start(new()).HasBackstopTokens, Start(Backed).HasBackstopTokens));

    private static LoanPool Start(LoanPool.Parameters p)
    {
        var rules = new LoanRules(Threshold: 0.8, LoanToValue: 0.75, PenaltyPerDebt: 0.05, RateCurve.Flat(0));
        var pool = new LoanPool(p, rules, initialDebt: 100e6);
        pool.CreateHarness();
        return pool;
    }
}
