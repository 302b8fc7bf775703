using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The declared timing and severity of an entry of the stress schedule.</summary>
/// <param name="At">The onset in seconds, from the start of the scenario or the onset of the preceding entry.</param>
/// <param name="Severity">The severity multiplier. 1 applies the stress as defined and 0 disables it.</param>
/// <param name="Jitter">The maximum of a uniformly distributed delay on each path, in seconds.</param>
/// <param name="Scale">The time scale. 2 makes the stress unfold at half the speed.</param>
/// <param name="Wait">
/// The mean of an additional exponentially distributed delay on each path. The stress therefore occurs with probability
/// 1 - exp(-remainingTime / Wait).
/// </param>
/// <param name="After">The name of the entry that this entry follows, or null for the start of the scenario.</param>
/// <param name="IsNested">
/// True if this entry inherits the severity and time scale of the entry it follows. This applies to entries under
/// <c>with</c> and to the events of a crisis.
/// </param>
public sealed record StressTime(
    double At, double Severity = 1, double Jitter = 0, double Scale = 1, double Wait = 0, string? After = null,
    bool IsNested = false)
{
    /// <summary>Names of the fields that can be swept. Axes refer to them by index.</summary>
    public static IReadOnlyList<string> Fields { get; } = ["at", "severity", "jitter", "scale", "wait"];

    /// <summary>
    /// Returns the fields that a kind supports. An attack has only an onset and a severity, because it starts at a
    /// fixed time and its parameters determine its duration.
    /// </summary>
    public static IReadOnlyList<string> GetFields(ComponentKind kind) => kind.IsAttack ? [.. Fields.Take(2)] : Fields;

    /// <summary>Index of severity in <see cref="Fields"/>.</summary>
    public const int SeverityField = 1;

    /// <summary>Index of jitter in <see cref="Fields"/>.</summary>
    public const int JitterField = 2;

    /// <summary>Index of wait in <see cref="Fields"/>.</summary>
    public const int WaitField = 4;

    /// <summary>Returns a field by its index in <see cref="Fields"/>.</summary>
    public double Field(int field) => new[] { At, Severity, Jitter, Scale, Wait }[field];

    /// <summary>Returns a copy with one field replaced.</summary>
    /// <param name="field">Index into <see cref="Fields"/>.</param>
    /// <param name="value">Value in base units.</param>
    public StressTime With(int field, double value) => field switch
    {
        0 => this with { At = value },
        1 => this with { Severity = value },
        2 => this with { Jitter = value },
        3 => this with { Scale = value },
        4 => this with { Wait = value },
        _ => throw new ArgumentOutOfRangeException(nameof(field), field, "The field index must be from 0 to 4."),
    };
}
