namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
public class RetryLoadTests
{
    private static readonly RetryLoad Server = new(Service: 100, Timeout: 0.1, Retries: 3);

    [Fact]
    public void Both_equilibria_match_the_reference_values()
    {
        var stable = Server.Stable(65)!.Value;
        ReferenceCases.Check("Q17", stable, Server.Unstable(65)!.Value);
        Assert.Equal(0.039431502, Server.TimeoutShare(stable), 5e-10);
    }

    [Fact]
    public void The_equilibria_coincide_at_the_tipping_point() =>
        ReferenceCases.Check("Q18", Server.MaxRequestRate, Server.TippingLoad);

    [Fact]
    public void Beyond_the_tipping_point_every_attempt_times_out()
    {
        Assert.Null(Server.Stable(70));
        Assert.Null(Server.Unstable(70));
        ReferenceCases.Check("Q19", Server.Saturated(70));

        // The fixed-point iteration rises until every attempt times out.
        var load = 70.0;
        for (var i = 0; i < 200; i++)
        {
            load = 70 * load / Server.RequestRate(load);
        }

        Assert.Equal(280, load, 1e-9);
    }

    [Fact]
    public void The_load_recovers_only_from_below_the_unstable_equilibrium()
    {
        var upper = Server.Unstable(65)!.Value;
        Assert.Equal(Server.Stable(65)!.Value, Settle(upper - 0.5), 1e-6);
        Assert.Equal(260, Settle(upper + 0.5), 1e-6);

        static double Settle(double load)
        {
            for (var i = 0; i < 500; i++)
            {
                load = 65 * load / Server.RequestRate(load);
            }

            return load;
        }
    }

    [Fact]
    public void Without_retries_the_load_equals_the_rate_of_new_requests()
    {
        var server = new RetryLoad(Service: 100, Timeout: 0.1, Retries: 0);
        Assert.Equal(65, server.Stable(65)!.Value, 1e-9);
        Assert.Null(server.Unstable(65));
    }
}
