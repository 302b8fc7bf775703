namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a port as money that was lost or forcibly given up. The event timeline of a path reports its amount and
/// timing. The component states the amount at risk in <see cref="Component.GetExposure"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class LossAttribute : Attribute
{
    /// <summary>
    /// True if the amount counts as a separate loss. Set it to false for a forced transfer, or for a part of a loss
    /// that another port also reports.
    /// </summary>
    public bool CountsAsLoss { get; init; } = true;

    /// <summary>True if it also accrues in calm times, so that a longer horizon alone increases it.</summary>
    public bool IsRunningCost { get; init; }
}
