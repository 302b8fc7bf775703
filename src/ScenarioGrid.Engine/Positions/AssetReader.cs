using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Positions;

/// <summary>The reader of a file of assets.</summary>
internal sealed class AssetReader(ColumnFile file, PositionFileOptions options, DiagnosticBag problems)
{
    private const int MaxDecimals = 36;

    /// <summary>A price above this many dollars per token is taken for an oracle's scaled integer.</summary>
    private const double MaxPrice = 1e7;

    private static readonly FileColumn Asset = new("asset", "symbol");
    private static readonly FileColumn Price = new("price", "priceUsd");
    private static readonly FileColumn Threshold = new("threshold", "liquidationThreshold");
    private static readonly FileColumn Bonus = new("bonus", "liquidationBonus");
    private static readonly FileColumn Follows = new("follows");
    private static readonly FileColumn LoanToValue = new("ltv", "loanToValue") { IsOptional = true };
    private static readonly FileColumn SupplyCap = new("supplyCap") { IsOptional = true };
    private static readonly FileColumn BorrowCap = new("borrowCap") { IsOptional = true };
    private static readonly FileColumn Cash = new("cash", "availableLiquidity") { IsOptional = true };
    private static readonly FileColumn ProtocolFee = new("protocolFee", "liquidationProtocolFee") { IsOptional = true };
    private static readonly FileColumn Decimals = new("decimals") { IsOptional = true };

    private readonly AssetList _assets = new(file.Name);
    private readonly List<string> _factors = [BookAsset.DollarFactor];

    /// <summary>All columns of the file.</summary>
    public static IReadOnlyList<FileColumn> Columns { get; } =
        [Asset, Price, Threshold, Bonus, Follows, LoanToValue, SupplyCap, BorrowCap, Cash, ProtocolFee, Decimals];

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
            file.Error(null, "MISSING_COLUMN", $"{options.FormatUnits("base")} needs the column 'decimals'");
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
        var asset = new BookAsset(name, ReadPrice(name) ?? 1, threshold ?? 0, file.ReadBonus(Bonus) ?? 0, ReadFactor())
        {
            LoanToValue = file.ReadOptionalFraction(LoanToValue),
            SupplyCap = ReadCap(SupplyCap),
            BorrowCap = ReadCap(BorrowCap),
            Cash = file.IsEmpty(Cash) ? null : file.NonNegative(Cash),
            ProtocolFee = file.ReadOptionalFraction(ProtocolFee),
        };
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

    private double? ReadCap(FileColumn column)
    {
        var cap = file.IsEmpty(column) ? null : file.NonNegative(column);
        if (cap == 0)
        {
            Warn(file.Line, "ZERO_CAP", $"a {column.Name} of 0 allows no more tokens; for no cap, leave it empty");
        }

        return cap;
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
