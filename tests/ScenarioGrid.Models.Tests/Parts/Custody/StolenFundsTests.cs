using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

public class StolenFundsTests
{
    [Fact]
    public void Thefts_accumulate_and_a_zero_amount_is_not_a_theft()
    {
        var funds = new StolenFunds();
        funds.CreateHarness();
        funds.Add(0, 0);
        Assert.Equal((0, 0), (funds.Stolen.Span[0], funds.IsExploited.Span[0]));
        funds.Add(0, 3);
        funds.Add(0, 0);
        funds.Add(0, 4);
        Assert.Equal((7, 1), (funds.Stolen.Span[0], funds.IsExploited.Span[0]));
    }
}
