using ScenarioGrid.Testing.Relations;

namespace ScenarioGrid.Testing.Connections;

/// <summary>The result of one relation on one connection.</summary>
/// <param name="Connection">The connection.</param>
/// <param name="Relation">The relation.</param>
/// <param name="Outcome">The outcome, which is never <see cref="RelationOutcome.NotApplicable"/>.</param>
/// <param name="Details">For a violation, its figures and the campaign that reproduces it.</param>
public sealed record ConnectionResult(
    Connection Connection, ConnectionRelation Relation, RelationOutcome Outcome, string Details)
{
    /// <summary>The exemption that allows the violation, or null.</summary>
    public Exemption? Exemption { get; init; }

    /// <summary>True if the relation is violated and no exemption allows that.</summary>
    public bool IsDefect => Outcome == RelationOutcome.Violated && Exemption is null;

    /// <inheritdoc/>
    public override string ToString() => $"{Relation} at {Connection}. {Details}";
}
