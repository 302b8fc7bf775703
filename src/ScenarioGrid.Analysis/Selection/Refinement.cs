using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>Takes, among the cells that are hardly worse than the best balanced one, the one that somebody would sign:
/// nobody pays much for next to nothing, stands near a limit for it, or changes a live setting for it.</summary>
/// <remarks>
/// <para>With v(c) the mean of an objective over the worlds that all cells met, less being better, a cell c is hardly
/// worse than the best b where on every objective</para>
/// <code>
/// v(c) - v(b) &lt;= t size(v(b))     t = 0.05, or 0.15 where the difference is within noise
/// </code>
/// <para>The size of a share near 1 is what it lacks. The limits are own choices.</para>
/// </remarks>
internal static class Refinement
{
    private const double Little = 0.05, LittleWithinNoise = 0.15;

    /// <summary>What decides among them, the first before the next.</summary>
    private static readonly string[] Merits =
    [
        "gains on the rest", "stands further from a limit", "changes less of what is set today",
        "has more neighbours that pass",
    ];

    /// <summary>The cell, and why it was taken instead of the best balanced one; null where it is that one.</summary>
    /// <param name="best">The best balanced cell.</param>
    /// <param name="cells">All that may be taken, that one among them.</param>
    /// <param name="objectives">What they are compared by.</param>
    /// <param name="today">The settings that are live, where they are known.</param>
    /// <param name="passingAround">How many neighbours of a cell pass: only between cells that differ within noise does
    /// it decide.</param>
    public static (MeasuredCell Cell, string? Why) Of(
        MeasuredCell best, MeasuredCell[] cells, IReadOnlyList<Objective> objectives, double[]? today,
        Func<MeasuredCell, int> passingAround)
    {
        var worlds = MeasuredCell.Together(cells);
        double Mean(int c, int o) => worlds.Average(w => w[c][o].Value);
        var own = Array.IndexOf(cells, best);
        double[] reference = [.. objectives.Select((_, o) => Mean(own, o))];
        double Gain(int c, int o) => RelativeGain(Mean(c, o), reference[o], objectives[o]);
        bool Differs(int c, int o) => Difference.OfMeans(cells[c], best, objectives, o).Matters;

        var all = Enumerable.Range(0, objectives.Count);
        bool IsHardlyWorse(int c) => all.All(o =>
            Gain(c, o) is var gain && (gain >= -Little || (gain >= -LittleWithinNoise && !Differs(c, o))));
        double[] MeritsOf(int c) =>
        [
            Math.Round(all.Where(o => Gain(c, o) > Little && Differs(c, o)).Sum(o => Math.Min(Gain(c, o), 1)), 1),
            Math.Round(cells[c].Margin, 1),
            -cells[c].Settings.Where((s, p) => today is not null && s != today[p]).Count(),
            all.Any(o => Differs(c, o)) ? 0 : passingAround(cells[c]),
        ];

        // The best one comes first, so that it is taken where nothing decides.
        var merits = MeritsOf(own);
        var chosen = Enumerable.Range(0, cells.Length).Where(IsHardlyWorse)
            .Select(c => (Cell: cells[c], Merits: MeritsOf(c)))
            .Prepend((Cell: best, Merits: merits))
            .MaxBy(c => c.Merits, Comparer<double[]>.Create((a, b) => a.AsSpan().SequenceCompareTo(b)));
        return chosen.Cell == best ? (best, null) : (chosen.Cell,
            $"Cell {best.Index} balances them best; this one is hardly worse on anything, and "
            + $"{Merits[chosen.Merits.AsSpan().CommonPrefixLength(merits)]}.");
    }

    /// <summary>How much better a value is than another, over the size of that one.</summary>
    private static double RelativeGain(double value, double from, Objective objective) => value.Equals(from) ? 0
        : (objective.Direction == Direction.Minimise ? from - value : value - from)
            / Math.Min(Math.Abs(from), Math.Abs(objective.Highest - from));
}
