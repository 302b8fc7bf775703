using ScenarioGrid.Models.Tests.Chains.Parts;

namespace ScenarioGrid.Models.Tests.Parts.Blocks;

/// <summary>Properties of the ports that every chain provides.</summary>
public class ChainPortsTests
{
    [Theory]
    [MemberData(nameof(GasMarketTests.Chains), MemberType = typeof(GasMarketTests))]
    public void During_a_halt_nothing_is_included_and_the_delay_grows(string name, GasMarketTests.Chain chain)
    {
        var harness = GasMarketTests.Run(chain, 60).Step(10);
        var delay = chain.Host.Delay.Span[0];
        var price = chain.Host.GasPrice.Span[0];
        harness.Set(chain.Host.Halted, 1).Step(30);

        Assert.True(chain.Host.IsUp.Span[0] == 0, name);
        Assert.Equal((0.0, 0.0, price),
            (chain.Host.Inclusion.Span[0], chain.Host.Blocks.Span[0], chain.Host.GasPrice.Span[0]));
        Assert.Equal((1800.0, 1812.0, 1812.0),
            (chain.Host.HaltTime.Span[0], chain.Host.Delay.Span[0], chain.Host.DelayMax.Span[0]));

        harness.Step(1440);
        Assert.Equal(86_400 + 1812, chain.Host.Delay.Span[0]);

        harness.Set(chain.Host.Halted, 0).Step(600);
        Assert.Equal((1.0, 5.0, 0.0), (chain.Host.IsUp.Span[0], chain.Host.Blocks.Span[0],
            chain.Host.HaltTime.Span[0]));
        Assert.Equal(delay, chain.Host.Delay.Span[0], 1e-6);
    }

    /// <summary>With 12 s slots, a tick of 7 s contains at most one slot end.</summary>
    [Theory]
    [MemberData(nameof(GasMarketTests.Chains), MemberType = typeof(GasMarketTests))]
    public void Blocks_come_at_the_ends_of_slots(string name, GasMarketTests.Chain chain)
    {
        var harness = GasMarketTests.Run(chain, 7);
        for (var tick = 1; tick <= 40; tick++)
        {
            harness.Step();
            var slots = Math.Floor(7.0 * tick / 12) - Math.Floor(7.0 * (tick - 1) / 12);
            Assert.True(slots == chain.Host.Blocks.Span[0],
                $"{name}: {chain.Host.Blocks.Span[0]} blocks in tick {tick}");
        }
    }
}
