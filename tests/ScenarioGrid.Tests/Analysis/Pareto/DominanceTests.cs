using ScenarioGrid.Analysis.Pareto;
using static ScenarioGrid.Analysis.Pareto.Direction;

namespace ScenarioGrid.Tests.Analysis.Pareto;

public class DominanceTests
{
    private static readonly double[][] WithDuplicate = [[1, 1], [0, 1], [1, 0], [1, 0]];

    // The expected flags are those of is_nondominated in the multi-objective optimisation library moocore.
    [Fact]
    public void Duplicate_points_are_kept_or_dropped_as_requested()
    {
        Assert.Equal([false, true, true, false],
            Dominance.FindNonDominated(WithDuplicate, [Minimise, Minimise], keepDuplicates: false));
        Assert.Equal([false, true, true, true], Dominance.FindNonDominated(WithDuplicate, [Minimise, Minimise]));
    }

    [Fact]
    public void The_result_agrees_with_comparing_all_pairs() =>
        Gen.Int[1, 5].SelectMany(k => Gen.Int[0, 5].Array[k].Array[0, 40])
            .Select(Gen.Bool.Array[5], Gen.Bool).Sample((ints, maximise, keep) =>
            {
                double[][] points = [.. ints.Select(p => p.Select(v => (double)v).ToArray())];
                var width = points.Length == 0 ? 1 : points[0].Length;
                Direction[] directions = [.. maximise.Take(width).Select(m => m ? Maximise : Minimise)];
                var expected = points.Select((p, i) =>
                    !points.Any(q => Dominance.Dominates(q, p, directions))
                    && (keep || !points.Take(i).Any(q => q.SequenceEqual(p))));
                Assert.Equal(expected, Dominance.FindNonDominated(points, directions, keep));
            });

    [Fact]
    public void Of_100000_points_those_on_a_plane_are_kept_and_their_shifted_copies_are_not()
    {
        double[][] plane =
            [.. Enumerable.Range(0, 50_000).Select(i => new[] { i % 250, i / 250.0, -i % 250 - i / 250.0 })];
        double[][] points = [.. plane, .. plane.Select(p => new[] { p[0] + 1, p[1] + 1, p[2] + 1 })];
        var kept = Dominance.FindNonDominated(points, [Minimise, Minimise, Minimise]);
        Assert.Equal(50_000, kept.Take(50_000).Count(k => k));
        Assert.DoesNotContain(true, kept.Skip(50_000));
    }

    [Fact]
    public void Infinite_values_are_comparable_and_missing_data_ranks_last()
    {
        double[][] points = [[1, 2], [1, double.PositiveInfinity], [double.NegativeInfinity, 3]];
        Assert.Equal([true, false, true], Dominance.FindNonDominated(points, [Minimise, Minimise]));
        Assert.Equal([true, false], Dominance.FindNonDominated([[1, 9], [1, double.NaN]], [Minimise, Minimise]));
        Assert.Throws<ArgumentException>(() => Dominance.FindNonDominated([[1]], [Minimise, Minimise]));
    }
}
