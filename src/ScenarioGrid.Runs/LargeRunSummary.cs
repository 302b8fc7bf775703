using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The summary of a run that is too large for a frontier, which needs all cells in memory.</summary>
/// <param name="Assessment">The verdict and the cell counts.</param>
/// <param name="Best">The <see cref="BestCells"/>, by objective.</param>
/// <param name="FirstFailed">The first few cells that could not be computed.</param>
/// <param name="ResultHash">SHA-256 of the binary form of the results, in cell order.</param>
public sealed record LargeRunSummary(
    RunAssessment Assessment, IReadOnlyList<EvaluatedCell?> Best, IReadOnlyList<CellResult> FirstFailed,
    string ResultHash)
{
    private const int MaxFailedNamed = 5;

    /// <summary>Reads the results of a run one at a time and summarises them.</summary>
    public static LargeRunSummary Compute(RunFolder folder)
    {
        var campaign = folder.Campaign;
        var decision = new SweepDecision(campaign);
        var failed = new List<CellResult>();
        var best = new BestCells(campaign);
        using var hash = new ResultHash();
        foreach (var result in folder.Read())
        {
            hash.Add(result);
            decision.Add(result);
            if (result.Error is null)
            {
                best.Add(Frontier.EvaluateCell(campaign, folder.Grid, result));
            }
            else if (failed.Count < MaxFailedNamed)
            {
                failed.Add(result);
            }
        }

        var resultHash = hash.ToString();
        var evidence = StoredDecision.ReadOrPending(folder, resultHash);
        var assessment = decision.Assess(evidence, folder.Manifest.IsFinished, folder.Manifest.DisputedCells);
        return new LargeRunSummary(assessment, best.List(decision.GetState(evidence), assessment), failed, resultHash);
    }
}
