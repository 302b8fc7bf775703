using ScenarioGrid.Models.Bridges;
using ScenarioGrid.Models.Parts.Custody;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Bridges;

public class OptimisticBridgeTests
{
    private const double Hour = 3600;

    /// <summary>A bridge with no random fraud, no transfers and no rate limits.</summary>
    private static readonly OptimisticBridge.Parameters Quiet = new()
    {
        Disputes = new OptimisticBridge.Parameters().Disputes with { FraudRate = new(0), GriefRate = new(0) },
        Escrow = new() { Inflow = new(0), Outflow = new(0), Bugs = new() { BugRate = new(0) } },
    };

    [Fact]
    public void A_fraudulent_message_steals_everything_without_watchers_and_nothing_with_one()
    {
        double Stolen(int watchers)
        {
            var disputes = Quiet.Disputes with
            {
                Watchers = new(watchers), WatcherPresence = new(1), CommonCause = new(0),
                DisputeErrorProbability = new(0),
                DetectionTime = new(0), WaitsForCensorship = false, CensorshipOnset = new(0),
            };
            var (bridge, harness) = Run(Quiet with { Disputes = disputes });
            harness.Set(bridge.Disputes.FraudClaim, 1e9).Step();
            harness.Set(bridge.Disputes.FraudClaim, 0).Step();
            return bridge.Theft.StolenFunds.Stolen.Span[0];
        }

        Assert.Equal(300e6, Stolen(0));
        Assert.Equal(0, Stolen(1));
    }

    [Fact]
    public void A_bucket_caps_the_theft_until_it_is_stopped()
    {
        var limits = new OutflowLimitParameters { Limit = Limiter.TokenBucket, BucketCapacity = new(5e6) };
        var (bridge, harness) = Run(Quiet with
        {
            Disputes = Quiet.Disputes with { Watchers = new(0), DetectionTime = new(0) },
            Escrow = Quiet.Escrow with { Limits = limits },
        });
        harness.Set(bridge.Disputes.FraudClaim, 1e9).Step();
        harness.Set(bridge.Disputes.FraudClaim, 0).Step();

        // The bucket refills at 200 USD/s during the response time of 10 minutes.
        Assert.Equal(5e6 + 200 * 600, bridge.Theft.StolenFunds.Stolen.Span[0], tolerance: 1e-6);
        Assert.Equal(1, bridge.Escrow.IsPaused.Span[0]);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(0.25)]
    public void The_mean_simulated_theft_matches_the_expected_loss(double share)
    {
        // Attackers ignore profit and have one opportunity a day. Without a pause, each can take a 1M USD bucket.
        var p = Quiet with
        {
            Disputes = Quiet.Disputes with
            {
                FraudRate = new(365),
                Rationality = new(0),
                Watchers = new(1),
                WatcherPresence = new(0.9),
                CommonCause = new(0),
                DisputeErrorProbability = new(0),
                DetectionTime = new(0),
                CensorshipOnset = new(0),
                WaitsForCensorship = false,
                Bond = new(1),
                ClaimShare = new(share),
            },
            ResponseTime = new(0),
            Escrow = Quiet.Escrow with
            {
                PauseTime = new(0),
                Limits = new() { Limit = Limiter.TokenBucket, BucketCapacity = new(1e6), BucketRate = new(1e6) },
            },
        };
        const int Paths = 2048;
        const int Ticks = 240;
        var (bridge, harness) = Run(p, Paths);
        var expected = 0.0;
        for (var tick = 0; tick < Ticks; tick++)
        {
            harness.Step();
            expected += bridge.ExpectedLoss.Span[0];
        }

        // Of 10 opportunities, half are used and a tenth of those succeed. Each steals its share of 1M USD.
        Assert.Equal(10 * 0.5 * 0.1 * share * 1e6, expected, tolerance: share * 2e3);
        var deviation = share * 1e6 * Math.Sqrt(0.5);
        AssertMean(expected, bridge.Theft.StolenFunds.Stolen.Mean(), deviation, Paths, 0.03 * expected);
    }

    private static (OptimisticBridge Bridge, Harness Harness) Run(OptimisticBridge.Parameters p, int paths = 8)
    {
        var bridge = new OptimisticBridge(p);
        var harness = new Harness(bridge, paths, Hour).Start();
        harness.Set(bridge.Disputes.ParentInclusion, 1).Set(bridge.Disputes.ParentBlocks, 300);
        return (bridge, harness);
    }
}
