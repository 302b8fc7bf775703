using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The reader of a file of modes.</summary>
internal sealed class ModeReader(ColumnFile file, AssetList assets)
{
    private static readonly FileColumn Mode = new("mode");
    private static readonly FileColumn Collateral = new("collateral");
    private static readonly FileColumn Borrowable = new("borrowable");
    private static readonly FileColumn LoanToValue = new("ltv", "loanToValue");
    private static readonly FileColumn Threshold = new("threshold", "liquidationThreshold");
    private static readonly FileColumn Bonus = new("bonus", "liquidationBonus");
    private static readonly FileColumn Debt = new("debt") { IsOptional = true, IsInDollars = true };

    private static readonly FileColumn DebtCap =
        new("debtCap", "debtCeiling") { IsOptional = true, IsInDollars = true };

    private readonly List<BookMode> _modes = [];

    /// <summary>Reads the file that the options name, if any. Returns null after reporting an error.</summary>
    public static IReadOnlyList<BookMode>? Read(AssetList assets, PositionFileOptions options, DiagnosticBag problems)
    {
        if (options.ModesPath is not { } path)
        {
            return [];
        }

        FileColumn[] columns = [Mode, Collateral, Borrowable, LoanToValue, Threshold, Bonus, Debt, DebtCap];
        var names = new ColumnNames { Ignored = options.IgnoreColumns };
        using var file =
            ColumnFile.Open(path, options.ModesName ?? path, columns, problems, names, PositionFiles.MaxModes);
        return file is null ? null : new ModeReader(file, assets).ReadRows();
    }

    private List<BookMode>? ReadRows()
    {
        while (file.Read(mayBeEmpty: true))
        {
            if (file.ReadName(Mode) is { } name)
            {
                ReadRow(name);
            }
        }

        return file.HasErrors ? null : _modes;
    }

    private void ReadRow(string name)
    {
        if (_modes.Exists(mode => mode.Name == name))
        {
            file.Error(Mode, "DUPLICATE_ROW", $"the mode {Diagnostic.Quote(name)} is listed twice; keep one row");
        }

        var loanToValue = file.Fraction(LoanToValue) ?? 0;
        var threshold = file.Fraction(Threshold) ?? 1;
        if (loanToValue > threshold)
        {
            file.Invalid(LoanToValue, "OUT_OF_RANGE", "it must not exceed the threshold");
        }

        var bonus = file.ReadBonus(Bonus) ?? 0;
        _modes.Add(new BookMode(name, ReadAssets(Collateral), ReadAssets(Borrowable), loanToValue, threshold, bonus)
        {
            Debt = ReadDollars(Debt),
            DebtCap = ReadDollars(DebtCap),
        });
    }

    private double? ReadDollars(FileColumn column)
    {
        var amount = file.ReadOptionalAmount(column);
        return amount > BookSetting.MaxCapValue
            ? file.Invalid(column, "BASE_UNITS", "give whole dollars, not base units")
            : amount;
    }

    private int[] ReadAssets(FileColumn column)
    {
        var names = file.IsEmpty(column) ? [] : file.Text(column).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (Array.Find(names, name => assets.Find(name) is null) is { } unknown)
        {
            var suggestion = Suggestion.Text(unknown, assets.Assets.Select(asset => asset.Name));
            file.Error(column, "UNKNOWN_ASSET", $"unknown asset {Diagnostic.Quote(unknown)}{suggestion}. List assets "
                + $"of {assets.File}, separated by spaces");
        }

        return [.. names.Select(assets.Find).OfType<int>().Distinct()];
    }
}
