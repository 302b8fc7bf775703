using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>Tests of markets whose borrowed token is not always worth one dollar.</summary>
public class LoansDebtTests
{
    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    public void A_rise_in_the_borrowed_token_has_the_same_effect_as_a_fall_in_the_collateral(string kind)
    {
        var debtRose = Run(kind, debtPrice: 1.7, price: 200);
        var collateralFell = Run(kind, debtPrice: 1, price: 200 / 1.7);
        Assert.True(collateralFell.LiquidatedShare.Span[0] > 0.2);
        Assert.Equal(collateralFell.LiquidatedShare.Span[0], debtRose.LiquidatedShare.Span[0], 1e-6);
        var badDebt = collateralFell.LoanPool.Waterfall.BadDebt.Span[0];
        Assert.True(badDebt > 1e6);
        Assert.Equal(1.7 * badDebt, debtRose.LoanPool.Waterfall.BadDebt.Span[0], 1e-5 * badDebt);
        Assert.Equal(1.7 * collateralFell.Debt.Span[0], debtRose.Debt.Span[0], 1e3);
        Assert.Equal(1.7 * collateralFell.CollateralMeasures.CollateralValue.Span[0],
            debtRose.CollateralMeasures.CollateralValue.Span[0], 1e3);
    }

    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    public void Dollar_amounts_do_not_depend_on_the_initial_price_of_the_borrowed_token(string kind)
    {
        var dollars = Run(CreateWithBackstop(kind), debtPrice: 1, price: 110, initialDebtPrice: 1);
        var ether = Run(CreateWithBackstop(kind), debtPrice: 2000, price: 110, initialDebtPrice: 2000);
        foreach (var measure in new Func<Loans, Lane>[]
        {
            l => l.Debt,
            l => l.LoanPool.Waterfall.BadDebt,
            l => l.ShortfallShare,
            l => l.LiquidatedShare,
            l => l.LoanPool.Insurance,
            l => l.LoanPool.Waterfall.InsuranceDraw,
            l => l.LoanPool.Minted,
            l => l.LoanPool.Haircut,
            l => l.Liquidators.KeeperProfit,
            l => l.LoanPool.Cash,
        })
        {
            var expected = measure(dollars).Span[0];
            Assert.Equal(expected, measure(ether).Span[0], 1e-9 * Math.Max(Math.Abs(expected), 1e-3));
        }

        Assert.True(dollars.LoanPool.Waterfall.InsuranceDraw.Span[0] > 0);
        Assert.True(dollars.LoanPool.Minted.Span[0] > 0);
    }

    [Theory]
    [InlineData("maker-lending")]
    [InlineData("liquity-lending")]
    public void A_protocol_values_its_own_stablecoin_at_one_dollar_regardless_of_the_market(string kind) =>
        Assert.Equal(0, Run(kind, debtPrice: 1.7, price: 200).LiquidatedShare.Span[0]);

    private static Loans Run(string kind, double debtPrice, double price)
    {
        var lender = LoansTests.Create(kind, BorrowerPolicy.Passive, latency: 0, capital: 1e11);
        return Run(lender, debtPrice, price, initialDebtPrice: 1);
    }

    private static Component CreateWithBackstop(string kind)
    {
        return kind == "cdp-lending"
            ? new CdpLending(Set(new CdpLending.Parameters()))
            : new CompoundLending(Set(new CompoundLending.Parameters()));

        static T Set<T>(T p)
            where T : notnull => (T)(p.With(new
            {
                InitialInsuranceFund = 1e5, SafetyStake = 1e5, SafetyShare = 1, MintCapacity = 1e5,
            }));
    }

    private static Loans Run(Component lender, double debtPrice, double price, double initialDebtPrice)
    {
        var rig = new LendingRig(lender, poolQuote: 1e14, gasPrice: 0, count: 20);
        var lending = rig.Lending;
        rig.Set(lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(lending.Liquidators.DebtPrice, initialDebtPrice);
        rig.Start();
        rig.Set(lending.Liquidators.DebtPrice, debtPrice);
        for (var tick = 0; tick < 20; tick++)
        {
            rig.Step(_ => price);
        }

        return lending;
    }
}
