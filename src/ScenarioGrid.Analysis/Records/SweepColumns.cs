using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Records;

/// <summary>The settings of every configuration, as the rule that generates them. It is a <see cref="Sweep"/> that
/// needs no kinds.</summary>
/// <param name="Settings">The settings that vary between configurations.</param>
/// <param name="Design">The way in which their values are combined.</param>
/// <param name="Points">The number of configurations in a sampled design.</param>
public sealed record SweepColumns(IReadOnlyList<SettingColumn> Settings, Design Design, long Points)
{
    /// <inheritdoc cref="Sweep.ExtraCells"/>
    public IReadOnlyList<double[]> ExtraCells { get; init; } = [];

    /// <inheritdoc cref="Sweep.Only"/>
    public IReadOnlyList<long>? Only { get; init; }

    /// <inheritdoc cref="Sweep.Replacements"/>
    public IReadOnlyDictionary<long, long>? Replacements { get; init; }

    /// <inheritdoc cref="Sweep.Presets"/>
    public IReadOnlyList<Preset> Presets { get; init; } = [];

    /// <inheritdoc cref="Campaign.Current"/>
    public long? Current { get; init; }

    /// <summary>Returns the sweep, whose axes belong to no scenario.</summary>
    public Sweep ToSweep() => new([.. Settings.Select(setting => setting.ToAxis())], Design, Points)
    {
        ExtraCells = ExtraCells, Only = Only, Replacements = Replacements, Presets = Presets,
    };

    internal static SweepColumns From(Sweep sweep, long? current) =>
        new([.. sweep.Axes.Select(SettingColumn.FromAxis)], sweep.Design, sweep.Points)
        {
            ExtraCells = sweep.ExtraCells, Only = sweep.Only, Replacements = sweep.Replacements,
            Presets = sweep.Presets, Current = current,
        };
}
