namespace ScenarioGrid.Kernel.Components;

/// <summary>The method that reduces the values of a port over time to one number per path.</summary>
public enum Aggregation
{
    /// <summary>The port is not a measure.</summary>
    None,

    /// <summary>Value at the end of the path.</summary>
    Final,

    /// <summary>Mean over the ticks, or over the items that <see cref="MeanOverAttribute"/> names.</summary>
    Mean,

    /// <summary>Largest value of any tick.</summary>
    Max,

    /// <summary>Smallest value of any tick.</summary>
    Min,

    /// <summary>Sum over the ticks.</summary>
    Total,
}
