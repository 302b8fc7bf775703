using ScenarioGrid.Models.Chains;

namespace ScenarioGrid.Models.Tests.Chains;

public class ProofOfWorkChainTests
{
    private const double Hour = 3600;

    private static readonly ProofOfWorkChain.Parameters Calm = new()
    {
        DemandDeviation = new(0), NetworkDelay = new(0), RentableHash = new(0),
    };

    /// <summary>
    /// The expected values are the numbers of confirmations after which the exact reorg probability is below the risk.
    /// </summary>
    [Theory]
    [InlineData(0.1, 1e-3, 6)]
    [InlineData(0.3, 1e-3, 32)]
    [InlineData(0.45, 1e-3, 539)]
    [InlineData(0.2, 1e-4, 18)]
    public void Finality_is_the_time_until_a_reorg_is_unlikely(double share, double risk, int blocks)
    {
        var (chain, _) = Run(Calm with { RentableHash = new(share / (1 - share)), MaxReorgProbability = new(risk) });
        Assert.Equal(share, Value(chain.Reorgs.AttackerBlockShare), 1e-12);
        Assert.Equal(blocks * 600, Value(chain.ChainPorts.FinalityDelay), 1e-6);
    }

    /// <summary>The chain reports a million blocks of 600 s if no number of confirmations is enough.</summary>
    [Fact]
    public void Nothing_is_final_against_a_majority() => Assert.Equal(
        6e8, Value(Run(Calm with { RentableHash = new(1.1) }).Chain.ChainPorts.FinalityDelay));

    /// <summary>
    /// If the network delay equals the block time, an attacker with a share of 0.38 is as strong as the honest miners.
    /// </summary>
    [Fact]
    public void Network_delay_strengthens_an_attacker()
    {
        const double Tolerated = 0.381966011250;
        var (chain, _) = Run(Calm with
        {
            RentableHash = new(Tolerated / (1 - Tolerated)), NetworkDelay = new(600),
        });
        Assert.Equal(0.5, Value(chain.Reorgs.AttackerBlockShare), 1e-11);
    }

    [Fact]
    public void A_price_crash_reduces_hash_power_slows_the_chain_and_strengthens_the_attacker()
    {
        var (chain, harness) = Run(Calm with { RentableHash = new(0.2), HashElasticity = new(1) });
        var reward = Value(chain.Reorgs.BlockReward);
        var share = Value(chain.Reorgs.AttackerBlockShare);
        harness.Set(chain.MarketPrice, 30_000).Step(24 * 10);
        Assert.InRange(Value(chain.HashPower), 0.5, 0.8);
        Assert.Equal(600 * Value(chain.Difficulty) / Value(chain.HashPower), Value(chain.ChainPorts.BlockInterval),
            1e-6);
        Assert.True(Value(chain.ChainPorts.BlockInterval) > 700);
        Assert.True(Value(chain.Reorgs.AttackerBlockShare) > 1.2 * share);
        Assert.True(Value(chain.Reorgs.BlockReward) < 0.6 * reward);

        // The difficulty adjusts every 2016 blocks, so the block time eventually returns to ten minutes.
        harness.Step(24 * 365);
        Assert.Equal(0.5, Value(chain.HashPower), 0.01);
        Assert.Equal(600, Value(chain.ChainPorts.BlockInterval), 5);
    }

    [Fact]
    public void A_reorg_shock_applies_only_once()
    {
        var (chain, harness) = Run(Calm);
        harness.Set(chain.ChainPorts.Reorg, 24).Step();
        Assert.Equal(24, Value(chain.ChainPorts.ReorgDepth));
        harness.Step();
        Assert.Equal(0, Value(chain.ChainPorts.ReorgDepth));
        harness.Set(chain.ChainPorts.Reorg, 31).Step();
        Assert.Equal(7, Value(chain.ChainPorts.ReorgDepth));
    }

    [Fact]
    public void A_demand_surge_raises_the_fee_according_to_the_elasticity()
    {
        var (chain, harness) = Run(Calm);
        var usual = Value(chain.ChainPorts.GasPrice);
        harness.Set(chain.DemandMultiple, 3).Step();
        Assert.Equal(9 * usual, Value(chain.ChainPorts.GasPrice), 0.01 * usual);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (ProofOfWorkChain Chain, Harness Harness) Run(ProofOfWorkChain.Parameters p)
    {
        var chain = new ProofOfWorkChain(p);
        return (chain, new Harness(chain, seconds: Hour).Set(chain.MarketPrice, 60_000).Start().Step());
    }
}
