using ScenarioGrid.Client;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Tests.JobStore;

namespace ScenarioGrid.Grains.Tests.Client;

public class StreamingSinkTests
{
    [Fact]
    public void Results_in_any_order_are_hashed_in_cell_order_and_passed_on_once()
    {
        CellResult[] results = [.. Enumerable.Range(0, 5).Select(cell => JobStoreFixture.Result(cell))];
        var received = new List<CellResult>();
        using var sink = new StreamingSink([results[3]], received.AddRange);

        sink.Add([results[4], results[0], results[3]]);
        sink.Add([results[0], results[2], results[1], results[4]]);

        Assert.Equal([4, 0, 2, 1], received.Select(result => result.Cell));
        Assert.Equal(5, sink.Count);
        Assert.Equal(CellResult.Hash(results), sink.ComputeHash());
    }
}
