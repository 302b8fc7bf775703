using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The values that each axis of a plan takes in any cell, preset or stress case.</summary>
/// <remarks>
/// A restriction to some cells is ignored, so that those cells have the same time grid as in the full sweep.
/// </remarks>
internal sealed class SettingValues(ScenarioPlan plan)
{
    private const int MaxListed = 1024;

    private readonly Sweep _sweep = plan.Campaign.Sweep;
    private readonly StressCaseSet _stressCases = plan.Campaign.StressCases;

    /// <summary>The settings with every swept axis at its first level, in the base case.</summary>
    public double[] First { get; } =
        [.. plan.Cells.Axes.Select(axis => axis.Value(0)), .. plan.Campaign.StressCases.BaseValues];

    /// <summary>Returns the lowest and the highest value of a number, or all values of a choice.</summary>
    public IReadOnlyList<double> GetExtremes(int index)
    {
        var axis = plan.Axes[index];
        if (axis.Unit is not null && index < _sweep.Axes.Count)
        {
            double[] ends = [axis.Bounds.Low, axis.Bounds.High, .. _sweep.ExtraCells.Select(cell => cell[index])];
            return [ends.Min(), ends.Max()];
        }

        var values = GetValues(index).Values;
        return axis.Unit is null ? values : [values[0], values[^1]];
    }

    /// <summary>Returns the values of an axis, or a sample that spans them if there are too many.</summary>
    public AxisSample GetValues(int index)
    {
        var uncertainty = index - _sweep.Axes.Count;
        if (uncertainty >= 0)
        {
            var stressed = _stressCases.All.Where(c => c.Settings is not null).Select(c => c.Settings![uncertainty]);
            return CreateSample(index, stressed.Append(First[index]), isComplete: true);
        }

        var axis = plan.Axes[index];
        var extra = _sweep.ExtraCells.Select(cell => cell[index]);
        if (_sweep.Design == Design.Grid || !axis.IsSwept || axis.Unit is null)
        {
            var stride = axis.ListedLevels is null ? (axis.Levels + MaxListed - 1) / MaxListed : 1;
            var last = axis.Levels - 1;
            var levels = Enumerable.Range(0, last / stride + 1).Select(level => level * stride)
                .Concat([Math.Min(1, last), Math.Max(0, last - 1), last]);
            return CreateSample(index, levels.Select(axis.Value).Concat(extra), isComplete: stride == 1);
        }

        if (_sweep.Points <= MaxListed)
        {
            var cells = new CellGrid(_sweep with { Only = null }, plan.Campaign.Seed);
            var sampled = Enumerable.Range(0, (int)cells.Count).Select(cell => cells.Settings(cell)[index]);
            return CreateSample(index, sampled, isComplete: true);
        }

        // A range may end at a value without effect, such as a duration of 0. Values close to the ends cover the rest.
        var margin = 1.0 / (16 * _sweep.Points);
        var positions = Enumerable.Range(0, MaxListed + 1).Select(step => (double)step / MaxListed);
        var spread = positions.Concat([margin, 1 - margin]).Select(axis.At);
        return CreateSample(index, spread.Concat(extra), isComplete: axis.ListedLevels is not null);
    }

    private static AxisSample CreateSample(int index, IEnumerable<double> values, bool isComplete) =>
        new(index, [.. values.Distinct().Order()], isComplete);
}

/// <summary>Values of one axis.</summary>
/// <param name="Axis">The index of the axis in a settings array.</param>
/// <param name="Values">The distinct values in ascending order.</param>
/// <param name="IsComplete">False if the axis also takes values between these.</param>
internal sealed record AxisSample(int Axis, double[] Values, bool IsComplete)
{
    /// <summary>Returns about half of the values. The two lowest and the highest are kept.</summary>
    public AxisSample Thin() =>
        new(Axis, [.. Values.Where((_, i) => i == 0 || i % 2 == 1 || i == Values.Length - 1)], IsComplete: false);
}
