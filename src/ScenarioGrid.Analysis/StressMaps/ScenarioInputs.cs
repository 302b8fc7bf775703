using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.StressMaps;

/// <summary>The values that the inputs of a scenario have in the base case of one configuration.</summary>
public sealed class ScenarioInputs
{
    private readonly Dictionary<string, double> _settings = [];
    private readonly Dictionary<string, StressTime> _times = [];

    /// <summary>Combines a scenario with the settings of a configuration.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="settings">The value of each axis of the sweep, in base units.</param>
    public ScenarioInputs(Campaign campaign, double[] settings)
    {
        Campaign = campaign;
        Horizon = campaign.Grid.Horizon;
        foreach (var (axis, value) in Axis.Assign(campaign.Sweep.Axes, settings))
        {
            _settings[axis.Name] = value;
        }

        var entries = campaign.Shocks.Select(shock => (shock.Name, shock.Time))
            .Concat(campaign.Crises.Select(crisis => (crisis.Name, crisis.Time)))
            .Concat(Attacks.Select(attack => (attack.Name, Time: attack.Time!)));
        foreach (var (name, time) in entries)
        {
            _times[name] = time;
        }
    }

    public Campaign Campaign { get; }

    /// <summary>The shocks that occur, without those of library crises.</summary>
    public IEnumerable<ShockSpec> ActiveShocks =>
        Campaign.Shocks.Where(shock => shock.Crisis is null && GetSeverity(shock.Name) > 0);

    /// <summary>The library crises that occur.</summary>
    public IEnumerable<CrisisSpec> ActiveCrises => Campaign.Crises.Where(crisis => GetSeverity(crisis.Name) > 0);

    /// <summary>The attacks that are staged.</summary>
    public IEnumerable<InstanceSpec> ActiveAttacks => Attacks.Where(attack => GetSeverity(attack.Name) > 0);

    /// <summary>The end of the simulation in seconds. That of a continued case follows the campaign's.</summary>
    internal double Horizon { get; init; }

    private IEnumerable<InstanceSpec> Attacks => Campaign.Instances.Where(instance => instance.Time is not null);

    /// <summary>Returns the size that a shock has at a severity.</summary>
    public static double ApplySeverity(SizeScale scale, double size, double severity) => scale switch
    {
        _ when severity == 1 => size,
        SizeScale.RelativeChange => LaneMath.Exp(severity * LaneMath.Log1p(size)) - 1,
        SizeScale.ShareLost => 1 - LaneMath.Exp(severity * LaneMath.Log1p(-size)),
        SizeScale.Multiple => LaneMath.Exp(severity * LaneMath.Log(size)),
        _ => severity * size,
    };

    /// <summary>Returns the value of an input such as "pool.liquidity", or the given one if it is not varied.</summary>
    public double GetValue(string key, double inScenario) => _settings.GetValueOrDefault(key, inScenario);

    /// <summary>Returns the parameters of an instance or a shock, in the order of its kind.</summary>
    public double[] GetValues(string owner, ComponentKind kind, double[] inScenario) =>
        [.. kind.Parameters.Zip(inScenario, (parameter, value) => GetValue($"{owner}.{parameter.Name}", value))];

    /// <summary>Returns the severity that an entry of the stress schedule states itself.</summary>
    public double GetOwnSeverity(string name) => GetValue($"{name}.severity", _times[name].Severity);

    /// <summary>Returns the severity of an entry, times that of the entries in which it is nested.</summary>
    public double GetSeverity(string name) => _times[name] is { IsNested: true, After: { } parent }
        ? GetOwnSeverity(name) * GetSeverity(parent)
        : GetOwnSeverity(name);

    /// <summary>Returns the factor by which an entry unfolds more slowly than its parameters state.</summary>
    public double GetTimeScale(string name)
    {
        var scale = GetValue($"{name}.scale", _times[name].Scale);
        return _times[name] is { IsNested: true, After: { } parent } ? scale * GetTimeScale(parent) : scale;
    }

    /// <summary>Returns the latest onset of an entry in seconds, without any random wait.</summary>
    public double GetLatestOnset(string name)
    {
        var time = _times[name];
        var delay = GetValue($"{name}.at", time.At) + GetValue($"{name}.jitter", time.Jitter);
        return time.After is { } earlier ? GetLatestOnset(earlier) + delay * GetTimeScale(earlier) : delay;
    }

    /// <summary>Returns true if an entry starts at the same time on all paths.</summary>
    public bool HasFixedOnset(string name) => !MayNotOccur(name)
        && GetValue($"{name}.jitter", _times[name].Jitter) == 0
        && (_times[name].After is not { } earlier || HasFixedOnset(earlier));

    /// <summary>Returns true if an entry starts at a random time, possibly after the horizon.</summary>
    public bool MayNotOccur(string name) => GetValue($"{name}.wait", _times[name].Wait) > 0
        || (_times[name].After is { } earlier && MayNotOccur(earlier));

    /// <summary>Returns the size of a shock at its severity, or null if its kind declares no size.</summary>
    public double? GetSize(ShockSpec shock)
    {
        if (shock.Kind.Phrase is not { Size: { } name } phrase)
        {
            return null;
        }

        var index = shock.Kind.IndexOf(name);
        var size = GetValue($"{shock.Name}.{name}", shock.Values[index]);
        var parameter = shock.Kind.Parameters[index];
        var scaled = ApplySeverity(phrase.Scale, size, GetSeverity(shock.Name));

        // A share cannot exceed the whole, whatever the severity.
        return parameter.High == 1 ? Math.Min(scaled, 1) : scaled;
    }
}
