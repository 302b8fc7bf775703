using ScenarioGrid.Models.Bridges;

namespace ScenarioGrid.Models.Tests.Bridges;

public class LiquidityNetworkBridgeTests
{
    private const double Hour = 3600;
    private const double Settlement = Hour + 960;

    private static readonly LiquidityNetworkBridge.Parameters Calm = new()
    {
        Liquidity = new(1e6), Outflow = new(100), Burst = new(0), SettlementTime = new(Hour), Fee = new(0.001),
        FailureRate = new(0),
    };

    [Fact]
    public void Liquidity_plus_fees_is_conserved_across_the_pool_transit_and_losses() =>
        Gen.Select(Gen.Double[1e4, 1e7], Gen.Double[0, 1000], Gen.Double[0, 500]).Sample((liquidity, outflow, rate) =>
        {
            var p = Calm with { Liquidity = new(liquidity), Outflow = new(outflow), FailureRate = new(rate) };
            var bridge = new LiquidityNetworkBridge(p);
            var harness = Run(bridge).Start();
            var earned = 0.0;
            for (var tick = 0; tick < 100; tick++)
            {
                harness.Set(bridge.Confirmations.ReorgDepth, tick % 40 == 30 ? 200 : 0).Step();
                earned += bridge.Deposited.Span[0] * p.Fee.Value;
            }

            var lost = bridge.StolenFunds.Stolen.Span[0] + bridge.Confirmations.ReorgLoss.Span[0];
            var held = bridge.Liquid.Span[0] + bridge.InTransit.Span[0] + lost;
            Assert.Equal(liquidity + earned, held, tolerance: 1e-9 * (liquidity + outflow * 100 * Hour));
        }, iter: 50);

    [Fact]
    public void The_value_in_transit_converges_to_the_outflow_times_the_settlement_time()
    {
        // Steady state of T' = T (1 - share) + paid: a payout starts to settle one tick after it is made.
        var bridge = new LiquidityNetworkBridge(Calm);
        Run(bridge, seconds: 1).Start().Step(60_000);
        var share = 1 - Math.Exp(-1 / Settlement);
        Assert.Equal(100 / share, bridge.InTransit.Span[0], tolerance: 100);
        Assert.Equal((0, 960), (bridge.Queue.Span[0], bridge.Delay.Span[0]));
    }

    [Fact]
    public void A_small_pool_runs_dry_and_transfers_wait()
    {
        // The pool pays a quarter of the demand, so a request after 100 hours is paid after about 400.
        var bridge = new LiquidityNetworkBridge(Calm with { Liquidity = new(25 * Settlement), Fee = new(0) });
        Run(bridge, seconds: 60).Start().Step(6000);
        Assert.Equal(300 * Hour, bridge.Delay.Span[0], tolerance: 5 * Hour);
    }

    [Fact]
    public void A_pool_survives_a_finality_stall_if_it_covers_the_outflow_during_the_stall()
    {
        // 100 USD a second for a day is 8.6M USD.
        double Queue(double liquidity)
        {
            var bridge = new LiquidityNetworkBridge(Calm with { Liquidity = new(liquidity) });
            Run(bridge).Set(bridge.Confirmations.ChainFinality, 1e12).Start().Step(24);
            return bridge.Queue.Span[0];
        }

        Assert.Equal(0, Queue(8.64e6));
        Assert.Equal(1e5, Queue(0.999 * (8.64e6 - 1e5)), tolerance: 1);
    }

    [Fact]
    public void Providers_lose_the_payouts_for_reorganised_deposits()
    {
        double Undone(double confirmations)
        {
            var p = Calm with { Liquidity = new(1e7), Confirmations = new() { Confirmations = new(confirmations) } };
            var bridge = new LiquidityNetworkBridge(p);
            Run(bridge).Set(bridge.Confirmations.ReorgDepth, 32).Start().Step();
            return bridge.Confirmations.ReorgLoss.Span[0];
        }

        Assert.Equal((5.6e6, 0), (Undone(32), Undone(33)));
    }

    [Fact]
    public void Settlement_failures_occur_at_the_failure_rate()
    {
        // An hourly tick with value in transit fails with p = 1 - exp(-rate / 8760).
        var bridge = new LiquidityNetworkBridge(Calm with { FailureRate = new(1000) });
        const int Paths = 20_000;
        new Harness(bridge, Paths, Hour).Start().Step();
        var share = (double)bridge.StolenFunds.Stolen.Span.ToArray().Count(s => s > 0) / Paths;
        var expected = 1 - Math.Exp(-1000.0 / 8760);
        Assert.Equal(expected, share, tolerance: 4 * Math.Sqrt(expected * (1 - expected) / Paths));
    }

    [Theory]
    [InlineData(60)]
    [InlineData(4 * Hour)]
    public void The_value_in_transit_follows_Littles_law_at_any_tick(double seconds)
    {
        var bridge = new LiquidityNetworkBridge(Calm);
        Run(bridge, seconds).Start().Step((int)(24 * Hour / seconds));
        Assert.Equal(100 * Settlement, bridge.InTransit.Span[0], 1.0);
    }

    [Theory]
    [InlineData(600)]
    [InlineData(1.5 * Hour)]
    [InlineData(6 * Hour)]
    public void The_spread_of_demand_over_six_hours_does_not_depend_on_the_tick(double seconds)
    {
        var bridge = new LiquidityNetworkBridge(Calm with { Burst = new(0.5) });
        new Harness(bridge, 4096, seconds).Start().Set(bridge.Halted, 1).Step((int)(6 * Hour / seconds));
        var hours = bridge.Queue.Span.ToArray().Select(queue => queue / (100 * Hour)).ToArray();
        var variance = 6 * (Math.Exp(0.25) - 1);
        Assert.Equal(6, hours.Average(), 0.1);
        Assert.Equal(variance, hours.Average(h => (h - 6) * (h - 6)), 0.12 * variance);
    }

    private static Harness Run(LiquidityNetworkBridge bridge, double seconds = Hour) => new(bridge, seconds: seconds);
}
