using ScenarioGrid.Models.Staking;

namespace ScenarioGrid.Models.Tests.Staking;

/// <summary>A tenth of 40M tokens at 1000 USD is restaked, which is 4bn USD across ten operators.</summary>
public class RestakingNetworkTests
{
    /// <summary>
    /// With five services of 0.2bn USD, two operators of 0.4bn USD each can attack two neighbouring services with the
    /// same stake. A single service of 1bn USD is worth more than the operators lose.
    /// </summary>
    [Theory]
    [InlineData(5, 0.8 / 0.4 - 1)]
    [InlineData(1, 0.8 / 1 - 1)]
    public void A_coalition_can_attack_several_services_that_share_operators(int services, double buffer) =>
        Assert.Equal(buffer, Value(Run(new() { Services = new(services) }).Network.Buffer), 1e-12);

    [Fact]
    public void A_falling_token_price_reduces_the_buffer()
    {
        var (network, harness) = Run(new());
        var buffer = Value(network.Buffer);
        var loss = Value(network.ExpectedTheft.ExpectedLoss);
        harness.Set(network.Price, 400).Step();
        Assert.Equal(0.4 * (1 + buffer) - 1, Value(network.Buffer), 1e-12);
        Assert.True(Value(network.ExpectedTheft.ExpectedLoss) > 10 * loss);
    }

    [Fact]
    public void A_fault_burns_the_chains_stake_and_can_trigger_a_cascade()
    {
        var faulty = new RestakingNetwork.Parameters { OperatorFaults = new(1000) };
        var (network, harness) = Run(faulty);
        harness.Set(network.Price, 10_000).Step();
        Assert.Equal((0.01, 0), (Math.Round(Value(network.Burned), 12), Value(network.Stolen)));

        (network, harness) = Run(faulty);
        harness.Set(network.Price, 100).Step().Step();
        Assert.True(Value(network.Stolen) > 0.9e9);
        Assert.True(Value(network.Value) < 0.1e9);
    }

    [Fact]
    public void Services_without_stake_are_attacked_at_the_full_rate()
    {
        double Loss(double share) =>
            Value(Run(new() { RestakedShare = new(share) }).Network.ExpectedTheft.ExpectedLoss);

        Assert.Equal(1e9 * (1 - Math.Exp(-0.1 / 365)), Loss(0), 1);
        Assert.Equal(Loss(0), Loss(1e-6), 1);
        Assert.True(Loss(0) > 10 * Loss(0.1));
    }

    /// <summary>4bn USD are restaked, and each operator is slashed 0.005 times a year.</summary>
    [Fact]
    public void Stake_that_operators_lose_counts_as_a_loss()
    {
        var (network, _) = Run(new() { Payment = new(0) });
        var faults = Value(network.NetLoss) - Value(network.ExpectedTheft.ExpectedLoss);
        Assert.Equal(4e9 * 0.005 / 365, faults, 1e-3);
    }

    [Fact]
    public void More_operators_per_service_than_exist_are_rejected()
    {
        var errors = new RestakingNetwork.Parameters { Operators = new(3) }.Check();
        Assert.Equal(["operatorsPerService"], errors.Select(error => error.Parameter));
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (RestakingNetwork Network, Harness Harness) Run(RestakingNetwork.Parameters p)
    {
        var network = new RestakingNetwork(p);
        return (network, new Harness(network, seconds: 86_400).Set(network.Staked, 40e6).Set(network.Price, 1000)
            .Start().Step());
    }
}
