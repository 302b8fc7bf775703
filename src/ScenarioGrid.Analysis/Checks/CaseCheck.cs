namespace ScenarioGrid.Analysis.Checks;

/// <summary>The result of one check in one case of a cell.</summary>
/// <param name="Case">The case.</param>
/// <param name="Check">The check.</param>
/// <param name="Outcome">The outcome.</param>
public sealed record CaseCheck(CaseId Case, PassCheck Check, CaseOutcome Outcome)
{
    /// <summary>The reason for an open outcome, or null if the check keeps its figures elsewhere.</summary>
    public Finding? Reason { get; init; }

    /// <summary>The findings on the limits that the check asks for, in this case or in any other.</summary>
    public IReadOnlyList<Finding> MissingLimits { get; init; } = [];

    /// <summary>The case that was checked instead, if the outcome is <see cref="CaseOutcome.Covered"/>.</summary>
    public CaseId? CoveredBy { get; init; }

    /// <summary>For the horizon, the indices of the limits whose measures also move without any stress.</summary>
    public IReadOnlyList<int> AccruingLimits { get; init; } = [];

    /// <summary>For the horizon, the figures that later become worse without breaching their limits.</summary>
    public IReadOnlyList<LaterValue> LaterValues { get; init; } = [];
}
