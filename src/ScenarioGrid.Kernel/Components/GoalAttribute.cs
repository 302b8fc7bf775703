namespace ScenarioGrid.Kernel.Components;

/// <summary>The side of a trade-off to which a measure belongs. It never affects a verdict.</summary>
public enum MeasureGoal
{
    /// <summary>Losses, and the chance or the cost of causing them.</summary>
    Security,

    /// <summary>Waits, outages and throughput.</summary>
    Scalability,

    /// <summary>Running costs, income and the capital that is tied up.</summary>
    CapitalEfficiency,
}

/// <summary>Declares the goal of a measure whose other declarations imply none, or another one.</summary>
/// <remarks>See <see cref="PortInfo.Goal"/>.</remarks>
/// <param name="goal">The goal.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class GoalAttribute(MeasureGoal goal) : Attribute
{
    /// <summary>The goal.</summary>
    public MeasureGoal Goal { get; } = goal;
}
