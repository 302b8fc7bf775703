using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>Everything that one pass over the results of a sweep yields. Its size is bounded.</summary>
/// <param name="Decision">The shortlist and the counts.</param>
/// <param name="Hash">SHA-256 of the binary form of the results, in cell order.</param>
/// <param name="Count">The number of results.</param>
public sealed record SweepDigest(SweepDecision Decision, string Hash, long Count)
{
    /// <summary>Reads results, which must be in cell order.</summary>
    public static async Task<SweepDigest> ReadAsync(Campaign campaign, IAsyncEnumerable<CellResult> results)
    {
        var decision = new SweepDecision(campaign);
        using var hash = new ResultHash();
        var count = 0L;
        await foreach (var result in results)
        {
            hash.Add(result);
            decision.Add(result);
            count++;
        }

        return new SweepDigest(decision, hash.ToString(), count);
    }
}
