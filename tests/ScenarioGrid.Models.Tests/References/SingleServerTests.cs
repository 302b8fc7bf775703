namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
public class SingleServerTests
{
    [Fact]
    public void The_blocking_probability_matches_the_closed_form() =>
        ReferenceCases.Check("Q7", SingleServer.BlockingProbability(load: 0.9, capacity: 10));

    [Fact]
    public void The_wait_with_variable_service_times_matches_the_closed_form() =>
        ReferenceCases.Check("Q22", SingleServer.WaitOverService(load: 0.8, variability: 4));

    [Fact]
    public void The_blocking_probability_is_defined_at_full_load() =>
        Assert.Equal(1.0 / 11, SingleServer.BlockingProbability(load: 1, capacity: 10), 1e-15);

    [Fact]
    public void An_overloaded_server_has_an_infinite_mean_wait()
    {
        Assert.Equal(double.PositiveInfinity, SingleServer.MeanTime(2, 2));
        Assert.Equal(double.PositiveInfinity, SingleServer.WaitOverService(load: 1, variability: 1));
    }

    [Fact]
    public void Service_and_wait_add_up_to_the_sojourn_time() =>
        Assert.Equal(SingleServer.MeanTime(0.8, 1), 1 + SingleServer.WaitOverService(load: 0.8, variability: 1), 1e-12);
}
