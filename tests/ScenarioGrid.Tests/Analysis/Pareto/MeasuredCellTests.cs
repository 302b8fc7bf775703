using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Pareto;

public class MeasuredCellTests
{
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
        var outcome = ThresholdVerdict.Of("x", Ten, comparison, limit);
        Assert.Equal(expected, outcome.Verdict);
        Assert.Equal(expected == Verdict.Pass, new MeasuredCell(0, [], [], [outcome]).Passes);
    }

    [Fact]
    public void Violations_are_relative_to_the_limit()
    {
        var below = ThresholdVerdict.Of("x", Ten, Comparison.Less, 5);
        Assert.Equal((1.6, 1.0), (below.BoundMiss, below.ValueMiss));
        var above = ThresholdVerdict.Of("x", Ten, Comparison.Greater, 16);
        Assert.Equal((0.5, 0.375), (above.BoundMiss, above.ValueMiss));
        Assert.Equal(13, ThresholdVerdict.Of("x", Ten, Comparison.Less, 0).BoundMiss);
        Assert.Equal(0, ThresholdVerdict.Of("x", Ten, Comparison.Less, 20).BoundMiss);
    }

    [Fact]
    public void An_unbounded_interval_is_undecided() =>
        Assert.Equal(Verdict.Undecided,
            ThresholdVerdict.Of("x", Estimate.Unbounded(1, 1), Comparison.Less, 1e300).Verdict);

    [Fact]
    public void Stress_cases_without_any_effect_are_not_counted_as_passed()
    {
        static MeasuredWorld Case(string name, params double[] values) =>
            new(name, [.. values.Select(v => new Estimate(v, v - 1, v + 1, v > 0 ? 0.5 : 0, 64))], [], true);
        MeasuredCell[] cells =
        [
            new(0, [], [], []) { Worlds = [Case("keys", 7), Case("pools", 7), Case("traffic", 9)] },
            new(1, [], [], []) { Worlds = [Case("keys", 8), Case("pools", 8), Case("traffic", 8)] },
        ];
        Assert.All(MeasuredCell.WithoutIdleWorlds(cells), c => Assert.Equal(["traffic"], c.Worlds.Select(w => w.Name)));

        // A case that a cell fails has had an effect, so it is kept.
        MeasuredCell[] failing = [.. cells.Select(
            c => c with { Worlds = [.. c.Worlds.Select(w => w with { Holds = false })] })];
        Assert.Equal(failing, MeasuredCell.WithoutIdleWorlds(failing));

        // Without sampling error, identical results do not show that a case had no effect.
        var calm = new MeasuredCell(0, [], [], []) { Worlds = [Case("keys", 0), Case("pools", 0)] };
        Assert.Equal([calm], MeasuredCell.WithoutIdleWorlds([calm]));
    }
}
