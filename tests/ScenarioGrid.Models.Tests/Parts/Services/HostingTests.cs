using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Services;

namespace ScenarioGrid.Models.Tests.Parts.Services;

public class HostingTests
{
    // State of the first and second host: -1 not set, 0 down, 1 reporting true data, 2 reporting false data.
    [Trait("Length", "Long")]
    [Theory]
    [InlineData(1, -1, true, false)]
    [InlineData(0, -1, false, false)]
    [InlineData(2, -1, true, true)]
    [InlineData(2, 1, false, false)]
    [InlineData(1, 2, false, false)]
    [InlineData(2, 2, true, true)]
    [InlineData(2, 0, true, true)]
    [InlineData(0, 1, true, false)]
    [InlineData(0, 0, false, false)]
    public void Two_hosts_must_agree_and_a_single_host_is_trusted(int first, int second, bool agrees, bool isDeceived)
    {
        var hosting = new Hosting();
        var harness = hosting.CreateHarness();
        harness.Set(hosting.First.IsUp, first > 0 ? 1 : 0).Set(hosting.First.IsReportingFalseData, first == 2 ? 1 : 0)
            .Set(hosting.First.PriceError, 1);
        if (second >= 0)
        {
            harness.Set(hosting.Second.IsUp, second > 0 ? 1 : 0)
                .Set(hosting.Second.IsReportingFalseData, second == 2 ? 1 : 0);
        }

        Assert.Equal((agrees, isDeceived), (hosting.Agrees(0).All, hosting.IsDeceived(0).All));
        Assert.Equal(isDeceived ? 100 * Math.E : 100, hosting.GetReportedPrice(0, 100)[0], tolerance: 1e-9);
    }

    [Fact]
    public void Two_verifiers_that_read_the_same_host_are_deceived_as_often_as_one()
    {
        var hosting = new Hosting();
        var harness = hosting.CreateHarness();
        harness.Set(hosting.First.Takeovers, 0.1).Set(hosting.First.FalseDataShare, 1e-4).Set(hosting.First.Price, 7);
        Assert.Equal((0.1, 7), (hosting.DeceptionRate(0)[0], hosting.Pay(0)[0]));

        harness.Set(hosting.Second.Takeovers, 0.1).Set(hosting.Second.FalseDataShare, 1e-4)
            .Set(hosting.Second.Price, 7).Set(hosting.Second.HostId, 0.5);
        Assert.Equal(2e-5 * (1 - 1e-4), hosting.DeceptionRate(0)[0], 1e-15);
        Assert.Equal(14, hosting.Pay(0)[0]);
        harness.Set(hosting.Second.HostId, 0);
        Assert.Equal((0.1, 7), (hosting.DeceptionRate(0)[0], hosting.Pay(0)[0]));
    }

    /// <summary>In a stationary Markov chain, deceptions begin as often as they end.</summary>
    [Theory]
    [InlineData(1, 0.02)]
    [InlineData(0, 0.02)]
    [InlineData(300, 500)]
    public void Two_hosts_are_deceived_at_the_rate_of_their_Markov_chain(double outageRate, double takeoverRate)
    {
        var p = new SharedHost.Parameters { OutageRate = new(outageRate), TakeoverRate = new(takeoverRate) };
        var repairRate = Tick.SecondsPerYear / p.OutageTime;
        var detectionRate = Tick.SecondsPerYear / p.DetectionTime;
        var healthy = 1 / (1 + outageRate / repairRate + takeoverRate / detectionRate);
        var down = healthy * outageRate / repairRate;
        var compromised = healthy * takeoverRate / detectionRate;
        var exact = 2 * compromised * (compromised * detectionRate + down * (detectionRate + repairRate));
        Assert.Equal(exact, new TwoHosts(p).Hosting.DeceptionRate(0)[0], 1e-12 * exact);
    }

    [Fact]
    public void A_halt_of_one_host_raises_the_rate_to_that_of_the_other()
    {
        var hosts = new TwoHosts(new());
        hosts.SecondHarness.Set(hosts.Second.Halted, 1).Step();

        // The halt also deceives the system if the other host is compromised when it begins.
        var atStart = 0.02 * 7200 / TwoHosts.Seconds;
        Assert.Equal(0.02 + atStart, hosts.Hosting.DeceptionRate(0)[0], 2e-4);
        hosts.SecondHarness.Step();
        Assert.Equal(0.02, hosts.Hosting.DeceptionRate(0)[0], 1e-4);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_deception_during_an_outage_is_outside_the_rate_only_if_a_shock_took_the_host(int isAttacked)
    {
        var hosting = new Hosting();
        hosting.CreateHarness().Set(hosting.Second.HostId, 0.5).Set(hosting.Second.IsUp, 0)
            .Set(hosting.First.IsReportingFalseData, 1).Set(hosting.First.IsAttacked, isAttacked);
        Assert.Equal((true, isAttacked == 1), (hosting.IsDeceived(0).All, hosting.IsOutsideRate(0).All));
    }

    private sealed class TwoHosts
    {
        public const double Seconds = 3600;

        public TwoHosts(SharedHost.Parameters p)
        {
            var first = new SharedHost(p);
            Second = new SharedHost(p);
            new Harness(first, seconds: Seconds, seed: 1).Start();
            SecondHarness = new Harness(Second, seconds: Seconds, seed: 2).Start();
            Hosting.CreateHarness().Connect("host", first).Connect("secondHost", Second);
        }

        public Hosting Hosting { get; } = new();

        public SharedHost Second { get; }

        public Harness SecondHarness { get; }
    }
}
