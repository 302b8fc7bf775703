using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Checks that every stress can strike within the horizon, in every world, and that attacks begin at one
/// time.</summary>
/// <param name="system">The whole scenario.</param>
/// <param name="worlds">What may come: it can set times and jitters.</param>
/// <param name="problems">Takes what is wrong.</param>
internal sealed class OnsetChecks(BoundSystem system, Worlds worlds, Problems problems)
{
    /// <summary>The calendar with every time at its latest and every jitter at its longest.</summary>
    private readonly StressTimes _latest = StressTimes.Of(system.Shocks, system.Crises, system.Instances)
        .With(worlds.Axes.Select((a, i) => (Axis: a, Written: worlds.Expected[i]))
            .Where(a => worlds.IsAsked && a.Axis.Target == AxisTarget.Calendar)
            .Select(a => (a.Axis.Owner, a.Axis.Parameter, Math.Max(a.Written,
                Enumerable.Range(0, a.Axis.Levels).Max(a.Axis.Value)))));

    /// <summary>Reports what never happens, and attacks without one onset.</summary>
    /// <param name="tick">Length of a tick in seconds: what begins after the start of the last one never acts.</param>
    /// <param name="horizon">Length of the scenario in seconds.</param>
    public void Check(double tick, double horizon)
    {
        // A crisis strikes where one of its parts does; the rest of it may lie beyond the end.
        foreach (var entry in system.Stress.GroupBy(e => e.Value, e => _latest.Of(e.Key).Onset))
        {
            var place = entry.Key.TryGet("at", out var at) ? at : entry.Key;
            if (entry.Min() > horizon - tick)
            {
                problems.Add(place, "HORIZON", $"it begins {Text(entry.Min())} after the start, and the scenario ends "
                    + $"after {Text(horizon)}: it would never strike; let it begin earlier, or set a longer horizon");
            }
            else if (entry.Max() > horizon - tick)
            {
                problems.Warn(place, "HORIZON", $"the scenario ends after {Text(horizon)}, before the part of it "
                    + $"that begins after {Text(entry.Max())}");
            }
        }

        foreach (var attack in system.Instances.Where(i => i.Kind.IsAttack))
        {
            foreach (var (leader, _, _) in _latest.Of(attack.Name).Jitters)
            {
                problems.Add(system.Places[attack.Name], "RANGE",
                    $"the attack {attack.Name} follows {leader}, whose jitter differs from path to path; "
                    + "an attack begins at one time, so leave the jitter out or give the attack its own time");
            }
        }
    }

    private static string Text(double seconds) => QuantityFormat.Text(seconds, Second.Info);
}
