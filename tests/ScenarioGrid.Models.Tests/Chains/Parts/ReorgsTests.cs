using ScenarioGrid.Models.Chains;

namespace ScenarioGrid.Models.Tests.Chains.Parts;

public class ReorgsTests
{
    [Fact]
    public void Accidental_reorgs_have_the_configured_rate_and_mean_depth()
    {
        const int Paths = 4096;
        const int Ticks = 100;
        var chain = new ProofOfWorkChain(new()
        {
            Reorgs = new() { AccidentRate = new(100), AccidentDepth = new(24) },
        });
        var harness = new Harness(chain, Paths, seconds: 3600).Set(chain.MarketPrice, 60_000).Start();
        var depths = new List<double>();
        for (var tick = 0; tick < Ticks; tick++)
        {
            harness.Step();
            depths.AddRange(chain.ChainPorts.ReorgDepth.Span.ToArray().Where(d => d > 0));
        }

        var expected = Paths * Ticks * (1 - Math.Exp(-100.0 / 8760));
        Assert.Equal(expected, depths.Count, 4 * Math.Sqrt(expected));
        Assert.Equal(24, depths.Average(), 4 * 24 / Math.Sqrt(expected));
    }

    /// <summary>
    /// The last 2.5 epochs of 32 slots are not final, nor are the blocks produced during a finality stall.
    /// </summary>
    [Fact]
    public void Final_blocks_of_a_proof_of_stake_chain_are_never_reorganised()
    {
        var chain = new ProofOfStakeChain(new());
        var harness = new Harness(chain, seconds: 3600).Start().Step();
        harness.Set(chain.ChainPorts.Reorg, 1000).Step();
        Assert.Equal(80, chain.ChainPorts.ReorgDepth.Span[0], 1e-9);

        harness.Set(chain.StakeParticipation, 0.6).Step(2).Set(chain.ChainPorts.Reorg, 2000).Step();
        Assert.Equal(80 + 2 * 300, chain.ChainPorts.ReorgDepth.Span[0], 1e-9);
    }

    /// <summary>
    /// D'Amato and Schwarz-Schilling: from an attacker share of 0.2, a proposer boost of 0.4 and two slots of votes
    /// outweigh one slot of honest votes.
    /// </summary>
    [Theory]
    [InlineData(0, 0.4)]
    [InlineData(0.2, 1)]
    [InlineData(0.3, 1.75)]
    public void The_certain_reorg_depth_follows_the_attackers_share_of_votes(double share, double blocks)
    {
        var chain = new ProofOfStakeChain(new() { AttackerShare = new(share) });
        new Harness(chain).Start();
        Assert.Equal(blocks, chain.Reorgs.CertainReorgDepth.Span[0], 1e-12);
    }
}
