namespace ScenarioGrid.Analysis.Checks;

/// <summary>The names that describe a theft through an oracle that is away from its market.</summary>
/// <param name="Victim">The lender or the exchange.</param>
/// <param name="Oracle">The oracle that it reads.</param>
public sealed record OracleGap(string Victim, string Oracle)
{
    /// <summary>The entry under <c>stress</c> that gives the exact loss, or null if no attack simulates it.</summary>
    public string? Attack { get; init; }

    /// <summary>The value that the lender's <c>attackAsset</c> needs for that attack, or null if it has it.</summary>
    public string? AttackAsset { get; init; }
}
