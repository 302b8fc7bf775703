using ScenarioGrid.Analysis.Pareto;
using static ScenarioGrid.Analysis.Pareto.Direction;

namespace ScenarioGrid.Tests.Analysis.Pareto;

public class UncertainDominanceTests
{
    private static readonly Gen<(double[][] Values, double[][] Errors)> Cells =
        Gen.Int[1, 4].SelectMany(k => Gen.Select(Gen.Int[0, 12].Array[k], Gen.Double[0, 2].Array[k]).Array[1, 60])
            .Select(cells => (
                cells.Select(c => c.Item1.Select(v => (double)v).ToArray()).ToArray(),
                cells.Select(c => c.Item2).ToArray()));

    [Fact]
    public void Without_sampling_error_the_result_is_ordinary_dominance() => Cells.Sample(cells =>
    {
        var directions = Directions(cells.Values);
        Assert.Equal(
            Dominance.FindNonDominated(cells.Values, directions),
            UncertainDominance.FindNonDominated(
                cells.Values, [.. cells.Errors.Select(e => new double[e.Length])], directions));
    });

    [Fact]
    public void Every_removed_cell_is_dominated_by_a_kept_cell_and_at_least_one_is_kept() => Cells.Sample(cells =>
    {
        var kept = UncertainDominance.FindNonDominated(cells.Values, cells.Errors, Directions(cells.Values));
        Assert.Contains(true, kept);
        for (var a = 0; a < kept.Length; a++)
        {
            Assert.True(kept[a] || Enumerable.Range(0, kept.Length).Any(b => kept[b] && Dominates(cells, b, a)));
        }
    });

    [Fact]
    public void Cells_that_do_not_differ_significantly_are_both_kept()
    {
        double[][] errors = [[1, 1], [1, 1]];
        Assert.Equal([true, true],
            UncertainDominance.FindNonDominated([[10, 10], [11, 12]], errors, [Minimise, Minimise]));
        // The tolerance is 2 * sqrt(2) = 2.83, so the gain of 3 is significant and the loss of 2 is not.
        Assert.Equal([true, false],
            UncertainDominance.FindNonDominated([[12, 10], [10, 13]], errors, [Minimise, Minimise]));
        Assert.Equal([false, true],
            UncertainDominance.FindNonDominated([[12, 10], [10, 13]], errors, [Minimise, Maximise]));
    }

    [Fact]
    public void Dominance_is_detected_when_errors_are_proportional_to_the_values()
    {
        double[][] values = [[100, 100e3], [101, 1e3], [50, 50e6]];
        double[][] errors = [.. values.Select(v => v.Select(o => 0.01 * o).ToArray())];
        Assert.Equal([false, true, true], UncertainDominance.FindNonDominated(values, errors, [Minimise, Minimise]));
    }

    [Fact]
    public void A_cycle_of_mutually_dominating_cells_keeps_one()
    {
        // Each cell gains 4 in one objective and loses 2 in the others. Only the gain exceeds the tolerance of 2.83.
        double[][] values = [[0, 4, 2], [2, 0, 4], [4, 2, 0]];
        double[][] errors = [[1, 1, 1], [1, 1, 1], [1, 1, 1]];
        var cells = (values, errors);
        Assert.True(Dominates(cells, 0, 2) && Dominates(cells, 1, 0) && Dominates(cells, 2, 1));
        Assert.Contains(true, UncertainDominance.FindNonDominated(values, errors, [Minimise, Minimise, Minimise]));
    }

    [Fact]
    public void A_paired_error_detects_dominance_that_independent_errors_would_miss()
    {
        double[][] values = [[10, 10], [11, 11]];
        double[][] errors = [[1, 1], [1, 1]];
        Assert.Equal([true, false],
            UncertainDominance.FindNonDominated(values, errors, [Minimise, Minimise], (_, _, _) => 0.1));
    }

    [Fact]
    public void A_cell_with_infinite_errors_is_kept() =>
        Assert.Equal([true, true], UncertainDominance.FindNonDominated(
            [[0, 0], [5, 5]], [[0, 0], [double.PositiveInfinity, double.PositiveInfinity]], [Minimise, Minimise]));

    [Fact]
    public void A_negative_error_is_rejected() =>
        Assert.Throws<ArgumentException>(() => UncertainDominance.FindNonDominated([[0]], [[-1]], [Minimise]));

    [Fact]
    [Trait("Length", "Long")]
    public void A_hundred_thousand_noisy_cells_are_filtered()
    {
        // The cells lie on concentric arcs. Part of the outermost arc forms the frontier, and the inner arcs are
        // dominated.
        double[][] values =
        [
            .. Enumerable.Range(0, 100_000).Select(i =>
            {
                var angle = i % 1000 / 999.0 * Math.PI / 2;
                var radius = 1 - i / 1000 / 200.0;
                return new[] { 1 - radius * Math.Cos(angle), 1 - radius * Math.Sin(angle) };
            }),
        ];
        var kept = UncertainDominance.FindNonDominated(
            values, [.. values.Select(_ => new[] { 0.002, 0.002 })], [Minimise, Minimise]);
        Assert.InRange(kept.Count(k => k), 100, 2000);
        Assert.DoesNotContain(true, kept.Skip(10_000));
    }

    private static Direction[] Directions(double[][] values) => [.. values[0].Select(_ => Minimise)];

    private static bool Dominates((double[][] Values, double[][] Errors) cells, int b, int a)
    {
        double Tolerance(int j) =>
            2 * Math.Sqrt(cells.Errors[a][j] * cells.Errors[a][j] + cells.Errors[b][j] * cells.Errors[b][j]);
        var pairs = Enumerable.Range(0, cells.Values[a].Length)
            .Select(j => (Gain: cells.Values[a][j] - cells.Values[b][j], Tolerance: Tolerance(j))).ToArray();
        return pairs.All(p => p.Gain >= -p.Tolerance - 1e-12) && pairs.Any(p => p.Gain > p.Tolerance - 1e-12);
    }
}
