namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The composition of each row of a book on each path.</summary>
/// <remarks>
/// Most rows keep their initial composition and need no state. A divisible row can lose its assets one by one, so it
/// stores the share that is left of each. Amounts are in dollars at the book's prices, for row shares of 1.
/// Each debt grows with the index of its reserve.
/// </remarks>
internal sealed class RowHoldings : Part
{
    private readonly BookRow[] _rows;

    /// <summary>The legs of each row. They are valid for the vector that read them last.</summary>
    private readonly PathLeg[][] _legs;

    /// <summary>For each divisible row, the index of the leg of each of its assets. Other rows have none.</summary>
    private readonly int[][] _legOfAsset;

    /// <summary>For each divisible row, the row of the lanes that belongs to its first asset.</summary>
    private readonly int[] _offsets;

    /// <summary>For each row, its debts in the order of its legs.</summary>
    private readonly RowDebt[][] _debts;

    private readonly AssetReserves _reserves;

    /// <param name="book">The book.</param>
    /// <param name="reserves">The indices of the debts.</param>
    /// <param name="isDivisible">Returns true for a row whose assets can be liquidated separately.</param>
    public RowHoldings(FactorBook book, AssetReserves reserves, Predicate<BookRow> isDivisible)
    {
        int[] FindLegs(BookRow row) => Array.ConvertAll(
            row.Assets, asset => Array.FindIndex(row.Legs, leg => leg.Factor == book.GetFactor(asset.Asset)));

        RowDebt[] FindDebts(BookRow row)
        {
            var debts = row.Assets.Zip(FindLegs(row), (held, leg) => new RowDebt(leg, held.Asset, held.Borrowed));
            return [.. debts.Where(debt => debt.Amount > 0).OrderBy(debt => debt.Leg)];
        }

        _rows = book.Rows;
        _reserves = reserves;
        _debts = Array.ConvertAll(_rows, FindDebts);
        _legs = Array.ConvertAll(_rows, row => PathLeg.From(row.Legs));
        _legOfAsset = Array.ConvertAll(_rows, row => row.IsCreditLine || isDivisible(row) ? FindLegs(row) : []);
        _offsets = new int[_rows.Length];
        var count = 0;
        for (var row = 0; row < _rows.Length; row++)
        {
            _offsets[row] = count;
            count += _legOfAsset[row].Length;
        }

        MaxAssets = _rows.Max(row => row.Assets.Length);
        All = new HoldingSelection(MaxAssets);
        SuppliedLeft = Lane.State<Number>(1, Math.Max(count, 1));
        BorrowedLeft = Lane.State<Number>(1, Math.Max(count, 1));
    }

    /// <summary>Share that is left of each collateral of the divisible rows.</summary>
    public Lane<Number> SuppliedLeft { get; }

    /// <summary>Share that is left of each debt of the divisible rows.</summary>
    public Lane<Number> BorrowedLeft { get; }

    /// <summary>The largest number of assets in a row.</summary>
    public int MaxAssets { get; }

    /// <summary>The selection of all assets on all paths. It must not be changed.</summary>
    internal HoldingSelection All { get; }

    /// <summary>Empties the credit lines.</summary>
    public void Start(int i)
    {
        for (var row = 0; row < _rows.Length; row++)
        {
            if (_rows[row].IsCreditLine)
            {
                Remove(row, All, collateralShare: 1, debtShare: 1, i);
            }
        }
    }

    /// <summary>Adds collateral to a credit line.</summary>
    public void AddCollateral(int row, Vec amount, int i) => SuppliedLeft[_offsets[row], i] += amount;

    /// <summary>Adds debt in one of the assets of a credit line.</summary>
    public void AddDebt(int row, int asset, Vec amount, int i) =>
        BorrowedLeft[_offsets[row] + asset, i] += amount / GetIndices(row)[_rows[row].Assets[asset].Asset, i];

    /// <summary>Returns true if the assets of a row can be liquidated separately.</summary>
    public bool IsDivisible(int row) => _legOfAsset[row].Length > 0;

    /// <summary>Returns the share that is left of the collateral in one of a row's assets.</summary>
    public Vec GetSuppliedShare(int row, int asset, int i) =>
        IsDivisible(row) ? SuppliedLeft[_offsets[row] + asset, i] : 1;

    /// <summary>Returns the collateral in one of a row's assets.</summary>
    public Vec GetSupplied(int row, int asset, int i) =>
        GetSuppliedShare(row, asset, i) * _rows[row].Assets[asset].Supplied;

    /// <summary>Returns the debt in one of a row's assets.</summary>
    public Vec GetBorrowed(int row, int asset, int i) =>
        (IsDivisible(row) ? BorrowedLeft[_offsets[row] + asset, i] : 1) * _rows[row].Assets[asset].Borrowed
        * GetIndices(row)[_rows[row].Assets[asset].Asset, i];

    /// <summary>Returns the present legs of a row.</summary>
    public PathLeg[] GetLegs(int row, int i)
    {
        var legs = _legs[row];
        if (IsDivisible(row))
        {
            WriteLegs(row, All, legs, i);
            return legs;
        }

        var indices = _reserves.DebtIndex;
        var sum = Vec.Zero;
        var previous = -1;
        foreach (var (leg, asset, amount) in _debts[row])
        {
            sum = (leg == previous ? sum : Vec.Zero) + amount * indices[asset, i];
            legs[leg].Debt = sum;
            previous = leg;
        }

        return legs;
    }

    /// <summary>Writes the legs that the selected assets of a divisible row add up to.</summary>
    /// <param name="row">Index of the row.</param>
    /// <param name="selection">The assets.</param>
    /// <param name="legs">A copy of the row's legs, whose amounts are replaced.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void WriteLegs(int row, HoldingSelection selection, PathLeg[] legs, int i)
    {
        foreach (ref var leg in legs.AsSpan())
        {
            leg.Collateral = 0;
            leg.Limit = 0;
            leg.Debt = 0;
        }

        var assets = _rows[row].Assets;
        var indices = GetIndices(row);
        for (var asset = 0; asset < assets.Length; asset++)
        {
            ref var leg = ref legs[_legOfAsset[row][asset]];
            if (assets[asset].Supplied > 0)
            {
                var supplied = Vec.Where(selection.Collaterals[asset], SuppliedLeft[_offsets[row] + asset, i]);
                leg.Collateral += supplied * assets[asset].Supplied;
                leg.Limit += supplied * assets[asset].Limit;
            }

            if (assets[asset].Borrowed > 0)
            {
                var borrowed = Vec.Where(selection.Debts[asset], BorrowedLeft[_offsets[row] + asset, i]);
                leg.Debt += borrowed * assets[asset].Borrowed * indices[assets[asset].Asset, i];
            }
        }
    }

    /// <summary>Removes a share of each selected collateral and of each selected debt of a divisible row.</summary>
    public void Remove(int row, HoldingSelection selection, Vec collateralShare, Vec debtShare, int i)
    {
        for (var asset = 0; asset < _legOfAsset[row].Length; asset++)
        {
            SuppliedLeft[_offsets[row] + asset, i] *= 1 - Vec.Where(selection.Collaterals[asset], collateralShare);
            BorrowedLeft[_offsets[row] + asset, i] *= 1 - Vec.Where(selection.Debts[asset], debtShare);
        }
    }

    /// <summary>Removes a share of one collateral of a divisible row.</summary>
    public void RemoveCollateral(int row, int asset, Vec share, int i) =>
        SuppliedLeft[_offsets[row] + asset, i] *= 1 - share;

    private Lane<Number> GetIndices(int row) => _rows[row].IsCreditLine ? _reserves.InterestIndex : _reserves.DebtIndex;

    private readonly record struct RowDebt(int Leg, int Asset, double Amount);
}
