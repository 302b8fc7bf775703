using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Pareto;

public class EvaluatedCellTests
{
    /// <summary>An estimate of 10 with the confidence interval [8, 13].</summary>
    private static readonly Estimate Ten = new(10, 8, 13, 1.2, 400);

    [Theory]
    [InlineData(Comparison.Less, 14, Verdict.Pass)]
    [InlineData(Comparison.Less, 13, Verdict.Undecided)]
    [InlineData(Comparison.LessOrEqual, 13, Verdict.Pass)]
    [InlineData(Comparison.Less, 9, Verdict.Undecided)]
    [InlineData(Comparison.Less, 8, Verdict.Fail)]
    [InlineData(Comparison.LessOrEqual, 8, Verdict.Undecided)]
    [InlineData(Comparison.Greater, 7, Verdict.Pass)]
    [InlineData(Comparison.Greater, 8, Verdict.Undecided)]
    [InlineData(Comparison.GreaterOrEqual, 8, Verdict.Pass)]
    [InlineData(Comparison.Greater, 13, Verdict.Fail)]
    [InlineData(Comparison.GreaterOrEqual, 13, Verdict.Undecided)]
    public void A_limit_passes_only_if_its_confidence_bound_passes(
        Comparison comparison, double limit, Verdict expected)
    {
        var outcome = LimitVerdict.Evaluate("x", Ten, comparison, limit);
        Assert.Equal(expected, outcome.Verdict);
        Assert.Equal(expected == Verdict.Pass, new EvaluatedCell(0, [], [], [outcome]).MeetsLimits);
    }

    [Fact]
    public void Violations_are_relative_to_the_limit()
    {
        var below = LimitVerdict.Evaluate("x", Ten, Comparison.Less, 5);
        Assert.Equal((1.6, 1.0), (below.BoundViolation, below.EstimateViolation));
        var above = LimitVerdict.Evaluate("x", Ten, Comparison.Greater, 16);
        Assert.Equal((0.5, 0.375), (above.BoundViolation, above.EstimateViolation));
        Assert.Equal(13, LimitVerdict.Evaluate("x", Ten, Comparison.Less, 0).BoundViolation);
        Assert.Equal(0, LimitVerdict.Evaluate("x", Ten, Comparison.Less, 20).BoundViolation);
    }

    [Fact]
    public void An_unbounded_interval_is_undecided() =>
        Assert.Equal(Verdict.Undecided,
            LimitVerdict.Evaluate("x", Estimate.Unbounded(1, 1), Comparison.Less, 1e300).Verdict);
}
