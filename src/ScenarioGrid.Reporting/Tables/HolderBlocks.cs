using System.Globalization;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The tables of the largest accounts in the changed assets, and of the liquidity to liquidate them.</summary>
internal static class HolderBlocks
{
    private const int MaxAccounts = 5;
    private const int MaxTables = 3;
    private const int MaxIdLength = 16;

    public static TextBlock CreateHolders(IReadOnlyList<ChangedAsset> assets)
    {
        var holders = assets.Where(asset => asset.ChangesCollateral).SelectMany(a => Tabulate(a, isDeposit: true));
        var borrowers = assets.Where(asset => asset.ChangesBorrowing || asset.Has(BookTerm.Price))
            .SelectMany(a => Tabulate(a, isDeposit: false));
        var tables = holders.Concat(borrowers).Take(MaxTables);
        return new TextBlock("holders", "Largest accounts with debt", [.. tables], []);
    }

    public static TextBlock CreateLiquidity(IReadOnlyList<ChangedAsset> assets, Func<BookAsset, AssetLiquidity?> find)
    {
        var sales =
            from asset in assets
            where asset.ChangesCollateral
            let market = find(asset.Current.Asset)
            where market is not null
            select new Sale(asset, market);
        var rows = sales.Where(sale => sale.CurrentBonus + sale.ProposedBonus > 0).ToList();

        var table = new TableBuilder<Sale>(rows);
        table.AddText("Liquidity", row => row.Asset.Name);
        table.AddFigures("Depth within 2 %", row => Figures.FormatDollars(row.Market.DepthAt2Percent));
        table.AddFigures("Bonus", row =>
            BookFigures.FormatMove(row.CurrentBonus, row.ProposedBonus, Fraction.Info) + row.LocateBonus());
        table.AddFigures("Sale within the bonus", row => row.Amount is null
            ? ""
            : BookFigures.FormatMove(row.Market.GetSale(row.CurrentBonus), row.Amount, Usd.Info));
        table.AddFigures("Largest position", row => row.Largest is { } value ? Figures.FormatDollars(value) : "");
        var thinnest = rows.Where(row => row.Multiple > 1).OrderByDescending(row => row.Multiple).Take(1);
        return new TextBlock("liquidity", "Liquidity", table.Build(), [.. thinnest.Select(Describe)]);
    }

    private static TextNote Describe(Sale sale)
    {
        var subject = sale.Asset.IsListing ? $"{sale.Asset.Name} supply cap" : $"largest {sale.Asset.Name} position";
        var multiple = sale.Multiple!.Value.ToString(sale.Multiple < 10 ? "0.0" : "N0", CultureInfo.InvariantCulture);
        return new TextNote(
            "Liquidation", $"The {subject} is {multiple} times what liquidators can sell at once without a loss.");
    }

    private static IReadOnlyList<TextTable> Tabulate(ChangedAsset asset, bool isDeposit)
    {
        var book = asset.Comparison.Current.Book;
        var proposed = asset.Comparison.Proposed.Book;
        var prices = book.GetPrices();
        var total = isDeposit ? asset.Current.Supplied : asset.Current.Borrowed;
        double GetTokens(int row) => book.Accounts[row].Holdings.Where(holding => holding.Asset == asset.Index)
            .Sum(holding => isDeposit ? holding.Supplied : holding.Borrowed);
        string FormatHealth(int row) => string.Join(" \u2192 ", new[] { book, proposed }
            .Select(terms => terms.Evaluate(terms.Accounts[row], terms.GetPrices()).HealthFactor)
            .Select(FormatHealthFactor).Distinct());

        var rows = Enumerable.Range(0, book.Accounts.Count)
            .Where(row => book.Accounts[row] is { Count: 1, HasDebt: true } && GetTokens(row) > 0);
        var table = new TableBuilder<int>(rows.OrderByDescending(GetTokens).Take(MaxAccounts));
        table.AddText($"{asset.Name} {(isDeposit ? "holder" : "borrower")}", row => Name(book.Accounts[row].Id));
        table.AddFigures(
            isDeposit ? "Deposit" : "Loan", row => Figures.FormatDollars(GetTokens(row) * prices[asset.Index]));
        table.AddFigures("Share", row => BookFigures.Format(GetTokens(row) / total, Fraction.Info));
        table.AddFigures("Total debt", row => Figures.FormatDollars(book.Evaluate(book.Accounts[row], prices).Debt));
        table.AddText(
            isDeposit ? "Main debt" : "Main collateral", row => NameLargest(book, row, isDeposit), isOptional: true);
        table.AddFigures("Health factor", FormatHealth);
        return table.Build();
    }

    /// <summary>Rounds down, so that a liquidatable account never shows 1.</summary>
    private static string FormatHealthFactor(double value) =>
        (Math.Floor(value * 1000 + 1e-9) / 1000).ToString("N3", CultureInfo.InvariantCulture);

    private static string Name(string id) => id switch
    {
        { Length: > MaxIdLength } => $"{id[..8]}\u2026{id[^4..]}",
        _ => id.All(char.IsAsciiDigit) ? $"Account {id}".TrimEnd() : id,
    };

    private static string NameLargest(PositionBook book, int row, bool isDebt)
    {
        double GetValue(Holding held) => (isDebt ? held.Borrowed : held.Supplied) * book.Assets[held.Asset].Price;

        var largest = book.Accounts[row].Holdings.MaxBy(GetValue);
        return GetValue(largest) > 0 ? book.Assets[largest.Asset].Name : "none";
    }

    private sealed record Sale(ChangedAsset Asset, AssetLiquidity Market)
    {
        public double CurrentBonus { get; } = ReserveFigure.GetSaleBonus(Asset.Comparison.Current, Asset.Current);

        public double ProposedBonus { get; } = ReserveFigure.GetSaleBonus(Asset.Comparison.Proposed, Asset.Proposed);

        public double? Amount => Market.GetSale(ProposedBonus);

        public double? Largest => Asset.Compare(ReserveFigure.LargestPosition).Current;

        /// <summary>The largest position, or the cap of a listing, divided by the sale.</summary>
        public double? Multiple => Amount > 0 ? Position / Amount : null;

        private double? Position => Asset.IsListing ? CapValue : Largest;

        private double? CapValue => Asset.Proposed.Asset.SupplyCap * Asset.Proposed.Asset.Price;

        /// <summary>Names the mode that pays the bonus, unless it is the asset's own.</summary>
        public string LocateBonus()
        {
            var reserves = Asset.Comparison.Proposed;
            var mode = reserves.Book.Modes.Concat(reserves.GetOpenModes(Asset.Index))
                .FirstOrDefault(terms => terms.Bonus == ProposedBonus && terms.Collateral.Contains(Asset.Index));
            var place = mode is null ? " on the largest position" : ListedTerms.Locate(mode);
            return ProposedBonus == Asset.Proposed.Asset.Bonus ? "" : place;
        }
    }
}
