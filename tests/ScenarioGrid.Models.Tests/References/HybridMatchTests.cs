namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/order-books.txt.
/// </summary>
public class HybridMatchTests
{
    private static readonly BookLevel[] Asks = [new(2001, 5), new(2003, 10), new(2006, 20), new(2010, 40)];

    internal static readonly BookLevel[] Bids = [new(1999, 6), new(1996, 12), new(1990, 25), new(1980, 50)];

    internal static LiquidityCurve Pool(double fee) => LiquidityCurve.ConstantProduct(1000, 2e6, 1 - fee);

    [Fact]
    public void A_buy_is_filled_at_the_best_marginal_price()
    {
        var fill = HybridMatch.Buy(40, Pool(0.003), Asks);
        ReferenceCases.Check("Hy1", fill.Curve, fill.Book, fill.Value, fill.Marginal);
        fill = HybridMatch.Buy(40, Pool(0.0005), Asks);
        ReferenceCases.Check("Hy2", fill.Curve, fill.Book, fill.Value);
        fill = HybridMatch.Buy(5, Pool(0.0005), Asks);
        ReferenceCases.Check("Hy3", fill.Curve, fill.Book, fill.Value);
        fill = HybridMatch.Buy(200, Pool(0.0005), Asks);
        ReferenceCases.Check("Hy4", fill.Curve, fill.Book, fill.Value, fill.Marginal);
    }

    [Fact]
    public void A_sale_is_filled_at_the_best_marginal_price()
    {
        var fill = HybridMatch.Sell(30, Pool(0.0005), Bids);
        ReferenceCases.Check("Hy5", fill.Curve, fill.Book, fill.Value, fill.Marginal);
    }

    [Fact]
    public void A_purchase_can_cross_several_liquidity_ranges()
    {
        var pool = new LiquidityCurve(
            Math.Sqrt(2000), 0.9995, [Math.Sqrt(1800), Math.Sqrt(1950), Math.Sqrt(2050), Math.Sqrt(2300)],
            [3e4, 2e5, 4e4]);
        var fill = HybridMatch.Buy(150, pool, [new(2002, 10), new(2005, 20), new(2012, 60), new(2060, 500)]);
        ReferenceCases.Check("Hy6", fill.Curve, fill.Book, fill.Value, pool.SqrtPrice * pool.SqrtPrice);
    }

    [Fact]
    public void A_crossed_book_is_uncrossed()
    {
        var pool = Pool(0.0005);
        var trade = HybridMatch.UncrossBids(pool, [new(2012, 3), new(2008, 10)]);
        ReferenceCases.Check("Hy7", trade.Base, trade.Profit, pool.Ask);
        Assert.Equal(0, HybridMatch.UncrossBids(pool, [new(2012, 3), new(2008, 10)]).Base, 1e-9);

        pool = Pool(0.0005);
        trade = HybridMatch.UncrossAsks(pool, [new(1990, 1), new(1994, 100)]);
        Assert.Equal(1994, pool.Bid, 1e-9);
        Assert.True(trade.Profit > 0 && trade.Base > 1);
    }

    [Fact]
    public void An_order_too_small_to_move_the_price_is_filled_at_the_marginal_price()
    {
        var pool = Pool(0.003);
        foreach (var amount in new[] { 1e-18, 1e-15, 1e-12 })
        {
            Assert.Equal(amount * pool.Ask, pool.BuyUpTo(double.PositiveInfinity, amount).Quote, 1e-12 * amount * 2000);
            Assert.Equal(amount * pool.Bid, pool.SellDownTo(0, amount).Quote, 1e-12 * amount * 2000);
        }
    }

    [Fact]
    public void No_other_split_gives_a_better_price() =>
        Gen.Select(Gen.Double[0.1, 80], Gen.Double[0, 0.01], Gen.Double[0, 1]).Sample((amount, fee, share) =>
        {
            var best = HybridMatch.Buy(amount, Pool(fee), Asks);
            Assert.Equal(amount, best.Curve + best.Book, 1e-9);
            var byCurve = Math.Max(amount * share, amount - Asks.Sum(a => a.Size));
            var cost = Pool(fee).BuyUpTo(double.PositiveInfinity, byCurve).Quote;
            var remaining = amount - byCurve;
            foreach (var ask in Asks)
            {
                cost += Math.Min(remaining, ask.Size) * ask.Price;
                remaining -= Math.Min(remaining, ask.Size);
            }

            Assert.True(best.Value <= cost * (1 + 1e-12), $"{best.Value:R} above {cost:R}");

            best = HybridMatch.Sell(amount, Pool(fee), Bids);
            var given = Math.Max(amount * share, amount - Bids.Sum(b => b.Size));
            var paid = Pool(fee).SellDownTo(0, given).Quote;
            remaining = amount - given;
            foreach (var bid in Bids)
            {
                paid += Math.Min(remaining, bid.Size) * bid.Price;
                remaining -= Math.Min(remaining, bid.Size);
            }

            Assert.True(best.Value >= paid * (1 - 1e-12), $"{best.Value:R} below {paid:R}");
        });

    [Fact]
    public void The_book_and_the_curve_end_at_the_same_marginal_price() => Gen.Double[0.1, 200].Sample(amount =>
    {
        var pool = Pool(0.0005);
        var fill = HybridMatch.Buy(amount, pool, Asks);

        // At the optimum, the pool's ask is the price of the last level used, unless the order ended between two
        // levels.
        var full = 0.0;
        var endsBetweenLevels = Asks.Any(a => Math.Abs((full += a.Size) - fill.Book) < 1e-9);
        if (fill.Curve > 0 && fill.Book > 0 && !endsBetweenLevels)
        {
            Assert.Equal(fill.Marginal, pool.Ask, 1e-9 * fill.Marginal);
        }
    });
}
