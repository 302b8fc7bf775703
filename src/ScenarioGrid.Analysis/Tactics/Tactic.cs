namespace ScenarioGrid.Analysis.Tactics;

/// <summary>A point of a <see cref="TacticSpace"/>.</summary>
/// <param name="Positions">The position in each dimension from 0 to 1, or null for the value in the file.</param>
/// <param name="IsGated">True if the attacker acts only when it expects a profit that it accepts.</param>
internal sealed record Tactic(IReadOnlyList<double?> Positions, bool IsGated)
{
    /// <summary>Returns a copy with another position in one dimension.</summary>
    public Tactic With(int dimension, double? position) =>
        this with { Positions = [.. Positions.Select((old, index) => index == dimension ? position : old)] };
}
