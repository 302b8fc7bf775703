using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Liveness;

public class CheckRoomTests
{
    [Fact]
    public void One_owner_cannot_use_the_whole_budget()
    {
        var room = new CheckRoom(maxBytes: 100);
        room.Take("ann", 75);

        Assert.Equal("BUSY", Assert.Throws<GridException>(() => room.Take("ann", 1)).Code);
        room.Take("ann", -1);
        room.Take("bob", 25);
        Assert.Equal(100, room.Taken);
        Assert.Equal("BUSY", Assert.Throws<GridException>(() => room.Take("carol", 1)).Code);
    }
}
