namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The bad debt of the loans that involve each asset, divided by those loans at the start.</summary>
/// <remarks>
/// <para>
/// A row r with the initial debt D_r and the bad debt L_r has the share w_ra of its initial collateral in the asset a.
/// </para>
/// <code>
/// backed_a   = sum of w_ra * L_r / sum of w_ra * D_r
/// owed_a     = bad debt owed in a / initial loans of a
/// lossRate_a = max(backed_a, owed_a)
/// </code>
/// <para>
/// The weights are the initial ones, because at market prices a worthless collateral would bear no loss. Attackers'
/// loans add to the losses but not to the initial loans. The arrays hold the rates of all assets as collateral,
/// followed by their rates as debts.
/// </para>
/// </remarks>
internal sealed class LossRates : Part
{
    private readonly FactorBook _book;
    private readonly int _assets;

    /// <summary>The rate that one dollar of bad debt adds.</summary>
    private readonly double[] _ratePerDollar;

    /// <summary>Open losses of the vector that is being advanced, from the scan and from valuing every row.</summary>
    private readonly Vec[] _scanned;
    private readonly Vec[] _valued;

    private bool _hasOpenLosses;

    public LossRates(FactorBook book)
    {
        _book = book;
        _assets = book.Terms.Length;
        _scanned = new Vec[2 * _assets];
        _valued = new Vec[2 * _assets];
        _ratePerDollar = Array.ConvertAll(SumInitialLoans(book), loans => loans > 0 ? 1 / loans : 0);
        var listed = book.Reserves.Configured.Book;
        Measures = new(listed.GetMeasureKeys(), _ => new AssetLossRate())
        {
            Labels = [.. listed.Assets.Select(asset => asset.Name)],
        };
        RecordedRate = Lane.State<Fraction>(0, 2 * _assets);
        UnsecuredRate = Lane.State<Fraction>(0, 2 * _assets);
        SeizedDebt = Lane.State<Usd>(0, _assets);
    }

    /// <summary>The measures of each asset of the book.</summary>
    public PartMap<AssetLossRate> Measures { get; }

    /// <summary>Rate of the bad debt that has been recorded.</summary>
    public Lane<Fraction> RecordedRate { get; }

    /// <summary>Rate of the open debt whose collateral is gone, valued when that happened.</summary>
    public Lane<Fraction> UnsecuredRate { get; }

    /// <summary>Debt for which the protocol has taken each asset into its inventory.</summary>
    public Lane<Usd> SeizedDebt { get; }

    /// <summary>Records bad debt, in dollars, against the collateral of a row.</summary>
    public void RecordBacked(BookRow row, Vec loss, int i)
    {
        foreach (var leg in (loss > 0).Any ? row.Assets : [])
        {
            Record(leg.Asset, leg.Asset, loss * GetCollateralWeight(row, leg), i);
        }
    }

    /// <summary>Records bad debt, in dollars, that was owed in an asset.</summary>
    public void RecordOwed(int asset, Vec loss, int i) => Record(asset, _assets + asset, loss, i);

    /// <summary>Records that the protocol has taken over the collateral for some of a row's debt.</summary>
    public void RecordSeizure(BookRow row, Vec debt, int i)
    {
        foreach (var leg in row.Assets)
        {
            SeizedDebt[leg.Asset, i] += debt * GetCollateralWeight(row, leg);
        }
    }

    /// <summary>Divides a loss on the inventory of a price factor among the assets that were seized.</summary>
    public void RecordInventoryLoss(int factor, Vec loss, int i)
    {
        var seized = Vec.Zero;
        for (var asset = 0; asset < _assets; asset++)
        {
            seized += _book.GetFactor(asset) == factor ? SeizedDebt[asset, i] : 0;
        }

        for (var asset = 0; asset < _assets; asset++)
        {
            var isSold = (seized > 0) & (_book.GetFactor(asset) == factor);
            Record(asset, asset, Vec.Where(isSold, loss * SeizedDebt[asset, i] / seized), i);
        }
    }

    /// <summary>Forgets the open losses of the previous scan.</summary>
    public void BeginScan()
    {
        if (_hasOpenLosses)
        {
            Array.Clear(_scanned);
            Array.Clear(_valued);
            _hasOpenLosses = false;
        }
    }

    /// <summary>Adds the open loss of a row that the scan has examined.</summary>
    public void AddScanned(BookRow row, Vec shortfall) => AddOpen(_scanned, row, shortfall);

    /// <summary>Adds the open loss of a row while every row is valued.</summary>
    public void AddValued(BookRow row, Vec shortfall) => AddOpen(_valued, row, shortfall);

    /// <summary>Adds the debt of a row that has lost all its collateral, and is never scanned again.</summary>
    public void AddUnsecured(BookRow row, Vec debt, int i)
    {
        foreach (var leg in row.Assets)
        {
            var owed = _assets + leg.Asset;
            UnsecuredRate[leg.Asset, i] += debt * (GetCollateralWeight(row, leg) * _ratePerDollar[leg.Asset]);
            UnsecuredRate[owed, i] += debt * (GetDebtWeight(row, leg) * _ratePerDollar[owed]);
        }
    }

    /// <summary>Raises the peaks to the recorded and the open losses, after a complete scan.</summary>
    /// <param name="hasOpenLoss">The paths with an open loss.</param>
    /// <param name="usesScan">The paths on which the scan has found all open losses.</param>
    /// <param name="inventoryLoss">The unrealised loss on seized collateral, in dollars.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void RecordPeaks(Mask hasOpenLoss, Mask usesScan, Vec inventoryLoss, int i)
    {
        var seized = Vec.Zero;
        for (var asset = 0; asset < _assets && (inventoryLoss > 0).Any; asset++)
        {
            seized += SeizedDebt[asset, i];
        }

        var lossPerSeized = Vec.Where((inventoryLoss > 0) & (seized > 0), inventoryLoss / seized);
        for (var asset = 0; asset < _assets && hasOpenLoss.Any; asset++)
        {
            var owedOnInventory = asset == _book.MainDebtAsset ? inventoryLoss : 0;
            var backed = GetRateWithOpenLoss(asset, usesScan, lossPerSeized * SeizedDebt[asset, i], i);
            var owed = GetRateWithOpenLoss(_assets + asset, usesScan, owedOnInventory, i);
            ref var peak = ref Measures[asset].PeakLossRate[i];
            peak = Vec.Max(peak, Vec.Where(hasOpenLoss, Vec.Max(backed, owed)));
        }
    }

    private static double GetCollateralWeight(BookRow row, AssetLeg leg) =>
        leg.Supplied > 0 ? leg.Supplied / row.Total.Collateral : 0;

    private static double GetDebtWeight(BookRow row, AssetLeg leg) =>
        leg.Borrowed > 0 ? leg.Borrowed / row.Total.Debt : 0;

    private static double[] SumInitialLoans(FactorBook book)
    {
        var assets = book.Terms.Length;
        var loans = new double[2 * assets];

        // A responsive row repeats the unresponsive one.
        foreach (var row in book.Rows.Where(row => row is { IsCreditLine: false, Group: not RowGroup.Responsive }))
        {
            foreach (var leg in row.Assets)
            {
                loans[leg.Asset] += row.Total.Debt * GetCollateralWeight(row, leg);
                loans[assets + leg.Asset] += leg.Borrowed;
            }
        }

        return loans;
    }

    private Vec GetRateWithOpenLoss(int index, Mask usesScan, Vec inventoryLoss, int i)
    {
        var scanned = _scanned[index] * _ratePerDollar[index] + UnsecuredRate[index, i];
        var open = Vec.Select(usesScan, scanned, _valued[index] * _ratePerDollar[index]);
        return RecordedRate[index, i] + open + inventoryLoss * _ratePerDollar[index];
    }

    private void AddOpen(Vec[] losses, BookRow row, Vec shortfall)
    {
        foreach (var leg in (shortfall > 0).Any ? row.Assets : [])
        {
            losses[leg.Asset] += shortfall * GetCollateralWeight(row, leg);
            losses[_assets + leg.Asset] += shortfall * GetDebtWeight(row, leg);
            _hasOpenLosses = true;
        }
    }

    private void Record(int asset, int index, Vec loss, int i)
    {
        var measures = Measures[asset];
        RecordedRate[index, i] += Vec.Max(loss, 0) * _ratePerDollar[index];
        measures.LossRate[i] = Vec.Max(measures.LossRate[i], RecordedRate[index, i]);
        measures.PeakLossRate[i] = Vec.Max(measures.PeakLossRate[i], measures.LossRate[i]);
    }
}
