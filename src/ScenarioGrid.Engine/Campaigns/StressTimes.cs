using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Campaigns;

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
/// An entry can follow another entry, its predecessor. The keys at, severity and scale are those that the entry
/// declares. If it follows none, its onset is the value of at. If it is <c>after</c> its predecessor:
/// <code>
/// Onset = predecessor.Onset + at
/// </code>
/// If it is nested in its predecessor, it also inherits severity and time scale:
/// <code>
/// Onset    = predecessor.Onset + predecessor.Scale * at
/// Severity = predecessor.Severity * severity
/// Scale    = predecessor.Scale * scale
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

    /// <summary>Returns a copy of the schedule in which nothing takes place.</summary>
    internal StressTimes WithoutStress() =>
        new(entries.ToDictionary(e => e.Key, e => e.Value with { Severity = 0 }, StringComparer.Ordinal));

    /// <summary>Returns a copy of the schedule in which only the entries of a named case take place.</summary>
    internal StressTimes In(NamedCase namedCase) => namedCase.Omitted.Count == 0
        ? this
        : With(namedCase.Omitted.Select(name => new ScheduleChange(name, StressTime.SeverityField, 0)));

    /// <summary>Computes the effective timing and severity of an entry.</summary>
    /// <exception cref="KeyNotFoundException">No entry has that name.</exception>
    public EffectiveStress Of(string name)
    {
        WorkBudget.Check();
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
