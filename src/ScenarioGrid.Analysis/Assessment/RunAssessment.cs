using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The verdict of a run and the reasons for it.</summary>
/// <param name="Reason">The reason for the status.</param>
/// <param name="Current">The status of the current configuration; null if the campaign names no current
/// configuration, sets no limits, or has no result for it.</param>
/// <param name="Counts">The cells, counted by outcome.</param>
/// <param name="Findings">The reasons for the status, followed by any caveats.</param>
public sealed record RunAssessment(
    StatusReason Reason, RunStatus? Current, CellCounts Counts, IReadOnlyList<Finding> Findings)
{
    /// <summary>The verdict.</summary>
    public RunStatus Status => Reason.GetStatus();

    /// <summary>True if the status describes the proposal, so that a pass means "adopt".</summary>
    public bool JudgesProposal { get; init; }

    /// <summary>The action that the run recommends. Every output takes it from here.</summary>
    public RecommendedAction Action { get; init; } = RecommendedAction.None;

    /// <summary>True if results are missing or disputed, so that nothing may be recommended.</summary>
    public bool IsUnreliable => Status is RunStatus.Incomplete or RunStatus.Disputed;

    /// <summary>The check of the time step. It is null for a run that is unfinished or has nothing to judge.</summary>
    public TimeStepCheck? TimeStep { get; init; }

    /// <summary>What the sweep says about its whole grid, or null unless it has limits and several settings.</summary>
    public GridSummary? Grid { get; init; }

    /// <summary>The <see cref="PathForecast"/> for a status that is open for lack of paths, or null.</summary>
    public int? PathsNeeded { get; init; }

    /// <summary>The reason why only failures may be shown, or null if the run is finished and undisputed.</summary>
    public StatusReason? ProvisionalReason => Scope.ProvisionalReason;

    internal RunScope Scope { get; init; }

    /// <summary>The verdicts of the cells among which the decision was made, by cell number.</summary>
    internal Dictionary<long, CellVerdict> Verdicts { get; init; } = [];

    /// <summary>Returns the status of a configuration and its reason. Every output takes them from here.</summary>
    /// <remarks>A large sweep keeps only the verdicts of its shortlist. Other cells are judged on demand.
    /// </remarks>
    public CellVerdict GetVerdict(EvaluatedCell cell) =>
        Verdicts.GetValueOrDefault(cell.Index) ?? Gate.Restrict(Gate.Judge(cell, isProposal: false), Scope);

    /// <summary>Returns the proposed change, or null unless both configurations have reliable results.</summary>
    public ProposedChange? FindChange(Campaign campaign, Frontier frontier)
    {
        EvaluatedCell? Find(long? index) => index is null ? null : frontier.Cells.FirstOrDefault(c => c.Index == index);
        return !IsUnreliable && campaign.Proposal != campaign.Current
            && Find(campaign.Proposal) is { } proposal && Find(campaign.Current) is { } current
            ? new ProposedChange(campaign, current, proposal)
            : null;
    }
}

/// <summary>The cells of a run, counted by outcome.</summary>
/// <param name="Total">All cells of the campaign.</param>
/// <param name="Done">Cells with a result, including those whose result is an error.</param>
/// <param name="Errors">Cells that could not be computed.</param>
/// <param name="Passing">Cells with the status <see cref="RunStatus.Pass"/>.</param>
/// <param name="NotChecked">Cells that hold so far, with the reason <see cref="StatusReason.NotChecked"/>.</param>
/// <param name="Open">The other cells with the status <see cref="RunStatus.Open"/>.</param>
/// <param name="Disputed">Cells on which silos disagree.</param>
public sealed record CellCounts(
    long Total, long Done, long Errors, long Passing, long NotChecked, long Open, long Disputed)
{
    /// <summary>Cells with the status <see cref="RunStatus.Fail"/>.</summary>
    public long Failing { get; init; }

    /// <summary>Cells with a result that are counted here, but are not on the shortlist that reports show.</summary>
    public long Omitted { get; init; }
}
