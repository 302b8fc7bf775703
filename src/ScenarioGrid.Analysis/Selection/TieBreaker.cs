using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>
/// The tie-breaking rule among cells that are nearly as good as the best balanced one. It avoids a large loss in one
/// objective, low headroom or a change of current settings in return for a negligible gain.
/// </summary>
/// <remarks>
/// <para>
/// Let v(c) be the mean of an objective over the cases that all cells share, with lower being better. Cell c is nearly
/// as good as the best cell b if, for every objective,
/// </para>
/// <code>
/// v(c) - v(b) &lt;= tolerance * size(v(b))
/// </code>
/// <para>
/// The tolerance is 0.05, or 0.15 if the difference is not material (see <see cref="Difference"/>). The size of a value
/// is its magnitude or, if smaller, its distance to the measure's upper bound. The tolerances are assumed, not
/// calibrated.
/// </para>
/// </remarks>
internal static class TieBreaker
{
    private const double Tolerance = 0.05;
    private const double ImmaterialTolerance = 0.15;

    /// <summary>
    /// Returns the preferred cell and the reason for preferring it. The reason is null if the best balanced cell is
    /// kept.
    /// </summary>
    /// <param name="best">The best balanced cell, which the <see cref="ChoiceRule"/> ranked first.</param>
    /// <param name="cells">All eligible cells, including the best balanced one.</param>
    /// <param name="objectives">The objectives.</param>
    /// <param name="current">The settings of the current configuration, or null if there is none.</param>
    /// <param name="countPassingNeighbours">
    /// Counts the passing neighbours of a cell. The count is used only for cells that do not differ materially from the
    /// best.
    /// </param>
    public static (EvaluatedCell Cell, TieBreak? Reason) Choose(
        EvaluatedCell best, EvaluatedCell[] cells, IReadOnlyList<Objective> objectives, double[]? current,
        Func<EvaluatedCell, int> countPassingNeighbours)
    {
        // In the local functions, c is the index of a cell and o is the index of an objective.
        var cases = EvaluatedCell.GetObjectivesByCase(cells);
        double Mean(int c, int o) => cases.Average(estimates => estimates[c][o].Value);
        var bestIndex = Array.IndexOf(cells, best);
        double[] reference = [.. objectives.Select((_, o) => Mean(bestIndex, o))];
        double Gain(int c, int o) => RelativeGain(Mean(c, o), reference[o], objectives[o]);
        bool Differs(int c, int o) => Difference.ComputeForMeans(cells[c], best, objectives, o).IsMaterial;

        var all = Enumerable.Range(0, objectives.Count);
        bool IsNearlyAsGood(int c) => all.All(o =>
            Gain(c, o) is var gain && (gain >= -Tolerance || (gain >= -ImmaterialTolerance && !Differs(c, o))));
        // The scores are in the order of TieBreakCriterion.
        double[] Score(int c) =>
        [
            Math.Round(all.Where(o => Gain(c, o) > Tolerance && Differs(c, o)).Sum(o => Math.Min(Gain(c, o), 1)), 1),
            Math.Round(cells[c].Margin, 1),
            -cells[c].Settings.Where((s, p) => current is not null && s != current[p]).Count(),
            all.Any(o => Differs(c, o)) ? 0 : countPassingNeighbours(cells[c]),
        ];

        // The best balanced cell comes first, so that it wins a complete tie.
        var bestScores = Score(bestIndex);
        var candidates = Enumerable.Range(0, cells.Length).Where(IsNearlyAsGood)
            .Select(c => (Cell: cells[c], Scores: Score(c)))
            .Prepend((Cell: best, Scores: bestScores));
        var lexicographic = Comparer<double[]>.Create((a, b) => a.AsSpan().SequenceCompareTo(b));
        var chosen = candidates.MaxBy(c => c.Scores, lexicographic);
        if (chosen.Cell == best)
        {
            return (best, null);
        }

        var criterion = (TieBreakCriterion)chosen.Scores.AsSpan().CommonPrefixLength(bestScores);
        return (chosen.Cell, new TieBreak(best.Index, criterion));
    }

    /// <summary>Returns the improvement over a reference value, relative to the size of the reference.</summary>
    private static double RelativeGain(double value, double from, Objective objective)
    {
        if (value.Equals(from))
        {
            return 0;
        }

        var gain = objective.Direction == Direction.Minimise ? from - value : value - from;
        return gain / Math.Min(Math.Abs(from), Math.Abs(objective.UpperBound - from));
    }
}
