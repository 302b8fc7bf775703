using ScenarioGrid.Models.Staking;

namespace ScenarioGrid.Models.Tests.Staking.Parts;

public class ExpectedTheftTests
{
    /// <summary>No stake deters the attackers, so the services are attacked at the full rate.</summary>
    [Theory]
    [InlineData(0.1)]
    [InlineData(1000)]
    public void A_value_can_be_stolen_only_once(double rate)
    {
        var network = new RestakingNetwork(new()
        {
            RestakedShare = new(0), AttackRate = new(rate), OperatorFaults = new(0),
        });
        var harness = new Harness(network, seconds: Tick.SecondsPerYear / 12).Set(network.Staked, 4e7)
            .Set(network.Price, 1000).Start();
        var lost = 0.0;
        for (var month = 0; month < 12; month++)
        {
            harness.Step();
            lost += network.ExpectedTheft.ExpectedLoss.Span[0];
        }

        Assert.Equal(1e9 * (1 - Math.Exp(-rate)), lost, 1);
    }
}
