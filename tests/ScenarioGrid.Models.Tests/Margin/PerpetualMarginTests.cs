using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Margin;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Credit;
using static ScenarioGrid.Models.Tests.Margin.MarginRig;

namespace ScenarioGrid.Models.Tests.Margin;

/// <summary>
/// Tests of the clearing house. In most of them, each side holds one million tokens bought at 100 with a margin of 10
/// each. Reference cases are in src/ScenarioGrid.Models/References/margin.txt.
/// </summary>
public partial class PerpetualMarginTests
{
    /// <summary>Keepers that act immediately and pay for 500,000 gas.</summary>
    private static readonly Keepers.Parameters GasPayingKeepers =
        Plain.Keepers with { LiquidationGas = new(500_000) };

    [Fact]
    public void Dollars_are_conserved_and_positions_net_to_zero() =>
        Gen.Select(Gen.Double[-0.12, 0.12].Array[40], Gen.Double[0, 0.05], Gen.Double[1e5, 1e9], Gen.Double[0, 2e7])
            .Sample((moves, slippage, depth, fund) =>
            {
                var parameters = new PerpetualMargin.Parameters
                {
                    Leverage = new(8), MaintenanceFraction = new(0.3), InitialInsuranceFund = new(fund),
                    Backstop = new() { InitialBackstop = new(fund / 2), BackstopMaxLeverage = new(0) },
                };
                var rig = new MarginRig(parameters, depth: depth, slippage: slippage);
                rig.Set(rig.ClearingHouse.Keepers.GasCost.GasPrice, 100);
                var price = 100.0;
                foreach (var move in moves)
                {
                    price *= 1 + move;
                    rig.Step(price);
                    Assert.Equal(0, rig.NetSize(0), tolerance: 1e-9 * 5e6);
                }

                var losses = rig.ClearingHouse.LossAllocation;
                var paidByVault = fund / 2 - losses.Waterfall.Fund.Span[0];
                var allocated = losses.Waterfall.InsuranceDraw.Span[0] + paidByVault + losses.AdlLoss.Span[0]
                    + losses.SocialisedLoss.Span[0] + losses.UnpaidLoss.Span[0];
                Assert.Equal(losses.Waterfall.BadDebt.Span[0], allocated, tolerance: 1e-3);
            }, iter: 200);

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public void Nothing_is_liquidated_before_the_published_trigger(int priceDirection)
    {
        // With a margin of 10 at a price of 100 and a maintenance margin of 5 %,
        // a long is liquidatable below 90 / 0.95 and a short above 110 / 1.05.
        var trigger = priceDirection < 0 ? 90 / 0.95 : 110 / 1.05;
        var rig = new MarginRig(Plain).Step(trigger * (1 - priceDirection * 1e-9), ticks: 5);
        Assert.Equal(0, rig.Totals[rig.ClearingHouse.Liquidations.Liquidated]);
        Assert.Equal(0, rig.ClearingHouse.Accounts.NearestLiquidation.Span[0], tolerance: 1e-8);

        rig.Step(trigger * (1 + priceDirection * 1e-3), ticks: 5);
        Assert.Equal(
            100e6 * trigger / 100, rig.Totals[rig.ClearingHouse.Liquidations.Liquidated], tolerance: 0.06 * 100e6);
        var accounts = rig.ClearingHouse.Accounts;
        var losingSideClosed = priceDirection < 0 ? accounts.LongsClosed : accounts.ShortsClosed;
        var winningSideClosed = priceDirection < 0 ? accounts.ShortsClosed : accounts.LongsClosed;
        Assert.True(losingSideClosed.Span[0] > 0.94);
        Assert.Equal(0, winningSideClosed.Span[0]);
    }

    [Fact]
    public void Open_positions_are_valued_at_the_market_price_while_the_venue_is_down()
    {
        // The venue and the mark price are frozen at 100. At a market price of 50, longs with a margin of 10 owe 40.
        var rig = new MarginRig(Plain, count: 2);
        rig.Set(rig.Market.Sales.IsUp, 0);
        rig.Set(rig.Market.Valuation.NamedMarketPrice, 50);
        rig.Step(100, ticks: 2);
        Assert.Equal(40e6, rig.ClearingHouse.LossAllocation.Waterfall.BadDebt.Span[0], tolerance: 1);
    }

    [Fact]
    public void Buy_orders_stop_at_the_fillable_price_and_buy_exactly_the_size_to_close()
    {
        // At 112 a short has lost 12 on a margin of 10. It can be bought back at up to 1.5 * 5 % above the mark price.
        var rig = new MarginRig(Plain with { InitialInsuranceFund = new(1e9) }, depth: 10e6).Step(112);
        var tokens = rig.ClearingHouse.Liquidations.InFlight.Span[0];
        var quote = rig.Market.Purchases.Order.Span[0];
        var baseReserve = 10e6 / 112;
        var quoteReserve = 10e6;
        Assert.Equal(tokens, ConstantProduct.AmountOut(quote, quoteReserve, baseReserve, 1)[0], tolerance: 1e-6);
        Assert.Equal(112 * 1.075, (quoteReserve + quote) / (baseReserve - tokens), tolerance: 1e-6);
        Assert.Equal(0, rig.Market.Sales.Order.Span[0]);
        Assert.Equal(112 * (1e6 - tokens), rig.ClearingHouse.Liquidations.LateLiquidations.Span[0], tolerance: 1);
    }

    [Fact]
    public void A_partial_liquidation_restores_a_healthy_margin()
    {
        var rig = new MarginRig(Plain with { RestoredMargin = new(1.2), LiquidationFee = new(0) });
        rig.Step(94, ticks: 10);
        var size = rig.ClearingHouse.Accounts.CohortSize.Span[0];

        // At 94, the cohort's 500,000 tokens have an equity of 2M, which must be 6 % of the remaining value.
        Assert.Equal(2e6 / (0.06 * 94), size, tolerance: 1);
        Assert.Equal(0, rig.ClearingHouse.Liquidations.LateLiquidations.Span[0]);
    }

    [Fact]
    public void A_deeper_fall_never_causes_less_bad_debt()
    {
        var rig = new MarginRig(new() { Leverage = new(6) }, paths: 64);
        rig.Step(100).Step(path => 100 * Math.Exp(-0.01 * path), ticks: 10);
        Assert.Equal(rig.ClearingHouse.LossAllocation.Waterfall.BadDebt.Span.ToArray().Order(),
            rig.ClearingHouse.LossAllocation.Waterfall.BadDebt.Span.ToArray());
        Assert.True(rig.ClearingHouse.LossAllocation.Waterfall.BadDebt.Span[63] > 0);
    }

    [Fact]
    public void Traders_that_meet_a_margin_call_keep_their_positions()
    {
        var responsive =
            Plain with { ResponsiveShare = new(1), FreeCollateralShare = new(1), ReactionDelay = new(0) };
        var rig = new MarginRig(responsive).Step(95.5).Step(92);
        Assert.Equal(0, rig.Totals[rig.ClearingHouse.Liquidations.Liquidated]);

        // At 95.5 the margin is 5.5 per token. Traders restore it to 10 % of the value, which is still enough at 92.
        Assert.Equal(1e6 * (0.1 * 95.5 - 3.5), rig.Equity(0) + rig.Equity(1), tolerance: 1);
        Assert.True(rig.ClearingHouse.MarginPerNotional.Span[0] > 0.1);
    }

    [Fact]
    public void With_cross_margin_the_whole_balance_backs_the_position()
    {
        // The margin is 15 per token instead of 10, so the trigger is 85 / 0.95 instead of 90 / 0.95.
        var cross = Plain with { MarginMode = MarginMode.Cross, FreeCollateralShare = new(0.5) };
        var rig = new MarginRig(cross).Step(85 / 0.95 + 0.01, ticks: 5);
        Assert.Equal(0, rig.Totals[rig.ClearingHouse.Liquidations.Liquidated]);
        Assert.Equal(0.15, rig.ClearingHouse.MarginPerNotional.Span[0], tolerance: 1e-12);

        rig.Step(80, ticks: 10);
        Assert.Equal(5e6, rig.ClearingHouse.LossAllocation.Waterfall.BadDebt.Span[0], tolerance: 1);
    }

    [Fact]
    public void Longs_pay_shorts_when_the_funding_rate_is_positive()
    {
        var rig = new MarginRig(Plain with { FundingInterest = new(0.1), FundingCap = new(10) }, seconds: 3600);
        rig.Step(100, ticks: 24);

        // Each cohort holds 50M and pays or receives 10 % per year for one day.
        var paid = 50e6 * 0.1 / 365;
        Assert.Equal(5e6 - paid, rig.Equity(0), tolerance: 1e-3);
        Assert.Equal(5e6 + paid, rig.Equity(2), tolerance: 1e-3);
    }

    [Fact]
    public void Nothing_is_closed_while_the_chain_is_down_or_the_price_is_stale()
    {
        var rig = new MarginRig(Plain);
        rig.Set(rig.ClearingHouse.Keepers.ChainIsUp, 0);
        rig.Step(92, ticks: 3);
        rig.Set(rig.ClearingHouse.Keepers.ChainIsUp, 1);
        rig.Set(rig.Market.PriceCheck.OracleIsValid, 0);
        rig.Step(92, ticks: 3);
        Assert.Equal(0, rig.Totals[rig.ClearingHouse.Liquidations.Liquidated]);
        Assert.Equal(92e6, rig.ClearingHouse.Liquidations.LateLiquidations.Span[0], tolerance: 1);
    }

    [Fact]
    public void An_external_loss_reduces_the_amount_that_the_fund_can_pay()
    {
        var rig = new MarginRig(Plain with { InitialInsuranceFund = new(8e6) });
        rig.Set(rig.ClearingHouse.ReserveLoss, 0.25);
        rig.Step(100, ticks: 3);
        Assert.Equal(6e6, rig.ClearingHouse.LossAllocation.InsuranceFund.Span[0], tolerance: 1e-3);

        rig.Set(rig.ClearingHouse.ReserveLoss, 1);
        rig.Step(100).Step(85, ticks: 2);
        Assert.Equal(0, rig.ClearingHouse.LossAllocation.Waterfall.InsuranceDraw.Span[0]);
        Assert.Equal(5e6, rig.ClearingHouse.LossAllocation.AdlLoss.Span[0], tolerance: 1);
    }

    [Fact]
    public void Keepers_do_not_liquidate_when_the_fee_does_not_cover_the_gas()
    {
        // The fee of 1 % on 20,000 USD is 200 USD, but 500,000 gas at 300 gwei and 2000 USD costs 300 USD.
        var rig = new MarginRig(Plain with { Keepers = GasPayingKeepers });
        rig.Set(rig.ClearingHouse.Keepers.GasCost.NativePrice, 2000);
        rig.Set(rig.ClearingHouse.Keepers.GasCost.GasPrice, 300);
        Assert.Equal(0, rig.Step(94, ticks: 5).Totals[rig.ClearingHouse.Liquidations.Liquidated]);

        rig.Set(rig.ClearingHouse.Keepers.GasCost.GasPrice, 100);
        Assert.True(rig.Step(94, ticks: 5).Totals[rig.ClearingHouse.Liquidations.Liquidated] > 90e6);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_shortfall_from_latency_equals_a_put_struck_at_the_bankruptcy_price()
    {
        const double Trigger = 54683.544303797;
        const double BankruptcyPrice = 54_000;
        const double Volatility = 0.8;
        const double Seconds = 3600;
        var deviation = Volatility * Math.Sqrt(Seconds / Tick.SecondsPerYear);
        var (probability, put) = LatencyShortfall.Compute(Trigger, BankruptcyPrice, deviation);
        ReferenceCases.Check("MA13", probability, put);

        // One bitcoin is bought at 60,000 with a margin of 6000. Just below the trigger its margin is under 1.25 %, and
        // 99 % of the position is sold an hour later.
        const int Paths = 65_536;
        var parameters = Plain with
        {
            OpenInterest = new(60_000), InitialMargin = new(0.025), MaintenanceFraction = new(0.5),
            InitialInsuranceFund = new(1e9), PositionSize = new(60_000), FillSpread = new(10),
        };
        var rig = new MarginRig(parameters, price: 60_000, paths: Paths, seconds: Seconds);
        rig.Step(Trigger * (1 - 1e-6));
        var random = new Random(13);
        rig.Step(_ => Trigger * Math.Exp(deviation * Normal(random) - 0.5 * deviation * deviation));

        var losses = rig.ClearingHouse.LossAllocation.Waterfall.InsuranceDraw.Span.ToArray();
        var mean = losses.Average();
        var share = losses.Count(l => l > 0) / (double)Paths;
        var error = Math.Sqrt(losses.Sum(l => (l - mean) * (l - mean))) / Paths;
        Assert.Equal(probability, share, tolerance: 4 * Math.Sqrt(probability * (1 - probability) / Paths));
        Assert.Equal(0.99 * put, mean, tolerance: 4 * error);
    }

    [Fact]
    public void A_fixed_crash_gives_the_pinned_result()
    {
        var rig = new MarginRig(
            new() { Leverage = new(8), InitialInsuranceFund = new(1e6), ClosePerBlock = new(1),
                ResponsiveShare = new(0.3) },
            depth: 50e6, slippage: 0.01);
        for (var tick = 0; tick < 60; tick++)
        {
            rig.Step(100 - 0.5 * tick);
        }

        var house = rig.ClearingHouse;
        Lane[] pinned =
            [house.LossAllocation.Waterfall.BadDebt, house.LossAllocation.AdlLoss, house.Accounts.LongsClosed];
        Assert.Equal([3806736.1290669413, 2715586.0804761318, 0.8125], pinned.Select(lane => lane.Span[0]));
    }

    private static double Normal(Random random) =>
        Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(2 * Math.PI * random.NextDouble());
}
