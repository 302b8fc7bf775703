using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>The input of the <see cref="Gate"/>.</summary>
/// <param name="Judged">The proposal, else the current configuration, else the best one. Null without a result.</param>
/// <param name="HasLimits">True if the campaign sets at least one limit.</param>
/// <param name="HasErrors">True if a cell could not be computed.</param>
internal sealed record RunFacts(EvaluatedCell? Judged, bool HasLimits, bool HasErrors)
{
    /// <summary>True if <see cref="Judged"/> is a proposal.</summary>
    public bool JudgesProposal { get; init; }

    /// <summary>The recommended configuration, or null. A pass vouches for it too.</summary>
    public EvaluatedCell? Recommended { get; init; }

    /// <summary>True if the campaign's values are placeholders.</summary>
    public bool IsDraft { get; init; }

    /// <summary>True if the sweep varies what a team cannot choose, and one of its cells does not pass.</summary>
    public bool HasOpenCircumstance { get; init; }

    /// <summary>True if the status is about the best configuration, and another one may yet pass.</summary>
    public bool HasOpenAlternative { get; init; }
}
