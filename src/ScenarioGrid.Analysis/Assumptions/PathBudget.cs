using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>A runner that counts the paths that the screening simulates.</summary>
/// <param name="runner">The executor of the cases.</param>
internal sealed class PathBudget(ICaseRunner runner)
{
    /// <summary>The share of the sweep's paths that the screening may add.</summary>
    private const double ShareOfSweep = 0.12;

    /// <summary>A run with fewer paths per configuration is a quick trial, which gets no minimum budget.</summary>
    private const int MinPathsForFloor = 128;

    /// <summary>The minimum budget as a multiple of the paths of one configuration.</summary>
    private const int FloorMultiple = 8;

    /// <summary>The most path-ticks that the minimum budget may take, which is a few seconds of work.</summary>
    private const int MaxFloorPathTicks = 500_000;

    /// <summary>The number of paths simulated so far.</summary>
    public long Spent { get; private set; }

    /// <summary>Returns the number of paths that the screening of a run may simulate.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="swept">The number of paths in its sweep without racing.</param>
    public static long GetTotal(Campaign campaign, long swept)
    {
        var floor = campaign.Paths < MinPathsForFloor
            ? 0
            : Math.Min((long)FloorMultiple * campaign.Paths, MaxFloorPathTicks / campaign.Ticks);
        return Math.Max(floor, (long)(ShareOfSweep * swept));
    }

    /// <summary>Simulates a batch of cases.</summary>
    public IReadOnlyList<CellResult> Run(IEnumerable<CaseRequest> cases)
    {
        CaseRequest[] requests = [.. cases];
        Spent += requests.Sum(request => (long)request.Paths);
        return requests.Length == 0 ? [] : runner.Run(requests);
    }
}
