using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.StressMaps;

/// <summary>The type of input on an axis of a <see cref="StressMap"/>. It determines the unit of the levels.</summary>
public enum MapInput
{
    /// <summary>The size of the named shock, in the unit of its parameter.</summary>
    ShockSize,

    /// <summary>A multiple of the severity of the named crisis, attack or shock without a size.</summary>
    Severity,

    /// <summary>A multiple of the liquidity of all venues.</summary>
    Liquidity,

    /// <summary>A multiple of the parameters that declare the name as their stress axis.</summary>
    Declared,

    /// <summary>The value of the named parameter, in its base unit.</summary>
    Parameter,
}

/// <summary>One axis of a <see cref="StressMap"/>.</summary>
/// <param name="Input">The type of input.</param>
/// <param name="Name">The name of the input.</param>
/// <param name="Levels">The distinct levels, from the mildest to the harshest.</param>
/// <param name="Tested">The position of the level that the scenario states.</param>
public sealed record MapAxis(MapInput Input, string Name, double[] Levels, int Tested);

/// <summary>The limits of one configuration in the base case, over the levels of one or two stresses.</summary>
/// <remarks>It keeps the attackers' tactics and the assumed inputs fixed, so it never affects a verdict.</remarks>
/// <param name="Settings">The configuration, as the value of each axis of the sweep.</param>
/// <param name="Limit">The index of the limit whose figure is shown.</param>
/// <param name="Rows">The stress with the largest effect, or null if the map has only one.</param>
/// <param name="Columns">The other stress.</param>
/// <param name="Squares">Row by row, the estimate of each limit. A square without any could not be simulated.</param>
public sealed record StressMap(double[] Settings, int Limit, MapAxis? Rows, MapAxis Columns, Estimate[][] Squares)
{
    /// <summary>
    /// The positions of the squares that have few paths, because they and a harsher neighbour lie far inside the
    /// limits. Their intervals are open, so they are only estimates.
    /// </summary>
    public int[] Inner { get; init; } = [];

    /// <summary>Returns the estimates of one square.</summary>
    public Estimate[] At(int row, int column) => Squares[row * Columns.Levels.Length + column];

    /// <summary>Compares each limit with its estimate at a position. An inner square counts as within them.</summary>
    public LimitResult[] Evaluate(Campaign campaign, int square) =>
    [
        .. LimitResult.Evaluate(campaign, Squares[square]).Select(result =>
            result.Verdict == Verdict.Undecided && Inner.Contains(square)
                ? result with { Outcome = result.Outcome with { Verdict = Verdict.Pass } }
                : result),
    ];
}
