namespace ScenarioGrid.Grains.Tests.Simulation;

[Trait("Length", "Long")]
public sealed class ManyDividedCellsTests
{
    /// <summary>The seeds give cells of different sizes, and the largest are joined in turns.</summary>
    [Theory]
    [InlineData(1), InlineData(2), InlineData(3), InlineData(4)]
    public void The_cells_of_two_shards_are_all_divided_if_the_workers_outnumber_them(int seed)
    {
        var simulation = new Simulation(seed, new SimulationOptions
        {
            Silos = 5, Slots = 64, Clients = 1, MinCells = 300, MaxCells = 300, Ranges = 2, MayFail = false,
        });

        Assert.Null(simulation.Run());
        Assert.Equal(2 * 301, simulation.Store.Checker.StoredCases.Count);
    }
}
