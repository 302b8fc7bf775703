using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The extremes to which the shocks of one named case take prices and liquidity, and their outages.</summary>
/// <remarks>The extremes of different instances need not occur at the same time.</remarks>
public sealed class StressedState
{
    /// <summary>The number of times at which a shock without declared breakpoints is sampled (assumed).</summary>
    private const int Samples = 256;

    /// <summary>The seconds before a breakpoint at which a value is read before it jumps back.</summary>
    private const double Instant = 1e-3;

    private readonly double _horizon;

    /// <param name="plan">The plan of the named case.</param>
    /// <param name="settings">The settings of the case.</param>
    public StressedState(ScenarioPlan plan, double[] settings)
    {
        _horizon = plan.Campaign.Grid.Horizon;
        var byInput = plan.GetOccurringShocks(settings).GroupBy(shock => (shock.Target, shock.StressInput)).ToList();
        Inputs = [.. byInput.Select(shocks => FindExtreme([.. shocks])).OfType<ExtremeInput>()];
        var halts = byInput.Where(shocks => shocks.Key.StressInput == Ports.Halted).SelectMany(shocks => shocks);
        Outages = [.. halts.Select(ToOutage)];
    }

    /// <summary>The periods in which shocks stop instances.</summary>
    public IReadOnlyList<Outage> Outages { get; }

    /// <summary>True if no shock lowers liquidity, moves a price or stops an instance.</summary>
    public bool IsCalm => Inputs.Count + Outages.Count == 0;

    internal IReadOnlyList<ExtremeInput> Inputs { get; }

    /// <summary>Returns the total time in seconds for which shocks stop an instance.</summary>
    internal double GetDowntime(string instance) =>
        Outages.Where(outage => outage.Instance == instance).Sum(outage => outage.End - outage.Onset);

    private ExtremeInput? FindExtreme(ShockSchedule.Entry[] shocks)
    {
        var times = shocks.SelectMany(shock => ListTimes(shock).Select(time => shock.Timing.Onset + time));
        var effects = times.Select(time => shocks.Where(shock => time >= shock.Timing.Onset)
            .Select(shock => shock.At(time - shock.Timing.Onset)));
        var target = shocks[0].Target;
        var input = shocks[0].StressInput;
        return input switch
        {
            Ports.LogShift => new(target, input, effects.Select(shifts => shifts.Sum()).MaxBy(Math.Abs)),
            Ports.LiquidityMultiple => new(target, input, effects.Min(all => all.Aggregate(1.0, (a, b) => a * b))),
            _ => null,
        };
    }

    private Outage ToOutage(ShockSchedule.Entry halt)
    {
        var seconds = ListTimes(halt).Where(time => halt.At(time) > 0).Append(0).Max();
        return new Outage(halt.Target, halt.Timing.Onset, halt.Timing.Onset + seconds);
    }

    /// <summary>Returns the times after its onset at which a shock can have an extreme.</summary>
    private IEnumerable<double> ListTimes(ShockSchedule.Entry shock)
    {
        var breakpoints = shock.Shock.GetBreakpoints(shock.Timing.Severity)?.Select(time => time * shock.Timing.Scale)
            ?? Enumerable.Range(1, Samples).Select(sample => _horizon * sample / Samples);
        var times = breakpoints.Where(double.IsFinite).Append(_horizon).Append(0);
        return times.SelectMany(time => new[] { Math.Max(time - Instant, 0), time });
    }
}

/// <summary>A period in which a shock stops an instance, without any random delay. Times are in seconds.</summary>
public sealed record Outage(string Instance, double Onset, double End);

/// <summary>The extreme value of a stress input.</summary>
internal sealed record ExtremeInput(string Instance, string Port, double Value);
