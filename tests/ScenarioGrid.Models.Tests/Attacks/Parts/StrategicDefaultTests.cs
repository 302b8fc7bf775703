using ScenarioGrid.Models.Attacks.Parts;

namespace ScenarioGrid.Models.Tests.Attacks.Parts;

public class StrategicDefaultTests
{
    [Fact]
    public void The_attacker_requests_the_maximum_loan_and_receives_a_pro_rata_share()
    {
        var loan = new StrategicDefault();
        var harness = loan.CreateHarness();
        harness.Set(loan.OraclePrice, 10).Set(loan.LenderPorts.BorrowLimit, 0.8).Set(loan.LenderPorts.Lendable, 1000)
            .Set(loan.LenderPorts.SupplyRoom, 50);
        Assert.Equal((8, 50), (loan.LoanPerToken(0)[0], loan.RemainingSupplyCapacity(0)[0]));

        loan.Post(i: 0, tokens: 50, isActive: true);
        Assert.Equal((50, 400), (loan.LenderPorts.AttackCollateral.Span[0], loan.LenderPorts.AttackDebt.Span[0]));
        loan.Post(i: 0, tokens: 0, isActive: true);
        Assert.Equal((0, 0, 50),
            (loan.LenderPorts.AttackCollateral.Span[0], loan.LenderPorts.AttackDebt.Span[0],
                loan.LenderPorts.Posted.Span[0]));

        // Another attacker requests the same amount, and half of the total is granted.
        harness.Set(loan.LenderPorts.Granted, 400).Set(loan.LenderPorts.TotalRequested, 800);
        Assert.Equal(200, loan.Receive(0)[0]);
        Assert.Equal(200, loan.Owed.Span[0]);
    }

    [Fact]
    public void Nothing_is_posted_after_the_attack_ends()
    {
        var loan = new StrategicDefault();
        loan.CreateHarness().Set(loan.OraclePrice, 10).Set(loan.LenderPorts.BorrowLimit, 0.8)
            .Set(loan.LenderPorts.Lendable, 1000);
        loan.Post(i: 0, tokens: 50, isActive: false);
        Assert.Equal((0, 0), (loan.LenderPorts.AttackCollateral.Span[0], loan.LenderPorts.AttackDebt.Span[0]));
    }
}
