using ScenarioGrid.Models.Margin.Parts;
using static ScenarioGrid.Models.Tests.Margin.MarginRig;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

public class AccountsTests
{
    [Fact]
    public void A_trader_loses_at_most_the_margin_of_the_position() =>
        Gen.Select(Gen.Double[0.3, 1.7], Gen.Double[0, 0.1], Gen.Double[0, 2e7]).Sample((jump, slippage, fund) =>
        {
            var rig = new MarginRig(Plain with { InitialInsuranceFund = new(fund) }, slippage: slippage);
            rig.Step(100).Step(100 * jump, ticks: 20);
            for (var row = 0; row < 4; row++)
            {
                Assert.True(rig.Equity(row) >= -1e-3, $"cohort {row} is left with {rig.Equity(row)}");
            }
        }, iter: 200);

    [Theory]
    [InlineData(0.03, false)]
    [InlineData(0.12, true)]
    public void Profitable_traders_are_deleveraged_when_a_price_gap_exceeds_the_margin_and_the_fund_is_empty(
        double gap, bool isExpected)
    {
        // The price gaps down from just above the trigger of 94.74, where the remaining margin is 5 %.
        var rig = new MarginRig(Plain with { InitialInsuranceFund = new(0) }).Step(95).Step(95 * (1 - gap), ticks: 5);
        Assert.Equal(isExpected, rig.Totals[rig.ClearingHouse.LossAllocation.AdlNotional] > 0);
        Assert.Equal(isExpected, rig.ClearingHouse.Accounts.ShortsClosed.Span[0] > 0);
        Assert.Equal(isExpected, rig.ClearingHouse.LossAllocation.Waterfall.BadDebt.Span[0] > 0);
    }

    [Fact]
    public void No_position_is_deleveraged_while_the_fund_can_pay() =>
        Gen.Select(Gen.Double[0.5, 0.95], Gen.Double[0, 40e6]).Sample((jump, fund) =>
        {
            var rig = new MarginRig(Plain with { InitialInsuranceFund = new(fund) });
            rig.Step(100).Step(100 * jump, ticks: 5);

            // The longs hold one million tokens and are bankrupt below a price of 90.
            var owed = Math.Max(90e6 - 100e6 * jump, 0);
            var paid = Math.Min(owed, fund);
            Assert.Equal(paid, rig.ClearingHouse.LossAllocation.Waterfall.InsuranceDraw.Span[0], tolerance: 1);
            Assert.Equal(owed - paid, rig.ClearingHouse.LossAllocation.AdlLoss.Span[0], tolerance: 1);
            Assert.Equal(owed, rig.ClearingHouse.LossAllocation.Waterfall.BadDebt.Span[0], tolerance: 1);
        }, iter: 200);

    [Fact]
    public void The_vault_pays_after_the_fund_and_the_remaining_slippage_loss_is_socialised()
    {
        // The position is solvent at the mark price, but 8 % slippage on 94M exceeds its margin of 4M.
        var parameters = Plain with
        {
            InitialInsuranceFund = new(1e6), Backstop = new() { InitialBackstop = new(0.5e6) },
        };
        var rig = new MarginRig(parameters, slippage: 0.08).Step(94, ticks: 10);
        var owed = 90e6 - 94e6 * 0.92;
        Assert.Equal(1e6, rig.ClearingHouse.LossAllocation.Waterfall.InsuranceDraw.Span[0], tolerance: 1);
        Assert.Equal(owed - 1.5e6, rig.ClearingHouse.LossAllocation.SocialisedLoss.Span[0], tolerance: 1);
        Assert.InRange(rig.ClearingHouse.LossAllocation.Haircut.Span[0], 0.1, 0.15);
        Assert.Equal(0, rig.ClearingHouse.LossAllocation.InsuranceFund.Span[0]);
        Assert.Equal(0, rig.ClearingHouse.LossAllocation.Waterfall.Fund.Span[0]);
        Assert.True(rig.ClearingHouse.FundEmptyTime.Span[0] > 0);
    }

    [Theory]
    [InlineData(20e6, 10e6)]
    [InlineData(4e6, 4e6)]
    public void Negative_equity_that_is_still_open_at_the_end_counts_as_bad_debt(double fund, double paid)
    {
        var rig = new MarginRig(Plain with { InitialInsuranceFund = new(fund) }, count: 4) { Filled = 0 };
        var house = rig.Step(100).Step(80, ticks: 3).ClearingHouse;
        Assert.Equal(0, rig.Totals[house.Liquidations.Liquidated]);
        Assert.Equal(10e6, house.LossAllocation.Waterfall.BadDebt.Span[0], tolerance: 1);
        Assert.Equal(paid, house.LossAllocation.Waterfall.InsuranceDraw.Span[0], tolerance: 1);
        Assert.Equal(10e6 - paid, house.LossAllocation.AdlLoss.Span[0] + house.LossAllocation.SocialisedLoss.Span[0],
            tolerance: 1);
    }

    [Theory]
    [InlineData(100, 100, 100)]
    [InlineData(90, 0, 200)]
    [InlineData(85, -50, 250)]
    [InlineData(112, 220, -20)]
    public void The_profit_of_one_side_equals_the_loss_of_the_other(double price, double longEquity, double shortEquity)
    {
        var (accounts, _) = Open(price, values: [1000]);
        Assert.Equal((longEquity, shortEquity), (Equity(accounts, 0), Equity(accounts, 1)));
    }

    /// <summary>
    /// With 10 % initial and 5 % maintenance margin, longs are liquidatable below 94.74 and shorts above 104.76.
    /// </summary>
    [Fact]
    public void The_nearest_liquidation_is_the_closer_of_the_two_sides()
    {
        var (accounts, _) = Open(price: 100, values: [1000]);
        accounts.PublishMeasures(i: 0);
        Assert.Equal(110 / 1.05 / 100 - 1, accounts.NearestLiquidation.Span[0], 1e-12);
        Assert.Equal((0, 0), (accounts.LongsClosed.Span[0], accounts.ShortsClosed.Span[0]));
    }

    [Fact]
    public void Takers_receive_positions_at_the_fill_price_and_the_owner_pays_the_fee()
    {
        var (accounts, _) = Open(price: 90, values: [1000]);
        accounts.TransferToTakers(leg: 0, closed: 5, quote: 450, fee: 2, i: 0);
        Assert.Equal((5, -452), (accounts.CohortSize.Row(0)[0], accounts.CohortBalance.Row(0)[0]));
        Assert.Equal((5, -450), (accounts.Markets[0].TakerSize.Span[0], accounts.TakerBalance.Span[0]));
        accounts.PublishMeasures(i: 0);
        Assert.Equal((0.5, 0), (accounts.LongsClosed.Span[0], accounts.ShortsClosed.Span[0]));
    }

    /// <summary>
    /// At 90 the two short cohorts have profits of 100 and 300. The fund pays 20 of the loss, and the vault 10.
    /// </summary>
    [Theory]
    [InlineData(30, 200, 600, 0)]
    [InlineData(130, 175, 525, 0)]
    [InlineData(530, 100, 300, 100)]
    public void Profitable_traders_lose_the_same_share_of_their_profits_and_never_their_margin(
        double loss, double firstEquity, double secondEquity, double unpaid)
    {
        var (accounts, losses) = Open(price: 90, values: [1000, 3000]);
        losses.Waterfall.Fund.Span.Fill(10);
        losses.InsuranceFund.Span.Fill(20);
        losses.Allocate(loss, accounts.MarkPrices, 0);
        Assert.Equal((firstEquity, secondEquity), (Equity(accounts, 2), Equity(accounts, 3)));
        Assert.Equal(loss, losses.Waterfall.BadDebt.Span[0]);
        Assert.Equal(20, losses.Waterfall.InsuranceDraw.Span[0]);
        Assert.Equal(800 - firstEquity - secondEquity, losses.SocialisedLoss.Span[0]);
        Assert.Equal(unpaid, losses.UnpaidLoss.Span[0]);
        Assert.Equal(-unpaid, accounts.TakerBalance.Span[0]);
    }

    /// <summary>
    /// A long of ten tokens owes 900 and is worth 850. If the shorts already have six tokens on order, only four can be
    /// matched. These close at 90 instead of 85.
    /// </summary>
    [Theory]
    [InlineData(0, 1)]
    [InlineData(6, 0.4)]
    public void Bankrupt_positions_are_closed_at_their_bankruptcy_price(double ordered, double share)
    {
        var (accounts, losses) = Open(price: 85, values: [1000]);
        accounts.Ordered.Row(1).Fill(ordered);
        losses.Deleverage(factor: 0, isLong: true, legs: [0], sizes: [10], i: 0);
        Assert.Equal(10 * (1 - share), accounts.CohortSize.Row(0)[0], 1e-12);
        Assert.Equal(-10 * (1 - share), accounts.CohortSize.Row(1)[0], 1e-12);
        Assert.Equal(-50 * (1 - share), Equity(accounts, 0), 1e-9);
        Assert.Equal(250 - 50 * share, Equity(accounts, 1), 1e-9);
        Assert.Equal(50 * share, losses.AdlLoss.Span[0], 1e-9);
        Assert.Equal(850 * share, losses.AdlNotional.Span[0], 1e-9);
    }

    /// <summary>At 80 the long has a deficit of 100, of which the reserve covers 30.</summary>
    [Fact]
    public void The_final_deficit_of_open_positions_goes_through_the_loss_waterfall()
    {
        var (accounts, losses) = Open(price: 80, values: [1000]);
        losses.InsuranceFund.Span.Fill(30);
        losses.MarkToMarket(accounts.MarkPrices, 0);
        Assert.Equal((0, 230, 0), (Equity(accounts, 0), Equity(accounts, 1), losses.InsuranceFund.Span[0]));
        Assert.Equal((100, 70), (losses.Waterfall.BadDebt.Span[0], losses.SocialisedLoss.Span[0]));
    }

    /// <summary>Opens longs and shorts of the given values at 100 with 10 % margin, then moves the price.</summary>
    private static (Accounts Accounts, LossAllocation Losses) Open(double price, double[] values)
    {
        var sizes = values.Concat(values.Select(value => -value)).Select(value => value / 100);
        var book = RandomPerpetualBook.Of([.. sizes.Select(size => (size, 100.0, 10 * Math.Abs(size)))]);
        var rig = new MarginRig(Plain with { Positions = book });
        rig.Set(rig.Market.OraclePrice, price);
        rig.ClearingHouse.Accounts.ReadPrices(0);
        return (rig.ClearingHouse.Accounts, rig.ClearingHouse.LossAllocation);
    }

    private static double Equity(Accounts accounts, int row) =>
        accounts.Evaluate(row, accounts.MarkPrices, 0).Equity[0];
}
