using ScenarioGrid.Models.Chains;
using ScenarioGrid.Models.Chains.Parts;

namespace ScenarioGrid.Models.Tests.Chains;

/// <summary>
/// Tests of the sharded chain. The reference case E17 is in src/ScenarioGrid.Models/References/gas-fees.txt.
/// </summary>
public partial class ShardedChainTests
{
    /// <summary>A chain that is deterministic except for the hash assignment of apps.</summary>
    private static readonly ShardedChain.Parameters Exact = new()
    {
        Gas = new() { DemandDeviation = new(0) },
        HotDeviation = new(0),
        Balancer = new() { ZipfExponent = new(1) },
    };

    [Fact]
    public void One_shard_follows_the_published_path_of_a_chain()
    {
        var chain = new ShardedChain(Exact with
        {
            Balancer = Exact.Balancer with { Shards = new(1) },
            Load = new(1),
        });
        var harness = new Harness(chain).Start().Set(chain.GasMarket.DemandMultiple, 2);
        ReferenceCases.Check("E17", [.. ((int[])[10, 10, 30, 50]).Select(blocks =>
        {
            harness.Step(blocks);
            return chain.GasMarket.BaseFee.Span[0];
        })]);
    }

    [Fact]
    public void One_shard_matches_an_unsharded_chain() =>
        Gen.Select(Gen.Double[0.1, 12], Gen.Double[0, 3], Gen.Int[1, 25]).Sample((demand, volatility, blocks) =>
        {
            var unsharded = new ProofOfStakeChain(new()
            {
                Gas = new() { DemandDeviation = new(0) },
                Participation = new(1),
                AdaptiveBidders = new(1),
            });
            var sharded = new ShardedChain(Exact with
            {
                Balancer = Exact.Balancer with { Shards = new(1) },
                Load = new(1),
            });
            var unshardedRun = new Harness(unsharded).Set(unsharded.GasMarket.MarketVolatility, volatility).Start();
            var shardedRun = new Harness(sharded).Set(sharded.GasMarket.MarketVolatility, volatility).Start();
            unshardedRun.Set(unsharded.GasMarket.DemandMultiple, demand).Step(blocks);
            shardedRun.Set(sharded.GasMarket.DemandMultiple, demand).Step(blocks);

            var baseFee = unsharded.GasMarket.BaseFee.Span[0];
            var tip = unsharded.GasMarket.Tip.Span[0];
            Assert.Equal(baseFee, sharded.GasMarket.BaseFee.Span[0], 1e-12 * baseFee);
            Assert.Equal(tip, sharded.GasMarket.Tip.Span[0], 1e-9 * tip);
            Assert.Equal(unsharded.ChainPorts.Inclusion.Span[0], sharded.ChainPorts.Inclusion.Span[0], 1e-12);
            Assert.Equal(unsharded.ChainPorts.Delay.Span[0], sharded.ChainPorts.Delay.Span[0],
                1e-9 * unsharded.ChainPorts.Delay.Span[0]);
            Assert.Equal(unsharded.GasMarket.Utilisation.Span[0], sharded.GasMarket.Utilisation.Span[0], 1e-12);
            Assert.Equal(1, sharded.ShardBalancer.Imbalance.Span[0]);
        }, iter: 50);

    [Fact]
    public void The_base_fee_of_a_shard_converges_to_the_equilibrium_for_its_load()
    {
        var chain = new ShardedChain(Exact);
        new Harness(chain, paths: 64, seconds: 60).Start().Set(chain.HotAppMultiple, 6).Step(300);
        var hot = 6 * Share(0, 64);
        for (var path = 0; path < 64; path++)
        {
            Assert.Equal(0, chain.ShardBalancer.Placement.Row(5)[path]);
            var load = 0.5 * 8 * (hot + chain.ShardBalancer.ShardShare.Row(0)[path]);
            var baseFee = chain.GasMarket.BaseFee.Span[path];
            Assert.Equal(20 * load * load, baseFee, 1e-3 * baseFee);
            Assert.Equal(1, chain.GasMarket.Utilisation.Span[path], 1e-3);
        }
    }

    [Fact]
    public void A_market_regime_raises_demand_in_the_same_way_as_a_shock()
    {
        var regime = new ShardedChain(Exact);
        var shock = new ShardedChain(Exact);
        new Harness(regime).Start().Set(regime.GasMarket.MarketDemand, 1.7).Step(30);
        new Harness(shock).Start().Set(shock.GasMarket.DemandMultiple, 1.7).Step(30);
        Assert.Equal(shock.GasMarket.BaseFee.Span.ToArray(), regime.GasMarket.BaseFee.Span.ToArray());
        Assert.NotEqual(0.5 * 0.5 * 20, regime.GasMarket.BaseFee.Span[0], 1e-3);
    }

    [Fact]
    public void The_chain_starts_and_stays_in_equilibrium()
    {
        var chain = new ShardedChain(Exact with
        {
            Balancer = Exact.Balancer with { Assignment = Assignment.Dynamic },
        });
        var harness = new Harness(chain, paths: 16).Start();
        double[] fees = [.. chain.ShardFee.AllRows];
        double[] delays = [.. chain.ChainPorts.Delay.Span];
        harness.Step(20);
        Assert.All(fees.Zip(chain.ShardFee.AllRows.ToArray()), f => Assert.Equal(f.First, f.Second, 1e-9 * f.First));
        Assert.Equal(delays, chain.ChainPorts.Delay.Span.ToArray());
    }

    [Fact]
    public void Throughput_never_exceeds_capacity_and_reaches_it_in_a_surge_on_all_shards() =>
        Gen.Select(Gen.Int[1, 12], Gen.Enum<Assignment>(), Gen.Double[-2, 4], Gen.Double[-2, 4])
            .Sample((shards, assignment, demand, hot) =>
            {
                var chain = new ShardedChain(Exact with
                {
                    Balancer = Exact.Balancer with { Shards = new(shards), Assignment = assignment },
                });
                var harness = new Harness(chain, seconds: 36).Start();
                harness.Set(chain.GasMarket.DemandMultiple, Math.Pow(10, demand));
                harness.Set(chain.HotAppMultiple, Math.Pow(10, hot));
                for (var tick = 0; tick < 20; tick++)
                {
                    harness.Step();
                    Assert.InRange(chain.Throughput.Span[0], 0, 1);
                }

                var surge = new ShardedChain(Exact with
                {
                    Balancer = Exact.Balancer with
                    {
                        Divisible = new(1),
                        Assignment = Assignment.Split,
                        Shards = new(shards),
                        Threshold = new(1),
                        Release = new(1),
                    },
                });
                new Harness(surge).Start().Set(surge.GasMarket.DemandMultiple, 1e6).Step();
                Assert.Equal(1, surge.Throughput.Span[0]);
            }, iter: 40);

    [Fact]
    public void More_demand_for_the_hot_app_never_lowers_its_shards_fee() =>
        Gen.Select(Gen.Double[0.1, 30], Gen.Double[1, 4], Gen.Int[1, 40]).Sample((hot, factor, ticks) =>
        {
            var low = Run(hot);
            var high = Run(hot * factor);
            for (var path = 0; path < 8; path++)
            {
                Assert.True(high.GasMarket.BaseFee.Span[path] >= low.GasMarket.BaseFee.Span[path] * (1 - 1e-12));
                Assert.True(high.HottestBaseFee.Span[path] >= low.HottestBaseFee.Span[path] * (1 - 1e-12));
            }

            ShardedChain Run(double multiple)
            {
                var chain = new ShardedChain(Exact);
                new Harness(chain, seconds: 24).Start().Set(chain.HotAppMultiple, multiple).Step(ticks);
                return chain;
            }
        }, iter: 50);

    [Fact]
    public void Long_and_short_ticks_give_the_same_fees()
    {
        var shortTicks = new ShardedChain(Exact);
        var longTicks = new ShardedChain(Exact);
        var shortRun = new Harness(shortTicks, seconds: 12).Start();
        var longRun = new Harness(longTicks, seconds: 1200).Start();
        foreach (var hot in (double[])[1, 3, 20, 4, 1])
        {
            var dropped = 0.0;
            shortRun.Set(shortTicks.HotAppMultiple, hot);
            for (var slot = 0; slot < 100; slot++)
            {
                shortRun.Step();
                dropped += shortTicks.DroppedTransactions.Span[0];
            }

            longRun.Set(longTicks.HotAppMultiple, hot).Step();
            var baseFee = shortTicks.GasMarket.BaseFee.Span[0];
            Assert.Equal(baseFee, longTicks.GasMarket.BaseFee.Span[0], 2e-3 * baseFee);
            Assert.Equal(dropped, longTicks.DroppedTransactions.Span[0], 1e-4 * (1 + dropped));
        }
    }

    [Fact]
    public void A_halt_stops_all_shards_and_makes_transactions_wait()
    {
        var chain = new ShardedChain(Exact);
        var harness = new Harness(chain, seconds: 60).Start().Step(2).Set(chain.ChainPorts.Halted, 1).Step(10);
        Assert.Equal((0.0, 0.0, 0.0), (chain.ChainPorts.IsUp.Span[0], chain.ChainPorts.Blocks.Span[0],
            chain.ChainPorts.Inclusion.Span[0]));
        Assert.Equal((612.0, 960 + 600.0), (chain.ChainPorts.Delay.Span[0], chain.ChainPorts.FinalityDelay.Span[0]));
        Assert.Equal(0, chain.Throughput.Span[0]);

        harness.Set(chain.ChainPorts.Halted, 0).Step();
        Assert.Equal((1.0, 5.0, 960.0),
            (chain.ChainPorts.IsUp.Span[0], chain.ChainPorts.Blocks.Span[0], chain.ChainPorts.FinalityDelay.Span[0]));
        Assert.Equal(1, chain.Throughput.Span[0], 1e-12);
    }

    [Fact]
    public void A_tick_shorter_than_a_slot_makes_a_block_when_the_slot_ends()
    {
        var subSlot = new ShardedChain(Exact);
        var perSlot = new ShardedChain(Exact);
        var subSlotRun = new Harness(subSlot, seconds: 3).Start().Set(subSlot.HotAppMultiple, 9);
        new Harness(perSlot).Start().Set(perSlot.HotAppMultiple, 9).Step(7);
        var blocks = new List<double>();
        for (var tick = 0; tick < 28; tick++)
        {
            subSlotRun.Step();
            blocks.Add(subSlot.ChainPorts.Blocks.Span[0]);
        }

        Assert.Equal(Enumerable.Range(0, 28).Select(t => t % 4 == 3 ? 1.0 : 0.0), blocks);
        Assert.Equal(perSlot.GasMarket.BaseFee.Span[0], subSlot.GasMarket.BaseFee.Span[0]);
    }

    [Fact]
    public void The_minimum_base_fee_must_not_exceed_the_reference_fee()
    {
        Assert.Empty(new ShardedChain.Parameters().Check());
        var cheap = new ShardedChain.Parameters { Gas = new() { ReferenceBaseFee = new(0.5) } };
        Assert.Equal(["minimumBaseFee"], cheap.Check().Select(b => b.Parameter));
    }

    [Fact]
    public void Fees_match_the_pinned_values()
    {
        var chain = new ShardedChain(new() { Balancer = new() { Assignment = Assignment.Dynamic } });
        var harness = new Harness(chain, seconds: 60).Set(chain.GasMarket.MarketVolatility, 2).Start();
        harness.Set(chain.HotAppMultiple, 20).Step(5);
        Assert.Equal(PinnedFees, chain.GasMarket.BaseFee.Span[..4].ToArray());
        Assert.Equal(PinnedDelays, chain.ChainPorts.Delay.Span[..4].ToArray());
    }

    private static readonly double[] PinnedFees =
        [186.74005900427716, 186.74005900427724, 186.74005900427724, 186.74005900427716];
    private static readonly double[] PinnedDelays =
        [900.26187430869436, 911.76599490037677, 910.51797997631752, 891.04989484910902];

    /// <summary>Returns an app's share of the normal traffic under Zipf's law.</summary>
    private static double Share(int app, int apps) => 1.0 / (app + 1) / Enumerable.Range(1, apps).Sum(k => 1.0 / k);
}
