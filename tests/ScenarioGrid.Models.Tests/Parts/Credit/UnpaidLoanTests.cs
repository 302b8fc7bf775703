using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

public class UnpaidLoanTests
{
    [Fact]
    public void He_asks_for_what_the_collateral_supports_and_shares_what_is_granted()
    {
        var loan = new UnpaidLoan();
        var harness = loan.Hold();
        harness.Set(loan.OraclePrice, 10).Set(loan.Lender.BorrowLimit, 0.8).Set(loan.Lender.Lendable, 1000)
            .Set(loan.Lender.SupplyRoom, 50);
        Assert.Equal((8, 50), (loan.Worth(0)[0], loan.Room(0)[0]));

        loan.Post(0, 50, lasts: true);
        Assert.Equal((50, 400), (loan.Lender.AttackCollateral.Span[0], loan.Lender.AttackDebt.Span[0]));
        loan.Post(0, 0, lasts: true);
        Assert.Equal((0, 0, 50),
            (loan.Lender.AttackCollateral.Span[0], loan.Lender.AttackDebt.Span[0], loan.Lender.Posted.Span[0]));

        // Another asks for as much, and half of all is granted.
        harness.Set(loan.Lender.Granted, 400).Set(loan.Lender.AllAsked, 800);
        Assert.Equal(200, loan.Receive(0)[0]);
        Assert.Equal(200, loan.Owed.Span[0]);
    }

    [Fact]
    public void Nothing_is_posted_once_he_does_no_more()
    {
        var loan = new UnpaidLoan();
        loan.Hold().Set(loan.OraclePrice, 10).Set(loan.Lender.BorrowLimit, 0.8).Set(loan.Lender.Lendable, 1000);
        loan.Post(0, 50, lasts: false);
        Assert.Equal((0, 0), (loan.Lender.AttackCollateral.Span[0], loan.Lender.AttackDebt.Span[0]));
    }
}
