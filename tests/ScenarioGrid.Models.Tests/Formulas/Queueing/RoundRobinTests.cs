using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Tests.Formulas.Queueing;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
public class RoundRobinTests
{
    [Fact]
    public void Two_servers_at_half_load_give_the_golden_ratio() =>
        ReferenceCases.Check(
            "Q13", RoundRobinQueue.Root(0.5, 2), RoundRobinQueue.MeanTime(load: 0.5, servers: 2, service: 1));

    [Fact]
    public void Mean_times_equal_the_closed_form() =>
        ReferenceCases.Check(
            "Q14",
            RoundRobinQueue.MeanTime(load: 0.9, servers: 4, service: 1),
            RoundRobinQueue.MeanTime(load: 0.95, servers: 16, service: 1));

    [Fact]
    public void Round_robin_with_one_server_matches_the_single_server_formula() => Gen.Double[0.01, 0.98].Sample(load =>
        Assert.Equal(SingleServer.MeanTime(load, 1), RoundRobinQueue.MeanTime(load, 1, 1), 1e-6 / (1 - load)));

    [Fact]
    public void Round_robin_is_faster_than_random_routing_and_slower_than_a_shared_queue() =>
        Gen.Select(Gen.Double[0.05, 0.95], Gen.Int[2, 64]).Sample((load, servers) => Assert.InRange(
            RoundRobinQueue.MeanTime(load, servers, service: 1), 1 + Erlang.MeanWait(
                servers, servers * load, service: 1),
            SingleServer.MeanTime(load, 1)));

    [Fact]
    public void The_fixed_step_iteration_matches_the_reference_root()
    {
        foreach (var load in new[] { 0.0, 0.1, 0.6, 0.9, 0.97, 1.2 })
        {
            Assert.Equal(RoundRobinQueue.Root(load, 8), RoundRobin.BusyProbability(new Vec(load), 8)[0], 1e-7);
        }
    }
}
