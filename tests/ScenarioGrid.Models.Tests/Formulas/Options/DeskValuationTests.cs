using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class DeskValuationTests
{
    [Fact]
    public void A_total_fall_leaves_the_strike_of_a_put()
    {
        var holdings = new DeskHoldings(2000, 0, [], [new(1, -1, 1800, 0.1, 2000, 0.6)]);

        Assert.Equal(1800, DeskValuation.ComputeGreeks(holdings.Move(-1, -1)).OptionValue, 1e-6);
    }
}
