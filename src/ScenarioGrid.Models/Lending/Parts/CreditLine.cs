using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>An asset that can be borrowed against a collateral, with its loan-to-value limit.</summary>
internal readonly record struct LoanOffer(int Asset, double LoanToValue)
{
    /// <summary>The mode whose debt cap limits the loan, or null.</summary>
    public BookMode? CappedMode { get; init; }
}

/// <summary>A row that starts empty, and borrows several assets against one collateral during a run.</summary>
/// <param name="Row">Index of the row. Its first asset is the collateral, and those of the offers follow.</param>
/// <param name="Collateral">Index of the pledged asset.</param>
/// <param name="Offers">The assets that it can borrow, best first. One recurs after a capped offer.</param>
internal sealed record CreditLine(int Row, int Collateral, LoanOffer[] Offers);
