using ScenarioGrid.Models.Services.Parts;

namespace ScenarioGrid.Models.Tests.Services.Parts;

public class ServiceFlowTests
{
    /// <summary>The length of an M/M/1 queue with mean m is geometric, so its mean square is m + 2 m^2.</summary>
    [Fact]
    public void The_herd_index_is_1_for_independent_queues_and_0_for_equal_queues() =>
        Gen.Double[0.01, 100].Sample(mean =>
    {
        Assert.Equal(1, ServiceFlow.ComputeHerdIndex(mean, mean + 2 * mean * mean)[0], 1e-9);
        Assert.Equal(0, ServiceFlow.ComputeHerdIndex(mean, mean * mean)[0], 1e-6);
        Assert.Equal(0, ServiceFlow.ComputeHerdIndex(0, 0)[0]);
    });
}
