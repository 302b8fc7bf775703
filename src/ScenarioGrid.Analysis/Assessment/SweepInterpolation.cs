using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The multilinear interpolation of the goal and of the limits' headroom over a full grid.</summary>
/// <remarks>
/// Each headroom is reduced by what sampling error, stress cases and tactics took from that of the recommendation.
/// Nothing is simulated, so the result is no evidence.
/// </remarks>
internal sealed class SweepInterpolation(AssessmentContext context, EvaluatedCell chosen)
{
    /// <summary>The number of values that are tried along an axis, before they are rounded.</summary>
    private const int StepsPerAxis = 240;

    /// <summary>The number of grid corners that a search may read. A larger search samples its points.</summary>
    private const double MaxCorners = 1 << 18;

    private readonly Goal _goal = DecisionRule.Create(context.Campaign, context.Grid).Goal;
    private readonly Dictionary<long, EvaluatedCell> _cells = context.Frontier.Cells.ToDictionary(cell => cell.Index);
    private readonly Dictionary<long, double[]?> _figures = [];

    /// <summary>The levels of each axis in ascending order, with their positions in the sweep.</summary>
    private readonly (int Index, double Value)[][] _levels = [.. context.Grid.Axes.Select(
        axis => Enumerable.Range(0, axis.Levels).Select(axis.Value).Index().OrderBy(level => level.Item).ToArray())];

    /// <summary>The headroom of each limit in the recommendation's base case, less that of its worst bound.</summary>
    private double[] Margins => field ??= [.. ListResults(chosen).Select(
        results => results.First().Outcome.Margin - results.Min(GetHeadroomOfBound))];

    /// <summary>Returns the best untested settings that seem to meet the limits, and their relative gain.</summary>
    public (double[] Settings, double Gain)? FindBest()
    {
        var cost = _goal.GetCost(chosen);
        var scale = Math.Max(Math.Abs(cost), Math.Abs(chosen.Objectives[0].Value));
        var tested = _cells.Values.Select(cell => string.Join(' ', cell.Settings)).ToHashSet();
        (double[] Settings, double Gain)? best = null;
        foreach (var point in scale > 0 ? ListPoints() : [])
        {
            var figures = new double[1 + chosen.Limits.Length];
            var isKnown = AddCorners(point, axis: 0, cell: 0, weight: 1, figures);
            var gain = (cost - figures[0]) / scale;
            if (isKnown && gain > (best?.Gain ?? 0) && figures.Skip(1).All(headroom => headroom >= 0)
                && !tested.Contains(string.Join(' ', point)))
            {
                best = (point, gain);
            }
        }

        return best;
    }

    private IEnumerable<double[]> ListPoints()
    {
        var fine = context.Grid.Axes.Select(Refine).ToList();
        var maxPoints = (long)Math.ScaleB(MaxCorners, -fine.Count(axis => axis.Levels > 1));
        var isSmall = fine.Aggregate(1.0, (count, axis) => count * axis.Levels) <= maxPoints;
        var sweep = new Sweep(fine, isSmall ? Design.Grid : Design.LatinHypercube, Math.Max(2, maxPoints));
        var grid = new CellGrid(sweep, seed: 0);
        return Enumerable.Range(0, (int)grid.Count).Select(point => grid.Settings(point));
    }

    /// <summary>Adds the values of two significant digits between the levels. A choice keeps its value.</summary>
    private Axis Refine(Axis axis, int position)
    {
        double Round(double value)
        {
            var digits = (value / axis.Suffix.Factor).ToString("G2", CultureInfo.InvariantCulture);
            var rounded = double.Parse(digits, CultureInfo.InvariantCulture) * axis.Suffix.Factor;
            return axis.IsInteger ? Math.Round(rounded) : axis.Snap(rounded);
        }

        var levels = _levels[position].Select(level => level.Value).Where(double.IsFinite).ToList();
        var steps = StepsPerAxis / axis.Levels;
        var between =
            from pair in levels.Zip(levels.Skip(1))
            from step in Enumerable.Range(0, steps)
            select pair.First + (pair.Second - pair.First) * step / steps;
        var own = chosen.Settings[position];
        double[] values = axis.Unit is null || !double.IsFinite(own) ? [own] : [.. levels.Union(between.Select(Round))];

        // Without a unit, a sampled design draws only listed levels.
        return axis with { ListedLevels = values, Levels = values.Length, Unit = null };
    }

    /// <summary>Adds the weighted figures of the cells around a point. Returns false if one is unknown.</summary>
    private bool AddCorners(double[] point, int axis, long cell, double weight, double[] sum)
    {
        if (axis == point.Length)
        {
            if (!_figures.TryGetValue(cell, out var figures))
            {
                figures = ComputeFigures(cell);
                _figures.Add(cell, figures);
            }

            for (var i = 0; i < figures?.Length; i++)
            {
                sum[i] += weight * figures[i];
            }

            return figures is not null;
        }

        var levels = _levels[axis];
        bool Add(int level, double share) =>
            AddCorners(point, axis + 1, cell * levels.Length + levels[level].Index, weight * share, sum);
        var above = Array.FindIndex(levels, level => level.Value >= point[axis]);
        if (above >= 0 && levels[above].Value == point[axis])
        {
            return Add(above, 1);
        }

        if (above <= 0 || context.Grid.Axes[axis].Unit is null || !double.IsFinite(levels[above].Value))
        {
            return false;
        }

        var upperShare = (point[axis] - levels[above - 1].Value) / (levels[above].Value - levels[above - 1].Value);
        return Add(above - 1, 1 - upperShare) && Add(above, upperShare);
    }

    /// <summary>Returns the cost and the headrooms of a cell, or null if a check has refuted its figures.</summary>
    private double[]? ComputeFigures(long index)
    {
        if (_cells.GetValueOrDefault(index) is not { IsTested: true, IsConditional: false } cell)
        {
            return null;
        }

        var headrooms = ListResults(cell).Zip(Margins, (results, margin) =>
            Math.Min(results.First().Outcome.Margin - margin, results.Min(result => result.Outcome.Margin)));
        return [_goal.GetCost(cell), .. headrooms];
    }

    /// <summary>Returns the results of each limit, of which the first is that of the base case.</summary>
    private IEnumerable<IGrouping<int, LimitResult>> ListResults(EvaluatedCell cell) =>
        LimitResult.List(context.Campaign, cell, context.Results[cell.Index]).GroupBy(result => result.Limit);

    private double GetHeadroomOfBound(LimitResult result)
    {
        var limit = context.Campaign.Limits[result.Limit];
        var bound = limit.IsUpper ? result.Estimate.High : result.Estimate.Low;
        return limit.Evaluate(result.Estimate with { Value = bound }).Margin;
    }
}
