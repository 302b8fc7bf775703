namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The supply caps of the assets of a book. Amounts are in dollars at the book's prices.</summary>
/// <remarks>
/// <para>
/// The lender's own supplyCap applies to the sum over all assets. For the asset a:
/// </para>
/// <code>
/// room to supply a   supplyCap_a * supplyCapMultiple - supplied_a
/// </code>
/// </remarks>
/// <param name="book">The book.</param>
/// <param name="caps">The lender's caps on the sums, with the stress inputs that scale all caps.</param>
internal sealed class AssetCaps(FactorBook book, Caps caps) : Part
{
    private readonly bool _hasCaps = HasCaps(book);

    private readonly double[] _statedCaps =
        [.. book.Terms.Select((_, asset) => book.Reserves.GetStatedTerms(asset).SupplyCap)];

    /// <summary>Amount of each asset that is supplied. It is only tracked if an asset has a cap.</summary>
    public Lane<Usd> AssetSupplied { get; } = Lane.State<Usd>(0, HasCaps(book) ? book.Terms.Length : 1);

    public void Start(int i)
    {
        foreach (var leg in _hasCaps ? book.Sum.Assets : [])
        {
            AssetSupplied[leg.Asset, i] = leg.Supplied;
        }
    }

    /// <summary>Records a change in the supply of an asset.</summary>
    public void RecordChange(int asset, Vec amount, int i)
    {
        if (_hasCaps)
        {
            AssetSupplied[asset, i] += amount;
        }
    }

    /// <summary>Returns the amount by which an asset is below its cap. It can be negative or infinite.</summary>
    public Vec GetRoom(int asset, int i) => book.Terms[asset].SupplyCap is < Quantity.None and var cap
        ? Caps.Scale(cap, _statedCaps[asset], caps.SupplyCapMultiple[i]) - AssetSupplied[asset, i]
        : double.PositiveInfinity;

    /// <summary>Limits the multiple of a row's initial collateral that is added to what fits the caps.</summary>
    public Vec LimitSupply(BookRow row, Vec multiple, int i)
    {
        foreach (var leg in _hasCaps ? row.Assets : [])
        {
            if (leg.Supplied > 0)
            {
                multiple = Vec.Min(multiple, Vec.Max(GetRoom(leg.Asset, i), 0) / leg.Supplied);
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

    private static bool HasCaps(FactorBook book) => book.Terms.Any(terms => terms.SupplyCap < Quantity.None);
}
