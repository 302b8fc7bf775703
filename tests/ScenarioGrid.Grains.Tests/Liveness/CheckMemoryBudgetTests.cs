using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Liveness;

public class CheckMemoryBudgetTests
{
    [Fact]
    public void One_owner_cannot_use_the_whole_budget()
    {
        var budget = new CheckMemoryBudget(maxBytes: 100);
        budget.Charge("ann", 75);

        Assert.Equal(GridErrorCode.Busy, Assert.Throws<GridException>(() => budget.Charge("ann", 1)).Code);
        budget.Charge("ann", -1);
        budget.Charge("bob", 25);
        Assert.Equal(100, budget.UsedBytes);
        Assert.Equal(GridErrorCode.Busy, Assert.Throws<GridException>(() => budget.Charge("carol", 1)).Code);
    }
}
