using System.Collections.Frozen;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>What an axis of the sweep sets.</summary>
public enum AxisTarget
{
    /// <summary>A parameter of an instance.</summary>
    Instance,

    /// <summary>A parameter of a shock.</summary>
    Shock,

    /// <summary>A field of <see cref="StressTime"/> of a shock or crisis, or the onset of an attack.</summary>
    Calendar,

    /// <summary>A correlation between two markets.</summary>
    Correlation,

    /// <summary>Which instance takes the place of another.</summary>
    StandIn,

    /// <summary>Which instance is in a slot of another: "vaults.oracle".</summary>
    Slot,

    /// <summary>A parameter of whoever is in that slot: "vaults.oracle.window".</summary>
    Occupant,
}

/// <summary>One swept setting: a list of levels, or a range whose levels are made by arithmetic.</summary>
public sealed record Axis
{
    /// <summary>As in the campaign file: "twap.window".</summary>
    public required string Name { get; init; }

    /// <summary>The name without its owner: "window"; empty for a <see cref="AxisTarget.StandIn"/>.</summary>
    public string Field => Name[Math.Min(Owner.Length + 1, Name.Length)..];

    /// <summary>What is set.</summary>
    public required AxisTarget Target { get; init; }

    /// <summary>Name of the instance or shock, or of the slot of an <see cref="AxisTarget.Occupant"/>.</summary>
    public required string Owner { get; init; }

    /// <summary>Index of the parameter in its kind, of <see cref="StressTime.Fields"/>, or of the
    /// correlation.</summary>
    public required int Parameter { get; init; }

    /// <summary>The setting as a parameter: its choices, and what it is called; null for who stands in for
    /// another.</summary>
    public ParameterInfo? Setting { get; init; }

    /// <summary>Listed levels in base units, or null for a range.</summary>
    public double[]? Listed { get; init; }

    /// <summary>Listed levels as they were written, or null for a range.</summary>
    public string[]? Written { get; init; }

    /// <summary>Ends of a range in base units.</summary>
    public double From { get; init; }

    public double To { get; init; }

    /// <summary>Number of levels.</summary>
    public required int Levels { get; init; }

    public AxisScale Scale { get; init; }

    /// <summary>Unit of the setting, null for choices and switches.</summary>
    public required UnitInfo? Unit { get; init; }

    /// <summary>True when only whole numbers are settings.</summary>
    public bool Whole { get; init; }

    /// <summary>Suffix in which a range was written, with its factor, for labels.</summary>
    public UnitSuffix Suffix { get; init; } = new("", 1);

    /// <summary>False for a setting that only packages change: its one level is the scenario as written.</summary>
    public bool IsSwept { get; init; } = true;

    /// <summary>Names of settings that are no levels, but those of packages.</summary>
    public IReadOnlyDictionary<double, string> Beside { get; init; } = FrozenDictionary<double, string>.Empty;

    /// <summary>True when one of the listed levels is <c>none</c>, so that nothing lies between the levels.</summary>
    public bool ListsNone => Listed is not null && Listed.Contains(Quantity.None);

    /// <summary>Lowest and highest setting of any cell.</summary>
    public (double Low, double High) Ends
    {
        get
        {
            double[] all = [.. Listed ?? [From, To], .. Beside.Keys];
            return (all.Min(), all.Max());
        }
    }

    /// <summary>Setting of a level, in base units; both ends of a range are exact.</summary>
    public double Value(int level) =>
        Listed is not null ? Listed[level]
        : level == 0 ? From
        : level == Levels - 1 ? To
        : Whole ? From + (To - From) / (Levels - 1) * level
        : Between((double)level / (Levels - 1));

    /// <summary>The setting at a place in [0, 1) between the ends; choices are split evenly.</summary>
    public double At(double place) => Unit is null || Listed is { Length: > 2 } || ListsNone
        ? Value(Math.Min((int)(place * Levels), Levels - 1))
        : Between(place);

    /// <summary>A setting as people write it.</summary>
    public string Label(double value)
    {
        var listed = Listed is null ? -1 : Array.IndexOf(Listed, value);
        return listed >= 0 ? Written![listed]
            : Beside.TryGetValue(value, out var name) ? name
            : QuantityFormat.Setting(value, Unit, Suffix);
    }

    /// <summary>Name and setting: "pool.liquidity 10M USD", "eth-storms in place of eth".</summary>
    public string Text(double value) =>
        Target == AxisTarget.StandIn ? $"{Label(value)} in place of {Name}" : $"{Name} {Label(value)}";

    /// <summary>The setting of a level where one is the same but for its last digits: 80 % of a range is 0.8 and a
    /// little.</summary>
    public double Snap(double value)
    {
        var near = Value(Nearest(value));
        return IsSame(near, value) ? near : value;
    }

    /// <summary>True for settings that differ by rounding at most.</summary>
    public static bool IsSame(double a, double b) =>
        a == b || (double.IsFinite(a - b) && Math.Abs(a - b) <= 1e-9 * Math.Max(Math.Abs(a), Math.Abs(b)));

    /// <summary>The level nearest to a setting.</summary>
    public int Nearest(double value)
    {
        if (value is Quantity.None)
        {
            return Enumerable.Range(0, Levels).MaxBy(Value);
        }

        if (Listed is not null)
        {
            return Enumerable.Range(0, Levels).MinBy(l => Math.Abs(Listed[l] - value));
        }

        var (below, above) = (0, Levels - 1);
        while (above - below > 1)
        {
            var middle = (below + above) / 2;
            (below, above) = Value(middle) <= value == From <= To ? (middle, above) : (below, middle);
        }

        return Math.Abs(Value(below) - value) <= Math.Abs(Value(above) - value) ? below : above;
    }

    private double Between(double place)
    {
        var (from, to) = Listed is null ? (From, To) : (Listed[0], Listed[^1]);
        if (Whole)
        {
            // Every whole number between the ends gets an equal share of [0, 1].
            (from, to) = (Math.Min(from, to), Math.Max(from, to));
            return from + Math.Min(Math.Floor(place * (to - from + 1)), to - from);
        }

        return Scale == AxisScale.Log
            ? from * LaneMath.Exp(place * LaneMath.Log(to / from))
            : from + (to - from) * place;
    }
}

/// <summary>Spacing of a range.</summary>
public enum AxisScale
{
    Linear,
    Log,
}
