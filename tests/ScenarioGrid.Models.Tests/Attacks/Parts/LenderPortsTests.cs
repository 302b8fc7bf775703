using ScenarioGrid.Models.Attacks.Parts;

namespace ScenarioGrid.Models.Tests.Attacks.Parts;

public class LenderPortsTests
{
    [Theory]
    [InlineData(2, 50)]
    [InlineData(20, 50)]
    [InlineData(200, 10)]
    public void An_attacker_posts_the_tokens_that_fit_under_the_cap_and_that_the_loan_needs(double price, double tokens)
    {
        var lender = new LenderPorts();
        lender.CreateHarness().Set(lender.SupplyRoom, 50).Set(lender.Lendable, 1000).Set(lender.BorrowLimit, 0.5);

        Assert.Equal(tokens, lender.MaxUsefulCollateral(0, price)[0]);
    }

    [Fact]
    public void Attackers_share_the_granted_amount_in_proportion_to_their_requests()
    {
        var lender = new LenderPorts();
        lender.CreateHarness().Set(lender.Granted, 400).Set(lender.TotalRequested, 800);
        Assert.Equal((0, 100, 300),
            (lender.GetGrantedAmount(0, 0)[0], lender.GetGrantedAmount(0, 200)[0], lender.GetGrantedAmount(0, 600)[0]));
    }
}
