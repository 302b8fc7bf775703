namespace ScenarioGrid.Analysis.Sensitivity;

/// <summary>What a sweep of several settings says about its whole grid. It describes the limits, not the checks.
/// </summary>
/// <param name="Cells">The number of swept configurations.</param>
/// <param name="Meeting">The number that meet every limit in every case.</param>
/// <param name="Undecided">The number that neither meet the limits nor clearly breach one.</param>
/// <param name="Breaching">The number that breach a limit.</param>
public sealed record GridSummary(long Cells, long Meeting, long Undecided, long Breaching)
{
    /// <summary>The number of configurations that have a result so far.</summary>
    public long Done => Meeting + Undecided + Breaching;

    /// <summary>The largest region that meets the limits or, among circumstances, breaches them. It may be null.
    /// </summary>
    /// <remarks>It contains the chosen configuration, if that is part of the grid and meets the limits.</remarks>
    public GridRegion? Region { get; init; }

    /// <summary>The effect of each swept setting, in the order of the sweep.</summary>
    public IReadOnlyList<SettingEffect> Settings { get; init; } = [];

    /// <summary>The effect of each limit, in the order of the campaign.</summary>
    public IReadOnlyList<LimitEffect> Limits { get; init; } = [];
}

/// <summary>Ranges of settings within which every configuration with a result has the same verdict.</summary>
/// <param name="IsBreaching">True if they breach a limit, and false if they meet all.</param>
/// <param name="Cells">The number of those configurations.</param>
/// <param name="Checked">The number of them that have faced checks behind a pass.</param>
/// <param name="Passing">The number of them that have passed every check.</param>
/// <param name="Ranges">The settings that are restricted. The others may have any swept value.</param>
public sealed record GridRegion(
    bool IsBreaching, long Cells, long Checked, long Passing, IReadOnlyList<SettingRange> Ranges)
{
    /// <summary>Returns true if the settings of a configuration are within all ranges.</summary>
    public bool Contains(double[] settings) => Ranges.All(range => settings[range.Parameter] is var value
        && (range.Choices?.Contains(value) ?? !(value < range.From || value > range.To)));
}

/// <summary>The values that a setting has in a region.</summary>
/// <param name="Parameter">The position of the setting in the sweep.</param>
/// <param name="From">The lowest value, or null if all lower ones are included or the setting is a choice.</param>
/// <param name="To">The highest value, likewise.</param>
/// <param name="Choices">The values of a setting that has no order, or null.</param>
public sealed record SettingRange(int Parameter, double? From, double? To, IReadOnlyList<double>? Choices);

/// <summary>The effect of one setting on the verdict and on the goal.</summary>
/// <param name="Share">The share of the variation in the verdict that it explains by itself.</param>
/// <param name="TotalShare">The share with all its interactions, or null unless the grid is complete.</param>
/// <param name="GoalShare">The share of the variation in the first goal that it explains, or null.</param>
/// <param name="Matters">False if it has little or no effect on the verdict.</param>
/// <param name="Levels">The share of the configurations that have the region's verdict, at each value or bin.</param>
public sealed record SettingEffect(
    double Share, double? TotalShare, double? GoalShare, bool Matters, IReadOnlyList<LevelShare> Levels);

/// <summary>The share of the configurations at one value of a setting that have some verdict.</summary>
public sealed record LevelShare(double Value, double Share);

/// <summary>The configurations that one limit blocks.</summary>
/// <param name="Breaching">The number that breach it.</param>
/// <param name="Alone">The number that breach no other. It is an upper bound, because a breach ends a simulation.
/// </param>
/// <param name="Undecided">The number that breach no limit, and are undecided on this one.</param>
public sealed record LimitEffect(long Breaching, long Alone, long Undecided);
