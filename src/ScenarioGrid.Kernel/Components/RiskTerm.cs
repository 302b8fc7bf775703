using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The declared effect of a parameter on risk. See <see cref="RiskTermAttribute"/>.</summary>
/// <param name="Looser">The direction that admits more risk.</param>
public sealed record RiskTerm(Looser Looser)
{
    /// <inheritdoc cref="RiskTermAttribute.IsBound"/>
    public bool IsBound { get; init; }

    /// <summary>The name in campaign files of the switch that makes users take up the term, or null.</summary>
    public string? UsedIf { get; init; }

    /// <inheritdoc cref="RiskTermAttribute.BookTerm"/>
    public BookTerm? BookTerm { get; init; }
}
