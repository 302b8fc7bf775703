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
            var execution = new HybridExecution(
                amount, reserveIn: 1000, reserveOut: 2e6, gamma: 0.9995, double.PositiveInfinity);
            foreach (var bid in HybridMatchTests.Bids)
            {
                execution.FillLevel(Vec.Sqrt(new Vec(0.9995 * 2e9 / bid.Price)), bid.Price, bid.Size);
            }

            execution.FillRemainderOnCurve();
            Assert.Equal(expected.Curve, execution.CurveIn[0], 1e-9);
            Assert.Equal(expected.Book, execution.BookIn[0], 1e-9);
            Assert.Equal(expected.Value, (execution.CurveOut + execution.BookOut)[0], 1e-8);
            Assert.Equal(expected.Marginal, execution.MarginalRate[0], 1e-8);
            Assert.True(execution.TradedThrough.None);
            Assert.Equal(2e9, (execution.ReserveIn * execution.ReserveOut)[0], 1e-5);
        }
    }

    [Fact]
    public void A_trade_through_is_detected()
    {
        // Push the curve past the level, while the level still offers a better rate.
        var execution = new HybridExecution(
            amount: 100, reserveIn: 1000, reserveOut: 2e6, gamma: 0.9995, double.PositiveInfinity);
        execution.FillLevel(reserveTarget: 1040, rate: 1999, capacity: 200);
        Assert.True(execution.TradedThrough.All);

        // Fill the level, although the curve offers a better rate.
        execution = new HybridExecution(
            amount: 10, reserveIn: 1000, reserveOut: 2e6, gamma: 0.9995, double.PositiveInfinity);
        execution.FillLevel(reserveTarget: 0, rate: 1900, capacity: 20);
        Assert.True(execution.TradedThrough.All);
    }
}
