namespace ScenarioGrid.Testing.Relations;

/// <summary>The outcome of the check of a <see cref="Relation"/>.</summary>
public enum RelationOutcome
{
    /// <summary>The campaign has no variant that could violate the relation, so nothing was tested.</summary>
    NotApplicable,

    /// <summary>At least one variant was run, and all variants behaved as required.</summary>
    Holds,

    /// <summary>A variant did not behave as required.</summary>
    Violated,
}

/// <summary>The result of the check of a <see cref="Relation"/>.</summary>
/// <param name="Outcome">The outcome.</param>
/// <param name="Details">
/// The reason for the outcome. For a violation, it includes the campaign that reproduces it.
/// </param>
public sealed record RelationResult(RelationOutcome Outcome, string Details)
{
    /// <summary>Summarises the checks of some variants.</summary>
    /// <param name="violations">For each variant, the description of its violation, or null if it has none.</param>
    /// <param name="reasonIfEmpty">The reason why the relation does not apply if there is no variant.</param>
    internal static RelationResult From(IReadOnlyList<string?> violations, string reasonIfEmpty)
    {
        if (violations.Count == 0)
        {
            return new RelationResult(RelationOutcome.NotApplicable, reasonIfEmpty);
        }

        var found = violations.OfType<string>().ToList();
        return found.Count == 0
            ? new RelationResult(RelationOutcome.Holds, $"Variants checked: {violations.Count}.")
            : new RelationResult(RelationOutcome.Violated, string.Join('\n', found));
    }
}
