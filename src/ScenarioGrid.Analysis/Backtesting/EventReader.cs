using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>The reader of event folders, whose files docs/how-to/backtest.md describes.</summary>
public sealed class EventReader
{
    private const string PositionsFile = "positions";
    private const string LiquidationsFile = "liquidations";

    /// <summary>The relative difference between two prices of a factor at the start that causes a warning.</summary>
    private const double MaxSpotDifference = 0.01;

    /// <summary>The multiple of the opening debt above which a liquidation cannot be in dollars.</summary>
    private const double MaxDebtMultiple = 100;

    /// <summary>The multiple of the book's total above which an action must be in base units (assumed).</summary>
    private const double MaxActionMultiple = 1000;

    private static readonly string[] Extensions = [".csv", ".parquet"];
    private static readonly PositionFileOptions BookOptions = new() { AcceptUnderwater = true };
    private static readonly FileColumn Time = new("time", "timestamp");
    private static readonly FileColumn Account = new("account", "user") { IsIdentifier = true };
    private static readonly FileColumn Collateral = new("collateral") { IsOptional = true };
    private static readonly FileColumn Debt = new("debt") { IsInDollars = true };
    private static readonly FileColumn CollateralChange = new("collateralChange");
    private static readonly FileColumn DebtChange = new("debtChange") { IsInDollars = true };

    private readonly string _folder;
    private readonly DiagnosticBag _problems;

    private EventReader(string folder, DiagnosticBag problems)
    {
        _folder = folder;
        _problems = problems;
    }

    /// <summary>Reads events and sorts them by time. Returns null after reporting at least one error.</summary>
    /// <param name="paths">Folders that are events, or whose subfolders are all events.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public static IReadOnlyList<RecordedEvent>? ReadAll(IEnumerable<string> paths, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(problems);
        RecordedEvent[] events =
        [
            .. ListFolders(paths, problems)
                .Select(folder => new EventReader(folder, problems).Read()).OfType<RecordedEvent>()
                .OrderBy(read => read.Start).ThenBy(read => read.Name, StringComparer.Ordinal),
        ];
        foreach (var (earlier, later) in events.Zip(events.Skip(1)).Where(pair => pair.Second.Start < pair.First.End))
        {
            problems.Warn(later.Folder, 1, 1, "OVERLAPPING_EVENTS", $"this event overlaps {earlier.Name}; standard "
                + "errors and intervals assume that events are independent");
        }

        return problems.HasErrors ? null : events;
    }

    /// <summary>Reads only the book and the prices of an event. Returns null after reporting an error.</summary>
    public static RecordedEvent? ReadOpening(string folder, DiagnosticBag problems) =>
        new EventReader(folder, problems).ReadOpening();

    /// <summary>Returns the folder of each event.</summary>
    /// <param name="paths">Folders that are events, or whose subfolders are all events.</param>
    /// <param name="problems">Receives an error for each missing folder and each repeated name.</param>
    public static IReadOnlyList<string> ListFolders(IEnumerable<string> paths, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(problems);
        string[] folders = [.. paths.SelectMany(path => Expand(Path.TrimEndingDirectorySeparator(path), problems))];
        foreach (var repeated in folders.GroupBy(GetName).Where(group => group.Count() > 1))
        {
            problems.Add(repeated.Last(), 1, 1, "DUPLICATE_EVENT", $"{repeated.First()} has the same "
                + "name; give each event once, and rename the folders of different events");
        }

        return folders;
    }

    /// <summary>Returns true if an event records its bad debt, but not its liquidations.</summary>
    public static bool HasOnlyBadDebt(string folder) =>
        EventFacts.Exists(folder) && FindAll(folder, LiquidationsFile).Length == 0;

    /// <summary>Returns the paths of an event's CSV and Parquet files with a name.</summary>
    public static string[] FindAll(string folder, string name) =>
        [.. Extensions.Select(extension => Path.Combine(folder, name + extension)).Where(File.Exists)];

    internal static string GetName(string folder) => Path.GetFileName(Path.GetFullPath(folder));

    private static string[] Expand(string path, DiagnosticBag problems)
    {
        if (!Directory.Exists(path))
        {
            problems.Add(path, 1, 1, "EVENT_FOLDER", "there is no such folder; an event is a folder with the files "
                + "positions.csv, assets.csv, prices.csv, and liquidations.csv or event.json");
            return [];
        }

        string[] children =
        [
            .. Directory.GetDirectories(path).Where(child => !Path.GetFileName(child).StartsWith('.'))
                .Order(StringComparer.Ordinal),
        ];
        static bool IsEvent(string folder) => FindAll(folder, PositionsFile).Length > 0 || EventFacts.Exists(folder);
        return !IsEvent(path) && children.Any(IsEvent) ? children : [path];
    }

    private string? Find(string name)
    {
        var paths = FindAll(_folder, name);
        if (paths.Length > 1)
        {
            _problems.Add(_folder, 1, 1, "EVENT_FOLDER", $"the event has {name}.csv and {name}.parquet; remove one");
        }

        return paths.FirstOrDefault();
    }

    private string? Require(string name, string advice = "")
    {
        var path = Find(name);
        if (path is null)
        {
            _problems.Add(_folder, 1, 1, "MISSING_FILE", $"the event has no {name}.csv or {name}.parquet{advice}");
        }

        return path;
    }

    private RecordedEvent? Read()
    {
        var liquidations = Require(LiquidationsFile, "; if there were none, give a file with only the header");
        if (ReadOpening() is not { } opening || liquidations is null)
        {
            return null;
        }

        return opening with
        {
            Liquidations = ReadLiquidations(liquidations, opening),
            Actions = Find("actions") is { } actions ? ReadActions(actions, opening) : null,
        };
    }

    private RecordedEvent? ReadOpening()
    {
        var positions = Require(PositionsFile);
        var assets = Require("assets");
        if (positions is null || assets is null
            || PositionFiles.Read(positions, assets, BookOptions, _problems) is not { } book
            || ReadPrices(book, assets) is not { } prices)
        {
            return null;
        }

        var opening = new RecordedEvent
        {
            Name = GetName(_folder), Folder = _folder, Book = book, Prices = prices, Liquidations = [],
        };
        if (opening.ComputeDebt() <= 0)
        {
            _problems.Add(positions, 1, 1, "NO_DEBT", "no account has debt, so there is nothing to forecast");
            return null;
        }

        return opening;
    }

    private FactorPrices[]? ReadPrices(PositionBook book, string assetsFile)
    {
        var held = book.Accounts.SelectMany(account => account.Holdings).Select(holding => holding.Asset);
        string[] factors =
        [
            .. held.Distinct().Order().Select(asset => book.Assets[asset].Factor).Distinct()
                .Where(factor => factor != BookAsset.DollarFactor),
        ];
        if (factors.Length == 0)
        {
            _problems.Add(assetsFile, 1, 1, "EVENT_PRICES", "all assets follow USD, so there is no price to replay");
            return null;
        }

        var isFileShared = factors.Count(name => FindOwnPrices(name) is null) > 1;
        FactorPrices[] prices = [.. factors.Select(name => ReadFactor(name, isFileShared)).OfType<FactorPrices>()];
        if (prices.Length < factors.Length)
        {
            return null;
        }

        var first = prices[0];
        if (Array.Find(prices, other => !HaveSameTimes(first, other)) is { } different)
        {
            _problems.Add(_folder, 1, 1, "EVENT_PRICES", $"the prices of {first.Factor} and {different.Factor} have "
                + "different times; all factors need the same start, end and bar length");
            return null;
        }

        Array.ForEach(prices, factor => CheckSpot(factor, book, assetsFile));
        return prices;
    }

    private static bool HaveSameTimes(FactorPrices one, FactorPrices other) =>
        one.Start == other.Start && one.End == other.End && one.Table.Series.Count == other.Table.Series.Count;

    private string? FindOwnPrices(string factor) => SafeName.IsValid(factor) ? Find($"prices-{factor}") : null;

    private FactorPrices? ReadFactor(string factor, bool isFileShared)
    {
        var ownFile = FindOwnPrices(factor);
        if ((ownFile ?? Require("prices", $" with the prices of {factor}")) is not { } path)
        {
            return null;
        }

        try
        {
            var options = ownFile is null && (isFileShared || HasColumn(path, factor))
                ? new PriceFileOptions { Close = factor }
                : new PriceFileOptions();
            var bars = PriceFile.Read(path, options);

            // A row without a range is the price at its time, which is the end of a bar.
            bars = bars.HasRange ? bars : PriceFile.Read(path, options with { IsStampedAtEnd = true });
            var missing = bars.MissingBarCount;
            string[] gaps = missing > 0 ? [$"the price is held over {missing} missing bars"] : [];
            foreach (var warning in bars.Warnings.Concat(gaps))
            {
                _problems.Warn(path, 1, 1, "SERIES", warning);
            }

            return new FactorPrices(factor, bars.Rows[0].Open, bars.ToSeries(fillGaps: true));
        }
        catch (PriceFileException e)
        {
            _problems.Add(path, 1, 1, "SERIES", e.Message.Replace($"{path}: ", "", StringComparison.Ordinal));
            return null;
        }
    }

    private static bool HasColumn(string path, string name)
    {
        using var file = ColumnFile.Open(path, path, [new FileColumn(name)], new DiagnosticBag());
        return file is not null;
    }

    private void CheckSpot(FactorPrices prices, PositionBook book, string assetsFile)
    {
        // A wrapped token, such as WETH, has the price of its factor. Other assets may only move with it.
        var asset = book.Assets.FirstOrDefault(
            asset => asset.Factor == prices.Factor && (asset.Name == asset.Factor || asset.Name == $"W{asset.Factor}"));
        if (asset is not null && Math.Abs(asset.Price / prices.Spot - 1) > MaxSpotDifference)
        {
            _problems.Warn(assetsFile, 1, 1, "EVENT_SPOT", FormattableString.Invariant(
                $"{asset.Name} costs {asset.Price} USD here, but its prices start at {prices.Spot} USD; ")
                + "the book and the first price must have the same time");
        }
    }

    private List<RecordedLiquidation> ReadLiquidations(string path, RecordedEvent opening)
    {
        var maxDebt = MaxDebtMultiple * opening.ComputeDebt();
        var liquidations = new List<RecordedLiquidation>();
        var lines = new Dictionary<string, int>(StringComparer.Ordinal);
        FileColumn[] columns = [Time, Account, Collateral, Debt];
        using var file = ColumnFile.Open(path, path, columns, _problems);
        while (file?.Read(mayBeEmpty: true) == true)
        {
            CheckTime(file, opening);
            file.NonNegative(Collateral, ifEmpty: 0);
            var account = file.RequiredText(Account);
            var debt = file.NonNegative(Debt);
            if (debt > maxDebt)
            {
                file.Invalid(Debt, "BASE_UNITS", "this is far more than the debt of all accounts; write it in dollars");
            }

            // A large account can be liquidated in equal lots within one block, so a repeated row may be correct.
            var row = string.Join('\n', columns.Select(file.Text));
            if (!lines.TryAdd(row, file.Line))
            {
                _problems.Warn(path, file.Line, 1, "DUPLICATE_ROW", FormattableString.Invariant(
                    $"this row equals line {lines[row]}, and both count; remove it unless it is another liquidation"));
            }

            liquidations.Add(new RecordedLiquidation(account ?? "", debt ?? 0));
        }

        CheckLiquidations(path, liquidations, opening);
        return liquidations;
    }

    private void CheckLiquidations(string path, List<RecordedLiquidation> liquidations, RecordedEvent opening)
    {
        if (!_problems.HasErrors && liquidations.Sum(liquidation => liquidation.Debt) > opening.ComputeDebt())
        {
            _problems.Warn(path, 1, 1, "EVENT_TOTAL", "more debt was liquidated than the opening book has; check that "
                + "the amounts are in dollars, and that both files cover the same accounts");
        }

        CheckAccounts(path, liquidations.ConvertAll(liquidation => liquidation.Account), opening.Book);
    }

    /// <summary>Warns if a file seems to write the identifiers of accounts differently from the book.</summary>
    private void CheckAccounts(string path, List<string> accounts, PositionBook book)
    {
        var known = book.Accounts.Select(account => account.Id).ToHashSet(StringComparer.Ordinal);
        if (!_problems.HasErrors && accounts.Count > 0 && !accounts.Exists(known.Contains))
        {
            _problems.Warn(path, 1, 1, "EVENT_ACCOUNTS", "no account in this file is in the opening book; unless all "
                + "were opened during the event, write the identifiers as in the file of positions");
        }
    }

    private List<RecordedAction> ReadActions(string path, RecordedEvent opening)
    {
        var actions = new List<RecordedAction>();
        var tokens = opening.Book.Accounts.SelectMany(account => account.Holdings).Sum(holding => holding.Supplied);
        var debt = opening.ComputeDebt();
        using var file = ColumnFile.Open(path, path, [Time, Account, CollateralChange, DebtChange], _problems);
        while (file?.Read(mayBeEmpty: true) == true)
        {
            CheckTime(file, opening);
            actions.Add(new RecordedAction(file.RequiredText(Account) ?? "",
                ReadChange(file, CollateralChange, tokens, "tokens"), ReadChange(file, DebtChange, debt, "dollars")));
        }

        CheckAccounts(path, actions.ConvertAll(action => action.Account), opening.Book);
        return actions;
    }

    private static double ReadChange(ColumnFile file, FileColumn column, double bookTotal, string unit)
    {
        var change = file.Number(column) ?? 0;
        if (Math.Abs(change) > MaxActionMultiple * bookTotal)
        {
            file.Invalid(column, "BASE_UNITS", $"this is far more than the total of all accounts; write it in {unit}");
        }

        return change;
    }

    private static void CheckTime(ColumnFile file, RecordedEvent opening)
    {
        if (file.Time(Time) is { } time && (time < opening.Start || time > opening.End))
        {
            file.Invalid(Time, "OUTSIDE_EVENT", $"the event's prices run from {PriceBars.FormatTime(opening.Start)} "
                + $"to {PriceBars.FormatTime(opening.End)} UTC; remove the row or extend the prices");
        }
    }
}
