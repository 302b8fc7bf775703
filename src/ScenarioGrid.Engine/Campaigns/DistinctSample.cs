using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The removal of repeats from a sample whose axes are all lists or ranges of integers.</summary>
/// <remarks>
/// A point keeps its place in the design unless an earlier one has the same values, so the sample stays evenly spread.
/// Saltelli's design keeps its repeats, because its estimator needs its rows.
/// </remarks>
internal static class DistinctSample
{
    /// <summary>The most combinations that can be permuted. Among more, a repeat is too rare to matter.</summary>
    private const double MaxCombinations = 1L << 40;

    /// <summary>Returns the sweep with no more points than combinations. A sample of all of them is a grid.</summary>
    public static Sweep Limit(Sweep sweep)
    {
        if (CountCombinations(sweep) is not { } combinations || sweep.Points < combinations)
        {
            return sweep;
        }

        var isGrid = sweep.Axes.All(axis => CountValues(axis) == axis.Levels);
        return isGrid ? sweep with { Design = Design.Grid, Points = 1 } : sweep with { Points = combinations };
    }

    /// <summary>Returns the sweep with an unused combination, chosen at random, in place of each repeat.</summary>
    public static Sweep ReplaceRepeats(Sweep sweep, ulong seed)
    {
        if (CountCombinations(sweep) is not { } combinations)
        {
            return sweep;
        }

        long[] counts = [.. sweep.Axes.Where(axis => axis.IsSwept).Select(axis => (long)CountValues(axis))];
        var design = new DesignPoints(sweep.Design, seed, sweep.Points, counts.Length);
        HashSet<long> used = [];
        List<long> repeats = [];
        for (var point = 0L; point < sweep.Points; point++)
        {
            WorkBudget.Check();
            var combination = 0L;
            foreach (var (axis, count) in counts.Index())
            {
                combination = combination * count + Math.Min((long)(design.Coordinate(point, axis) * count), count - 1);
            }

            if (!used.Add(combination))
            {
                repeats.Add(point);
            }
        }

        var order = new LatinHypercube(combinations, dimensions: 1, seed);
        var unused = Enumerable.Sequence(0, combinations - 1, 1).Select(index => order.Slice(index, 0)).Where(used.Add);
        return repeats.Count == 0 ? sweep : sweep with { Replacements = repeats.Zip(unused).ToDictionary() };
    }

    /// <summary>Returns the value of a swept axis in a combination. The last axis varies fastest.</summary>
    public static double GetValue(IReadOnlyList<Axis> sweptAxes, long combination, int axis)
    {
        var stride = sweptAxes.Skip(axis + 1).Aggregate(1L, (product, later) => product * (long)CountValues(later));
        var count = (long)CountValues(sweptAxes[axis]);
        return sweptAxes[axis].At((combination / stride % count + 0.5) / count);
    }

    private static long? CountCombinations(Sweep sweep)
    {
        var product = sweep.Axes.Where(axis => axis.IsSwept).Aggregate(1.0, (all, axis) => all * CountValues(axis));
        return sweep.Design is Design.Sobol or Design.LatinHypercube && product <= MaxCombinations
            ? (long)product
            : null;
    }

    /// <summary>Returns the number of values that <see cref="Axis.At"/> gives, which can be infinite.</summary>
    private static double CountValues(Axis axis) => axis switch
    {
        { Unit: null } or { ListedLevels: not null } => axis.Levels,
        { IsInteger: true } => Math.Abs(axis.To - axis.From) + 1,
        _ => double.PositiveInfinity,
    };
}
