namespace ScenarioGrid.Engine.Campaigns;

/// <summary>A world that may come.</summary>
/// <param name="Name">What is different there: "pool.liquidity 10M USD", "thinner pools".</param>
/// <param name="Settings">Value of every uncertainty, in base units. Null for the world in which all come together:
/// each as it was worst alone for the cell.</param>
/// <param name="Uncertainty">The one uncertainty that differs, or -1.</param>
public sealed record World(string Name, double[]? Settings, int Uncertainty = -1);

/// <summary>What may come, and nobody decides: each cell that holds in the scenario as written meets these worlds
/// too.</summary>
/// <param name="Axes">The uncertainties.</param>
/// <param name="Expected">Their values in the scenario as written.</param>
/// <param name="All">The worlds besides the one as written, in the order in which a cell meets them.</param>
/// <param name="IsAsked">True when the campaign names them; else they are worse worlds of the product's own, which only
/// help to choose.</param>
/// <param name="Share">Share of the worlds in which a cell must keep its thresholds, where the campaign names
/// them.</param>
public sealed record Worlds(
    IReadOnlyList<Axis> Axes, double[] Expected, IReadOnlyList<World> All, bool IsAsked, double Share = 1)
{
    private const int PathsLeast = 64;

    /// <summary>Paths that can only be run together.</summary>
    public int Group { get; init; } = 1;

    /// <summary>Nothing may come but what is written.</summary>
    public static Worlds None { get; } = new([], [], [], false);

    /// <summary>Paths of a cell in each of these worlds: worlds that only help to choose need fewer.</summary>
    /// <param name="paths">Paths in the expected world.</param>
    public int PathsOf(int paths) => IsAsked ? paths : Math.Min(paths, Math.Max(
        Group == 1 ? PathsLeast : Group * RareSpec.GroupsLeast, (paths + 8 * Group - 1) / (8 * Group) * Group));

    /// <summary>How many of them a cell may break.</summary>
    public int BrokenMost => (int)Math.Floor((1 - Share) * All.Count + 1e-9);
}
