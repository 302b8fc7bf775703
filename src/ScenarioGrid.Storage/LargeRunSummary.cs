using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <summary>The summary of a run that is too large for a frontier, which needs all cells in memory.</summary>
/// <param name="Assessment">The verdict and the cell counts.</param>
/// <param name="Best">
/// For each objective, the passing cell with the best estimate; null if no cell passes. Cells in which the scenario
/// lets every attack take effect (<see cref="EvaluatedCell.IsTested"/>) take precedence.
/// </param>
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
        var best = new EvaluatedCell?[campaign.Objectives.Count];
        using var hash = new ResultHash();
        foreach (var result in folder.Read())
        {
            hash.Add(result);
            decision.Add(result);
            if (result.Error is null)
            {
                KeepBest(campaign, best, Frontier.EvaluateCell(campaign, folder.Grid, result));
            }
            else if (failed.Count < MaxFailedNamed)
            {
                failed.Add(result);
            }
        }

        var resultHash = hash.ToString();
        var evidence = StoredDecision.ReadOrPending(folder, resultHash);
        var assessment = decision.Assess(evidence, folder.Manifest.IsFinished, folder.Manifest.DisputedCells);

        // A cell that an attacker's best response breaks must not be listed as passing.
        var rejected = decision.GetState(evidence).Frontier.Cells.Where(cell => !cell.Passes).Select(c => c.Index);
        var awaitsChecks = evidence.IsPending && folder.Campaign.Limits.Count > 0;
        best = [.. best.Select(cell => cell is null || awaitsChecks || rejected.Contains(cell.Index) ? null : cell)];
        return new LargeRunSummary(assessment, best, failed, resultHash);
    }

    private static void KeepBest(Campaign campaign, EvaluatedCell?[] best, EvaluatedCell cell)
    {
        if (!cell.Passes)
        {
            return;
        }

        for (var objective = 0; objective < best.Length; objective++)
        {
            if (campaign.Objectives[objective].IsReportOnly)
            {
                continue;
            }

            var maximise = campaign.Objectives[objective].Maximise;
            if (best[objective] is not { } bestSoFar || IsBetter(cell, bestSoFar, objective, maximise))
            {
                best[objective] = cell;
            }
        }
    }

    private static bool IsBetter(EvaluatedCell cell, EvaluatedCell bestSoFar, int objective, bool maximise)
    {
        if (cell.IsTested != bestSoFar.IsTested)
        {
            return cell.IsTested;
        }

        var difference = cell.Objectives[objective].Value - bestSoFar.Objectives[objective].Value;
        return maximise ? difference > 0 : difference < 0;
    }
}
