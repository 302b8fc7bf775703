using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The reader of a file of assets.</summary>
internal sealed class AssetReader(ColumnFile file, PositionFileOptions options, DiagnosticBag problems)
{
    private const int MaxDecimals = 36;

    /// <summary>A price above this many dollars per token is taken for an oracle's scaled integer.</summary>
    private const double MaxPrice = 1e7;

    private static readonly FileColumn Asset = new("asset", "symbol");
    private static readonly FileColumn Price = new("price", "priceUsd") { IsInDollars = true };
    private static readonly FileColumn Threshold = new("threshold", "liquidationThreshold");
    private static readonly FileColumn Bonus = new("bonus", "liquidationBonus");
    private static readonly FileColumn Follows = new("follows");
    private static readonly FileColumn LoanToValue = new("ltv", "loanToValue") { IsOptional = true };
    private static readonly FileColumn SupplyCap = new("supplyCap") { IsOptional = true };
    private static readonly FileColumn BorrowCap = new("borrowCap") { IsOptional = true };
    private static readonly FileColumn Cash = new("cash", "availableLiquidity") { IsOptional = true };
    private static readonly FileColumn Reallocatable = new("reallocatable") { IsOptional = true };
    private static readonly FileColumn ProtocolFee = new("protocolFee", "liquidationProtocolFee") { IsOptional = true };
    private static readonly FileColumn Supplied = new("supplied", "totalSupplied") { IsOptional = true };
    private static readonly FileColumn Borrowed = new("borrowed", "totalBorrowed") { IsOptional = true };
    private static readonly FileColumn Frozen = new("frozen", "isFrozen") { IsOptional = true };
    private static readonly FileColumn Borrowable = new("borrowable", "borrowingEnabled") { IsOptional = true };
    private static readonly FileColumn RateBase = new("rateBase", "borrowBase") { IsOptional = true };
    private static readonly FileColumn RateKink = new("rateKink", "kink", "borrowKink") { IsOptional = true };
    private static readonly FileColumn RateSlope = new("rateSlope", "slope1") { IsOptional = true };
    private static readonly FileColumn RateSlopeHigh = new("rateSlopeHigh", "slope2") { IsOptional = true };
    private static readonly FileColumn CometSlope = new("borrowSlopeLow") { IsOptional = true };
    private static readonly FileColumn CometSlopeHigh = new("borrowSlopeHigh") { IsOptional = true };
    private static readonly FileColumn ReserveFactor = new("reserveFactor") { IsOptional = true };
    private static readonly FileColumn Depth = new("depthAt2Percent") { IsOptional = true };
    private static readonly FileColumn Oracle = new("oracle") { IsOptional = true };
    private static readonly FileColumn Decimals = new("decimals") { IsOptional = true };

    private readonly AssetList _assets = new(file.Name);
    private readonly List<string> _factors = [BookAsset.DollarFactor];

    /// <summary>All columns of the file.</summary>
    public static IReadOnlyList<FileColumn> Columns { get; } =
    [
        Asset, Price, Threshold, Bonus, Follows, LoanToValue, SupplyCap, BorrowCap, Cash, ProtocolFee, Supplied,
        Borrowed, Frozen, Borrowable, RateBase, RateKink, RateSlope, RateSlopeHigh, CometSlope, CometSlopeHigh,
        ReserveFactor, Depth, Oracle, Reallocatable, Decimals,
    ];

    /// <summary>Reads the assets. Returns null if the list of their names is incomplete.</summary>
    /// <remarks>An asset with an invalid cell is still listed, so that its positions cause no further errors.</remarks>
    public static AssetList? Read(string path, string name, PositionFileOptions options, DiagnosticBag problems)
    {
        using var file = ColumnFile.Open(path, name, Columns, problems, options.AssetHeaders, PositionFiles.MaxAssets);
        return file is null ? null : new AssetReader(file, options, problems).ReadRows();
    }

    private AssetList? ReadRows()
    {
        if (options.Units == AmountUnits.Base && !file.Has(Decimals))
        {
            file.ReportMissing($"{options.FormatUnits("base")} needs the column 'decimals'");
            return null;
        }

        if (options.Units != AmountUnits.Base && file.Has(Decimals))
        {
            Warn(file.Line, "UNUSED_COLUMN", "'decimals' is not used, because amounts are read as whole tokens. If "
                + $"they are in base units, set {options.FormatUnits("base")}");
        }

        while (file.Read())
        {
            ReadRow();
        }

        CheckCurrency();
        return file.HasLostRows || _assets.Assets.Count == 0 ? null : _assets;
    }

    private void ReadRow()
    {
        if (file.ReadName(Asset) is not { } name)
        {
            return;
        }

        if (_assets.Find(name) is { } first)
        {
            file.Error(Asset, "DUPLICATE_ROW",
                $"the asset {Diagnostic.Quote(name)} is already in line {_assets.GetLine(first)}; keep one row");
            return;
        }

        var threshold = file.Fraction(Threshold);
        var price = ReadPrice(name) ?? 1;
        var asset = new BookAsset(name, price, threshold ?? 0, file.ReadBonus(Bonus) ?? 0, ReadFactor())
        {
            LoanToValue = file.ReadOptionalFraction(LoanToValue),
            SupplyCap = ReadTokens(SupplyCap, price),
            BorrowCap = ReadTokens(BorrowCap, price),
            Cash = file.ReadOptionalAmount(Cash),
            Reallocatable = ReadTokens(Reallocatable, price),
            ProtocolFee = file.ReadOptionalFraction(ProtocolFee),
            Supplied = ReadTokens(Supplied, price),
            Borrowed = ReadTokens(Borrowed, price),
            IsFrozen = file.ReadOptionalSwitch(Frozen) ?? false,
            IsBorrowable = file.ReadOptionalSwitch(Borrowable),
            Rates = ReadRates(),
            ReserveFactor = file.ReadOptionalFraction(ReserveFactor),
            DepthAt2Percent = ReadTokens(Depth, price: 1),
            Oracle = ReadOracle(),
        };
        if (asset.Cash is null && asset.Supplied - asset.Borrowed is { } unlent)
        {
            asset = asset with { Cash = Math.Max(unlent, 0) };
        }

        WarnOfZeroCap(SupplyCap, asset.SupplyCap, asset.Supplied);
        WarnOfZeroCap(BorrowCap, asset.BorrowCap, asset.Borrowed);
        if (asset.LoanToValue > threshold)
        {
            file.Invalid(LoanToValue, "OUT_OF_RANGE", "it must not exceed the threshold");
        }

        _assets.Add(asset, file.Line, options.Units == AmountUnits.Base ? ReadUnitsPerToken() : 1);
    }

    private double? ReadPrice(string name)
    {
        if (file.IsEmpty(Price))
        {
            file.Error(Price, "MISSING_PRICE", $"{Diagnostic.Quote(name)} has no price; give it in dollars per token");
            return null;
        }

        var price = file.Positive(Price);
        return price > MaxPrice
            ? file.Invalid(Price, "OUT_OF_RANGE", "give dollars per token, not an oracle's scaled integer")
            : price;
    }

    /// <summary>Reads a price factor. Two spellings of one factor would make its assets move independently.</summary>
    private string ReadFactor()
    {
        if (file.IsEmpty(Follows))
        {
            file.Error(Follows, "MISSING_VALUE", "follows is empty; write a price factor such as ETH, the asset's own "
                + $"name, or {BookAsset.DollarFactor} for a stablecoin");
            return BookAsset.DollarFactor;
        }

        var factor = file.ReadName(Follows) ?? BookAsset.DollarFactor;
        var known = _factors.Find(other => other.Equals(factor, StringComparison.OrdinalIgnoreCase));
        if (known is null)
        {
            _factors.Add(factor);
        }
        else if (known != factor)
        {
            file.Invalid(Follows, "INVALID_NAME", $"write this price factor as {Diagnostic.Quote(known)}");
        }

        return factor;
    }

    private AssetOracle? ReadOracle()
    {
        if (file.IsEmpty(Oracle))
        {
            return null;
        }

        var oracle = OracleText.Parse(file.Text(Oracle).ToString());
        if (oracle is null)
        {
            file.Invalid(Oracle, "OUT_OF_RANGE", $"write {OracleText.Choices}");
        }

        return oracle;
    }

    private double? ReadTokens(FileColumn column, double price)
    {
        var amount = file.ReadOptionalAmount(column);
        return amount * price > BookSetting.MaxCapValue
            ? file.Invalid(column, "BASE_UNITS", "that is over a trillion dollars; give whole tokens, not base units")
            : amount;
    }

    /// <summary>Warns of Aave's notation for no cap. An empty reserve with a cap of 0 awaits its listing.</summary>
    private void WarnOfZeroCap(FileColumn column, double? cap, double? total)
    {
        if (cap == 0 && total != 0)
        {
            Warn(file.Line, "ZERO_CAP", $"a {column.Name} of 0 allows no more tokens; for no cap, leave it empty");
        }
    }

    /// <summary>Reads the rate curve. Comet's slopes are per unit of utilisation, and are converted.</summary>
    private RateCurve? ReadRates()
    {
        const double MaxRate = 10;
        var isComet = !file.IsEmpty(CometSlope) || !file.IsEmpty(CometSlopeHigh);
        if (isComet && !(file.IsEmpty(RateSlope) && file.IsEmpty(RateSlopeHigh)))
        {
            file.Error(null, "AMBIGUOUS_LAYOUT", "the rate curve has two kinds of slopes; give either rateSlope and "
                + "rateSlopeHigh, or Comet's borrowSlopeLow and borrowSlopeHigh");
            return null;
        }

        var slope = isComet ? CometSlope : RateSlope;
        var slopeHigh = isComet ? CometSlopeHigh : RateSlopeHigh;
        FileColumn[] required = [RateKink, slope, slopeHigh];
        if (required.Append(RateBase).All(file.IsEmpty))
        {
            return null;
        }

        if (Array.Find(required, file.IsEmpty) is { } missing)
        {
            file.Error(null, "MISSING_VALUE", $"the rate curve lacks {missing.Name}; give rateKink, {slope.Name} and "
                + $"{slopeHigh.Name}, or none of the rates");
            return null;
        }

        var kink = file.Fraction(RateKink);
        if (kink is 0 or 1)
        {
            file.Invalid(RateKink, "OUT_OF_RANGE", "it must lie between 0 and 1");
        }

        var rateBase = file.ReadOptionalFraction(RateBase) ?? 0;
        var low = file.Fraction(slope) ?? 0;
        var high = file.NonNegative(slopeHigh) ?? 0;
        var curve = isComet
            ? RateCurve.Comet(rateBase, kink ?? 0, low, high)
            : new RateCurve(rateBase, kink ?? 0, low, high);
        if (curve.SlopeHigh > MaxRate)
        {
            file.Invalid(slopeHigh, "OUT_OF_RANGE", "write a rate of 75 % a year as 0.75");
        }

        return curve;
    }

    private double ReadUnitsPerToken()
    {
        var decimals = file.Number(Decimals) ?? 0;
        if (decimals is < 0 or > MaxDecimals || !double.IsInteger(decimals))
        {
            file.Invalid(Decimals, "OUT_OF_RANGE", $"write a whole number from 0 to {MaxDecimals}");
            return 1;
        }

        return double.Parse($"1e{(int)decimals}", CultureInfo.InvariantCulture);
    }

    /// <summary>Warns of prices in another currency, such as the prices in ETH of Aave v2's oracle.</summary>
    private void CheckCurrency()
    {
        var stablecoins = _assets.Assets.Where(asset => asset.Factor == BookAsset.DollarFactor).ToList();
        if (!file.HasErrors && stablecoins.Count > 0 && stablecoins.TrueForAll(asset => asset.Price is < 0.5 or > 2))
        {
            Warn(_assets.GetLine(_assets.Find(stablecoins[0].Name)!.Value), "PRICE_CURRENCY",
                "no asset that follows USD has a price near 1; check that prices are in dollars per token");
        }
    }

    private void Warn(int line, string code, string message) => problems.Warn(file.Name, line, 1, code, message);
}
