using System.Reflection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.TimeSteps;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The continuation of a case beyond the campaign's horizon, until pending losses have occurred.</summary>
/// <remarks>
/// The ticks up to the campaign's horizon keep their random numbers. Scheduled shocks then go on, while diffusion and
/// random jumps nearly stop.
/// </remarks>
/// <param name="Horizon">The new horizon in seconds. It is a whole number of base ticks.</param>
/// <param name="Losses">The indices of the measures of interest. Sums that contain one omit their other terms.</param>
/// <param name="HasUnfinishedShock">True if a shock, a theft or the response to it outlasts the horizon.</param>
public sealed record Continuation(double Horizon, int[] Losses, bool HasUnfinishedShock)
{
    /// <summary>The largest number of base ticks that are added (assumed).</summary>
    private const int MaxAddedTicks = 50_000;

    /// <summary>The stress inputs that aggravate price moves. The end of such a shock is not awaited.</summary>
    private static readonly string[] Conditions =
    [
        CalmPeriod.VolatilityInput, CalmPeriod.WhipsawInput, "correlationStress", "liquidityMultiple", "demandMultiple",
    ];

    /// <summary>Creates the continuation that covers the shocks of a case and the delays of its components.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="settings">The settings of a case that was simulated without an error.</param>
    /// <param name="losses">The indices of the measures of interest.</param>
    public static Continuation Create(Campaign campaign, double[] settings, int[] losses)
    {
        var grid = campaign.Grid;
        var plan = new ScenarioPlan(campaign with { RareEvent = null, Measures = [] }, Vec.MaxWidth);
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.StartBlock(plan, settings, instances, blockIndex: 0, last: null);

        // Instances of one kind respond side by side. Those of different kinds may have to wait for each other.
        var delay = 2 * grid.BaseTick + instances.Where(instance => !instance.Kind.IsAttack)
            .GroupBy(instance => instance.Kind.Name)
            .Sum(kind => kind.Max(instance => GetDelay(instance, campaign.BlockSeconds)));
        var lastChange = plan.GetShocks(settings).Where(shock => shock.Timing.Severity > 0)
            .Select(shock => GetLastChange(shock, grid.Horizon))
            .Append(GetEndOfThefts(plan, settings)).Max();

        var end = Math.Max(grid.Horizon, lastChange) + delay;
        var wholeHours = Math.Ceiling(end / TimeSpan.SecondsPerHour) * TimeSpan.SecondsPerHour;
        var addedTicks = Math.Min(Math.Ceiling((wholeHours - grid.Horizon) / grid.BaseTick - 1e-9), MaxAddedTicks);
        return new Continuation(grid.Horizon + addedTicks * grid.BaseTick, losses, lastChange + delay > grid.Horizon);
    }

    /// <summary>Formats a horizon so that it can be copied into a campaign file without rounding.</summary>
    public static string FormatHorizon(double seconds) => TickLengths.Divides(TimeSpan.SecondsPerHour, seconds)
        ? FormattableString.Invariant($"{seconds / TimeSpan.SecondsPerHour:0} h")
        : TickLengths.FormatSetting(seconds);

    /// <summary>Returns the campaign with the new horizon.</summary>
    internal Campaign ApplyTo(Campaign campaign)
    {
        var grid = campaign.Grid;
        var longer = TimeGrid.Uniform(grid.BaseTick, (int)Math.Round(Horizon / grid.BaseTick));
        if (HasUnfinishedShock && Horizon > grid.Horizon)
        {
            var scheduler = new GridScheduler(campaign with { Grid = longer });
            longer = scheduler.Schedule(grid.BaseTick, campaign.StressTick)?.Grid ?? longer;
        }

        return campaign with
        {
            Grid = grid.Extend(longer),
            CalmFrom = grid.Horizon,
            Measures = [.. campaign.Measures.Select(KeepLosses)],
        };
    }

    private MeasureSpec KeepLosses(MeasureSpec measure)
    {
        var kept = measure.Terms.Zip(measure.Factors).Where(term => Losses.Contains(term.First)).ToList();
        return kept.Count == 0
            ? measure
            : measure with { Terms = [.. kept.Select(t => t.First)], Factors = [.. kept.Select(t => t.Second)] };
    }

    /// <summary>Returns the time by which the thefts of a case's attacks have ended, or negative infinity.</summary>
    internal static double GetEndOfThefts(ScenarioPlan plan, double[] settings)
    {
        var instances = plan.WiringVariants.ResolveSlots(settings).ToList();
        var times = plan.GetSchedule(settings);
        var end = double.NegativeInfinity;
        foreach (var attack in instances.Where(spec => spec.Kind.IsAttack && times.Of(spec.Name).Severity > 0))
        {
            var names = attack.Slots.GetValueOrDefault(WellKnownNames.Slots.Target, []);
            foreach (var (index, target) in instances.Index().Where(spec => names.Contains(spec.Item.Name)))
            {
                var values = RaiseToAssumptions(plan, target, [.. plan.GetParameterValues(index, settings)], settings);
                var length = ListDelays(target.Kind, values, followsAttack: true).Sum();
                end = length > 0 ? Math.Max(end, times.Of(attack.Name).Onset + length) : end;
            }
        }

        return end;
    }

    /// <summary>Raises values to the highest listed assumptions, whose check uses the same horizon.</summary>
    private static double[] RaiseToAssumptions(ScenarioPlan plan, InstanceSpec spec, double[] values, double[] settings)
    {
        foreach (var axis in plan.Campaign.Assumptions)
        {
            foreach (var member in axis.Members)
            {
                if (plan.FindParameter(member, spec, settings) is >= 0 and var index)
                {
                    values[index] = Math.Max(values[index], member.Factor * axis.Bounds.High);
                }
            }
        }

        return values;
    }

    private static double GetDelay(Instance instance, double blockSeconds) =>
        ListDelays(instance.Kind, instance.ParameterValues, followsAttack: false)
            .Append(instance.Component.GetResponseTime(blockSeconds)).Where(double.IsFinite).Sum();

    private static IEnumerable<double> ListDelays(ComponentKind kind, IEnumerable<double> values, bool followsAttack) =>
        from pair in kind.Parameters.Zip(values)
        let delay = pair.First.Property?.GetCustomAttribute<DelaysLossesAttribute>()
        where delay is not null && delay.FollowsAttack == followsAttack
        select pair.Second * delay.Multiple;

    /// <summary>Returns the time of a shock's last breakpoint, on the path on which it starts latest.</summary>
    private static double GetLastChange(ShockSchedule.Entry shock, double horizon)
    {
        var onset = shock.Jitters.Any(delay => delay.IsWait)
            ? horizon
            : shock.Timing.Onset + shock.Jitters.Sum(delay => delay.Seconds);

        // A shock without declared breakpoints is assumed to last for as long as the scenario.
        var breakpoints = shock.Shock.GetBreakpoints(shock.Timing.Severity) ?? [horizon];
        var length = Conditions.Contains(shock.StressInput) ? 0 : breakpoints.Where(double.IsFinite).Append(0).Max();
        return onset + shock.Timing.Scale * length;
    }
}
