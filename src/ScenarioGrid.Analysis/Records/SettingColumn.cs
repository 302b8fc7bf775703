using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Records;

/// <summary>A setting that varies between configurations or stress cases: an <see cref="Axis"/> without its kind.
/// </summary>
/// <param name="Name">The name in the campaign file, such as <c>twap.window</c>.</param>
/// <param name="Label">The name in reports.</param>
/// <param name="Levels">The number of levels.</param>
public sealed record SettingColumn(string Name, string Label, int Levels)
{
    /// <summary>The unit, or null for a choice or a switch.</summary>
    public ColumnUnit? Unit { get; init; }

    /// <summary>The suffix with which the campaign file writes the setting.</summary>
    public UnitSuffix Suffix { get; init; } = new("", 1);

    /// <summary>The name of each value of a parameter that is a choice, or null.</summary>
    public IReadOnlyList<string>? Choices { get; init; }

    /// <summary>True for a parameter that is on or off.</summary>
    public bool IsSwitch { get; init; }

    /// <summary>The listed levels, or null for a range.</summary>
    public IReadOnlyList<SettingLevel>? Listed { get; init; }

    /// <summary>The values that only presets use.</summary>
    public IReadOnlyList<SettingLevel> Extra { get; init; } = [];

    /// <summary>The first level of a range.</summary>
    public double From { get; init; }

    /// <summary>The last level of a range.</summary>
    public double To { get; init; }

    /// <summary>The significant digits of a range's levels, or null if they are not rounded.</summary>
    public int? Digits { get; init; }

    /// <summary>True if a range has equal ratios instead of equal steps.</summary>
    public bool IsLogarithmic { get; init; }

    /// <summary>True if the setting accepts only integers.</summary>
    public bool IsInteger { get; init; }

    /// <summary>True for a setting that only presets change.</summary>
    public bool IsFixed { get; init; }

    /// <summary>The settings that a group varies together, or null for a single setting.</summary>
    public IReadOnlyList<SettingMember>? Members { get; init; }

    /// <summary>Returns an axis with the same levels and labels, which belongs to no scenario.</summary>
    public Axis ToAxis() => new()
    {
        Name = Name,
        Label = Label,
        Target = AxisTarget.Instance,
        Owner = Name.Split('.')[0],
        Parameter = 0,
        Levels = Levels,
        Unit = Unit?.ToUnit(),
        Suffix = Suffix,
        ListedLevels = Listed?.Select(level => level.Value).ToArray(),
        LevelLabels = Listed?.Select(level => level.Text).ToArray(),
        ExtraLabels = Extra.ToDictionary(level => level.Value, level => level.Text),
        From = From,
        To = To,
        Digits = Digits,
        Scale = IsLogarithmic ? AxisScale.Log : AxisScale.Linear,
        IsInteger = IsInteger,
        IsSwept = !IsFixed,
    };

    internal static SettingColumn FromAxis(Axis axis) => new(axis.Name, axis.Label, axis.Levels)
    {
        Unit = axis.Unit is null ? null : ColumnUnit.From(axis.Unit),
        Suffix = axis.Suffix,
        Choices = axis.Unit is null ? axis.Setting?.Choices : null,
        IsSwitch = axis is { Unit: null, Setting: { Choices: null } },
        Listed = axis.ListedLevels?.Zip(axis.LevelLabels!, (value, text) => new SettingLevel(value, text)).ToArray(),
        Extra =
            [.. axis.ExtraLabels.OrderBy(level => level.Key).Select(level => new SettingLevel(level.Key, level.Value))],
        From = axis.From,
        To = axis.To,
        Digits = axis.Digits,
        IsLogarithmic = axis.Scale == AxisScale.Log,
        IsInteger = axis.IsInteger,
        IsFixed = !axis.IsSwept,
        Members = axis.IsGroup ? [.. axis.Members.Select(SettingMember.FromAxis)] : null,
    };
}

/// <summary>A value of a setting.</summary>
/// <param name="Value">The value in base units.</param>
/// <param name="Text">The value as it was written.</param>
public sealed record SettingLevel(double Value, string Text);

/// <summary>One of the settings that a group varies.</summary>
/// <param name="Name">The name of the setting.</param>
/// <param name="Factor">Its value when the group has the level 1.</param>
/// <param name="Unit">Its unit, or null for a choice or a switch.</param>
public sealed record SettingMember(string Name, double Factor, ColumnUnit? Unit = null)
{
    internal static SettingMember FromAxis(Axis member) =>
        new(member.Name, member.Factor, member.Setting?.Unit is { } unit ? ColumnUnit.From(unit) : null);
}
