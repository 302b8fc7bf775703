namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>An asset that can be borrowed against a collateral, with the best loan-to-value limit.</summary>
internal readonly record struct LoanOffer(int Asset, double LoanToValue);

/// <summary>A row that starts empty, and borrows several assets against one collateral during a run.</summary>
/// <param name="Row">Index of the row. Its first asset is the collateral, and those of the offers follow.</param>
/// <param name="Collateral">Index of the pledged asset.</param>
/// <param name="Offers">The assets that it can borrow, in the order of preference.</param>
internal sealed record CreditLine(int Row, int Collateral, LoanOffer[] Offers);
