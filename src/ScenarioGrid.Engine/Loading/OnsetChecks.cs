using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// The checks that every stress starts within the horizon in every stress case, and that each attack starts at the same
/// time on all paths.
/// </summary>
/// <param name="system">The bound scenario.</param>
/// <param name="stressCases">The stress cases, which may change onsets and jitter.</param>
/// <param name="problems">The collector of errors and warnings.</param>
internal sealed class OnsetChecks(BoundScenario system, StressCaseSet stressCases, DiagnosticBag problems)
{
    /// <summary>The code of the warning of <see cref="WarnAboutConfigurations"/>.</summary>
    public const string LateStress = "LATE_STRESS";

    /// <summary>The schedule with every onset at its latest and every jitter at its longest.</summary>
    private readonly StressTimes _latest = StressTimes.Of(system.Shocks, system.Crises, system.Instances).With(
        stressCases.Axes.Index()
            .Where(a => a.Item.Target == AxisTarget.Schedule)
            .SelectMany(a => a.Item.Members, (a, m) => ToLatest(m, m.Factor * stressCases.BaseValues[a.Index])));

    /// <summary>Reports stresses that never start, and attacks whose onset varies between paths.</summary>
    /// <param name="latestOnset">The latest onset at which a stress takes effect, in seconds.</param>
    /// <param name="horizon">Length of the scenario in seconds.</param>
    public void Check(double latestOnset, double horizon)
    {
        // It is enough for one event of a crisis to start in time. Later events only cause a warning.
        foreach (var entry in system.StressLocations.GroupBy(e => e.Value, e => _latest.Of(e.Key).Onset))
        {
            var place = entry.Key.TryGet("at", out var at) ? at : entry.Key;
            if (entry.Min() > latestOnset)
            {
                problems.Add(
                    place, "HORIZON", $"this stress starts after {FormatDuration(entry.Min())}, too late for the "
                    + $"horizon of {FormatDuration(horizon)}; start it earlier or set a longer horizon");
            }
            else if (entry.Max() > latestOnset)
            {
                problems.Warn(
                    place, "HORIZON", $"part of this crisis starts after {FormatDuration(entry.Max())}, too late for "
                    + $"the horizon of {FormatDuration(horizon)}");
            }
        }

        foreach (var attack in system.Instances.Where(i => i.Kind.IsAttack))
        {
            foreach (var (predecessor, _, _) in _latest.Of(attack.Name).Jitters)
            {
                problems.Add(system.Locations[attack.Name], "RANGE",
                    $"the attack {attack.Name} follows {predecessor}, whose onset is random, but an attack must "
                    + "start at the same time on all paths; remove the jitter or wait, or give the attack its own "
                    + "onset");
            }
        }
    }

    /// <summary>Warns about each stress that some configuration starts too late for it to take effect.</summary>
    /// <remarks>It is no error, because a reverse stress test moves an onset as far as it can.</remarks>
    public void WarnAboutConfigurations(Sweep sweep, double latestOnset)
    {
        var axes = sweep.Axes.Where(axis => axis.Target == AxisTarget.Schedule).SelectMany(axis => axis.Members);
        var latest = _latest.With(axes.Select(a => new ScheduleChange(a.Owner, a.Parameter, a.Bounds.High)));
        foreach (var entry in system.StressLocations.GroupBy(e => e.Value, e => latest.Of(e.Key).Onset))
        {
            if (entry.Min() > latestOnset)
            {
                problems.Warn(entry.Key, LateStress, $"this stress would start after {FormatDuration(entry.Min())}, "
                    + "too late for the horizon; start it earlier or set a longer horizon");
            }
        }
    }

    private static ScheduleChange ToLatest(Axis axis, double baseValue) =>
        new(axis.Owner, axis.Parameter, Math.Max(baseValue, Enumerable.Range(0, axis.Levels).Max(axis.Value)));

    private static string FormatDuration(double seconds) => QuantityFormat.Text(seconds, Second.Info);
}
