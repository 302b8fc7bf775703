namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The direction in which an objective is optimised.</summary>
public enum Direction
{
    /// <summary>Lower is better.</summary>
    Minimise,

    /// <summary>Higher is better.</summary>
    Maximise,
}

/// <summary>One objective of a campaign.</summary>
/// <param name="Axis">The objective's name in the campaign file.</param>
/// <param name="Measure">The measure and statistic behind it, such as <c>vaults.badDebt.es99</c>.</param>
/// <param name="Direction">The direction of optimisation.</param>
public sealed record Objective(string Axis, string Measure, Direction Direction)
{
    /// <summary>Upper bound of the measure.</summary>
    public double UpperBound { get; init; } = double.PositiveInfinity;

    /// <summary>True for a result that has no preferred direction, so <see cref="Direction"/> is meaningless.</summary>
    public bool IsReportOnly { get; init; }

    /// <summary>The worth of an improvement by one base unit, in units of the primary objective, or null.</summary>
    public double? Worth { get; init; }

    /// <summary>Display label of the measure and its statistic.</summary>
    public string Label
    {
        get => field ?? Measure;
        init;
    }
}
