using ScenarioGrid.Models.Chains;
using ScenarioGrid.Models.Parts.Blocks;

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
        var one = Run(0);
        var some = Run(0.6);
        var all = Run(1);
        var hot = 30 * Share(0, 64);
        var sum = 1 - Share(0, 64) + hot;
        for (var path = 0; path < 8; path++)
        {
            // The account alone has a load of 0.5 * 8 * hot, even if all other traffic is moved away.
            Assert.True(one.ShardBalancer.Imbalance.Span[path] >= 8 * hot / sum);
            Assert.True(one.GasMarket.BaseFee.Span[path] >= 0.99 * 20 * Math.Pow(4 * hot, 2));
            Assert.True(some.ShardBalancer.Imbalance.Span[path] >= 8 * (0.4 * hot + 0.6 * hot / 8) / sum - 1e-12);
            Assert.True(some.GasMarket.BaseFee.Span[path] < one.GasMarket.BaseFee.Span[path]);
            Assert.True(all.GasMarket.BaseFee.Span[path] < some.GasMarket.BaseFee.Span[path]);
            Assert.InRange(all.ShardBalancer.Imbalance.Span[path], 1, 1.5);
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
            Balancer = new() { Assignment = Assignment.Dynamic, Shards = new(4), MigrationDelay = new(600),
                CostPerApp = new(1000) },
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
        harness.Step(9);
        Assert.Equal(before, chain.ShardBalancer.Placement.AllRows.ToArray());
        harness.Step();
        Assert.NotEqual(before, chain.ShardBalancer.Placement.AllRows.ToArray());

        // The hot app outweighs all other apps together, so it ends up alone on its shard with a load of 0.5 * 4 * 30 w
        // gas targets.
        harness.Step(600);
        Assert.All(chain.ShardBalancer.Placement.Row(5).ToArray().Zip(chain.ShardBalancer.Placement.Row(0).ToArray()),
            at => Assert.NotEqual(at.First, at.Second));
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
            Balancer = Exact.Balancer with { Assignment = Assignment.Split, Divisible = new(1), Threshold = new(1),
                Release = new(1) },
        };
        var chain = new ShardedChain(p);
        new Harness(chain).Start().Step();
        Assert.All(chain.ShardBalancer.Imbalance.Span.ToArray(), x => Assert.Equal(1, x, 1e-9));
        Assert.All(chain.CrossShardShare.Span.ToArray(), x => Assert.InRange(x, 0.8, 0.875));
    }

    [Fact]
    public void A_full_shard_delays_messages_and_makes_some_fail()
    {
        var soon = Run(2);
        var late = Run(200);
        Assert.Equal(soon.CrossShardDelay.Span.ToArray(), late.CrossShardDelay.Span.ToArray());
        Assert.True(soon.CrossShardDelay.Span[0] > 3 * 12);
        Assert.True(soon.FailedMessages.Span[0] > 10 * late.FailedMessages.Span[0]);
        Assert.True(soon.ChainPorts.Delay.Span[0] > late.ChainPorts.Delay.Span[0]);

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
