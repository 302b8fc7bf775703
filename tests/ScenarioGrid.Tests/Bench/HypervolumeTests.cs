using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Bench.Search;
using static ScenarioGrid.Analysis.Pareto.Direction;

namespace ScenarioGrid.Tests.Bench;

/// <summary>
/// The expected values come from the optimisation libraries pygmo and moocore, as the test names state.
/// </summary>
public class HypervolumeTests
{
    private static readonly Direction[] MinimiseBoth = [Minimise, Minimise];

    [Fact]
    public void The_volume_for_two_objectives_matches_pygmo()
    {
        double[][] points = [[1, 0], [0.5, 0.5], [0, 1], [1.5, 0.75]];
        Assert.Equal(3.25, Hypervolume.Compute(points, [2, 2], MinimiseBoth), 1e-15);
        AssertClose([0.5, 0.25, 0.5, 0], Hypervolume.ComputeContributions(points, [2, 2], MinimiseBoth));
    }

    [Fact]
    public void The_volume_for_three_objectives_matches_pygmo() =>
        Assert.Equal(114,
            Hypervolume.Compute([[1, 0, 1], [1, 1, 0], [-1, 2, 2]], [5, 5, 5], [Minimise, Minimise, Minimise]), 1e-12);

    [Fact]
    public void Contributions_match_moocore_with_and_without_dominated_points()
    {
        double[][] nonDominated = [[5, 5], [4, 6], [2, 7], [7, 4]];
        double[][] withDominated = [[5, 1], [1, 5], [4, 2], [4, 4], [5, 1]];
        Assert.Equal(38, Hypervolume.Compute(nonDominated, [10, 10], MinimiseBoth), 1e-12);
        AssertClose([2, 1, 6, 3], Hypervolume.ComputeContributions(nonDominated, [10, 10], MinimiseBoth));
        AssertClose(
            [0, 3, 3, 0, 0],
            Hypervolume.ComputeContributions(withDominated, [6, 6], MinimiseBoth, ignoreDominated: true));
        AssertClose([0, 3, 2, 0, 0], Hypervolume.ComputeContributions(withDominated, [6, 6], MinimiseBoth));
    }

    // The expected value was computed independently.
    [Fact]
    public void The_volume_for_four_objectives_matches_the_reference()
    {
        double[][] points = [[.1, .6, .8, .3], [.4, .2, .5, .7], [.8, .3, .1, .5], [.5, .5, .4, .2]];
        Direction[] directions = [Minimise, Minimise, Minimise, Minimise];
        Assert.Equal(0.2015, Hypervolume.Compute(points, [1, 1, 1, 1], directions), 1e-12);
    }

    [Fact]
    public void The_volume_for_maximised_objectives_matches_moocore() =>
        Assert.Equal(39,
            Hypervolume.Compute([[5, 5], [4, 6], [2, 7], [7, 4]], [0, 0], [Maximise, Maximise]), 1e-12);

    [Fact]
    public void The_volume_agrees_with_counting_unit_cubes() =>
        Gen.Int[1, 6].SelectMany(k => Gen.Int[0, 5].Array[k].Array[0, 12]).Sample(ints =>
        {
            var width = ints.Length == 0 ? 2 : ints[0].Length;
            double[][] points = [.. ints.Select(p => p.Select(v => (double)v).ToArray())];
            var count = 0;
            var cubes = (int)Math.Pow(4, width);
            for (var cube = 0; cube < cubes; cube++)
            {
                var corner = Enumerable.Range(0, width).Select(j => cube >> (2 * j) & 3).ToArray();
                count += ints.Any(p => p.Zip(corner, (a, b) => a <= b).All(x => x)) ? 1 : 0;
            }

            var reference = Enumerable.Repeat(4.0, width).ToArray();
            Direction[] directions = [.. Enumerable.Repeat(Minimise, width)];
            Assert.Equal(count, Hypervolume.Compute(points, reference, directions), 1e-9);
        }, iter: 300);

    [Fact]
    public void More_than_six_objectives_are_rejected() =>
        Assert.Throws<ArgumentException>(() =>
            Hypervolume.Compute([], new double[7], [.. Enumerable.Repeat(Minimise, 7)]));

    private static void AssertClose(double[] expected, double[] actual)
    {
        Assert.Equal(expected.Length, actual.Length);
        Assert.All(expected.Zip(actual), p => Assert.Equal(p.First, p.Second, 1e-12));
    }
}
