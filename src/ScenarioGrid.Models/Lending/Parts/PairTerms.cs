namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The terms that a campaign sets under <c>assets</c> for a book with one pair of assets.</summary>
/// <remarks>Each replaces a parameter of the lender, which the campaign must then leave at its default.</remarks>
/// <param name="loans">The lender's parameters.</param>
/// <param name="book">Its book.</param>
internal sealed class PairTerms(Loans.Parameters loans, PairBook book)
{
    private const double MinThreshold = 0.01;

    private readonly AssetTerms _terms = Read(book, loans.AssetSettings);
    private readonly AssetTerms _original = Read(book, AddedParameters.None);

    /// <summary>The loan-to-value limit, or null if the campaign does not set it.</summary>
    public double? LoanToValue => _terms.Ltv < Quantity.None ? _terms.Ltv : null;

    /// <summary>The liquidation bonus, or null if the campaign does not change it.</summary>
    public double? Bonus => FindChange(terms => terms.LiquidationBonus);

    /// <summary>The lender's parameters with the caps of the assets.</summary>
    public Loans.Parameters LoansWithCaps => loans with
    {
        Caps = loans.Caps with
        {
            SupplyCap = new(FindChange(terms => terms.SupplyCap) ?? loans.Caps.SupplyCap),
            BorrowCap = new(FindChange(terms => terms.BorrowCap) ?? loans.Caps.BorrowCap),
        },
    };

    /// <summary>Returns the terms of a lender's book, or null unless it has a book with one pair.</summary>
    public static PairTerms? Find(Loans.Parameters loans) => loans.Pair is { } book ? new PairTerms(loans, book) : null;

    /// <summary>Returns the liquidation threshold, given the lender's parameter of that name.</summary>
    public double GetThreshold(double threshold) =>
        (FindChange(terms => terms.LiquidationThreshold) ?? threshold) - _terms.ThresholdCut;

    /// <summary>Returns the errors in the terms.</summary>
    /// <param name="threshold">The lender's parameter liquidationThreshold.</param>
    /// <param name="changedBonus">The name of the lender's parameter for the bonus if it is changed, or null.</param>
    /// <param name="changedLimit">The same for the loan-to-value limit.</param>
    public IEnumerable<(string Parameter, string Message)> Check(
        double threshold, string? changedBonus, string? changedLimit)
    {
        var changedThreshold = threshold == _original.LiquidationThreshold ? null : "liquidationThreshold";
        var changedSupplyCap = loans.Caps.SupplyCap.Value == _original.SupplyCap ? null : "supplyCap";
        var changedBorrowCap = loans.Caps.BorrowCap.Value == _original.BorrowCap ? null : "borrowCap";
        string?[] conflicts =
        [
            FindChange(terms => terms.LiquidationThreshold) is null ? null : changedThreshold,
            Bonus is null ? null : changedBonus,
            LoanToValue is null ? null : changedLimit,
            FindChange(terms => terms.SupplyCap) is null ? null : changedSupplyCap,
            FindChange(terms => terms.BorrowCap) is null ? null : changedBorrowCap,
        ];
        foreach (var name in conflicts.OfType<string>())
        {
            yield return (name, $"{name} and its counterpart under assets set the same term; remove one of them");
        }

        if (GetThreshold(threshold) < MinThreshold)
        {
            yield return ("assets",
                $"the threshold of {book.Collateral.Name} less its thresholdCut must be at least 1 %");
        }

        if (LoanToValue > GetThreshold(threshold) + _terms.ThresholdCut)
        {
            yield return ("assets", $"the ltv of {book.Collateral.Name} must be at most its liquidationThreshold");
        }
    }

    private static AssetTerms Read(PairBook book, AddedParameters settings) =>
        AssetTerms.Read(book.Collateral with { LoanToValue = null }, settings)
            with { BorrowCap = AssetTerms.Read(book.Debt, settings).BorrowCap };

    private double? FindChange(Func<AssetTerms, double> getTerm) =>
        getTerm(_terms) == getTerm(_original) ? null : getTerm(_terms);
}
