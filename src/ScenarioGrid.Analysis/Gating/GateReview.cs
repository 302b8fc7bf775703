using ScenarioGrid.Analysis.Checks;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>The state of a cell's checks.</summary>
/// <param name="Open">The results that withhold a pass, including the missing ones.</param>
internal sealed record GateReview(IReadOnlyList<CaseCheck> Open)
{
    /// <summary>The open results in which a check has found something against the cell.</summary>
    public IEnumerable<CaseCheck> Objections =>
        Open.Where(result => result.Outcome is not (CaseOutcome.NotChecked or CaseOutcome.Covered));
}
