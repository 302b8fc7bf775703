using ScenarioGrid.Models.Parts.Services;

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

        harness.Set(hosting.Second.Takeovers, 0.1)
            .Set(hosting.Second.FalseDataShare, 1e-4)
            .Set(hosting.Second.Price, 7);
        Assert.Equal((2e-5, 14), (hosting.DeceptionRate(0)[0], hosting.Pay(0)[0]));
        harness.Set(hosting.Second.HostId, 0);
        Assert.Equal((0.1, 7), (hosting.DeceptionRate(0)[0], hosting.Pay(0)[0]));
    }
}
