using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Tests.Lending;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

public class KeepersTests
{
    [Fact]
    public void Keepers_act_with_the_probability_given_by_latency_and_block_inclusion()
    {
        const int Paths = 4096;
        var parameters = Unconstrained.With(new { KeeperLatency = 600, Cohorts = 2, MinInitialHealthFactor = 1.001 });
        var rig = new LendingRig(parameters, paths: Paths, seconds: 12);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 0.3);
        rig.Set(rig.Lending.Liquidators.Keepers.Blocks, 2);
        rig.Step(_ => 190);
        rig.Step(_ => 190);

        // Keepers must react within 6 s and be included, in at least one of the tick's two blocks.
        var probability = 1 - Math.Pow(1 - 0.3 * (1 - Math.Exp(-6 / 600.0)), 2);
        var share = rig.TotalLiquidated.Count(x => x > 0) / (double)Paths;
        var tolerance = 4 * Math.Sqrt(probability / Paths);
        Assert.InRange(share, probability - tolerance, probability + tolerance);
    }

    /// <summary>
    /// With a latency of 10 s and a gateway delay of 20 s, a share of 1 - 1/e has reacted after 30 s.
    /// </summary>
    [Theory]
    [InlineData(10, 20, 30, 0.6321205588285577)]
    [InlineData(10, 0, 30, 0.950212931632136)]
    [InlineData(0, 0, 30, 1)]
    [InlineData(10, 20, 0, 0)]
    public void The_reaction_time_is_the_sum_of_keeper_latency_and_gateway_delay(
        double latency, double gateway, double seconds, double share)
    {
        var (keepers, harness) = Create(latency);
        harness.Set(keepers.GatewayDelay, gateway);
        Assert.Equal(share, keepers.ReactionProbability(seconds, 0)[0], 1e-15);
    }

    [Theory]
    [InlineData(0.3, 0, 0)]
    [InlineData(0.3, 1, 0.3)]
    [InlineData(0.3, 2, 0.51)]
    [InlineData(1, 2, 1)]
    [InlineData(1.5, 2, 1)]
    public void A_bid_can_be_included_independently_in_each_block(double inclusion, double blocks, double probability)
    {
        var (keepers, harness) = Create();
        harness.Set(keepers.Inclusion, inclusion);
        Assert.Equal(probability, keepers.InclusionProbability(blocks, 0)[0], 1e-15);
    }

    [Theory]
    [InlineData(1, 12)]
    [InlineData(0, 3)]
    public void Keepers_have_the_time_since_the_previous_block_unless_the_chain_was_down(double isUp, double seconds)
    {
        var keepers = new Keepers(new(), "gateway.delay");
        var harness = keepers.CreateHarness().SetTickLength(3).Set(keepers.ChainIsUp, isUp).Set(keepers.Blocks, 0);
        for (var tick = 0; tick < 3; tick++)
        {
            Assert.Equal(0, keepers.GetAttempts(harness.Tick, 0).Probability[0]);
            keepers.EndTick(harness.Tick, 0);
        }

        harness.Set(keepers.Blocks, 1);

        Assert.Equal(1 - Math.Exp(-seconds / 12), keepers.GetAttempts(harness.Tick, 0).Probability[0], 1e-15);
    }

    [Fact]
    public void Without_a_chain_there_is_a_block_every_12_seconds()
    {
        var (keepers, harness) = Create(latency: 0);

        Assert.Equal(50, keepers.GetAttempts(harness.SetTickLength(600).Tick, 0).MeanRounds[0], 1e-9);
    }

    /// <summary>350,000 gas at 20 gwei costs 0.007 tokens, each worth 2000 dollars.</summary>
    [Fact]
    public void A_liquidation_costs_its_gas()
    {
        var (keepers, harness) = Create();
        harness.Set(keepers.GasCost.GasPrice, 20).Set(keepers.GasCost.NativePrice, 2000);
        Assert.Equal(14, keepers.Cost(0)[0], 1e-12);
    }

    [Theory]
    [InlineData(1, 0, true)]
    [InlineData(0, 0, false)]
    [InlineData(1, 1, false)]
    public void A_protocol_is_closed_while_it_is_paused_or_its_chain_is_down(double up, double halted, bool isOpen)
    {
        var (keepers, harness) = Create();
        harness.Set(keepers.ChainIsUp, up).Set(keepers.Halted, halted);
        Assert.Equal(isOpen, keepers.IsOpen(0).All);
    }

    private static (Keepers Keepers, Harness Harness) Create(double latency = 12)
    {
        var keepers = new Keepers(new() { KeeperLatency = new(latency) }, "gateway.delay");
        return (keepers, keepers.CreateHarness());
    }
}
