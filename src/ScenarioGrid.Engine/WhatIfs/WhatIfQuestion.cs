namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>Some cases of a campaign, and the figures to estimate in each.</summary>
/// <param name="Cases">
/// For each case, from 1 to <see cref="WhatIf.MaxCases"/>, the values of its settings by name. They have the names,
/// units and bounds of a preset, and may include shocks. Other settings are those of the proposal, or else of the
/// current configuration.
/// </param>
public sealed record WhatIfQuestion(IReadOnlyList<IReadOnlyDictionary<string, string>> Cases)
{
    /// <summary>
    /// The figures, such as "lending.badDebt.es99", or null for those of the limits and objectives. At most six may be
    /// figures without a limit.
    /// </summary>
    public IReadOnlyList<string>? Measures { get; init; }

    /// <summary>The number of paths of each case, or null for the campaign's initial number.</summary>
    public int? Paths { get; init; }

    /// <summary>The seed, or null for that of the campaign.</summary>
    public ulong? Seed { get; init; }
}
