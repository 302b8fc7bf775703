using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The values that the manifest records about the results of a completed run.</summary>
/// <param name="Hash">SHA-256 of the binary form of the results, in cell order.</param>
/// <param name="Status">
/// The verdict that follows from the results and the stored evidence, without regard to disputed cells.
/// </param>
internal sealed record ResultSummary(string Hash, RunStatus Status)
{
    /// <summary>Computes both values in one pass over the results of a run.</summary>
    public static ResultSummary Compute(RunFolder folder)
    {
        var decision = new SweepDecision(folder.Campaign);
        using var hash = new ResultHash();
        foreach (var result in folder.Read())
        {
            hash.Add(result);
            decision.Add(result);
        }

        var resultHash = hash.ToString();
        var evidence = StoredDecision.ReadOrPending(folder, resultHash);
        var assessment = decision.Assess(evidence, isFinished: true, disputedCells: 0);
        return new ResultSummary(resultHash, assessment.Status);
    }
}
