using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <summary>The values that the manifest records about the results of a completed run.</summary>
/// <param name="Hash">SHA-256 of the binary form of the results, in cell order.</param>
/// <param name="Status">The verdict that follows from the results, without regard to disputed cells.</param>
internal sealed record ResultSummary(string Hash, RunStatus Status)
{
    /// <summary>Computes both values in one pass over results that are given in cell order.</summary>
    public static ResultSummary Compute(Campaign campaign, CellGrid grid, IEnumerable<CellResult> results)
    {
        var assessor = RunAssessor.Create(campaign, grid);
        using var hash = new ResultHash();
        foreach (var result in results)
        {
            hash.Add(result);
            assessor.Add(result);
        }

        return new ResultSummary(hash.ToString(), assessor.Assess(isFinished: true, disputedCells: 0).Status);
    }
}
