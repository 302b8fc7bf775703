using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The verdict of a run and the reasons for it.</summary>
/// <param name="Status">The verdict.</param>
/// <param name="Current">Whether the current configuration meets its limits; null if the campaign names no current
/// configuration, sets no limits, or has no result for it.</param>
/// <param name="Counts">The cells, counted by outcome.</param>
/// <param name="Findings">The reasons for the status, followed by any caveats.</param>
public sealed record RunAssessment(
    RunStatus Status, Verdict? Current, CellCounts Counts, IReadOnlyList<Finding> Findings)
{
    /// <summary>True if the status describes the proposal, so that a pass means "adopt".</summary>
    public bool JudgesProposal { get; init; }

    /// <summary>The check of the time step. It is null for a run that is unfinished or has nothing to judge.</summary>
    public TimeStepCheck? TimeStep { get; init; }

    /// <summary>The <see cref="PathForecast"/> for a status that is undecided for lack of paths, or null.</summary>
    public int? PathsNeeded { get; init; }
}

/// <summary>The cells of a run, counted by outcome.</summary>
/// <param name="Total">All cells of the campaign.</param>
/// <param name="Done">Cells with a result, including those whose result is an error.</param>
/// <param name="Errors">Cells that could not be computed.</param>
/// <param name="Passing">Cells that meet every limit; all computed cells if there are no limits.</param>
/// <param name="Undecided">Cells that neither pass every limit nor fail one at 95 % confidence.</param>
/// <param name="Disputed">Cells on which silos disagree.</param>
public sealed record CellCounts(long Total, long Done, long Errors, long Passing, long Undecided, long Disputed);
