using System.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.PoisonSilo;

/// <summary>
/// A component that fails in chosen cells of a sweep over its level. Each failure mode is triggered at its own level.
/// </summary>
[Component("poison", Family.Bonds)]
public sealed class Poison(Poison.Parameters p) : Component
{
    private const int FailureTick = 7;
    private const int FailurePath = 5;

    /// <summary>A faulty machine returns a wrong value at every level that is a multiple of this number.</summary>
    private const int WrongEvery = 5;

    /// <summary>True to simulate a faulty machine that returns wrong results, as a stuck memory bit would.</summary>
    private static readonly bool IsFaulty = Environment.GetEnvironmentVariable("POISON_WRONG") == "1";

    public sealed record Parameters
    {
        /// <summary>A swept value that identifies the cell.</summary>
        [Bounds(0, 1e9)]
        public Quantity<Number> Level { get; init; } = new(0);

        /// <summary>The level at which the component throws, or 0 for never.</summary>
        [Bounds(0, 1e9)]
        public Quantity<Number> Throws { get; init; } = new(0);

        /// <summary>The level at which the component writes NaN, or 0 for never.</summary>
        [Bounds(0, 1e9)]
        public Quantity<Number> NotANumber { get; init; } = new(0);

        /// <summary>The level at which the component violates conservation by creating money, or 0 for never.</summary>
        [Bounds(0, 1e9)]
        public Quantity<Number> Leaks { get; init; } = new(0);

        /// <summary>The level at which the component loops forever, or 0 for never.</summary>
        [Bounds(0, 1e9)]
        public Quantity<Number> Endless { get; init; } = new(0);

        /// <summary>The level at which the component kills its process, or 0 for never.</summary>
        [Bounds(0, 1e9)]
        public Quantity<Number> Crashes { get; init; } = new(0);
    }

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    [Balance("usd")]
    public Lane<Usd> Held { get; } = Lane.State<Usd>(1);

    public override void Step(in Tick tick)
    {
        var isWrong = IsFaulty && (int)Math.Round(p.Level.Value) % WrongEvery == 0;
        Value.Span.Fill(isWrong ? Math.BitIncrement(p.Level.Value) : p.Level.Value);
        var path = FailurePath - (int)tick.FirstPath;
        if (p.Level.Value == 0 || tick.Index < FailureTick || path < 0 || path >= tick.Paths)
        {
            return;
        }

        if (IsAt(p.Throws))
        {
            throw new InvalidOperationException("poison");
        }

        if (IsAt(p.NotANumber))
        {
            Value.Span[path] = double.NaN;
        }

        if (IsAt(p.Leaks))
        {
            Held.Span[path] += 1;
        }

        if (IsAt(p.Crashes))
        {
            using var process = Process.GetCurrentProcess();
            process.Kill();
        }

        while (IsAt(p.Endless))
        {
            Thread.SpinWait(1000);
        }
    }

    /// <summary>
    /// Returns true if this cell has the given level. The comparison has a tolerance because sweep values are subject
    /// to rounding.
    /// </summary>
    private bool IsAt(Quantity<Number> level) => Math.Abs(p.Level.Value - level.Value) < 0.5;
}
