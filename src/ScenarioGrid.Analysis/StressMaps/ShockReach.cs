using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.TimeSteps;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.StressMaps;

/// <summary>The comparison of a shock with the part of it that occurs before a horizon, in seconds.</summary>
internal static class ShockReach
{
    /// <summary>The share of a shock that must occur for a label to be true of it (assumed).</summary>
    private const double MinReachedShare = 0.95;

    /// <summary>Returns true if the horizon ends while a shock is still far from its peak.</summary>
    public static bool IsCutOff(ShockSchedule.Entry entry, double horizon)
    {
        var profile = new ShockProfile(entry.Shock, entry.Timing, horizon);
        var lastTurn = profile.Breakpoints.Where(double.IsFinite).Append(0).Max();
        var whole = new ShockProfile(entry.Shock, entry.Timing, entry.Timing.Onset + lastTurn + 1);
        return profile.PeakLevel < MinReachedShare * whole.PeakLevel;
    }

    /// <summary>Returns true if a shock reaches its declared size, which it has at the severity of its timing.
    /// </summary>
    public static bool ReachesSize(
        ComponentKind kind, double[] values, double size, EffectiveStress timing, double horizon)
    {
        var phrase = kind.Phrase!;
        if (kind.Parameters[kind.IndexOf(phrase.Size!)].Unit == Second.Info)
        {
            return timing.Onset + size * timing.Scale <= horizon;
        }

        var level = phrase.Scale switch
        {
            SizeScale.RelativeChange => LaneMath.Log1p(size),
            SizeScale.ShareLost => LaneMath.Log1p(-size),
            SizeScale.Multiple => LaneMath.Log(size),
            _ => size,
        };
        return new ShockProfile(kind.CreateShock(values), timing, horizon).PeakLevel
            >= MinReachedShare * Math.Abs(level);
    }
}
