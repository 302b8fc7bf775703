using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class CapsTests
{
    private const double Price = 2000;

    [Fact]
    public void An_attacker_can_borrow_only_up_to_the_borrow_cap()
    {
        var (lender, harness) = StartMarket(new() { BorrowCap = new(101e6) });
        harness.Set(lender.Loans.AttackCollateral, 10_000).Set(lender.Loans.AttackDebt, 10e6).Step();
        Assert.Equal(1e6, lender.Loans.AttackBorrowed.Span[0], 10.0);
        Assert.Equal(0, lender.Loans.Caps.Lendable.Span[0], 1.0);
    }

    [Fact]
    public void A_cap_of_zero_stops_new_loans_and_new_collateral()
    {
        var (lender, harness) = StartMarket(new() { BorrowCap = new(0), SupplyCap = new(0) });
        harness.Set(lender.Loans.AttackCollateral, 10_000).Set(lender.Loans.AttackDebt, 10e6).Step();
        Assert.Equal(0, lender.Loans.AttackBorrowed.Span[0]);
        Assert.Equal(0, lender.Loans.Caps.SupplyRoom.Span[0]);
    }

    [Fact]
    public void Lowering_the_cap_stops_lending_without_closing_a_position()
    {
        var (lender, harness) = StartMarket(new() { BorrowCap = new(110e6) });
        harness.Set(lender.Loans.Caps.BorrowCapMultiple, 0.7).Set(lender.Loans.AttackCollateral, 10_000)
            .Set(lender.Loans.AttackDebt, 10e6).Step();
        Assert.Equal((0, 0), (lender.Loans.AttackBorrowed.Span[0], lender.Loans.Liquidated.Span[0]));
        Assert.Equal(100e6, lender.Loans.Debt.Span[0], 1e3);
    }

    [Fact]
    public void The_remaining_supply_capacity_is_the_cap_less_the_pledged_collateral()
    {
        var (lender, harness) = StartMarket(new() { SupplyCap = new(400e6) });
        harness.Step();
        var collateralValue = lender.Loans.CollateralMeasures.CollateralValue.Span[0];
        Assert.Equal(400e6, lender.Loans.Caps.SupplyRoom.Span[0] * Price + collateralValue, 1.0);
        harness.Set(lender.Loans.Caps.SupplyCapMultiple, 0).Step();
        Assert.Equal(0, lender.Loans.Caps.SupplyRoom.Span[0]);
    }

    [Fact]
    public void The_oracle_price_does_not_change_the_room_under_the_supply_cap()
    {
        var (lender, harness) = StartMarket(new() { SupplyCap = new(400e6) });
        var roomAtStart = lender.Loans.Caps.SupplyRoom.Span[0];

        harness.Set(lender.Loans.OraclePrice, 10 * Price).Step();

        Assert.True(roomAtStart > 0);
        Assert.Equal(roomAtStart, lender.Loans.Caps.SupplyRoom.Span[0]);
    }

    [Fact]
    public void A_rise_of_the_borrowed_token_does_not_fill_the_borrow_cap()
    {
        var (lender, harness) = StartMarket(new() { BorrowCap = new(101e6) });

        harness.Set(lender.Loans.Liquidators.DebtPrice, 1.02).Step();

        Assert.Equal(1.02e6, lender.Loans.Caps.Lendable.Span[0], 100.0);
    }

    /// <summary>Borrowers cannot top up their collateral during a fall if the supply cap is reached.</summary>
    [Theory]
    [InlineData(Quantity.None, true)]
    [InlineData(0, false)]
    [InlineData(1, false)]
    public void A_full_market_also_rejects_collateral_from_existing_borrowers(double cap, bool defends)
    {
        var (lender, harness) = StartMarket(new() { SupplyCap = new(cap) });
        harness.Set(lender.Loans.OraclePrice, 0.9 * Price).Step(20);
        Assert.Equal(defends, lender.Loans.Borrowers.Defended.Span.ContainsAnyExcept(0.0)
            || lender.Loans.Borrowers.PenaltySaved.Span[0] > 0);
    }

    [Fact]
    public void Without_a_cap_all_cash_can_be_lent()
    {
        var (lender, harness) = StartMarket(new());
        harness.Step();
        Assert.Equal(lender.Loans.LoanPool.Cash.Span[0], lender.Loans.Caps.Lendable.Span[0]);
    }

    /// <summary>Creates a market with a constant debt of 100M USD and 43M USD of cash.</summary>
    private static (CdpLending Lender, Harness Harness) StartMarket(Caps.Parameters caps)
    {
        var p = new CdpLending.Parameters();
        var lender = new CdpLending(p with
        {
            Loans = p.Loans with
            {
                RateElasticity = new(0), Caps = caps,
                Borrowers = p.Loans.Borrowers with { Debt = new(100e6), Policy = BorrowerPolicy.TopUp },
            },
        });
        var harness = new Harness(lender);
        harness.Set(lender.Loans.OraclePrice, Price).Set(lender.Loans.PriceCheck.OracleIsValid, 1)
            .Set(lender.Loans.Liquidators.Keepers.ChainIsUp, 1).Set(lender.Loans.Liquidators.Sales.Spot, Price)
            .Set(lender.Loans.Liquidators.DebtPrice, 1).Start();
        return (lender, harness);
    }
}
