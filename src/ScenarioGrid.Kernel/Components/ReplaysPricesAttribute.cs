namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a market that replays recorded prices in order.</summary>
/// <remarks>
/// The prices count as a stress, so ticks stay short. They also continue beyond the horizon, where random moves stop.
/// </remarks>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ReplaysPricesAttribute : Attribute
{
    /// <summary>The name in campaign files of a parameter that makes the replay random unless it is 0.</summary>
    public string? RandomIf { get; init; }
}
