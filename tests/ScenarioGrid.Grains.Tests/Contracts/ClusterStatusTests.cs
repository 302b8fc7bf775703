using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Tests.Contracts;

public class ClusterStatusTests
{
    [Theory]
    [InlineData(1, 5.0, 5.0)]
    [InlineData(1.5, 3.0, 1.0)]
    [InlineData(2, 4.0, 0.0)]
    [InlineData(1, 0.0, 0.0)]
    public void Imbalance_is_the_maximum_throughput_divided_by_the_mean(
        double expected, double firstThroughput, double secondThroughput)
    {
        var status = CreateStatus(
            Silo("working", firstThroughput), Silo("working", secondThroughput), Silo("unresponsive", throughput: 100));

        Assert.Equal(expected, status.Imbalance);
    }

    [Fact]
    public void A_cluster_without_silos_is_balanced() => Assert.Equal(1, CreateStatus().Imbalance);

    private static ClusterStatus CreateStatus(params SiloSummary[] silos) =>
        new(silos, Running: 0, TasksReady: 0, TasksRunning: 0, StoreMs: 0);

    private static SiloSummary Silo(string state, double throughput) =>
        new("silo", "engine", StartedMs: 0, ReportAgeMs: 0, state, Cells: 0, throughput, Slots: [], "host");
}
