using ScenarioGrid.Models.Chains;

namespace ScenarioGrid.Models.Tests.Chains;

/// <content>Halts and finality.</content>
public partial class ProofOfStakeChainTests
{
    [Fact]
    public void A_halt_stops_blocks_and_finality_and_both_resume_afterwards()
    {
        var chain = new ProofOfStakeChain(Exact);
        var harness = new Harness(chain, seconds: 60).Start().Step(5).Set(chain.ChainPorts.Halted, 1);
        var downtime = 0.0;
        for (var minute = 0; minute < 60; minute++)
        {
            harness.Step();
            downtime += chain.Downtime.Span[0];
        }

        Assert.Equal(3600, downtime);
        Assert.Equal((0.0, 0.0, 0.0), (chain.ChainPorts.IsUp.Span[0], chain.ChainPorts.Blocks.Span[0],
            chain.ChainPorts.Inclusion.Span[0]));
        Assert.Equal(20, chain.GasMarket.BaseFee.Span[0], 1e-9);
        Assert.Equal(3612, chain.ChainPorts.Delay.Span[0]);
        Assert.Equal(2.5 * Epoch + 3600, chain.ChainPorts.FinalityDelay.Span[0]);

        // The mempool backlog fills the first blocks. Finality needs two good epochs (13 minutes).
        harness.Set(chain.ChainPorts.Halted, 0).Step();
        Assert.Equal((1.0, 5.0, 2.0), (chain.ChainPorts.IsUp.Span[0], chain.ChainPorts.Blocks.Span[0],
            chain.GasMarket.Utilisation.Span[0]));
        Assert.True(chain.ChainPorts.GasPrice.Span[0] > 30);
        harness.Step(11);
        Assert.Equal(2.5 * Epoch + 3600 + 720, chain.ChainPorts.FinalityDelay.Span[0]);
        harness.Step();
        Assert.Equal(2.5 * Epoch, chain.ChainPorts.FinalityDelay.Span[0]);
        Assert.Equal(0, chain.ChainPorts.HaltTime.Span[0]);
    }

    /// <summary>2.5 epochs of 32 slots of 12 s are 960 s. Finality needs two thirds of the votes.</summary>
    [Theory]
    [InlineData(0.67, 1, 0, true)]
    [InlineData(0.66, 1, 0, false)]
    [InlineData(1, 0.66, 0, false)]
    [InlineData(1, 1, 0.33, true)]
    [InlineData(1, 1, 0.34, false)]
    public void Finality_takes_960_seconds_while_two_thirds_vote_and_stalls_below(
        double participation, double stake, double attacker, bool isFinal)
    {
        var p = Exact with
        {
            Participation = new(participation), AttackerShare = new(attacker), AdaptiveBidders = new(1),
        };
        var chain = new ProofOfStakeChain(p);
        new Harness(chain, seconds: 60).Set(chain.StakeParticipation, stake).Start().Step(60);

        Assert.Equal(isFinal ? 960 : 960 + 3600, chain.ChainPorts.FinalityDelay.Span[0]);
        Assert.Equal(1, chain.ChainPorts.IsUp.Span[0]);
        Assert.Equal(1 - attacker, chain.ChainPorts.Inclusion.Span[0], 1e-12);
    }
}
