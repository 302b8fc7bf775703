using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Sleeper;

/// <summary>A price guarantee that sleeps, so that a few cores can host a thousand busy workers.</summary>
/// <remarks>
/// Each finished block of paths adds a line to <c>sleep-PID.log</c> in the working directory. The line has the time,
/// the milliseconds slept, and a key that is the same whenever the same block is computed again.
/// </remarks>
[Component("sleeper", Family.Defences)]
public sealed class SleepingGuarantee(SleepingGuarantee.Parameters parameters) : Component
{
    /// <summary>Shorter sleeps are combined, because waking a thousand threads takes CPU time.</summary>
    private const int MinSleepMilliseconds = 250;

    private static readonly TextWriter Log =
        TextWriter.Synchronized(new StreamWriter($"sleep-{Environment.ProcessId}.log") { AutoFlush = true });

    private double _dueMilliseconds;
    private int _sleptMilliseconds;

    public sealed record Parameters
    {
        /// <summary>The guaranteed price.</summary>
        [Bounds(0, 1e6)]
        public Quantity<UsdPerToken> Floor { get; init; } = new(2000);

        /// <summary>The time to sleep for each path and tick.</summary>
        [Bounds(0, 60)]
        public Quantity<Second> Sleep { get; init; } = new(0);
    }

    /// <summary>The market price.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>The payout for one token.</summary>
    [Loss]
    [Bounds(0)]
    public Lane<Usd> Payout { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    protected override void BeginTick(in Tick tick)
    {
        if (tick.IsFirst)
        {
            _dueMilliseconds = 0;
            _sleptMilliseconds = 0;
        }

        _dueMilliseconds += 1000 * parameters.Sleep.Value * tick.Paths;
        var milliseconds = (int)_dueMilliseconds - _sleptMilliseconds;
        if (tick.IsLast || milliseconds >= MinSleepMilliseconds)
        {
            Thread.Sleep(milliseconds);
            _sleptMilliseconds += milliseconds;
        }
    }

    protected override void Step(in Tick tick, int i)
    {
        Payout[i] = Vec.Max(parameters.Floor.Value - Price[i], 0);
        if (tick.IsLast && i == 0)
        {
            var key = $"{parameters.Floor.Value}/{_sleptMilliseconds}/{tick.Paths}/{Price[i][0]}";
            Log.WriteLine($"{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()} {_sleptMilliseconds} {key}");
        }
    }
}
