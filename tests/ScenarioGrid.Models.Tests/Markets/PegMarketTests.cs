using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public partial class PegMarketTests
{
    private const double Hour = 3600;

    /// <summary>Parameters with which holders never run, whatever the price.</summary>
    private static readonly PegMarket.Parameters NoRun = new() { RunThreshold = new(1) };

    /// <summary>Parameters without price noise, so that only the run moves the price.</summary>
    private static readonly PegMarket.Parameters NoNoise = new() { PegVolatility = new(0), Supply = new(1e6) };

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(3600, 400)]
    [InlineData(86_400, 30)]
    public void Without_a_run_the_log_of_the_price_is_a_stationary_Ornstein_Uhlenbeck_process(double seconds, int ticks)
    {
        var (market, _) = Run(NoRun with { PegVolatility = new(0.2) }, ticks, paths: 10_000, seconds);
        double[] logs = [.. market.PegRatio.Span.ToArray().Select(x => Math.Log(x))];

        MarketRig.AssertMean(0, logs);
        MarketRig.AssertMean(0.2 * 0.2 / 400, [.. logs.Select(x => x * x)]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0.4)]
    public void An_initial_queue_is_redeemed_at_the_capacity(double share)
    {
        var (market, harness) = Run(NoNoise with { InitialQueueShare = new(share) }, ticks: 0, paths: 8, Hour);
        harness.Start();
        Assert.Equal((share * 1e6, share), (market.Queue.Span[0], market.Run.Span[0]));

        harness.Step();

        var redeemed = Math.Min(share, 21.4 * Hour / Tick.SecondsPerYear) * 1e6;
        Assert.Equal(redeemed, market.Redeemed.Span[0], 1e-6);
        Assert.Equal(1e6 - redeemed, market.Supply.Span[0], 1e-6);
    }

    [Theory]
    [InlineData(400, 400)]
    [InlineData(1000.001, 1000)]
    public void A_bridge_redeems_no_more_tokens_than_are_queued(double arriving, double redeemed)
    {
        var (market, harness) = Run(NoNoise with { InitialQueueShare = new(0.001) }, ticks: 0, paths: 8, Hour);
        harness.Set(market.BridgedRedemptions.BridgeTransfers.BridgeTransitTime, 0).Start();
        market.BridgedRedemptions.Crossing.Span.Fill(arriving);

        harness.Step();

        Assert.Equal(redeemed, market.Redeemed.Span[0], 1e-9);
    }

    // The attacker receives unbacked tokens worth 10 % of the supply, and the remaining assets back all tokens.
    [Theory]
    [InlineData(1)]
    [InlineData(0.6)]
    public void Unbacked_tokens_dilute_the_backing_with_which_a_bridge_started(double initial)
    {
        var (market, _) = Run(NoRun, ticks: 1, paths: 8, Hour, (m, h) => h
            .Set(m.InitialBridgeBacking, initial).Set(GetBacking(m), initial - 0.1).Set(m.DilutingShare, 1));

        Assert.Equal(initial / 1.1, market.Backing.Span[0], 1e-12);
    }

    [Fact]
    public void A_gap_to_par_halves_in_30_hours()
    {
        var p = NoRun with
        {
            PegVolatility = new(0), Market = NoRun.Market with { Spot = new(0.9) }, PegReversion = new(200.2),
        };
        var (market, _) = Run(p, ticks: 91, paths: 8, seconds: 1200);

        Assert.Equal(0.5 * Math.Log(0.9), Math.Log(market.PegRatio.Span[0]), 1e-3);
    }

    [Fact]
    public void Holders_exit_at_the_run_speed_times_the_excess_discount()
    {
        // A shift holds the price at 0.95. The discount beyond the threshold is 4 %, and exits start in the second
        // tick.
        var p = NoNoise with
        {
            SellShare = new(0.25), RedemptionCapacity = new(0), PegReversion = new(0), RunImpact = new(0),
        };
        var (market, _) = Run(p, ticks: 11, paths: 8, Hour, (m, h) => h.Set(m.MarketPrice.LogShift, Math.Log(0.95)));

        // Sold tokens stay outstanding, so only redemption requests reduce the holders' balance.
        var exitShare = 1 - Math.Exp(-12 * 0.04 / 24);
        var holders = 1e6 * Math.Pow(1 - 0.75 * exitShare, 10);
        Assert.Equal(holders, market.Holders.Span[0], 1e-4);
        Assert.Equal(1e6 - holders, market.Queue.Span[0], 1e-4);
        Assert.Equal(1 - holders / 1e6, market.Run.Span[0], 1e-12);
        Assert.Equal(0.25 * exitShare * holders / (1 - 0.75 * exitShare), market.Sell.Span[0], 1e-4);
    }

    [Fact]
    public void No_holder_exits_at_par()
    {
        var (market, _) = Run(NoNoise, ticks: 100, paths: 8, Hour);

        Assert.Equal((1e6, 0.0, 1.0), (market.Supply.Span[0], market.Sell.Span[0], market.PegRatio.Span[0]));
    }

    [Theory]
    [InlineData(0.05, 0.95, 1.01)]
    [InlineData(0.25, 0, 0.9)]
    public void A_recovered_reserve_restores_the_peg_unless_the_run_is_self_reinforcing(
        double impact, double low, double high)
    {
        // USDC in March 2023: 8.25 % of the reserve was inaccessible for 60 hours, and 5.85 % of the supply was
        // redeemed in one day.
        var market = new PegMarket(new() { RunImpact = new(impact) });
        var harness = new Harness(market, 64, 600).Set(market.UnderlyingPrice, 1).Set(GetBacking(market), 1)
            .Start().Set(market.ReserveLoss, 0.0825);
        harness.Step(6 * 60, t => MarketRig.Draw(market.MarketPrice.Normal, harness, t));
        Assert.All(market.PegRatio.Span.ToArray(), x => Assert.InRange(x, 0.4, 0.95));
        harness.Set(market.ReserveLoss, 0).Step(6 * 24 * 7, t => MarketRig.Draw(market.MarketPrice.Normal, harness, t));

        Assert.All(market.PegRatio.Span.ToArray(), x => Assert.InRange(x, low, high));
        Assert.All(market.Supply.Span.ToArray(), x => Assert.InRange(x, 10e9, 39.5e9));
    }

    [Fact]
    public void A_larger_reserve_loss_lowers_the_peg_ratio_and_the_supply()
    {
        double[] losses = [0, 0.02, 0.05, 0.1, 0.3];
        var markets = losses
            .Select(loss => Run(new(), 100, 8, 600, (m, h) => h.Set(m.ReserveLoss, loss)).Market).ToArray();
        double[] ratios = [.. markets.Select(m => m.PegRatio.Span[3])];
        double[] supplies = [.. markets.Select(m => m.Supply.Span[3])];

        Assert.Equal(ratios.OrderDescending(), ratios);
        Assert.Equal(supplies.OrderDescending(), supplies);
        Assert.Equal(losses.Length, ratios.Distinct().Count());
    }

    [Fact]
    public void Redemptions_are_paid_at_par_until_the_reserve_is_empty()
    {
        var p = NoNoise with
        {
            ReserveRatio = new(0.5), SellShare = new(0), RedemptionCapacity = new(1e6), PegReversion = new(2000),
        };
        var (market, harness) = Run(p, ticks: 0, paths: 8, Hour);
        var paid = 0.0;
        for (var tick = 0; tick < 300; tick++)
        {
            harness.Step();
            paid += market.Redeemed.Span[0];
        }

        Assert.Equal(0.5e6, paid, 1e-3);
        Assert.Equal(0, market.Reserve.Span[0], 1e-6);
        Assert.Equal(0, market.Backing.Span[0], 1e-9);
        Assert.Equal(0.5e6, market.Supply.Span[0], 1e-3);
    }

    [Fact]
    public void An_inaccessible_reserve_is_never_paid_out()
    {
        var p = NoNoise with { SellShare = new(0), RedemptionCapacity = new(1e6), PegReversion = new(2000) };
        var (market, harness) = Run(p, ticks: 0, paths: 8, Hour, (m, h) => h.Set(m.ReserveLoss, 0.3));
        harness.Step(300);

        Assert.Equal(0.3e6, market.Reserve.Span[0], 1e-3);
        Assert.Equal(0.3e6, market.Supply.Span[0], 1e-3);
        Assert.Equal(0, market.Backing.Span[0], 1e-9);
        harness.Set(market.ReserveLoss, 0).Step();
        Assert.Equal(0, market.Supply.Span[0], 1e-3);
    }

    [Fact]
    public void Every_token_is_held_queued_or_redeemed() =>
        Gen.Select(Gen.Double[0.6, 1.1], Gen.Double[0, 1], Gen.Double[0, 100], Gen.Double[0.3, 1.2])
            .Sample((spot, share, capacity, reserve) =>
            {
                var p = NoNoise with
                {
                    Market = NoNoise.Market with { Spot = new(spot) }, SellShare = new(share),
                    RedemptionCapacity = new(capacity), ReserveRatio = new(reserve),
                };
                var (market, harness) = Run(p, ticks: 0, paths: 8, Hour);
                var paid = 0.0;
                for (var tick = 0; tick < 50; tick++)
                {
                    harness.Step();
                    paid += market.Redeemed.Span[0];
                }

                Assert.Equal(1e6, market.Holders.Span[0] + market.Queue.Span[0] + paid, 1e-3);
            }, iter: 40);

    [Theory]
    [InlineData(0.6, 1, 0.6)]
    [InlineData(0.95, 1, 0.95)]
    [InlineData(0.6, 0.1, 0.96)]
    public void A_bridged_token_falls_by_the_unbacked_share_of_its_total_supply(
        double backing, double share, double ratio)
    {
        var p = NoRun with { PegVolatility = new(0), BridgedShare = new(share) };
        var (market, _) = Run(p, ticks: 60, paths: 8, seconds: 86_400 / 2, (m, h) => h.Set(GetBacking(m), backing));

        Assert.Equal(ratio, market.PegRatio.Span[0], 1e-6);
    }

    [Theory]
    [InlineData(0.5, 0, 0.5)]
    [InlineData(0.5, 1, 2.0 / 3)]
    [InlineData(0, 1, 0)]
    public void A_known_theft_is_priced_within_hours_and_an_unlimited_one_leaves_nothing(
        double backing, double dilutingShare, double ratio)
    {
        var (market, _) = Run(
            NoRun, ticks: 72, paths: 8, seconds: 600,
            (m, h) => h.Set(GetBacking(m), backing).Set(m.DilutingShare, dilutingShare));

        Assert.Equal(ratio, market.PegRatio.Span[0], 0.01);
    }

    [Fact]
    public void Par_follows_the_underlying_and_the_peg_ratio_is_unaffected()
    {
        var p = new PegMarket.Parameters { Market = new() { Spot = new(1960) }, Par = new(2000), Supply = new(1e6) };
        var one = new PegMarket(p);
        var other = new PegMarket(p);
        var falling = new Harness(one, paths: 16, Hour).Set(one.UnderlyingPrice, 2000).Start();
        var flat = new Harness(other, paths: 16, Hour).Set(other.UnderlyingPrice, 2000).Start();
        for (var tick = 0; tick < 40; tick++)
        {
            falling.Set(one.UnderlyingPrice, 2000 * Math.Exp(-0.02 * tick));
            falling.Step(1, t => MarketRig.Draw(one.MarketPrice.Normal, falling, t));
            flat.Step(1, t => MarketRig.Draw(other.MarketPrice.Normal, flat, t));
        }

        for (var path = 0; path < 16; path++)
        {
            Assert.Equal(other.PegRatio.Span[path], one.PegRatio.Span[path], 1e-12);
            Assert.Equal(one.PegRatio.Span[path] * 2000 * Math.Exp(-0.02 * 39), one.MarketPrice.Price.Span[path], 1e-9);
        }
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_prices()
    {
        var p = new PegMarket.Parameters { JumpIntensity = new(500), PegVolatility = new(0.1) };
        var (market, _) = Run(p, ticks: 50, paths: 4, Hour, (m, h) => h.Set(m.ReserveLoss, 0.1));

        Assert.Equal(Pinned, market.MarketPrice.Price.Span[..4].ToArray());
    }

    private static readonly double[] Pinned =
        [0.87253591070092751, 0.87943572258602465, 0.87993984635992173, 0.91507072783685162];

    private static (PegMarket Market, Harness Harness) Run(
        PegMarket.Parameters p, int ticks, int paths, double seconds, Action<PegMarket, Harness>? set = null) =>
        MarketRig.Run(new PegMarket(p), ticks, paths, seconds, (m, h) =>
        {
            h.Set(m.UnderlyingPrice, 1).Set(GetBacking(m), 1);
            set?.Invoke(m, h);
        });

    private static Lane GetBacking(PegMarket market) => market.BridgedRedemptions.BridgeTransfers.BridgeBacking;
}
