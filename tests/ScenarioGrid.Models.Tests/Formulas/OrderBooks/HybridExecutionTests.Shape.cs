using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Tests.Formulas.OrderBooks;

/// <content>Tests with a book that has a continuous depth profile. The reference cases are in
/// src/ScenarioGrid.Models/References/order-books.txt.</content>
public partial class HybridExecutionTests
{
    private static readonly double[] Powers = [0.5, 1, 1.7, 2, 3, 4];

    [Fact]
    public void The_book_and_the_curve_end_at_the_same_marginal_price()
    {
        var bids = new ShapedSide(
            new DepthShape(reach: 0.01, power: 1.5, isAsk: false), top: 1999, size: 100, remaining: 90);
        var sale = new HybridExecution(
            amount: 60, reserveIn: 1000, reserveOut: 2e6, gamma: 0.9995, double.PositiveInfinity);
        sale.FillShapedSide(bids);
        sale.FillRemainderOnCurve();
        ReferenceCases.Check(
            "Hy18", sale.CurveIn[0], sale.BookIn[0], (sale.CurveOut + sale.BookOut)[0], sale.MarginalRate[0]);

        var asks = new ShapedSide(
            new DepthShape(reach: 0.01, power: 2, isAsk: true), top: 2001, size: 100, remaining: 90);
        var purchase = new HybridExecution(
            amount: 120_000, reserveIn: 2e6, reserveOut: 1000, gamma: 0.9995, double.PositiveInfinity);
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
        cases.Sample((logSize, logPool, used, power, gap, concentration, isAsk) =>
        {
            // The book holds 100 tokens, pools hold 1e-8 to 1e6 tokens, and orders are up to 100 times the book.
            var side = new ShapedSide(
                new DepthShape(reach: 0.02, Powers[power], isAsk), top: 2000, size: 100, 100 * (1 - used));
            var tokens = Math.Pow(10, logPool) * concentration;
            var quote = tokens * 2000 * gap;
            var (x, y) = isAsk ? (quote, tokens) : (tokens, quote);
            var amount = Math.Pow(10, logSize - 2) * 100 * (isAsk ? 2000 : 1);
            var maxReserve = concentration > 2 ? x / (1 - 1 / concentration) : double.PositiveInfinity;
            var execution = new HybridExecution(amount, x, y, gamma: 0.9995, maxReserve);
            var traded = execution.FillShapedSide(side)[0];
            execution.FillRemainderOnCurve();
            Assert.True(execution.TradedThrough.None);
            Assert.Equal(amount, (execution.Remaining + execution.CurveIn + execution.BookIn)[0], 1e-12 * amount);
            Assert.Equal((isAsk ? execution.BookOut : execution.BookIn)[0], traded);
            Assert.InRange(traded, 0, side.Base[0] * (1 + 1e-13));
            var unfilled = execution.Remaining[0];
            Assert.True(double.IsPositiveInfinity(maxReserve) ? unfilled <= 1e-12 * amount : unfilled >= 0);
        }, iter: 20_000);
    }

    [Fact]
    public void No_other_split_between_the_book_and_the_curve_gives_more_output() =>
        Gen.Select(Gen.Double[1, 120], Gen.Double[0, 50], Gen.Double[1, 3]).Sample((amount, used, power) =>
        {
            var side = new ShapedSide(
                new DepthShape(reach: 0.02, power, isAsk: false), top: 1999, size: 100, 100 - used);
            var execution = new HybridExecution(
                amount, reserveIn: 1000, reserveOut: 2e6, gamma: 0.9995, double.PositiveInfinity);
            execution.FillShapedSide(side);
            execution.FillRemainderOnCurve();
            var best = (execution.CurveOut + execution.BookOut)[0];
            for (var n = 0; n <= 200; n++)
            {
                var end = side.From + (1.0 - side.From) * (n / 200.0);
                var book = Math.Min(side.BaseTo(end)[0], amount);
                if (book < amount)
                {
                    var curve = ConstantProduct.AmountOut(
                        amount - book, reserveIn: 1000, reserveOut: 2e6, gamma: 0.9995)[0];
                    Assert.True(side.ValueTo(end)[0] + curve <= best * (1 + 1e-12));
                }
            }
        }, iter: 200);

    [Fact]
    public void Without_a_curve_the_book_fills_up_to_its_depth()
    {
        var side = new ShapedSide(
            new DepthShape(reach: 0.02, power: 2, isAsk: false), top: 2000, size: 100, remaining: 100);
        foreach (var (amount, filled) in new[] { (25.0, 25.0), (250, 100) })
        {
            var execution = new HybridExecution(amount, Vec.Zero, Vec.Zero, gamma: 1, Vec.Zero);
            execution.FillShapedSide(side);
            Assert.Equal(filled, execution.BookIn[0], 1e-12);
            Assert.Equal(amount - filled, execution.Remaining[0], 1e-10);
            var end = Math.Sqrt(filled / 100);
            Assert.Equal(2000 * filled * (1 - 0.02 * 2 / 3 * end), execution.BookOut[0], 1e-8);
            Assert.True(execution.TradedThrough.None);
        }
    }
}
