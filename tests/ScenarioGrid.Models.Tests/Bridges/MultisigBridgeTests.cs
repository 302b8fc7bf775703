using ScenarioGrid.Models.Bridges;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Bridges;

public class MultisigBridgeTests
{
    /// <summary>A bridge with no transfers, no signer outages and no random failures.</summary>
    private static MultisigBridge.Parameters Quiet { get; } = new()
    {
        Keys = new() { KeyCompromise = new(0), KeyRotation = new(0), CommonCause = new(0), Correlation = new(0) },
        Theft = new() { LaunchRate = new(0), TheftCost = new(0) },
        Escrow = new() { Inflow = new(0), Outflow = new(0), CapitalCost = new(0) },
        Attendance = new() { Availability = new(1) },
    };

    /// <summary>A bridge with a single key, whose compromise leads to an immediate theft.</summary>
    private static MultisigBridge.Parameters SingleKey { get; } = Quiet with
    {
        Keys = Quiet.Keys with { Signers = new(1), Threshold = new(1) },
        Theft = Quiet.Theft with { LaunchRate = new(1e9) },
        Escrow = Quiet.Escrow with
        {
            Limits = new() { Limit = Limiter.TokenBucket },
            Owner = new() { Immutable = true },
        },
    };

    [Fact]
    public void Without_a_rate_limit_all_funds_are_stolen_immediately()
    {
        var run = new Run(SingleKey with
        {
            Escrow = SingleKey.Escrow with { Limits = SingleKey.Escrow.Limits with { Limit = Limiter.None } },
        }, 60, 8).CompromiseAllKeys();
        Assert.Equal(300e6, run.Bridge.Theft.StolenFunds.Stolen.Span[0]);
        Assert.Equal(0, run.Bridge.Escrow.Backing.Span[0]);
        Assert.Equal(1, run.Bridge.Escrow.LossRate.Span[0]);
    }

    [Fact]
    public void The_bridge_stops_without_a_quorum()
    {
        var p = Quiet with
        {
            Keys = Quiet.Keys with { Signers = new(5), Threshold = new(4) },
            Attendance = Quiet.Attendance with { Availability = new(0.8) },
        };
        var bridge = new Run(p, seconds: 3600, paths: 64).Ticks(1).Bridge;
        double[] online = [.. bridge.SignerAvailability.SignersOnline.Span];
        Assert.Equal(online.Select(n => n < 4), bridge.SignerAvailability.StallAge.Span.ToArray().Select(t => t > 0));
        Assert.Equal(bridge.SignerAvailability.StalledSeconds.Span.ToArray(), bridge.Escrow.Downtime.Span.ToArray());
        Assert.Contains(3, online);
        Assert.Contains(4, online);
    }

    [Fact]
    public void A_detected_theft_leads_to_a_pause_and_new_keys()
    {
        var p = SingleKey with { Theft = SingleKey.Theft with { DetectionTime = new(0), ResponseTime = new(0) } };
        var bridge = new Run(p, seconds: 600, paths: 8).CompromiseAllKeys().Bridge;
        Assert.Equal((1, 1, 0), (bridge.Theft.StolenFunds.IsExploited.Span[0], bridge.Escrow.IsPaused.Span[0],
            bridge.KeyHolders.KeysCompromised.Span[0]));
    }

    [Fact]
    public void Value_is_conserved_and_claims_stay_backed_except_for_thefts_and_reorgs() =>
        Gen.Select(Gen.Double[12, 10_000], Gen.Double[0, 1000], Gen.Double[0, 5000], Gen.Int[0, 3], Gen.Int[0, 1000])
            .Sample((seconds, hazard, flow, limiter, seed) =>
            {
                var p = new MultisigBridge.Parameters
                {
                    Keys = new()
                    {
                        Signers = new(7),
                        Threshold = new(3),
                        LargestOrganisation = new(3),
                        KeyCompromise = new(hazard),
                    },
                    Escrow = new()
                    {
                        Inflow = new(flow),
                        Outflow = new(flow),
                        Limits = new() { Limit = (Limiter)limiter, BucketCapacity = new(flow * 1000) },
                    },
                    Theft = new() { LaunchRate = new(1e5) },
                    Attendance = new() { Availability = new(0.8) },
                };
                var run = new Run(p, seconds, paths: 8, (ulong)seed);
                var balances = new BalanceChecker(run.Bridge, "usd", 8);
                var random = new Random(seed);
                for (var tick = 0; tick < 60; tick++)
                {
                    run.Harness.Set(run.Bridge.Escrow.Price, 1 + 0.1 * random.NextDouble());
                    run.Harness.Set(run.Bridge.Escrow.ChainIsUp, random.Next(6) > 0 ? 1 : 0);
                    run.Harness.Set(run.Bridge.Escrow.Confirmations.ReorgDepth, random.Next(20) > 0 ? 0 : 200);
                    run.Harness.Step();
                    balances.Check();
                    AssertCovered(run.Bridge);
                }
            }, iter: 25);

    [Fact]
    public void Withdrawal_requests_never_exceed_the_minted_value()
    {
        var run = new Run(Quiet with
        {
            Escrow = Quiet.Escrow with { Tvl = new(1e6), Inflow = new(0), Outflow = new(1e5) },
        }, 600, 8);
        run.Harness.Set(run.Bridge.Escrow.ChainIsUp, 0);
        run.Ticks(10);
        Assert.All(run.Bridge.Escrow.Queue.Span.ToArray(), q => Assert.Equal(1e6, q, 1e-3));
    }

    [Fact]
    public void Results_match_the_pinned_values()
    {
        var p = new MultisigBridge.Parameters
        {
            Keys = new()
            {
                Signers = new(9),
                Threshold = new(5),
                LargestOrganisation = new(4),
                KeyCompromise = new(20),
            },
            Theft = new() { DetectionTime = new(86_400) },
            Escrow = new() { Limits = new() { Limit = Limiter.Both }, Owner = new() { Immutable = true } },
        };
        var run = new Run(p, seconds: 600, paths: 8, seed: 7).Ticks(144 * 40);
        var escrow = run.Bridge.Escrow;
        Assert.Equal(
            (25918057.212523356, 93289270.623500645),
            (run.Bridge.Theft.StolenFunds.Stolen.Span[5], escrow.Locked.Span[2]));
    }

    [Fact]
    public void A_theft_lowers_the_known_backing_only_after_detection()
    {
        var theft = SingleKey.Theft with { DetectionTime = new(86_400), ResponseTime = new(3600) };
        var p = SingleKey with { Theft = theft };
        var bridge = new Run(p, seconds: 600, paths: 8).CompromiseAllKeys().Bridge;
        Assert.Equal(1, bridge.Theft.IsDraining.Span[0]);
        Assert.True(bridge.Escrow.Backing.Span[0] < 1);
        Assert.Equal(1, bridge.Escrow.KnownBacking.Span[0]);

        var instantDetection = p with { Theft = p.Theft with { DetectionTime = new(0), ResponseTime = new(0) } };
        var detected = new Run(instantDetection, seconds: 600, paths: 8).CompromiseAllKeys().Bridge;
        Assert.Equal(detected.Escrow.Backing.Span[0], detected.Escrow.KnownBacking.Span[0]);
    }

    [Fact]
    public void A_pause_delays_transfers_by_its_remaining_time()
    {
        var p = SingleKey with
        {
            Theft = SingleKey.Theft with { DetectionTime = new(0), ResponseTime = new(0) },
            Escrow = SingleKey.Escrow with { PauseTime = new(86_400) },
        };
        var run = new Run(p, seconds: 600, paths: 8).CompromiseAllKeys();

        // The delay is 960 s of finality, 30 s of signing and the pause that remains in the middle of the tick.
        Assert.Equal(960 + 30 + 86_400 - 300, run.Bridge.Escrow.Delay.Span[0], 1e-6);
        run.Ticks(72);
        Assert.Equal(960 + 30 + 43_200 - 300, run.Bridge.Escrow.Delay.Span[0], 1e-6);
        run.Ticks(72);
        Assert.Equal(0, run.Bridge.Escrow.IsPaused.Span[0]);
    }

    private static void AssertCovered(MultisigBridge bridge)
    {
        for (var path = 0; path < 8; path++)
        {
            var minted = bridge.Escrow.Minted.Span[path];
            var locked = bridge.Escrow.Locked.Span[path];
            var lost = bridge.Theft.StolenFunds.Stolen.Span[path] + bridge.Escrow.Confirmations.ReorgLoss.Span[path];
            Assert.True(locked <= minted * (1 + 1e-12) && (lost > 0 || locked == minted), $"{locked:R} for {minted:R}");
            Assert.True(
                bridge.Escrow.AwaitingLimiter.Span[path] >= 0 && bridge.Escrow.OutflowLimit.Tokens.Span[path] >= 0);
            Assert.True(bridge.Escrow.OutflowLimit.Counted.Sum.Span[path] >= 0);
        }
    }

    private sealed class Run
    {
        public Run(MultisigBridge.Parameters p, double seconds, int paths, ulong seed = 1)
        {
            Bridge = new MultisigBridge(p);
            Harness = new Harness(Bridge, paths, seconds, seed: seed);
            Harness.Set(Bridge.Escrow.ChainIsUp, 1).Set(Bridge.Escrow.Price, 1).Start();
        }

        public MultisigBridge Bridge { get; }

        public Harness Harness { get; }

        /// <summary>Runs one tick in which every organisation is breached.</summary>
        public Run CompromiseAllKeys()
        {
            Harness.Set(Bridge.KeyHolders.StolenKeys, 64).Step();
            return this;
        }

        public Run Ticks(int ticks)
        {
            Harness.Step(ticks);
            return this;
        }
    }
}
