using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The schedule that applies shocks to stress inputs. In every tick, a stress input is set to the product or sum of the
/// shocks that target it.
/// </summary>
/// <remarks>
/// Shocks on the same input are applied in the order of the campaign file, so that rounding is reproducible.
/// </remarks>
public sealed class ShockSchedule
{
    /// <summary>A random delay of a shock's onset, drawn once per path.</summary>
    /// <param name="Seconds">The mean of an exponential wait, or the maximum of a uniform jitter.</param>
    /// <param name="Key">The key of the random stream.</param>
    /// <param name="IsWait">True for an exponential wait, false for a uniform jitter.</param>
    public readonly record struct RandomDelay(double Seconds, PhiloxKey Key, bool IsWait);

    /// <summary>A shock with its parameters and timing in one cell.</summary>
    public sealed record Entry(
        Shock Shock, string Target, string StressInput, EffectiveStress Timing, IReadOnlyList<RandomDelay> Jitters)
    {
        /// <summary>The time from which the shock is no longer applied, in seconds.</summary>
        internal double End { get; init; } = double.PositiveInfinity;

        /// <summary>The time after which a randomly delayed shock no longer starts, in seconds.</summary>
        internal double LatestOnset { get; init; } = double.PositiveInfinity;

        /// <summary>Returns the shock's multiplier or increment at the given time after its onset.</summary>
        public double At(double seconds) => Shock.ValueAt(seconds / Timing.Scale, Timing.Severity);
    }

    private readonly List<ShockedInput> _inputs = [];

    /// <param name="entries">The shocks of a cell.</param>
    /// <param name="instances">The instances that shocks can target.</param>
    /// <param name="pushed">The stress inputs that instances also modify, after the shocks have been applied.</param>
    public ShockSchedule(IReadOnlyList<Entry> entries, IReadOnlyList<Instance> instances, IEnumerable<Lane> pushed)
    {
        var byName = instances.ToDictionary(instance => instance.Name, StringComparer.Ordinal);
        var onsets =
            from entry in entries
            let input = entry.Shock.OnsetInput
            where input is not null && byName[entry.Target].Kind.FindPort(input) is not null
            select entry with { Shock = new HeldOnset(entry.Shock), StressInput = input };
        foreach (var group in entries.Concat(onsets).GroupBy(e => (e.Target, e.StressInput)))
        {
            _inputs.Add(new ShockedInput(byName[group.Key.Target].Port(group.Key.StressInput)[0], [.. group]));
        }

        var withoutShocks = pushed.Except(_inputs.Select(shocked => shocked.Input));
        _inputs.AddRange(withoutShocks.Select(p => new ShockedInput(p, [])).ToArray());
    }

    /// <summary>The stress inputs that the schedule sets.</summary>
    internal IEnumerable<Lane> Inputs => _inputs.Select(shocked => shocked.Input);

    /// <summary>Returns the total random delay of an onset, in seconds, for the paths of one vector.</summary>
    public static Vec DrawDelay(IReadOnlyList<RandomDelay> jitters, in Tick tick, int i)
    {
        var delay = Vec.Zero;
        foreach (var (seconds, key, isWait) in jitters)
        {
            var stream = tick.WithKey(key);
            var share = isWait ? -LaneMath.Log(stream.PathUniform(1, i)) : stream.PathUniform(0, i);
            delay += share * seconds;
        }

        return delay;
    }

    /// <summary>Sets every targeted stress input for this tick.</summary>
    public void Apply(in Tick tick)
    {
        foreach (var input in _inputs)
        {
            input.Apply(tick);
        }
    }

    /// <summary>The value of a shock at its onset, which lasts for ever.</summary>
    private sealed class HeldOnset(Shock shock) : Shock
    {
        public override double ValueAt(double seconds, double severity) => shock.ValueAt(seconds: 0, severity);
    }

    private sealed class ShockedInput(Lane input, Entry[] entries)
    {
        private readonly bool _multiplies = input.Initial != 0;

        public Lane Input => input;

        public void Apply(in Tick tick)
        {
            input.Span.Fill(input.Initial);
            foreach (var entry in entries)
            {
                if (tick.Start >= entry.End)
                {
                    continue;
                }

                if (entry.Jitters.Count > 0)
                {
                    ApplyPerPath(entry, tick);
                }
                else if (tick.Start >= entry.Timing.Onset)
                {
                    ApplyToAllPaths(entry.At(tick.Start - entry.Timing.Onset));
                }
            }
        }

        private void ApplyToAllPaths(double value)
        {
            foreach (ref var path in input.Span)
            {
                path = _multiplies ? path * value : path + value;
            }
        }

        private void ApplyPerPath(Entry entry, in Tick tick)
        {
            for (var i = 0; i < tick.Vectors; i++)
            {
                var delay = DrawDelay(entry.Jitters, tick, i);
                for (var element = 0; element < Vec.Width; element++)
                {
                    var elapsed = tick.Start - entry.Timing.Onset - delay[element];
                    if (elapsed >= 0 && entry.Timing.Onset + delay[element] <= entry.LatestOnset)
                    {
                        ref var path = ref input.Span[i * Vec.Width + element];
                        var value = entry.At(elapsed);
                        path = _multiplies ? path * value : path + value;
                    }
                }
            }
        }
    }
}
