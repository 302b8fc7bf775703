using System.Collections.Frozen;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The kind of value that an axis varies.</summary>
public enum AxisTarget
{
    /// <summary>A parameter of an instance.</summary>
    Instance,

    /// <summary>A parameter of a shock.</summary>
    Shock,

    /// <summary>A <see cref="StressTime"/> field of a shock, crisis or attack, such as its onset.</summary>
    Schedule,

    /// <summary>A correlation between two markets.</summary>
    Correlation,

    /// <summary>The instance that substitutes for another instance.</summary>
    Substitute,

    /// <summary>The instance that a slot refers to, as in "vaults.oracle".</summary>
    Slot,

    /// <summary>A parameter of the instance that a slot refers to, as in "vaults.oracle.window".</summary>
    SlotParameter,
}

/// <summary>
/// One varied setting. The values that it takes (its levels) are either listed or computed from a range.
/// </summary>
public sealed record Axis
{
    /// <summary>The name used in the campaign file, such as "twap.window".</summary>
    public required string Name { get; init; }

    /// <summary>The unit of a group's levels if they multiply each member's value in the scenario.</summary>
    public static UnitInfo MultipleUnit { get; } = new("a multiple of each member's value", "x", "0.5x", [new("x", 1)]);

    /// <summary>The name as a key in YAML text, where a leading * needs quotes.</summary>
    public string YamlKey => Name.StartsWith('*') ? $"\"{Name}\"" : Name;

    /// <summary>True if <see cref="Owner"/> is a pattern. Only the members then have a <see cref="Parameter"/>.
    /// </summary>
    public bool IsGroup => Group is not null;

    /// <summary>The axis of each member of a group, with that member's values as levels, or else this axis.</summary>
    public IEnumerable<Axis> Members => Group?.Select(AddLevels) ?? [this];

    /// <summary>The value of a member when its group has the level 1. It is 1 unless the levels are multiples.
    /// </summary>
    public double Factor { get; init; } = 1;

    /// <summary>The settings of the members, without levels, or null if the axis varies a single setting.</summary>
    internal IReadOnlyList<Axis>? Group { get; init; }

    /// <summary>The settings that are left out of a group of multiples, because they are 0 or none.</summary>
    internal IReadOnlyList<Axis> Unscaled { get; init; } = [];

    /// <summary>The name without its owner, such as "window". Empty for <see cref="AxisTarget.Substitute"/>.</summary>
    public string Field => Name[Math.Min(Owner.Length + 1, Name.Length)..];

    /// <summary>The name of the setting in reports, such as "TWAP window".</summary>
    public string Label
    {
        get => field ?? SettingLabels.GetDefault(this);
        init;
    }

    /// <summary>The largest change that one proposal may make, in base units, or null for no limit.</summary>
    public double? MaxStep { get; init; }

    /// <summary>The kind of value that the axis varies.</summary>
    public required AxisTarget Target { get; init; }

    /// <summary>Name of the instance or shock, or of the slot of an <see cref="AxisTarget.SlotParameter"/>.</summary>
    public required string Owner { get; init; }

    /// <summary>
    /// Index of the varied value among the kind's parameters, the <see cref="StressTime.Fields"/> or the scenario's
    /// correlations, depending on <see cref="Target"/>.
    /// </summary>
    public required int Parameter { get; init; }

    /// <summary>
    /// Metadata of the varied parameter, such as its choices and display name. Null for substitutions and correlations.
    /// </summary>
    public ParameterInfo? Setting { get; init; }

    /// <summary>Listed levels in base units, or null for a range.</summary>
    public double[]? ListedLevels { get; init; }

    /// <summary>Listed levels as they were written, or null for a range.</summary>
    public string[]? LevelLabels { get; init; }

    /// <summary>First level of a range, in base units.</summary>
    public double From { get; init; }

    /// <summary>Last level of a range, in base units.</summary>
    public double To { get; init; }

    /// <summary>Number of levels.</summary>
    public required int Levels { get; init; }

    public AxisScale Scale { get; init; }

    /// <summary>The most digits that a range's level has in the written unit, if it is round. Null rounds none.
    /// </summary>
    /// <remarks>Without its rounding error, it is the same number as its text elsewhere, such as in a limit.</remarks>
    public int? Digits { get; init; } = 12;

    /// <summary>Unit of the setting, null for choices and switches.</summary>
    public required UnitInfo? Unit { get; init; }

    /// <summary>True if the setting accepts only integers.</summary>
    public bool IsInteger { get; init; }

    /// <summary>The unit suffix that the campaign file uses, with its conversion factor. Labels use it too.</summary>
    public UnitSuffix Suffix { get; init; } = new("", 1);

    /// <summary>False for a setting that only presets change. It has a single level.</summary>
    public bool IsSwept { get; init; } = true;

    /// <summary>Labels of values that are not levels of the axis, such as those that presets use.</summary>
    public IReadOnlyDictionary<double, string> ExtraLabels { get; init; } = FrozenDictionary<double, string>.Empty;

    /// <summary>True if one of the listed levels is <c>none</c>, so the levels cannot be interpolated.</summary>
    public bool HasNoneLevel => ListedLevels is not null && ListedLevels.Contains(Quantity.None);

    /// <summary>True if a single level is listed, so that the axis fixes its setting.</summary>
    public bool HasOneValue => ListedLevels is [_];

    /// <summary>Lowest and highest value in any configuration.</summary>
    public (double Low, double High) Bounds
    {
        get
        {
            double[] all = [.. ListedLevels ?? [From, To], .. ExtraLabels.Keys];
            return (all.Min(), all.Max());
        }
    }

    /// <summary>Returns true if the axis or one of its members varies a setting such as "pool.fee".</summary>
    public bool Sets(string key) => Group?.Any(member => member.Name == key) ?? Name == key;

    /// <summary>Returns true if the axis or one of its members varies an instance or a stress entry.</summary>
    public bool HasOwner(string name) => Group?.Any(member => member.Owner == name) ?? Owner == name;

    /// <summary>Returns every single setting that some axes vary, with its value.</summary>
    /// <param name="axes">The axes.</param>
    /// <param name="settings">Their values. Axes beyond the last value are left out.</param>
    public static IEnumerable<(Axis Axis, double Value)> Assign(IEnumerable<Axis> axes, IEnumerable<double> settings) =>
        axes.Zip(settings).SelectMany(
            pair => pair.First.Group ?? [pair.First], (pair, member) => (member, member.Factor * pair.Second));

    /// <summary>Returns true if the protocol's operator controls the setting, unlike a market or an attack.</summary>
    /// <param name="instances">The instances of the scenario.</param>
    public bool IsDecision(IReadOnlyList<InstanceSpec> instances)
    {
        if (Group is not null)
        {
            return Group.All(member => member.IsDecision(instances));
        }

        // The slots of a market, such as the bridge that backs a token, are decisions. Its parameters are not.
        var kind = SlotNames.Find(instances, Owner)?.Kind;
        return Target is AxisTarget.Instance or AxisTarget.Slot or AxisTarget.SlotParameter
            && kind is not { IsAttack: true }
            && (Target == AxisTarget.Slot || kind is not { Family: Family.Markets });
    }

    /// <summary>Returns the value of a level in base units. Both ends of a range are exact.</summary>
    public double Value(int level) => level switch
    {
        _ when ListedLevels is not null => ListedLevels[level],
        0 => From,
        _ when level == Levels - 1 => To,
        _ when IsInteger => From + (To - From) / (Levels - 1) * level,
        _ => Round(Interpolate((double)level / (Levels - 1))),
    };

    /// <summary>Maps a position in [0, 1) to a value. Listed levels get equal shares of the interval.</summary>
    public double At(double position) => Unit is null || ListedLevels is not null
        ? Value(Math.Min((int)(position * Levels), Levels - 1))
        : Interpolate(position);

    /// <summary>Returns the range between two listed numbers. Any other axis stays as it is.</summary>
    public Axis SpanPair()
    {
        if (Unit is null || HasNoneLevel || ListedLevels is not [var first, var last])
        {
            return this;
        }

        var labels = ListedLevels.Zip(LevelLabels!, KeyValuePair.Create).UnionBy(ExtraLabels, label => label.Key);
        return this with
        {
            ListedLevels = null, LevelLabels = null, From = first, To = last, ExtraLabels = labels.ToDictionary(),
        };
    }

    /// <summary>Formats a value of this axis for display.</summary>
    public string FormatValue(double value)
    {
        var listed = ListedLevels is null ? -1 : Array.IndexOf(ListedLevels, value);
        if (listed >= 0)
        {
            return LevelLabels![listed];
        }

        return ExtraLabels.TryGetValue(value, out var name) ? name : QuantityFormat.Setting(value, Unit, Suffix);
    }

    /// <summary>Formats the name and a value: "pool.liquidity 10M USD" or "eth-storms in place of eth".</summary>
    public string Text(double value) =>
        Target == AxisTarget.Substitute ? $"{FormatValue(value)} in place of {Name}" : $"{Name} {FormatValue(value)}";

    /// <summary>Returns the nearest level if it differs from a value only by rounding, or else the value.</summary>
    public double Snap(double value)
    {
        var near = Value(Nearest(value));
        return IsSame(near, value) ? near : value;
    }

    /// <summary>Returns true if two values differ by no more than rounding error.</summary>
    public static bool IsSame(double a, double b) =>
        a == b || (double.IsFinite(a - b) && Math.Abs(a - b) <= 1e-9 * Math.Max(Math.Abs(a), Math.Abs(b)));

    /// <summary>Returns the index of the level nearest to a value.</summary>
    public int Nearest(double value)
    {
        WorkBudget.Check();
        if (value is Quantity.None)
        {
            return Enumerable.Range(0, Levels).MaxBy(Value);
        }

        if (ListedLevels is not null)
        {
            return Enumerable.Range(0, Levels).MinBy(l => Math.Abs(ListedLevels[l] - value));
        }

        var below = 0;
        var above = Levels - 1;
        while (above - below > 1)
        {
            var middle = (below + above) / 2;
            var isAscending = From <= To;
            (below, above) = (Value(middle) <= value) == isAscending ? (middle, above) : (below, middle);
        }

        return Math.Abs(Value(below) - value) <= Math.Abs(Value(above) - value) ? below : above;
    }

    private Axis AddLevels(Axis member)
    {
        WorkBudget.Check();
        var factor = member.Factor;
        var listed = ListedLevels?.Select(level => factor * level).ToArray();
        var labels = ExtraLabels.DistinctBy(label => factor * label.Key)
            .ToDictionary(label => factor * label.Key, label => label.Value);
        return member with
        {
            Levels = Levels, ListedLevels = listed, LevelLabels = LevelLabels, ExtraLabels = labels,
            From = factor * From, To = factor * To, Scale = Scale, IsInteger = IsInteger, IsSwept = IsSwept,
        };
    }

    private double Round(double value)
    {
        if (Digits is not { } digits)
        {
            return value;
        }

        var error = 1e-14 * (Scale == AxisScale.Log ? value : Math.Max(Math.Abs(From), Math.Abs(To)));
        var written = QuantityFormat.Rounded(Math.Abs(value) < error ? 0 : value / Suffix.Factor, digits);
        var rounded = new QuantityText(written, Suffix.Suffix, UnitOffset: 0).ConvertBy(Suffix.Factor);
        return Math.Abs(rounded - value) <= error ? rounded : value;
    }

    private double Interpolate(double position)
    {
        if (IsInteger)
        {
            // Every integer between the ends gets an equal share of [0, 1].
            var lowest = Math.Min(From, To);
            var range = Math.Max(From, To) - lowest;
            return lowest + Math.Min(Math.Floor(position * (range + 1)), range);
        }

        return Scale == AxisScale.Log
            ? From * LaneMath.Exp(position * LaneMath.Log(To / From))
            : From + (To - From) * position;
    }
}

/// <summary>Spacing of a range.</summary>
public enum AxisScale
{
    Linear,
    Log,
}
