using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The reader of a fund's file, which has one row per asset.</summary>
internal sealed class HoldingsReader
{
    /// <summary>The largest number of tokens or dollars in a row.</summary>
    public const double MaxAmount = 1e15;

    private static readonly FileColumn Asset = new("asset", "symbol", "token");
    private static readonly FileColumn Amount = new("amount", "quantity", "balance") { IsOptional = true };
    private static readonly FileColumn Value = new("value_usd") { IsOptional = true, BareHeader = "value" };
    private static readonly FileColumn Target = new("target", "targetWeight") { IsOptional = true };

    private readonly ColumnFile _file;
    private readonly List<FundAsset> _rows = [];

    private HoldingsReader(ColumnFile file) => _file = file;

    /// <summary>Reads the file that a campaign's keys name. Returns null after reporting an error.</summary>
    public static FundHoldings? Read(DataFileKeys keys, InputFolders folders)
    {
        using var file = keys.Open(folders, [Asset, Amount, Value, Target]);
        return file is null ? null : new HoldingsReader(file).ReadHoldings(keys.Problems);
    }

    /// <summary>Returns true if a name can be part of the names of parameters and figures.</summary>
    public static bool IsValidName(string name) => SafeName.IsValid(name) && !name.Contains('.');

    /// <summary>Returns true if two names refer to one asset.</summary>
    public static bool IsSameName(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static bool IsCash(FundAsset row) => IsSameName(row.Name, FundHoldings.CashName);

    private FundHoldings? ReadHoldings(DiagnosticBag problems)
    {
        if (!_file.Has(Amount) && !_file.Has(Value))
        {
            _file.ReportMissing("the file needs the column amount (in tokens) or value_usd", Value);
            return null;
        }

        while (_rows.Count <= FundHoldings.MaxAssets + 1 && _file.Read())
        {
            if (ReadRow() is { } row)
            {
                _rows.Add(row);
            }
        }

        if (_file.HasErrors)
        {
            return null;
        }

        var cash = _rows.Find(IsCash);
        var holdings = new FundHoldings(
            _rows.FindAll(row => !IsCash(row)), cash?.Amount + cash?.Value ?? 0, cash?.Target ?? 0);
        if (FindError(holdings) is not { } message)
        {
            return holdings;
        }

        problems.Add(_file.Name, 1, 1, "OUT_OF_RANGE", message);
        return null;
    }

    private string? FindError(FundHoldings holdings)
    {
        if (holdings.Assets.Count is 0 or > FundHoldings.MaxAssets)
        {
            return $"a fund has 1 to {FundHoldings.MaxAssets} tokens besides its cash; add or combine rows";
        }

        if (_rows.TrueForAll(row => row.Amount + row.Value == 0))
        {
            return "the fund holds nothing; to invest dollars, add a row for the asset cash";
        }

        return _file.Has(Target) && Math.Abs(holdings.TargetSum - 1) > FundHoldings.TargetTolerance
            ? FormattableString.Invariant($"the target weights sum to {100 * holdings.TargetSum:0.##} %, not 100 %; ")
                + "correct them, or give the rest to a row for the asset cash"
            : null;
    }

    private FundAsset? ReadRow()
    {
        var name = ReadName();
        var amount = ReadSize(Amount);
        var value = ReadSize(Value);
        var target = _file.Has(Target) ? _file.Fraction(Target) : 0;
        if (_file.IsEmpty(Amount) == _file.IsEmpty(Value))
        {
            _file.Error(_file.Has(Amount) ? Amount : Value, "MISSING_VALUE",
                "a row needs either an amount or a value_usd, but not both; write 0 for an asset that is not held");
            return null;
        }

        var isComplete = name is not null && amount is not null && value is not null && target is not null;
        return isComplete ? new FundAsset(name!, amount!.Value, value!.Value, target!.Value) : null;
    }

    private double? ReadSize(FileColumn column)
    {
        var size = _file.NonNegative(column, ifEmpty: 0);
        return size > MaxAmount
            ? _file.Invalid(column, "OUT_OF_RANGE", "write whole tokens and dollars, and no base units")
            : size;
    }

    private string? ReadName()
    {
        if (_file.RequiredText(Asset) is not { } text)
        {
            return null;
        }

        var name = IsSameName(text, "USD") ? FundHoldings.CashName : text;
        if (!IsValidName(name))
        {
            _file.Invalid(Asset, "NAME", "write the name of its market, with letters, digits, '_' and '-'");
            return null;
        }

        if (_rows.Exists(row => IsSameName(row.Name, name)))
        {
            _file.Invalid(Asset, "DUPLICATE_ROW", "an earlier row has the same asset, so add the two rows");
            return null;
        }

        return name;
    }
}
