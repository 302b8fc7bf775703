using ScenarioGrid.Models.Chains;
using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class HotAppTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("hot-app");

    [Fact]
    public void Demand_rises_during_the_ramp_and_returns_to_normal_after_the_duration()
    {
        var shock = new HotApp(new() { Multiple = new(16), Ramp = new(100), For = new(1000) });

        Assert.Equal(1, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(4, shock.ValueAt(seconds: 50, severity: 1), 1e-14);
        Assert.Equal(16, shock.ValueAt(seconds: 999, severity: 1), 1e-13);
        Assert.Equal(4, shock.ValueAt(seconds: 999, severity: 0.5), 1e-14);
        Assert.Equal(1, shock.ValueAt(seconds: 1000, severity: 1));
    }

    /// <summary>
    /// The sale of Otherside NFTs on 30 April 2022 drew 4 to 7 times the normal demand of Ethereum, which is modelled
    /// as one shard.
    /// </summary>
    [Fact]
    public void The_default_reproduces_the_demand_of_the_Otherside_sale()
    {
        var shock = new HotApp(new());
        var chain = new ShardedChain(new()
        {
            Balancer = new() { Shards = new(1) },
            Load = new(1),
            Gas = new() { DemandDeviation = new(0) },
            HotDeviation = new(0),
        });
        var harness = new Harness(chain, seconds: 60).Start();
        harness.Step(170, tick => harness.Set(chain.HotAppMultiple, shock.ValueAt(seconds: tick * 60, severity: 1)));

        // At an elasticity of 1/2, demand is the square root of the base fee relative to its normal 20 gwei.
        Assert.InRange(Math.Sqrt(chain.GasMarket.BaseFee.Span[0] / 20), 4, 7);
    }
}
