using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Liveness;

public class CheckRoomTests
{
    [Fact]
    public void One_owner_cannot_use_the_whole_budget()
    {
        var budget = new CheckRoom(maxBytes: 100);
        budget.Take("ann", 75);

        Assert.Equal("BUSY", Assert.Throws<GridException>(() => budget.Take("ann", 1)).Code);
        budget.Take("ann", -1);
        budget.Take("bob", 25);
        Assert.Equal(100, budget.Taken);
        Assert.Equal("BUSY", Assert.Throws<GridException>(() => budget.Take("carol", 1)).Code);
    }
}
