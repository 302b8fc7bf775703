using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The bounds on the paths that undecided results receive after the sweep.</summary>
/// <param name="Total">The number of paths for all cells and cases together.</param>
/// <param name="MaxPathsPerCase">The largest number of paths of one case.</param>
internal sealed record PathBudget(long Total, int MaxPathsPerCase)
{
    /// <summary>The default budget is the number of paths in the sweep divided by this number (assumed).</summary>
    private const int SweepDivisor = 4;

    /// <summary>The default bound on one case in multiples of its initial paths.</summary>
    private const int MaxMultiplePerCase = 16;

    /// <summary>The number of per-path values that one case may hold. They take 256 MiB.</summary>
    private const int MaxValues = 1 << 25;

    /// <summary>Returns the largest number of paths whose values one case may hold.</summary>
    public static int GetMaxPathsInMemory(Campaign campaign) =>
        Math.Max(campaign.Paths, MaxValues / (campaign.Measures.Count + campaign.UnstoredMeasures.Count + 1));

    /// <summary>Returns the budget that a campaign sets, or else the default for the size of its sweep.</summary>
    public static PathBudget Create(Campaign campaign, IReadOnlyList<CellResult> results)
    {
        var fitsInMemory = GetMaxPathsInMemory(campaign);
        if (campaign.ExtraPaths is { } total)
        {
            return new PathBudget(total, fitsInMemory);
        }

        var perCase = Math.Min(MaxMultiplePerCase * campaign.Paths, fitsInMemory);
        return new PathBudget(GetTotal(campaign, Racing.CountExhaustivePaths(campaign, results)), perCase);
    }

    /// <summary>Returns the <see cref="Total"/>, given the paths of the sweep without racing.</summary>
    public static long GetTotal(Campaign campaign, long swept) =>
        campaign.ExtraPaths ?? Math.Max(swept / SweepDivisor, (MaxMultiplePerCase - 1L) * campaign.Paths);

    /// <summary>Returns the numbers of paths at which a case may be tested, from those of its first test.</summary>
    public int[] CreateStages(int firstPaths) =>
        SequentialTest.CreateStages(firstPaths, (int)Math.Min(firstPaths + Total, MaxPathsPerCase));
}
