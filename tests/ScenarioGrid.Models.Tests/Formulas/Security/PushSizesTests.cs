using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Tests.Formulas.Security;

/// <summary>Tests the search for a multiple against a dense scan, for a loan whose cost grows quadratically.</summary>
public class PushSizesTests
{
    private static readonly Gen<Loan> Loans = Gen.Select(
        Gen.Double[0.5, 0.95], Gen.Double[-3, 0.5], Gen.Double[-3, 1],
        (limit, logCost, logBudget) => new Loan(limit, Math.Pow(10, logCost), Math.Pow(10, logBudget)));

    [Fact]
    public void The_search_finds_the_largest_affordable_profit() => Loans.Sample(loan =>
    {
        var best = Scan(loan).Where(push => push.IsAffordable.All).Max(Profit);
        var found = PushSizes.Find(loan, isUpward: true, PushGoal.Profit, 0);
        Assert.True(found.IsAffordable.All);
        Assert.InRange(Math.Max(Profit(found), 0), best - 0.01, Math.Max(best, 0) + 0.001);
    }, iter: 100);

    [Fact]
    public void The_search_finds_the_best_ratio_of_gain_to_cost_whatever_the_budget() => Loans.Sample(loan =>
    {
        var best = Scan(loan).Max(push => push.Gain[0] / push.Cost[0]);
        var found = PushSizes.Find(loan, isUpward: true, PushGoal.Return, 0);
        Assert.InRange(found.Gain[0] / found.Cost[0], 0.99 * best, 1.01 * best);
    }, iter: 100);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_griefer_pushes_as_far_as_the_accepted_loss_allows(bool isUpward)
    {
        var found = PushSizes.Find(new Loan(0.5, CostScale: 1, Budget: 1), isUpward, PushGoal.Harm, 0.09);

        Assert.InRange(found.Distance[0], 0.296, 0.3);
        Assert.Equal(isUpward, found.Multiple[0] > 1);
    }

    private static double Profit(PushEstimate push) => push.Gain[0] - push.Cost[0];

    private static IEnumerable<PushEstimate> Scan(Loan loan) =>
        Enumerable.Range(0, 6900).Select(step => loan.Estimate(1 + 0.001 * Math.Pow(1.002, step)));

    /// <summary>A lender with cash of 1 and a loan-to-value ratio. The capital needed equals the cost.</summary>
    private sealed record Loan(double Limit, double CostScale, double Budget) : IPushEstimator
    {
        public PushEstimate Estimate(Vec multiple)
        {
            var distance = Vec.Max(multiple, 1 / multiple) - 1;
            var cost = CostScale * distance * distance;
            var gain = Vec.Max(1 - 1 / (Limit * multiple), 0);
            return new PushEstimate(multiple, multiple, 0, cost, gain, IsReachable: true, cost <= Budget);
        }
    }
}
