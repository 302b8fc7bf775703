using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Pages;

/// <summary>The recommendation of a run and its results, for comparison with another run.</summary>
/// <param name="Id">The id of the run.</param>
/// <param name="Campaign">The campaign of the run.</param>
/// <param name="Headline">The first sentence of the report.</param>
/// <param name="Cell">The recommended cell, or else the only cell of the run, or null if neither has a result.</param>
/// <param name="Limits">The verdict of each limit in that cell.</param>
internal sealed record ComparedRun(
    string Id, Campaign Campaign, string Headline, ComparedCell? Cell, IReadOnlyList<BadgeView> Limits)
{
    /// <summary>The verdict of the cell, or null if there is no cell.</summary>
    public BadgeView? Verdict { get; private init; }

    /// <summary>Reads a run.</summary>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public static ComparedRun Read(RunFolder folder)
    {
        var state = StoredDecision.GetState(folder);
        var data = new ReportData(StoredRun.Assess(folder, state));
        var number = ComparedCell.FindDefault(state);
        var result = state.Results.FirstOrDefault(candidate => candidate.Cell == number && candidate.Error is null);
        var cell = result is null ? null : new ComparedCell(state.Campaign, state.Grid, result);
        var evaluation = result is null ? null : data.FindCell(result.Cell);
        var headline = data.Outcome.HasLostEvidence
            ? $"Incomplete: {VerdictText.LostEvidence}. Compute it with: scenariogrid resume {folder.Id}"
            : new SummaryScreen(data.Summarise()).Title;
        var limits = evaluation?.Limits.Select(limit => BadgeView.FromLimit(data, evaluation, limit.Verdict));
        return new ComparedRun(folder.Id, folder.Campaign, headline, cell, [.. limits ?? []])
        {
            Verdict = evaluation is null ? null : BadgeView.FromReason(data.GetVerdict(evaluation).Reason),
        };
    }
}
