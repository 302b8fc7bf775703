using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing.Relations;

/// <summary>Horizons that cut a scenario short after all its stress has started, in seconds and ascending.</summary>
/// <param name="WithinStress">The horizons within a shock or an attack.</param>
/// <param name="AfterShocks">The horizons after the last change that a shock makes.</param>
internal sealed record EarlyHorizons(IReadOnlyList<double> WithinStress, IReadOnlyList<double> AfterShocks)
{
    /// <summary>The shares of a period after which a horizon ends with the next tick.</summary>
    private static readonly double[] Positions = [0, 0.125, 0.5];

    public static EarlyHorizons From(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign, Vec.MaxWidth);
        var schedule = plan.GetSchedule([]);
        var shocks = plan.GetShocks([]);
        var attacks = campaign.Instances.Where(instance => instance.Kind.IsAttack).ToList();
        var grid = campaign.Grid;

        var attackOnsets = attacks.Select(attack => schedule.Of(attack.Name).Onset);
        var lastOnset = shocks.Select(shock => shock.Timing.Onset).Concat(attackOnsets).Max();
        var endOfShocks = shocks.Count > 0 ? shocks.Max(shock => GetEnd(shock, grid.Horizon)) : grid.Horizon;

        // An attack declares no end.
        var endOfStress = attacks.Count > 0 ? grid.Horizon : endOfShocks;
        return new EarlyHorizons(
            ListBetween(lastOnset, endOfStress, grid.BaseTick),
            ListBetween(Math.Max(lastOnset, endOfShocks), grid.Horizon, grid.BaseTick));
    }

    private static double GetEnd(ShockSchedule.Entry shock, double horizon)
    {
        var breakpoints = shock.Shock.GetBreakpoints(shock.Timing.Severity) ?? [horizon];
        var length = breakpoints.Where(double.IsFinite).Append(0).Max();
        return Math.Min(shock.Timing.Onset + shock.Timing.Scale * length, horizon);
    }

    private static List<double> ListBetween(double start, double end, double tick)
    {
        var times = Positions.Select(position => start + position * (end - start));
        var horizons = times.Select(time => (Math.Floor(time / tick) + 1) * tick);
        return [.. horizons.Where(horizon => horizon < end).Distinct()];
    }
}
