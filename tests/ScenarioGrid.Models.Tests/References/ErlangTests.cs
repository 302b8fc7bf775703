namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
public class ErlangTests
{
    [Theory]
    [InlineData("Q1", 2, 1)]
    [InlineData("Q2", 5, 4)]
    [InlineData("Q4", 20, 18)]
    [InlineData("Q5", 100, 90)]
    public void The_waiting_probability_and_mean_wait_match_the_closed_form(string id, int servers, double load) =>
        ReferenceCases.Check(id, Erlang.Waiting(servers, load), Erlang.MeanWait(servers, load, service: 1));

    [Fact]
    public void Erlang_B_and_C_agree_with_the_closed_form() =>
        ReferenceCases.Check(
            "Q3", Erlang.Waiting(10, 8), Erlang.MeanWait(servers: 10, arrivals: 8, service: 1), Erlang.Blocking(10, 8));

    [Fact]
    public void The_quantile_of_the_wait_equals_the_closed_form() =>
        ReferenceCases.Check("Q6", Erlang.WaitQuantile(servers: 8, arrivals: 7.2, service: 1, share: 0.99));

    [Fact]
    public void The_expected_share_of_requests_waits_longer_than_the_quantile() =>
        Assert.Equal(0.01, Erlang.Waiting(8, 7.2) * Math.Exp(-0.8 * Erlang.WaitQuantile(8, 7.2, 1, 0.99)), 1e-14);

    [Fact]
    public void One_server_matches_the_single_server_formula()
    {
        Assert.Equal(Math.Exp(-0.3 * 2), Erlang.TimeTail(servers: 1, arrivals: 0.7, service: 1, seconds: 2), 1e-14);
        Assert.Equal(
            SingleServer.WaitOverService(load: 0.8, variability: 1),
            Erlang.MeanWait(servers: 1, arrivals: 0.8, service: 1),
            1e-12);
    }

    [Fact]
    public void The_tail_of_the_sojourn_time_integrates_to_its_mean()
    {
        var sum = 0.0;
        for (var i = 0; i < 40_000; i++)
        {
            sum += Erlang.TimeTail(servers: 4, arrivals: 3, service: 1, (i + 0.5) * 0.001) * 0.001;
        }

        Assert.Equal(1 + Erlang.MeanWait(servers: 4, arrivals: 3, service: 1), sum, 1e-6);
    }

    [Fact]
    public void The_tail_is_continuous_where_spare_capacity_equals_the_service_rate() =>
        Assert.Equal(
            Erlang.TimeTail(servers: 4, arrivals: 3.000001, service: 1, seconds: 2),
            Erlang.TimeTail(servers: 4, arrivals: 3, service: 1, seconds: 2),
            1e-5);

    [Fact]
    public void The_planned_server_count_is_the_smallest_that_meets_the_target() =>
        Gen.Select(Gen.Double[1, 5000], Gen.Double[1, 200], Gen.Int[0, 4]).Sample((arrivals, service, failures) =>
        {
            var seconds = 8 / service;
            var servers = Erlang.ServersFor(arrivals, service, seconds, slowShare: 0.01, failures);
            Assert.True(Erlang.TimeTail(servers - failures, arrivals, service, seconds) <= 0.01);
            Assert.True(Erlang.TimeTail(servers - failures - 1, arrivals, service, seconds) > 0.01);
        }, iter: 100);

    [Fact]
    public void A_target_that_the_service_time_alone_misses_is_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => Erlang.ServersFor(1, 1, 1, 0.01, 0));

    [Fact]
    public void The_wait_is_infinite_under_overload_and_zero_under_light_load()
    {
        Assert.Equal(1, Erlang.Waiting(3, 3));
        Assert.Equal(double.PositiveInfinity, Erlang.MeanWait(servers: 3, arrivals: 4, service: 1));
        Assert.Equal(1, Erlang.TimeTail(servers: 3, arrivals: 4, service: 1, seconds: 9));
        Assert.Equal(double.PositiveInfinity, Erlang.WaitQuantile(servers: 3, arrivals: 4, service: 1, share: 0.5));
        Assert.Equal(0, Erlang.WaitQuantile(servers: 8, arrivals: 1, service: 1, share: 0.5));
    }
}
