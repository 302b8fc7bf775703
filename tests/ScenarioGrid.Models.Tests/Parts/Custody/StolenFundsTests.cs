using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

public class StolenFundsTests
{
    [Fact]
    public void Thefts_accumulate_and_a_zero_amount_is_not_a_theft()
    {
        var loot = new StolenFunds();
        loot.CreateHarness();
        loot.Add(0, 0);
        Assert.Equal((0, 0), (loot.Stolen.Span[0], loot.IsExploited.Span[0]));
        loot.Add(0, 3);
        loot.Add(0, 0);
        loot.Add(0, 4);
        Assert.Equal((7, 1), (loot.Stolen.Span[0], loot.IsExploited.Span[0]));
    }
}
