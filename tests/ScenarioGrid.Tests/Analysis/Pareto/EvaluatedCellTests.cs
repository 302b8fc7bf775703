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
        Assert.Equal(expected == Verdict.Pass, new EvaluatedCell(0, [], [], [outcome]).Passes);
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

    [Fact]
    public void Stress_cases_without_any_effect_are_not_counted_as_passed()
    {
        static StressCaseResult Case(string name, params double[] values) =>
            new(name, [.. values.Select(v => new Estimate(v, v - 1, v + 1, v > 0 ? 0.5 : 0, 64))], [], true);
        EvaluatedCell[] cells =
        [
            new(0, [], [], []) { StressCases = [Case("keys", 7), Case("pools", 7), Case("traffic", 9)] },
            new(1, [], [], []) { StressCases = [Case("keys", 8), Case("pools", 8), Case("traffic", 8)] },
        ];
        Assert.All(EvaluatedCell.RemoveIneffectiveCases(cells),
            c => Assert.Equal(["traffic"], c.StressCases.Select(result => result.Name)));

        // A case that a cell fails has had an effect, so it is kept.
        static StressCaseResult Reject(StressCaseResult result) => result with { IsAccepted = false };
        EvaluatedCell[] failing = [.. cells.Select(c => c with { StressCases = [.. c.StressCases.Select(Reject)] })];
        Assert.Equal(failing, EvaluatedCell.RemoveIneffectiveCases(failing));

        // Without sampling error, identical results do not show that a case had no effect.
        var exact = new EvaluatedCell(0, [], [], []) { StressCases = [Case("keys", 0), Case("pools", 0)] };
        Assert.Equal([exact], EvaluatedCell.RemoveIneffectiveCases([exact]));
    }
}
