using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>The facts about a run that restrict the verdicts of all its configurations.</summary>
/// <param name="HasLimits">True if the campaign sets at least one limit.</param>
/// <param name="IsDraft">True if the campaign's values are placeholders.</param>
/// <param name="IsFinished">True if every cell has a result and the checks have run.</param>
/// <param name="IsDisputed">True if silos disagree on a cell.</param>
internal readonly record struct RunScope(bool HasLimits, bool IsDraft, bool IsFinished, bool IsDisputed)
{
    /// <summary>The reason that replaces every result except a failure, or null if the results are final.</summary>
    public StatusReason? ProvisionalReason => this switch
    {
        { IsDisputed: true } => StatusReason.Disputed,
        { IsFinished: false } => StatusReason.Unfinished,
        _ => null,
    };
}
