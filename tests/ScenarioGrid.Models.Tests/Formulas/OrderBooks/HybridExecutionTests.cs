using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Tests.Formulas.OrderBooks;

public partial class HybridExecutionTests
{
    [Fact]
    public void The_vectorised_execution_matches_the_scalar_reference()
    {
        foreach (var amount in new[] { 0.5, 5, 12, 30, 60, 93, 120, 400 })
        {
            var expected = HybridMatch.Sell(amount, HybridMatchTests.Pool(0.0005), HybridMatchTests.Bids);
            var walk = new HybridExecution(amount, 1000, 2e6, 0.9995, double.PositiveInfinity);
            foreach (var bid in HybridMatchTests.Bids)
            {
                walk.FillLevel(Vec.Sqrt(new Vec(0.9995 * 2e9 / bid.Price)), bid.Price, bid.Size);
            }

            walk.FillRemainderOnCurve();
            Assert.Equal(expected.Curve, walk.CurveIn[0], 1e-9);
            Assert.Equal(expected.Book, walk.BookIn[0], 1e-9);
            Assert.Equal(expected.Value, (walk.CurveOut + walk.BookOut)[0], 1e-8);
            Assert.Equal(expected.Marginal, walk.MarginalRate[0], 1e-8);
            Assert.True(walk.TradedThrough.None);
            Assert.Equal(2e9, (walk.ReserveIn * walk.ReserveOut)[0], 1e-5);
        }
    }

    [Fact]
    public void A_trade_through_is_detected()
    {
        // Push the curve past the level, while the level still offers a better rate.
        var walk = new HybridExecution(100, 1000, 2e6, 0.9995, double.PositiveInfinity);
        walk.FillLevel(1040, 1999, 200);
        Assert.True(walk.TradedThrough.All);

        // Fill the level, although the curve offers a better rate.
        walk = new HybridExecution(10, 1000, 2e6, 0.9995, double.PositiveInfinity);
        walk.FillLevel(0, 1900, 20);
        Assert.True(walk.TradedThrough.All);
    }
}
