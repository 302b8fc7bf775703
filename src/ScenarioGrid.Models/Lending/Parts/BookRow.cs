namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The holdings of a row in one price factor, in dollars at the book's prices.</summary>
/// <param name="Factor">Index of the factor. The dollar is the last one.</param>
/// <param name="Collateral">Value of the supplied assets.</param>
/// <param name="Debt">Value of the borrowed assets.</param>
internal readonly record struct FactorLeg(int Factor, double Collateral, double Debt)
{
    /// <summary>Sum of each supplied value times its liquidation threshold.</summary>
    public double Limit { get; init; }

    /// <summary>Sum of each supplied value times its loan-to-value limit.</summary>
    public double BorrowLimit { get; init; }

    /// <summary>Sum of each supplied value times its liquidation bonus.</summary>
    public double Bonus { get; init; }

    /// <summary>Liquidation bonus of the collateral, or 0 if there is none.</summary>
    public double BonusRate => Collateral > 0 ? Bonus / Collateral : 0;

    /// <summary>Adds the legs that have the same factor, and orders them by factor.</summary>
    public static FactorLeg[] Merge(IEnumerable<FactorLeg> legs) =>
        [.. legs.GroupBy(leg => leg.Factor).OrderBy(same => same.Key).Select(same => same.Aggregate(Add))];

    private static FactorLeg Add(FactorLeg one, FactorLeg other) =>
        new(one.Factor, one.Collateral + other.Collateral, one.Debt + other.Debt)
        {
            Limit = one.Limit + other.Limit,
            BorrowLimit = one.BorrowLimit + other.BorrowLimit,
            Bonus = one.Bonus + other.Bonus,
        };
}

/// <summary>The holdings of a row in one asset, in dollars at the book's prices.</summary>
/// <param name="Asset">Index of the asset in the book.</param>
/// <param name="Supplied">Value supplied.</param>
/// <param name="Borrowed">Value borrowed.</param>
internal readonly record struct AssetLeg(int Asset, double Supplied, double Borrowed)
{
    /// <summary>Supplied value times its liquidation threshold.</summary>
    public double Limit { get; init; }

    /// <summary>Supplied value times its liquidation bonus.</summary>
    public double Bonus { get; init; }
}

/// <summary>The accounts of a sum that a row represents.</summary>
internal enum RowGroup
{
    /// <summary>All of them. They respond to a fall in health together or not at all.</summary>
    All,

    /// <summary>Those that do not respond.</summary>
    Unresponsive,

    /// <summary>Those that respond.</summary>
    Responsive,
}

/// <summary>The initial composition of an account, or of a sum of accounts.</summary>
/// <param name="Legs">The holdings by price factor, in the order of the factors.</param>
/// <param name="Assets">The holdings by asset.</param>
/// <param name="Accounts">The number of accounts. Each costs one transaction to liquidate.</param>
internal sealed record BookRow(FactorLeg[] Legs, AssetLeg[] Assets, int Accounts)
{
    /// <summary>The sum of the legs. Its factor has no meaning.</summary>
    public FactorLeg Total { get; } = FactorLeg.Merge(Legs.Select(leg => leg with { Factor = 0 })).SingleOrDefault();

    /// <summary>The health factor that the owner chose: at the book's prices and under the book's own terms.</summary>
    public double ChosenHealth { get; init; }

    /// <summary>The position of the account in the book, which numbers its random draws.</summary>
    public int Source { get; init; }

    /// <summary>The number of equally large, independent borrowers that the accounts behave like.</summary>
    public double Decisions { get; init; } = 1;

    /// <summary>The accounts that the row represents.</summary>
    public RowGroup Group { get; init; }

    /// <summary>True for the row of a <see cref="CreditLine"/>, which lists one dollar of each asset.</summary>
    public bool IsCreditLine { get; init; }
}
