namespace ScenarioGrid.Kernel.Components;

/// <summary>The longest tick at which a component gives accurate results.</summary>
/// <param name="LongestTick">The longest tick, in seconds.</param>
/// <param name="Reason">
/// A clause that completes the sentence "... needs ticks of at most 1m, because ...", such as "keepers liquidate in
/// every block".
/// </param>
public sealed record TickLimit(double LongestTick, string Reason)
{
    /// <summary>
    /// True if the limit applies only while a shock or an attack acts. For an attack, this means its own window.
    /// </summary>
    public bool AppliesOnlyUnderStress { get; init; }

    /// <summary>
    /// True if a longer tick is an error instead of a warning, because the model then omits the mechanism that decides
    /// the result. A required limit applies at all times.
    /// </summary>
    public bool IsRequired { get; init; }

    /// <summary>Returns true if a tick of this many seconds meets the limit, apart from rounding errors.</summary>
    public bool Allows(double seconds) => seconds <= LongestTick * (1 + 1e-9);
}
