namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The supply and borrow caps of the assets of a book. Amounts are in dollars at the book's prices.</summary>
/// <remarks>
/// <para>
/// Each borrowed asset a is assumed to have the share w_a of the pool that it has of the initial debt. The lender's own
/// supplyCap and borrowCap apply to the sums over all assets:
/// </para>
/// <code>
/// room to supply a   supplyCap_a * supplyCapMultiple - supplied_a
/// lendable           sum of max(min(borrowCap_a * borrowCapMultiple, w_a * (cash + debt)) - borrowed_a, 0)
/// </code>
/// </remarks>
/// <param name="book">The book.</param>
/// <param name="caps">The lender's caps on the sums, with the stress inputs that scale all caps.</param>
internal sealed class AssetCaps(FactorBook book, Caps caps) : Part
{
    private readonly bool _hasCaps = HasCaps(book);

    /// <summary>Amount of each asset that is pledged. It is only tracked if an asset has a cap.</summary>
    public Lane<Usd> AssetSupplied { get; } = Lane.State<Usd>(0, HasCaps(book) ? book.Terms.Length : 1);

    /// <summary>Amount of each asset that accounts owe, per unit of the debt index.</summary>
    public Lane<Usd> AssetBorrowed { get; } = Lane.State<Usd>(0, HasCaps(book) ? book.Terms.Length : 1);

    public void Start(int i)
    {
        foreach (var leg in _hasCaps ? book.Sum.Assets : [])
        {
            AssetSupplied[leg.Asset, i] = leg.Supplied;
            AssetBorrowed[leg.Asset, i] = leg.Borrowed;
        }
    }

    /// <summary>Records that collateral and scaled debt of an asset were added.</summary>
    public void RecordChange(int asset, Vec collateral, Vec scaledDebt, int i)
    {
        if (_hasCaps)
        {
            AssetSupplied[asset, i] += collateral;
            AssetBorrowed[asset, i] += scaledDebt;
        }
    }

    /// <summary>Limits the multiple of a row's initial collateral that is added to what fits the caps.</summary>
    public Vec LimitSupply(BookRow row, Vec multiple, int i)
    {
        foreach (var leg in _hasCaps ? row.Assets : [])
        {
            var cap = book.Terms[leg.Asset].SupplyCap;
            if (leg.Supplied > 0 && cap < Quantity.None)
            {
                var room = Vec.Max(cap * caps.SupplyCapMultiple[i] - AssetSupplied[leg.Asset, i], 0);
                multiple = Vec.Min(multiple, room / leg.Supplied);
            }
        }

        return multiple;
    }

    /// <summary>Returns true if a row pledges an asset whose supply cap has been filled.</summary>
    public bool BlocksTopUps(BookRow row)
    {
        foreach (var leg in _hasCaps ? row.Assets : [])
        {
            if (leg.Supplied > 0 && book.Terms[leg.Asset] is { FillSupplyCap: true, SupplyCap: < Quantity.None })
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Limits the multiple of a row's initial debt that is added to what fits the caps.</summary>
    public Vec LimitLoan(BookRow row, Vec multiple, Vec debtIndex, int i)
    {
        foreach (var leg in _hasCaps ? row.Assets : [])
        {
            var cap = book.Terms[leg.Asset].BorrowCap;
            if (leg.Borrowed > 0 && cap < Quantity.None)
            {
                var room = Vec.Max(cap * caps.BorrowCapMultiple[i] - AssetBorrowed[leg.Asset, i] * debtIndex, 0);
                multiple = Vec.Min(multiple, room / leg.Borrowed);
            }
        }

        return multiple;
    }

    /// <summary>Returns the amount that can be lent in addition to the debt of accounts and attackers.</summary>
    public Vec GetLendable(Vec cash, Vec debt, Vec debtIndex, int i)
    {
        var lendable = caps.GetLendable(cash, debt, i);
        if (!_hasCaps)
        {
            return lendable;
        }

        // Attackers' debt belongs to no asset, so the sum starts from all debt and adds that of the accounts back.
        var room = -debt;
        foreach (var leg in book.Sum.Assets)
        {
            if (leg.Borrowed > 0)
            {
                var cap = book.Terms[leg.Asset].BorrowCap;
                var deposits = (cash + debt) * (leg.Borrowed / book.Sum.Total.Debt);
                var limit = cap < Quantity.None ? Vec.Min(cap * caps.BorrowCapMultiple[i], deposits) : deposits;
                room += Vec.Max(limit, AssetBorrowed[leg.Asset, i] * debtIndex);
            }
        }

        return Vec.Clamp(room, 0, lendable);
    }

    private static bool HasCaps(FactorBook book) => book.Terms.Any(terms => terms.IsCapped);
}
