using ScenarioGrid.Models.Chains;
using ScenarioGrid.Models.Chains.Parts;
using ScenarioGrid.Models.Parts.Blocks;

namespace ScenarioGrid.Models.Tests.Chains.Parts;

/// <summary>Properties of every chain with a fee market.</summary>
public class GasMarketTests
{
    public static TheoryData<string, Chain> Chains
    {
        get
        {
            var gas = new GasMarketParameters { DemandDeviation = new(0) };
            var unsharded = new ProofOfStakeChain(new() { Gas = gas, Participation = new(1) });
            var shards = new ShardedChain(new() { Gas = gas, HotDeviation = new(0) });
            return new()
            {
                { "one chain", new Chain(unsharded, unsharded.ChainPorts, unsharded.GasMarket) },
                { "shards", new Chain(shards, shards.ChainPorts, shards.GasMarket) },
            };
        }
    }

    [Theory]
    [MemberData(nameof(Chains))]
    public void Volatility_raises_the_gas_price_up_to_a_limit(string name, Chain chain)
    {
        double Price(double volatility)
        {
            Run(chain, seconds: 12).Set(chain.Market.MarketVolatility, volatility).Step(2000);
            return chain.Host.GasPrice.Span[0];
        }

        var calm = Price(0.93);
        var elevated = Price(3);
        var turbulent = Price(50);
        Assert.True(calm < elevated && elevated < turbulent, name);
        Assert.Equal(turbulent, Price(100));
    }

    /// <summary>
    /// A shock and the accompanying volatility describe the same surge, so only the larger applies. A demand reduction
    /// applies at any volatility.
    /// </summary>
    [Theory]
    [MemberData(nameof(Chains))]
    public void A_demand_surge_is_counted_only_once(string name, Chain chain)
    {
        double Price(double volatility, double multiple)
        {
            Run(chain, seconds: 12).Set(chain.Market.MarketVolatility, volatility)
                .Set(chain.Market.DemandMultiple, multiple).Step(2000);
            return chain.Host.GasPrice.Span[0];
        }

        Assert.Equal(Price(volatility: 0.93, multiple: 2.45), Price(volatility: 4.97, multiple: 2.45));
        Assert.Equal(Price(volatility: 4.97, multiple: 1), Price(volatility: 4.97, multiple: 2));
        Assert.True(Price(volatility: 4.97, multiple: 0.5) < Price(volatility: 4.97, multiple: 1), name);
    }

    /// <summary>Liquidations demand ten gas targets in the five slots of one minute.</summary>
    [Theory]
    [MemberData(nameof(Chains))]
    public void Protocol_gas_raises_the_base_fee_temporarily(string name, Chain chain)
    {
        var harness = Run(chain, seconds: 60).Step(100);
        var fee = chain.Market.BaseFee.Span[0];
        var used = chain.Market.Utilisation.Span[0];
        harness.Set(chain.Host.ProtocolGas, 10 * 15e6 * (chain.Component is ProofOfStakeChain ? 2 : 1)).Step();
        Assert.True(chain.Market.BaseFee.Span[0] > 1.2 * fee,
            $"{name}: from {fee} to {chain.Market.BaseFee.Span[0]} gwei");
        Assert.True(chain.Market.Utilisation.Span[0] > 1.5 * used, name);

        harness.Set(chain.Host.ProtocolGas, 0).Step(500);
        Assert.Equal(fee, chain.Market.BaseFee.Span[0], 1e-3 * fee);
    }

    /// <summary>
    /// Four ticks of three seconds make one slot. Gas sent in any of them counts towards that slot's block.
    /// </summary>
    [Theory]
    [MemberData(nameof(Chains))]
    public void Protocol_gas_waits_for_the_end_of_the_slot(string name, Chain chain)
    {
        double Fee(int sendingTick)
        {
            var harness = Run(chain, seconds: 3);
            harness.Step(4, tick => harness.Set(chain.Host.ProtocolGas, tick == sendingTick ? 15e6 : 0));
            return chain.Market.BaseFee.Span[0];
        }

        Assert.True(Fee(0) > Fee(-1), name);
        Assert.Equal(Fee(3), Fee(0));
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(0.93, 1)]
    [InlineData(1.86, 1.3)]
    [InlineData(100, 3.9)]
    public void Demand_rises_with_volatility_above_calm_up_to_its_limit(double volatility, double expected) =>
        Assert.Equal(expected, Surge(volatility), 1e-15);

    /// <summary>The lognormal quantile: N^-1(0.8) is 0.8416212335729143.</summary>
    [Fact]
    public void The_lowest_included_tip_is_the_quantile_of_the_excluded_bids()
    {
        Assert.Equal(
            2 * Math.Exp(0.8416212335729143), LowestTip(used: 2, demanded: 10, deviation: 1, floor: 0.1), 1e-14);
        Assert.Equal(2, LowestTip(used: 1, demanded: 2, deviation: 1, floor: 0.1), 1e-15);
        Assert.Equal(0.1, LowestTip(used: 1, 1 + 1e-12, deviation: 1, floor: 0.1));
    }

    [Fact]
    public void The_lowest_included_tip_rises_with_demand_and_never_falls_below_the_floor() =>
        Gen.Select(Gen.Double[1.001, 50], Gen.Double[1, 5], Gen.Double[0.01, 3]).Sample((demanded, factor, deviation) =>
        {
            var low = LowestTip(used: 1, demanded, deviation, floor: 0.5);
            var high = LowestTip(used: 1, demanded * factor, deviation, floor: 0.5);
            Assert.True(high >= low && low >= 0.5);
        });

    internal static Harness Run(Chain chain, double seconds) =>
        new Harness(chain.Component, seconds: seconds)
            .Set(chain.Market.DemandMultiple, 1).Set(chain.Market.MarketDemand, 1)
            .Set(chain.Market.MarketPrice, 2000).Set(chain.Market.MarketVolatility, 0.93)
            .Set(chain.Host.Halted, 0).Start();

    private static double Surge(double volatility)
    {
        var market = new GasMarket(new());
        market.CreateHarness().Set(market.MarketVolatility, volatility);
        return market.SurgeMultiplier(0)[0];
    }

    /// <summary>Returns the lowest included tip at the reference fee, where the median tip is 2 gwei.</summary>
    private static double LowestTip(double used, double demanded, double deviation, double floor)
    {
        var market = new GasMarket(new() { BidDeviation = new(deviation), TipFloor = new(floor) });
        market.CreateHarness().Set(market.BaseFee, 20);
        market.SetTip(0, !default(Mask), used, demanded);
        return market.Tip.Span[0];
    }

    public sealed record Chain(Component Component, ChainPorts Host, GasMarket Market);
}
