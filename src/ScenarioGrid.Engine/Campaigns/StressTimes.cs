using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The declared timing and severity of an entry of the stress schedule.</summary>
/// <param name="At">The onset in seconds, from the start of the scenario or the onset of the preceding entry.</param>
/// <param name="Severity">The severity multiplier. 1 applies the stress as defined and 0 disables it.</param>
/// <param name="Jitter">The maximum of a uniformly distributed delay on each path, in seconds.</param>
/// <param name="Scale">The time scale. 2 makes the stress unfold at half the speed.</param>
/// <param name="Wait">
/// The mean of an additional exponentially distributed delay on each path. The stress occurs with probability 1 -
/// exp(-remaining horizon / wait).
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

/// <summary>The effective timing and severity of an entry, including the effect of the entries it follows.</summary>
/// <param name="Onset">Seconds from the start of the scenario, before jitter.</param>
/// <param name="Severity">The entry's severity multiplied by that of its enclosing entries.</param>
/// <param name="Scale">The entry's time scale multiplied by that of its enclosing entries.</param>
/// <param name="Jitters">
/// The entries whose jitter or wait delays this entry, with the length of each in seconds. Delays of 0 are omitted.
/// </param>
public sealed record EffectiveStress(double Onset, double Severity, double Scale, IReadOnlyList<OnsetDelay> Jitters);

/// <summary>A random delay of an onset, drawn for each path.</summary>
/// <param name="Name">The name of the entry that declares the delay.</param>
/// <param name="Seconds">The maximum of a uniform delay, or the mean of an exponential delay.</param>
/// <param name="IsWait">True for an exponential delay (wait), and false for a uniform delay (jitter).</param>
public readonly record struct OnsetDelay(string Name, double Seconds, bool IsWait);

/// <summary>A new value for one timing field of an entry of the stress schedule.</summary>
/// <param name="Owner">The name of the entry.</param>
/// <param name="Field">The index of the field in <see cref="StressTime.Fields"/>.</param>
/// <param name="Value">The new value in base units.</param>
public readonly record struct ScheduleChange(string Owner, int Field, double Value);

/// <summary>The resolver of timing dependencies in the stress schedule of a campaign or configuration.</summary>
/// <remarks>
/// <code>
/// onset(x)    = at(x)                                       x follows no entry
///             = onset(y) + at(x)                            x is after y
///             = onset(y) + scale(y) at(x)                   x is nested in y
/// severity(x) = declared severity(x) severity(y)            x is nested in y (likewise for scale)
/// </code>
/// On each path, the jitter and wait of an entry delay all entries that follow it by the same amount.
/// </remarks>
public sealed class StressTimes(IReadOnlyDictionary<string, StressTime> entries)
{
    /// <summary>Creates the schedule that a campaign declares, before the sweep is applied.</summary>
    public static StressTimes Of(Campaign campaign) => Of(campaign.Shocks, campaign.Crises, campaign.Instances);

    /// <summary>Creates the schedule of the given entries. Instances that are not attacks are ignored.</summary>
    public static StressTimes Of(
        IEnumerable<ShockSpec> shocks, IEnumerable<CrisisSpec> crises, IEnumerable<InstanceSpec> instances)
    {
        var attacks = instances.Where(i => i.Time is not null).Select(i => (i.Name, Time: i.Time!));
        var all = shocks.Select(s => (s.Name, s.Time)).Concat(crises.Select(c => (c.Name, c.Time))).Concat(attacks);
        return new StressTimes(all.ToDictionary(e => e.Name, e => e.Time, StringComparer.Ordinal));
    }

    /// <summary>Returns a copy of the schedule with some fields replaced.</summary>
    public StressTimes With(IEnumerable<ScheduleChange> changes)
    {
        var changed = new Dictionary<string, StressTime>(entries, StringComparer.Ordinal);
        foreach (var (owner, field, value) in changes)
        {
            changed[owner] = changed[owner].With(field, value);
        }

        return new StressTimes(changed);
    }

    /// <summary>Computes the effective timing and severity of an entry.</summary>
    /// <exception cref="KeyNotFoundException">No entry has that name.</exception>
    public EffectiveStress Of(string name)
    {
        var declared = entries[name];
        var preceding = declared.After is null ? new EffectiveStress(0, 1, 1, []) : Of(declared.After);
        var (severity, scale) = declared.IsNested ? (preceding.Severity, preceding.Scale) : (1, 1);
        OnsetDelay[] delays =
            [new(name, declared.Jitter * scale, IsWait: false), new(name, declared.Wait * scale, IsWait: true)];
        return new EffectiveStress(
            preceding.Onset + scale * declared.At, severity * declared.Severity, scale * declared.Scale,
            [.. preceding.Jitters, .. delays.Where(d => d.Seconds > 0)]);
    }
}
