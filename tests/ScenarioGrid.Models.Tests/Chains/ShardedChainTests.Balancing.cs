using ScenarioGrid.Models.Chains;
using ScenarioGrid.Models.Chains.Parts;

namespace ScenarioGrid.Models.Tests.Chains;

/// <content>Moving and splitting apps, and messages between shards.</content>
public partial class ShardedChainTests
{
    [Fact]
    public void One_account_cannot_be_split_and_its_shard_stays_saturated()
    {
        var p = Exact with
        {
            Balancer = Exact.Balancer with { Assignment = Assignment.Split, MigrationDelay = new(0) },
        };
        var indivisible = Run(0);
        var partlySplit = Run(0.6);
        var fullySplit = Run(1);
        var hotTraffic = 30 * Share(0, 64);
        var totalTraffic = 1 - Share(0, 64) + hotTraffic;
        for (var path = 0; path < 8; path++)
        {
            // The account alone has a load of 0.5 * 8 * hot, even if all other traffic is moved away.
            Assert.True(indivisible.ShardBalancer.Imbalance.Span[path] >= 8 * hotTraffic / totalTraffic);
            Assert.True(indivisible.GasMarket.BaseFee.Span[path] >= 0.99 * 20 * Math.Pow(4 * hotTraffic, 2));
            var hotShardTraffic = 0.4 * hotTraffic + 0.6 * hotTraffic / 8;
            Assert.True(partlySplit.ShardBalancer.Imbalance.Span[path] >= 8 * hotShardTraffic / totalTraffic - 1e-12);
            Assert.True(partlySplit.GasMarket.BaseFee.Span[path] < indivisible.GasMarket.BaseFee.Span[path]);
            Assert.True(fullySplit.GasMarket.BaseFee.Span[path] < partlySplit.GasMarket.BaseFee.Span[path]);
            Assert.InRange(fullySplit.ShardBalancer.Imbalance.Span[path], 1, 1.5);
        }

        ShardedChain Run(double divisible)
        {
            var chain = new ShardedChain(p with { Balancer = p.Balancer with { Divisible = new(divisible) } });
            new Harness(chain, seconds: 60).Start().Set(chain.HotAppMultiple, 30).Step(400);
            return chain;
        }
    }

    [Fact]
    public void The_balancer_separates_the_home_app_from_the_hot_app_with_a_delay_and_a_cost()
    {
        var chain = new ShardedChain(new()
        {
            Gas = new() { DemandDeviation = new(0) },
            HotDeviation = new(0),
            Balancer = new()
            {
                Assignment = Assignment.Dynamic,
                Shards = new(4),
                MigrationDelay = new(600),
                CostPerApp = new(1000),
            },
        });
        var harness = new Harness(chain, paths: 64, seconds: 60).Start().Step(60);
        Assert.Equal(0, chain.ShardBalancer.Migrations.Span[0]);
        var home = chain.ShardBalancer.Placement.Row(5).ToArray();
        Assert.All(home, shard => Assert.Equal(0, shard));

        harness.Set(chain.HotAppMultiple, 30).Step();
        Assert.All(chain.ShardBalancer.Migrations.Span.ToArray(), m => Assert.Equal(1, m));
        for (var path = 0; path < 64; path++)
        {
            var app = (int)chain.ShardBalancer.MovingApp.Span[path];
            var share = Math.Pow(app + 1, -0.8) / Enumerable.Range(1, 64).Sum(k => Math.Pow(k, -0.8));
            Assert.Equal(1000 * 64 * share, chain.ShardBalancer.MigrationCost.Span[path], 1e-6);
        }

        double[] before = [.. chain.ShardBalancer.Placement.AllRows];
        harness.Step(8);
        Assert.Equal(before, chain.ShardBalancer.Placement.AllRows.ToArray());
        harness.Step();
        Assert.NotEqual(before, chain.ShardBalancer.Placement.AllRows.ToArray());

        // The hot app outweighs all other apps together, so it ends up alone on its shard. Its load in gas targets is
        // 0.5 (load) * 4 (shards) * 30 (multiple) * its normal share of the traffic.
        harness.Step(600);
        Assert.All(chain.ShardBalancer.Placement.Row(5).ToArray().Zip(chain.ShardBalancer.Placement.Row(0).ToArray()),
            shards => Assert.NotEqual(shards.First, shards.Second));
        var load = 60 / Enumerable.Range(1, 64).Sum(k => Math.Pow(k, -0.8));
        Assert.All(chain.HottestBaseFee.Span.ToArray(), fee => Assert.Equal(20 * load * load, fee, 0.01 * fee));
        Assert.All(chain.GasMarket.BaseFee.Span.ToArray(), fee => Assert.True(fee < 20));
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(4, 0.375)]
    [InlineData(64, 0.4921875)]
    public void The_cross_shard_share_is_the_probability_that_the_called_app_is_elsewhere(int shards, double share)
    {
        var chain = new ShardedChain(Exact with
        {
            Balancer = Exact.Balancer with { Shards = new(shards) },
            CrossAppShare = new(0.5),
            Rounds = new(3),
            Failure = new(0.01),
        });
        new Harness(chain).Start().Step();

        // Without congestion each inclusion takes one slot. 1 % of the messages fail and are retried.
        Assert.Equal(share, chain.CrossShardShare.Span[0], 1e-15);
        Assert.Equal(12 * 4, chain.CrossShardDelay.Span[0], 1e-12);
        Assert.Equal(12 * (1 + share * 4) / (1 - 0.01 * share), chain.ChainPorts.Delay.Span[0], 1e-9);
        Assert.Equal(12 / chain.ChainPorts.Delay.Span[0], chain.ChainPorts.Inclusion.Span[0], 1e-12);

        // 100 transactions fill the target of a block of 30 M gas.
        var transactions = chain.Throughput.Span[0] * 2 * shards * 100;
        Assert.Equal(transactions * share * 0.01, chain.FailedMessages.Span[0], 1e-9);
    }

    [Fact]
    public void Splitting_an_app_makes_its_transactions_cross_shards()
    {
        var p = Exact with
        {
            Balancer = Exact.Balancer with
            {
                Assignment = Assignment.Split,
                Divisible = new(1),
                Threshold = new(1),
                Release = new(1),
            },
        };
        var chain = new ShardedChain(p);
        new Harness(chain).Start().Step();
        Assert.All(chain.ShardBalancer.Imbalance.Span.ToArray(), x => Assert.Equal(1, x, 1e-9));
        Assert.All(chain.CrossShardShare.Span.ToArray(), x => Assert.InRange(x, 0.8, 0.875));
    }

    [Fact]
    public void A_full_shard_delays_messages_and_makes_some_fail()
    {
        var shortTimeout = Run(2);
        var longTimeout = Run(200);
        Assert.Equal(shortTimeout.CrossShardDelay.Span.ToArray(), longTimeout.CrossShardDelay.Span.ToArray());
        Assert.True(shortTimeout.CrossShardDelay.Span[0] > 3 * 12);
        Assert.True(shortTimeout.FailedMessages.Span[0] > 10 * longTimeout.FailedMessages.Span[0]);
        Assert.True(shortTimeout.ChainPorts.Delay.Span[0] > longTimeout.ChainPorts.Delay.Span[0]);

        static ShardedChain Run(int timeout)
        {
            var chain = new ShardedChain(Exact with { TimeoutBlocks = new(timeout), Failure = new(0) });
            new Harness(chain).Start().Set(chain.HotAppMultiple, 40).Step(2);
            return chain;
        }
    }

    [Fact]
    public void A_fixed_bid_fails_on_the_hot_shard_until_the_daily_median_has_caught_up()
    {
        var chain = new ShardedChain(Exact with { BidMultiple = new(1.5) });
        var harness = new Harness(chain, seconds: 600).Start().Step();
        Assert.Equal(chain.ChainPorts.Inclusion.Span[0], chain.ChainPorts.StaticInclusion.Span[0]);
        harness.Set(chain.HotAppMultiple, 4).Step(6 * 12 - 2);
        Assert.Equal(0, chain.ChainPorts.StaticInclusion.Span[0]);
        harness.Step(18);
        Assert.True(chain.ChainPorts.Inclusion.Span[0] > 0.4);
        Assert.Equal(chain.ChainPorts.Inclusion.Span[0], chain.ChainPorts.StaticInclusion.Span[0]);
    }
}
