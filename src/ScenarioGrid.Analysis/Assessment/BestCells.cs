using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>For each objective, the cell with the best estimate among those that meet the limits in a sweep.</summary>
/// <remarks>
/// Such a cell need not pass. Cells in which the scenario lets every attack take effect have precedence.
/// </remarks>
public sealed class BestCells(Campaign campaign)
{
    private readonly EvaluatedCell?[] _best = new EvaluatedCell?[campaign.Objectives.Count];

    /// <summary>Adds one cell of the sweep.</summary>
    public void Add(EvaluatedCell cell)
    {
        if (!cell.MeetsLimits)
        {
            return;
        }

        foreach (var (index, objective) in campaign.Objectives.Index().Where(entry => !entry.Item.IsReportOnly))
        {
            if (_best[index] is not { } bestSoFar || IsBetter(cell, bestSoFar, index, objective.Maximise))
            {
                _best[index] = cell;
            }
        }
    }

    /// <summary>Returns the cell of each objective, or null where later evidence rejects it or may yet do so.</summary>
    public IReadOnlyList<EvaluatedCell?> List(DecisionState state, RunAssessment assessment)
    {
        var rejected = state.Frontier.Cells.Where(cell => !cell.MeetsLimits).Select(cell => cell.Index).ToHashSet();
        var isProvisional = assessment.ProvisionalReason is not null && campaign.Limits.Count > 0;
        return [.. _best.Select(cell => cell is null || isProvisional || rejected.Contains(cell.Index) ? null : cell)];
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
