using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Analysis.Sensitivity;

public class SensitivityTests
{
    private static readonly string[] Names = ["x", "y", "z"];

    [Fact]
    public void The_Saltelli_and_Jansen_estimators_approximate_the_exact_Ishigami_indices()
    {
        const int n = 4096;
        var sobol = new SobolSequence(6, seed: 11);
        double At(int i, Func<int, int> column) =>
            Ishigami.Value(Ishigami.Point(d => sobol.Coordinate(i, column(d))));
        double[] a = [.. Enumerable.Range(0, n).Select(i => At(i, d => d))];
        double[] b = [.. Enumerable.Range(0, n).Select(i => At(i, d => d + 3))];
        var mean = a.Concat(b).Average();
        var variance = a.Concat(b).Select(v => (v - mean) * (v - mean)).Average();
        for (var axis = 0; axis < 3; axis++)
        {
            double[] aWithAxisOfB = [.. Enumerable.Range(0, n).Select(i => At(i, d => d == axis ? d + 3 : d))];
            var first = Enumerable.Range(0, n).Select(i => b[i] * (aWithAxisOfB[i] - a[i])).Average() / variance;
            var total =
                Enumerable.Range(0, n).Select(i => Math.Pow(a[i] - aWithAxisOfB[i], 2)).Average() / 2 / variance;
            Assert.Equal(Ishigami.First[axis], first, 0.02);
            Assert.Equal(Ishigami.Total[axis], total, 0.02);
        }
    }

    [Fact]
    public void The_indices_of_a_bilinear_function_match_a_hand_calculation()
    {
        // On the points with x and y in {-1, 1}, the terms 3 * x, y and 2 * x * y have the variances 9, 1 and 4.
        double[][] settings = [[-1, -1], [1, -1], [-1, 1], [1, 1]];
        double[] values = [.. settings.Select(s => 5 + 3 * s[0] + s[1] + 2 * s[0] * s[1])];
        var result = SensitivityAnalysis.Compute(settings, values, ["x", "y"]);
        Assert.True(result.IsExact);
        Assert.Equal((5, 14), (result.Mean, result.Variance));
        Assert.Equal(9.0 / 14, result.Axes[0].Share, 1e-15);
        Assert.Equal(1.0 / 14, result.Axes[1].Share, 1e-15);
        Assert.Equal(13.0 / 14, result.Axes[0].TotalShare, 1e-15);
        Assert.Equal(4.0 / 14, Assert.Single(result.Interactions).Share, 1e-15);
        Assert.Equal([(-1, 2), (1, 8)], result.Axes[0].Levels);
    }

    [Fact]
    public void The_variance_shares_of_a_three_axis_grid_are_consistent_with_the_total_effects() =>
        Gen.Double[-5, 5].Array[2 * 3 * 4].Sample(values =>
        {
            double[][] settings = [.. Enumerable.Range(0, 24).Select(i => new double[] { i % 2, i / 2 % 3, i / 6 })];
            var result = SensitivityAnalysis.Compute(settings, values, Names);
            var pairs = result.Interactions.Sum(i => i.Share);
            var singles = result.Axes.Sum(a => a.Share);
            // Totals count a pair twice and the triple three times.
            var triple = 1 - singles - pairs;
            Assert.InRange(triple, -1e-12, 1);
            Assert.Equal(singles + 2 * pairs + 3 * triple, result.Axes.Sum(a => a.TotalShare), 1e-9);
        });

    [Fact]
    public void The_order_of_the_cells_does_not_matter()
    {
        double[][] settings = [.. Enumerable.Range(0, 12).Select(i => new double[] { i % 3, i / 3 })];
        double[] values = [.. settings.Select(s => s[0] * s[0] + s[1])];
        var a = SensitivityAnalysis.Compute(settings, values, ["x", "y"]);
        var b = SensitivityAnalysis.Compute([.. settings.Reverse()], [.. values.Reverse()], ["x", "y"]);
        Assert.Equal(a.Axes[0].Share, b.Axes[0].Share, 1e-14);
        Assert.Equal(a.Axes[0].Levels.Select(l => l.Setting), b.Axes[0].Levels.Select(l => l.Setting));
    }

    [Fact]
    public void A_grid_with_a_failed_cell_keeps_its_levels()
    {
        double[][] settings = [.. Enumerable.Range(0, 20).Select(i => new double[] { i % 5, i / 5 })];
        double[] values = [.. settings.Select(s => 3 * s[0] + s[1])];
        var whole = SensitivityAnalysis.Compute(settings, values, ["x", "y"]);
        var incomplete = SensitivityAnalysis.Compute(settings[..^1], values[..^1], ["x", "y"]);
        Assert.False(incomplete.IsExact);
        for (var axis = 0; axis < 2; axis++)
        {
            var complete = whole.Axes[axis];
            var partial = incomplete.Axes[axis];
            Assert.Equal(complete.Levels.Select(l => l.Setting), partial.Levels.Select(l => l.Setting));
            Assert.Equal(complete.Share, partial.Share, 0.1);
        }
    }

    [Fact]
    public void A_constant_objective_has_indices_of_zero()
    {
        var result = SensitivityAnalysis.Compute([[1], [2]], [7, 7], ["x"]);
        Assert.Equal((0, 0), (result.Axes[0].Share, result.Axes[0].TotalShare));
    }

    // Exact first-order indices of the Ishigami function with a = 7, b = 0.1 (Saltelli et al. 2008).
    [Fact]
    public void A_sampled_design_estimates_the_first_order_of_Ishigami()
    {
        var sobol = new SobolSequence(3, seed: 5);
        double[][] settings =
            [.. Enumerable.Range(0, 4096).Select(i => Ishigami.Point(d => sobol.Coordinate(i, d)))];
        var result = SensitivityAnalysis.Compute(settings, [.. settings.Select(Ishigami.Value)], Names);
        Assert.False(result.IsExact);
        Assert.Empty(result.Interactions);
        Assert.Equal(Ishigami.Variance, result.Variance, 0.05);
        Assert.All(Ishigami.First.Zip(result.Axes), p => Assert.Equal(p.First, p.Second.Share, 0.02));
        Assert.All(result.Axes, a => Assert.True(double.IsNaN(a.TotalShare)));
    }

    [Fact]
    public void A_grid_gives_first_and_total_indices_of_Ishigami()
    {
        // The midpoint rule on periodic functions converges fast; only the fourth power of z is not periodic.
        double[][] settings =
        [
            .. Enumerable.Range(0, 40 * 40 * 40)
                .Select(i => new[] { i % 40, i / 40 % 40, i / 1600 })
                .Select(levels => Ishigami.Point(d => (levels[d] + 0.5) / 40)),
        ];
        var result = SensitivityAnalysis.Compute(settings, [.. settings.Select(Ishigami.Value)], Names);
        Assert.True(result.IsExact);
        Assert.All(Ishigami.First.Zip(result.Axes), p => Assert.Equal(p.First, p.Second.Share, 0.002));
        Assert.All(Ishigami.Total.Zip(result.Axes), p => Assert.Equal(p.First, p.Second.TotalShare, 0.002));
    }

    [Fact]
    public void Pure_noise_gives_indices_near_zero()
    {
        var design = new LatinHypercube(2000, 3, seed: 3);
        double[][] settings = [.. Enumerable.Range(0, 2000)
            .Select(i => new[] { design.Coordinate(i, 0), design.Coordinate(i, 1) })];
        double[] noise = [.. Enumerable.Range(0, 2000).Select(i => design.Coordinate(i, 2))];
        Assert.All(
            SensitivityAnalysis.Compute(settings, noise, ["x", "y"]).Axes, a => Assert.InRange(a.Share, 0, 0.02));
    }

    [Fact]
    public void Cells_without_a_finite_value_are_rejected() =>
        Assert.Throws<ArgumentException>(
            () => SensitivityAnalysis.Compute([[1], [2]], [1, double.PositiveInfinity], ["x"]));
}
