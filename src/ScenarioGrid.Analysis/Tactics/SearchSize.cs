namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The effort of one search.</summary>
/// <param name="DesignPoints">The number of tactics in the initial design.</param>
/// <param name="Refinements">The largest number of tactics that the pattern search adds.</param>
/// <param name="Paths">The number of common paths on which each tactic is simulated.</param>
internal sealed record SearchSize(int DesignPoints, int Refinements, int Paths)
{
    /// <summary>The fewest paths per tactic, which fill the widest vector.</summary>
    public const int MinPaths = 8;

    private const int MaxPaths = 256;
    private const int DesignPointsPerDimension = 12;
    private const int MaxDesignPoints = 60;
    private const int MinTactics = 8;

    /// <summary>Divides a budget of paths. A space with few dimensions gets fewer tactics on more paths.</summary>
    public static SearchSize Create(TacticSpace space, long budget, int maxPaths)
    {
        var dimensions = Math.Max(1, space.Dimensions.Count(dimension => !dimension.IsConstant));
        var full = 2 * Math.Min(DesignPointsPerDimension * dimensions, MaxDesignPoints);
        var tactics = (int)Math.Clamp(budget / MinPaths, MinTactics, full);
        var affordable = Math.Min(budget / tactics, Math.Min(maxPaths, MaxPaths));
        var paths = (int)Math.Max(1, affordable / MinPaths) * MinPaths;
        return new SearchSize(tactics / 2, tactics - tactics / 2, paths);
    }
}
