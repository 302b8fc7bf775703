namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a duration by which a component can postpone losses, in addition to its response time. An example is the
/// length of a pause. The check for losses beyond the horizon waits for it.
/// </summary>
/// <remarks>On an annual rate, it marks the mean wait for the event.</remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DelaysLossesAttribute : Attribute
{
    /// <summary>The delay as a multiple of the parameter. It exceeds 1 for a half-life or a mean duration.</summary>
    public double Multiple { get; init; } = 1;

    /// <summary>
    /// True if the time counts from the onset of an attack on the instance, as for a theft that lasts until it is
    /// noticed. Without an attack, it then delays nothing.
    /// </summary>
    public bool FollowsAttack { get; init; }

    /// <summary>
    /// True if the time costs only service, as the pause after a theft does. It is then awaited only if a limit is on
    /// a measure other than a loss, of the instance or of one that uses it, or if the instance backs a token.
    /// </summary>
    public bool AffectsOnlyService { get; init; }
}
