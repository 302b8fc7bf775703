using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>A stress case: one set of values for the uncertainties.</summary>
/// <param name="Name">The difference from the base case, such as "pool.liquidity 10M USD".</param>
/// <param name="Settings">
/// The value of every uncertainty, in base units. Null for the combined worst case, which takes the level of each
/// uncertainty that was worst on its own for the configuration.
/// </param>
/// <param name="Uncertainty">The index of the only uncertainty that differs from the base case, or -1.</param>
public sealed record StressCase(string Name, double[]? Settings, int Uncertainty = -1)
{
    /// <summary>
    /// True if the case is judged by medians, which replace every tail statistic. This suits a case that is itself a
    /// tail event. No other case has the same settings.
    /// </summary>
    public bool UsesMedians { get; init; }

    /// <summary>Returns the statistic that replaces another in a case that is judged by medians.</summary>
    public static string ToMedian(string statistic) =>
        StatisticCatalog.Get(statistic).IsReplacedByMedian ? "p50" : statistic;
}

/// <summary>The stress cases in which every configuration that passes the base case is also evaluated.</summary>
/// <param name="Axes">The uncertainties.</param>
/// <param name="BaseValues">The base-case values of the uncertainties.</param>
/// <param name="All">The stress cases in evaluation order, excluding the base case.</param>
public sealed record StressCaseSet(IReadOnlyList<Axis> Axes, double[] BaseValues, IReadOnlyList<StressCase> All)
{
    /// <summary>True if this campaign reruns a single stress case that is judged by medians.</summary>
    internal bool BaseUsesMedians { get; init; }

    /// <summary>The empty set, for a campaign that has only a base case.</summary>
    public static StressCaseSet None { get; } = new([], [], []);
}
