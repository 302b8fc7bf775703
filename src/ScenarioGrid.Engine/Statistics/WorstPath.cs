namespace ScenarioGrid.Engine.Statistics;

/// <summary>The value that a measure takes on a path that loses the whole exposure.</summary>
/// <param name="Value">The value, in the unit of the measure. It is infinite if the exposure is unknown.</param>
/// <param name="IsIncrement">
/// True if the value adds to that of an ordinary path. This applies to a sum with terms that have no exposure.
/// </param>
public readonly record struct WorstPath(double Value, bool IsIncrement = false)
{
    /// <summary>Returns the same path for the negated measure.</summary>
    internal WorstPath Negate() => this with { Value = -Value };

    /// <summary>Returns the value of the path, given that of an ordinary one.</summary>
    internal double GetValue(double ordinary) => IsIncrement ? ordinary + Value : Value;

    /// <summary>Returns the value as an upper bound, or infinity if it is none or a path has exceeded it.</summary>
    internal double GetCeiling(double largestObserved) =>
        IsIncrement || largestObserved > Value ? double.PositiveInfinity : Value;
}
