namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The cash of each asset's reserve, which limits seizures and withdrawals of collateral.</summary>
/// <remarks>
/// <para>
/// Amounts are in dollars at the book's prices. The asset a has the share w_a of the initial debt. Flows of the pool
/// that belong to no asset are those of depositors, of attackers, of funds and of the response to the interest rate:
/// </para>
/// <code>
/// cash_a = initial cash_a + pledged_a - paid out_a + repaid_a - lent_a + w_a * flows that belong to no asset
/// </code>
/// <para>Source: aave-v3-origin, LiquidationLogic.sol (_burnCollateralATokens) and AToken.sol (burn).</para>
/// </remarks>
/// <param name="book">The book.</param>
/// <param name="pool">The pool that all borrowed assets share.</param>
internal sealed class AssetCash(FactorBook book, LoanPool pool) : Part
{
    private readonly bool _hasLimits = HasLimits(book);

    /// <summary>Net payments of accounts and keepers into each reserve. They are only tracked under a limit.</summary>
    public Lane<Usd> ReserveInflow { get; } = Lane.State<Usd>(0, HasLimits(book) ? book.Terms.Length : 1);

    /// <summary>The pool's initial cash plus the net repayments that belong to an asset.</summary>
    public Lane<Usd> AttributedCash { get; } = Lane.State<Usd>();

    public void Start(int i) => AttributedCash[i] = pool.Cash[i];

    /// <summary>Returns true if the cash of an asset has a limit.</summary>
    public bool IsLimited(int asset) => book.Terms[asset].Cash < Quantity.None;

    /// <summary>Returns the amount of an asset that its reserve can pay out.</summary>
    public Vec GetCash(int asset, int i)
    {
        if (!IsLimited(asset))
        {
            return double.PositiveInfinity;
        }

        var debtShare = book.Sum.Assets[asset].Borrowed / book.Sum.Total.Debt;
        var pooledFlow = (pool.Cash[i] - AttributedCash[i]) * debtShare;
        return Vec.Max(book.GetCash(asset) + ReserveInflow[asset, i] + pooledFlow, 0);
    }

    /// <summary>Records tokens that were pledged and repaid. Negative amounts leave the reserve.</summary>
    public void RecordPayments(int asset, Vec pledged, Vec repaid, int i)
    {
        if (_hasLimits)
        {
            ReserveInflow[asset, i] += pledged + repaid;
            AttributedCash[i] += repaid;
        }
    }

    private static bool HasLimits(FactorBook book) => book.Terms.Any(terms => terms.Cash < Quantity.None);
}
