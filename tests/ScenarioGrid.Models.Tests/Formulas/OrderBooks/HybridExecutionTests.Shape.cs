using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Tests.Formulas.OrderBooks;

/// <content>Tests with a book that has a continuous depth profile.</content>
public partial class HybridExecutionTests
{
    private static readonly double[] Powers = [0.5, 1, 1.7, 2, 3, 4];

    [Fact]
    public void The_book_and_the_curve_end_at_the_same_marginal_price()
    {
        var bids = new ShapedSide(new DepthShape(0.01, 1.5, isAsk: false), 1999, 100, 90);
        var sale = new HybridExecution(60, 1000, 2e6, 0.9995, double.PositiveInfinity);
        sale.FillShapedSide(bids);
        sale.FillRemainderOnCurve();
        ReferenceCases.Check(
            "Hy18", sale.CurveIn[0], sale.BookIn[0], (sale.CurveOut + sale.BookOut)[0], sale.MarginalRate[0]);

        var asks = new ShapedSide(new DepthShape(0.01, 2, isAsk: true), 2001, 100, 90);
        var purchase = new HybridExecution(120_000, 2e6, 1000, 0.9995, double.PositiveInfinity);
        purchase.FillShapedSide(asks);
        purchase.FillRemainderOnCurve();
        ReferenceCases.Check(
            "Hy19", purchase.CurveIn[0], purchase.BookIn[0], (purchase.CurveOut + purchase.BookOut)[0],
            1 / purchase.MarginalRate[0]);
    }

    [Fact]
    public void Input_is_conserved_and_no_better_price_is_traded_through()
    {
        var cases = Gen.Select(
            Gen.Double[-4, 4], Gen.Double[-8, 6], Gen.Double[0, 1], Gen.Int[0, 5],
            Gen.Double[0.97, 1.03], Gen.Double[1, 50], Gen.Bool);
        cases.Sample((size, pool, used, power, gap, concentration, isAsk) =>
        {
            // The book holds 100 tokens, pools hold 1e-8 to 1e6 tokens, and orders are up to 100 times the book.
            var side = new ShapedSide(new DepthShape(0.02, Powers[power], isAsk), 2000, 100, 100 * (1 - used));
            var tokens = Math.Pow(10, pool) * concentration;
            var quote = tokens * 2000 * gap;
            var (x, y) = isAsk ? (quote, tokens) : (tokens, quote);
            var amount = Math.Pow(10, size - 2) * 100 * (isAsk ? 2000 : 1);
            var maxReserve = concentration > 2 ? x / (1 - 1 / concentration) : double.PositiveInfinity;
            var walk = new HybridExecution(amount, x, y, 0.9995, maxReserve);
            var traded = walk.FillShapedSide(side)[0];
            walk.FillRemainderOnCurve();
            Assert.True(walk.TradedThrough.None);
            Assert.Equal(amount, (walk.Remaining + walk.CurveIn + walk.BookIn)[0], 1e-12 * amount);
            Assert.Equal((isAsk ? walk.BookOut : walk.BookIn)[0], traded);
            Assert.InRange(traded, 0, side.Base[0] * (1 + 1e-13));
            var unfilled = walk.Remaining[0];
            Assert.True(double.IsPositiveInfinity(maxReserve) ? unfilled <= 1e-12 * amount : unfilled >= 0);
        }, iter: 20_000);
    }

    [Fact]
    public void No_other_split_between_the_book_and_the_curve_gives_more_output() =>
        Gen.Select(Gen.Double[1, 120], Gen.Double[0, 50], Gen.Double[1, 3]).Sample((amount, used, power) =>
        {
            var side = new ShapedSide(new DepthShape(0.02, power, isAsk: false), 1999, 100, 100 - used);
            var walk = new HybridExecution(amount, 1000, 2e6, 0.9995, double.PositiveInfinity);
            walk.FillShapedSide(side);
            walk.FillRemainderOnCurve();
            var best = (walk.CurveOut + walk.BookOut)[0];
            for (var n = 0; n <= 200; n++)
            {
                var end = side.From + (1.0 - side.From) * (n / 200.0);
                var book = Math.Min(side.BaseTo(end)[0], amount);
                if (book < amount)
                {
                    var curve = ConstantProduct.AmountOut(amount - book, 1000, 2e6, 0.9995)[0];
                    Assert.True(side.ValueTo(end)[0] + curve <= best * (1 + 1e-12));
                }
            }
        }, iter: 200);

    [Fact]
    public void Without_a_curve_the_book_fills_up_to_its_depth()
    {
        var side = new ShapedSide(new DepthShape(0.02, 2, isAsk: false), 2000, 100, 100);
        foreach (var (amount, filled) in new[] { (25.0, 25.0), (250, 100) })
        {
            var walk = new HybridExecution(amount, Vec.Zero, Vec.Zero, 1, Vec.Zero);
            walk.FillShapedSide(side);
            Assert.Equal(filled, walk.BookIn[0], 1e-12);
            Assert.Equal(amount - filled, walk.Remaining[0], 1e-10);
            var end = Math.Sqrt(filled / 100);
            Assert.Equal(2000 * filled * (1 - 0.02 * 2 / 3 * end), walk.BookOut[0], 1e-8);
            Assert.True(walk.TradedThrough.None);
        }
    }
}
