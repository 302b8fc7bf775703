namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
public class ShortestOfTwoTests
{
    [Fact]
    public void Mean_times_equal_the_Markov_chain() =>
        ReferenceCases.Check("Q12", ShortestOfTwo.MeanTime(0.7), ShortestOfTwo.MeanTime(0.9));

    [Fact]
    public void The_sojourn_time_lies_between_a_central_queue_and_round_robin()
    {
        foreach (var load in new[] { 0.1, 0.5, 0.8, 0.95 })
        {
            Assert.InRange(ShortestOfTwo.MeanTime(load), 1 + Erlang.MeanWait(servers: 2, 2 * load, service: 1),
                RoundRobinQueue.MeanTime(load, servers: 2, service: 1));
        }
    }

    [Fact]
    public void A_load_outside_the_supported_range_is_rejected()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => ShortestOfTwo.MeanTime(0.96));
        Assert.Throws<ArgumentOutOfRangeException>(() => ShortestOfTwo.MeanTime(0));
    }
}
