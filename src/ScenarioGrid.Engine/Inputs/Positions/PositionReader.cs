using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The reader of a file of positions, which has either the columns <c>supplied</c> and <c>borrowed</c>, or
/// <c>side</c> and <c>amount</c>.</summary>
internal sealed class PositionReader(
    ColumnFile file, AssetList assets, IReadOnlyList<BookMode> modes, DiagnosticBag problems)
{
    private static readonly FileColumn Account =
        new("account", "accountId", "user", "wallet", "borrower") { IsIdentifier = true };

    private static readonly FileColumn Asset = new("asset", "symbol");
    private static readonly FileColumn Supplied = new("supplied") { IsOptional = true };
    private static readonly FileColumn Borrowed = new("borrowed") { IsOptional = true };
    private static readonly FileColumn Side = new("side") { IsOptional = true };
    private static readonly FileColumn Amount = new("amount", "balance") { IsOptional = true };
    private static readonly FileColumn Threshold = new("threshold", "liquidationThreshold") { IsOptional = true };
    private static readonly FileColumn Mode = new("mode") { IsOptional = true };
    private static readonly FileColumn Bonus = new("bonus", "liquidationBonus") { IsOptional = true };

    private static readonly FileColumn IsCollateral =
        new("isCollateral", "usageAsCollateralEnabledOnUser") { IsOptional = true };

    private static readonly HashSet<string> SupplySides =
        new(["supply", "supplied", "supplier", "collateral", "lender", "deposit"], StringComparer.OrdinalIgnoreCase);

    private static readonly HashSet<string> BorrowSides =
        new(["borrow", "borrowed", "borrower", "debt"], StringComparer.OrdinalIgnoreCase);

    private readonly PositionRows _rows = new(file.Name);
    private readonly HashSet<string> _unknownAssets = [];
    private readonly HashSet<string> _unknownModes = [];
    private readonly Occurrences _emptyRows = new();
    private readonly Occurrences _unusedTerms = new();

    /// <summary>All columns of the file.</summary>
    public static IReadOnlyList<FileColumn> Columns { get; } =
        [Account, Asset, Supplied, Borrowed, Side, Amount, Threshold, Bonus, IsCollateral, Mode];

    /// <summary>Reads the valid rows and reports the others. Returns null if the header is invalid.</summary>
    public static PositionRows? Read(
        string path, string name, AssetList assets, IReadOnlyList<BookMode> modes, PositionFileOptions options,
        DiagnosticBag problems)
    {
        using var file = ColumnFile.Open(path, name, Columns, problems, options.PositionHeaders, PositionFiles.MaxRows);
        return file is not null && CheckLayout(file, options)
            ? new PositionReader(file, assets, modes, problems).ReadRows(options.AcceptsEmpty)
            : null;
    }

    private static bool CheckLayout(ColumnFile file, PositionFileOptions options)
    {
        var present = new[] { Supplied, Borrowed, Side, Amount }.Where(file.Has).ToList();
        if (present.SequenceEqual([Supplied, Borrowed]) || present.SequenceEqual([Side, Amount]))
        {
            return true;
        }

        var found = present.Count == 0 ? "none of them" : string.Join(", ", present.Select(column => column.Name));
        var message = $"the header needs either 'supplied' and 'borrowed', or 'side' and 'amount'; it has {found}. "
            + options.PositionHeaders.Advice;
        if (present.Count > 2)
        {
            file.Error(null, "AMBIGUOUS_LAYOUT", message);
        }
        else
        {
            file.ReportMissing(message);
        }

        return false;
    }

    private PositionRows ReadRows(bool mayBeEmpty)
    {
        while (file.Read(mayBeEmpty))
        {
            var account = file.ReadName(Account);
            var asset = ReadAsset();
            var sides = file.Has(Side) ? ReadSide() : PositionSides.Both;
            if (ReadHolding(asset, sides) is { } holding && account is not null)
            {
                _rows.Add(account, holding, sides, file.Line);
                ReadMode(account);
            }
        }

        Warn(_emptyRows, "EMPTY_POSITION", "nothing is supplied or borrowed, so the row has no effect");
        Warn(_unusedTerms, "UNUSED_VALUE", "a threshold or bonus has no effect in a row that supplies nothing");
        return _rows;
    }

    /// <summary>Returns the index of the row's asset. An unknown asset is reported at its first row only.</summary>
    private int? ReadAsset()
    {
        if (file.RequiredText(Asset) is not { } name)
        {
            return null;
        }

        var index = assets.Find(name);
        if (index is null && _unknownAssets.Add(name))
        {
            var suggestion = Suggestion.Text(name, assets.Assets.Select(asset => asset.Name));
            file.Error(Asset, "UNKNOWN_ASSET", $"unknown asset {Diagnostic.Quote(name)}{suggestion}. Every asset needs "
                + $"a row with its price in {assets.File}");
        }

        return index;
    }

    private PositionSides ReadSide()
    {
        var side = file.Text(Side);
        if (SupplySides.Contains(side))
        {
            return PositionSides.Supply;
        }

        if (BorrowSides.Contains(side))
        {
            return PositionSides.Borrow;
        }

        file.Invalid(Side, "UNKNOWN_SIDE", "write supply, collateral or lender, or else borrow, debt or borrower");
        return PositionSides.None;
    }

    private Holding? ReadHolding(int? asset, PositionSides sides)
    {
        var supplied = ReadAmount(sides, PositionSides.Supply, Supplied);
        var borrowed = ReadAmount(sides, PositionSides.Borrow, Borrowed);
        var threshold = file.ReadOptionalFraction(Threshold);
        var bonus = file.IsEmpty(Bonus) ? null : file.ReadBonus(Bonus);
        var isCollateral = file.ReadOptionalSwitch(IsCollateral) ?? true;
        if (asset is not { } index || supplied is null || borrowed is null)
        {
            return null;
        }

        var holding = new Holding(
            index, assets.ToTokens(index, supplied.Value), assets.ToTokens(index, borrowed.Value), null, null);
        if (supplied > 0)
        {
            return holding with { Threshold = isCollateral ? threshold : 0, Bonus = bonus };
        }

        if (borrowed == 0)
        {
            _emptyRows.Add(file.Line);
        }
        else if (threshold > 0 || bonus > 0)
        {
            _unusedTerms.Add(file.Line);
        }

        return holding;
    }

    private double? ReadAmount(PositionSides sides, PositionSides wanted, FileColumn column)
    {
        if (sides == PositionSides.Both)
        {
            return file.NonNegative(column, ifEmpty: 0);
        }

        return sides == wanted ? file.NonNegative(Amount) : 0;
    }

    /// <summary>Reads the mode of an account, which any of its rows may state.</summary>
    private void ReadMode(string account)
    {
        if (file.IsEmpty(Mode))
        {
            return;
        }

        var name = file.Text(Mode);
        var mode = modes.FirstOrDefault(candidate => candidate.Name == name);
        if (mode is null && _unknownModes.Add(modes.Count > 0 ? name : ""))
        {
            var suggestion = Suggestion.Text(name, modes.Select(known => known.Name));
            var remedy = modes.Count > 0
                ? "Every mode needs a row in the file of modes"
                : "Name a file of modes with the key 'modes', or with --modes beside --assets";
            file.Error(Mode, "UNKNOWN_MODE", $"unknown mode {Diagnostic.Quote(name)}{suggestion}. {remedy}");
        }
        else if (mode is not null && !_rows.TrySetMode(account, mode))
        {
            file.Invalid(Mode, "DUPLICATE_ROW", "the account already has another mode; use one account for each mode");
        }
    }

    private void Warn(Occurrences rows, string code, string message)
    {
        if (rows.Count > 0)
        {
            var suffix = rows.Count > 1 ? $" ({rows.Count} such rows)" : "";
            problems.Warn(file.Name, rows.FirstLine, 1, code, message + suffix);
        }
    }

    /// <summary>The rows that share one warning.</summary>
    private sealed class Occurrences
    {
        public int Count { get; private set; }

        public int FirstLine { get; private set; }

        public void Add(int line)
        {
            FirstLine = Count == 0 ? line : FirstLine;
            Count++;
        }
    }
}
