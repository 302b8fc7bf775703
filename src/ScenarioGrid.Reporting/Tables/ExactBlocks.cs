using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The tables of the reserves and of the open credit under the current and the proposed terms.</summary>
internal static class ExactBlocks
{
    /// <summary>The number of loans per collateral above which the smaller ones are summed.</summary>
    private const int MaxLoans = 5;

    /// <summary>The caveat of every change of rates.</summary>
    private static readonly TextNote RunNotTested = new(
        "Not tested", "A run on deposits. The figures also do not forecast how demand responds to the new rates.");

    /// <summary>Returns the modes whose debt cap changes.</summary>
    private static IEnumerable<(BookMode Current, BookMode Proposed)> GetDebtCaps(BookComparison comparison) =>
        comparison.Current.Modes.Zip(comparison.Proposed.Modes).Where(m => m.First.DebtCap != m.Second.DebtCap);

    public static TextBlock CreateFigures(BookComparison comparison, IReadOnlyList<ChangedAsset> assets)
    {
        var ofModes = GetDebtCaps(comparison).Select(mode => new Row(
            $"Room under the debt cap of mode {mode.Current.Name}", BookReserves.GetDebtRoom(mode.Current),
            BookReserves.GetDebtRoom(mode.Proposed), Usd.Info));
        var rows = ofModes.Concat(assets.SelectMany(asset => GetRows(asset, namesAsset: assets.Count > 1)));

        var table = new TableBuilder<Row>(rows.OrderBy(row => row.Texts.Current == row.Texts.Proposed));
        table.AddText(assets is [var only] ? only.Name : "Figure", row => row.Label);
        AddValues(table);
        TextNote[] notes = assets.Any(asset => asset is { ChangesRates: true, IsListing: false }) ? [RunNotTested] : [];
        if (assets.Any(asset => ShowsCredit(asset) && asset.Compare(ReserveFigure.FailureLoss).Proposed > 0))
        {
            const string Definition = "All that can be owed against it, with its cap full and at its highest LTV.";
            notes = [new TextNote(Prose.Capitalise(ReserveFigure.FailureLoss.Label), Definition), .. notes];
        }

        return new TextBlock("exact", "Exact figures", table.Build(), notes);
    }

    public static TextBlock CreateCredit(IReadOnlyList<ChangedAsset> assets)
    {
        var table = new TableBuilder<Row>(assets.Where(ShowsCredit).SelectMany(GetLoans));
        table.AddText("Open credit", row => row.Label);
        AddValues(table);
        table.AddText("Bound by", row => row.Bound);
        table.AddFigures("LTV", row => row.Ltv, isOptional: true);

        var tables = table.Build();
        var definition = new TextNote(
            "Open credit", "What new deposits can borrow now, and so what stolen or unbacked tokens could take.");
        return new TextBlock("credit", "New loans", tables, tables.Count > 0 ? [definition] : []);
    }

    private static bool ShowsCredit(ChangedAsset asset) =>
        asset.ChangesCredit || (asset.ChangesLiquidation && asset.Compare(ReserveFigure.OpenCredit).Differs);

    private static void AddValues(TableBuilder<Row> table)
    {
        table.AddFigures("Current", row => row.Texts.Current);
        table.AddFigures("Proposed", row => row.Texts.Proposed);
    }

    private static IEnumerable<ReserveFigure> SelectFigures(ChangedAsset asset)
    {
        List<ReserveFigure> figures = [];
        void AddIf(bool matters, params ReserveFigure[] added) => figures.AddRange(matters ? added : []);

        AddIf(asset.Has(BookTerm.SupplyCap), ReserveFigure.SupplyCapUsage);
        AddIf(asset.Has(BookTerm.SupplyCap, BookTerm.Frozen), ReserveFigure.SupplyRoom);
        AddIf(ShowsCredit(asset), ReserveFigure.OpenCredit);
        AddIf(ShowsCredit(asset), ReserveFigure.FailureLoss);
        AddIf(asset.Has(BookTerm.Ltv, BookTerm.Collateral), ReserveFigure.MaxLtv);
        AddIf(asset.ChangesCollateral, ReserveFigure.DebtBacked, ReserveFigure.DebtBackedShare);
        AddIf(asset.Has(BookTerm.BorrowCap), ReserveFigure.BorrowCapUsage, ReserveFigure.BorrowRoom);
        AddIf(asset.ChangesBorrowing, ReserveFigure.Lendable, ReserveFigure.Utilisation);
        AddIf(asset.ChangesRates, ReserveFigure.Utilisation, ReserveFigure.BorrowRate, ReserveFigure.SupplyRate);
        AddIf(asset.ChangesRates, ReserveFigure.Revenue, ReserveFigure.MaxBorrowRate, ReserveFigure.CashAtKink);
        AddIf(asset.ChangesBorrowing && asset.Compare(ReserveFigure.BorrowRoom).Differs, ReserveFigure.BorrowRoom);
        return figures.Distinct();
    }

    private static IEnumerable<Row> GetRows(ChangedAsset asset, bool namesAsset)
    {
        Row Create(string label, double? current, double? proposed, UnitInfo unit) =>
            new(namesAsset ? $"{asset.Name} {label}" : Prose.Capitalise(label), current, proposed, unit);

        var figures = SelectFigures(asset).Select(asset.Compare).Where(row => row.Current > 0 || row.Proposed > 0);
        foreach (var row in figures)
        {
            yield return Create(row.Figure.Label, row.Current, row.Proposed, row.Figure.GetUnit(row.Asset));
        }

        var books = asset.Comparison;
        if (!asset.Compare(ReserveFigure.MaxLtv).Differs
            && books.FindChangedLtvs(asset.Index).FirstOrDefault() is { } debt)
        {
            yield return Create(
                $"LTV of new {debt.Asset.Name} loans", books.Current.GetMaxLtv(asset.Index, debt.Index),
                books.Proposed.GetMaxLtv(asset.Index, debt.Index), Fraction.Info);
        }

        if (asset.FindBreakEvenDebt() is { } breakEven)
        {
            var tokens = BookSetting.GetTokenUnit(asset.Current.Asset);
            yield return Create("debt that earns today's revenue", asset.Current.Borrowed, breakEven, tokens);
        }

        if (asset is { IsListing: true, Proposed.Asset: var terms })
        {
            yield return Create("value of the supply cap", 0, asset.Proposed.SupplyRoom * terms.Price, Usd.Info);
        }
    }

    private static IEnumerable<Row> GetLoans(ChangedAsset asset)
    {
        string Name(OpenLoan loan) => $"{loan.Asset.Name} against {asset.Name}{ListedTerms.Locate(loan.Mode)}";

        var current = OpenLoan.Find(asset.Comparison.Current, asset.Current).ToLookup(Name);
        var proposed = OpenLoan.Find(asset.Comparison.Proposed, asset.Proposed).ToLookup(Name);
        Row Create(string name)
        {
            OpenLoan[] loans = [.. current[name], .. proposed[name]];
            return new Row(name, current[name].Sum(l => l.Value), proposed[name].Sum(l => l.Value), Usd.Info)
            {
                Bound = DescribeBounds(loans),
                Ltv = FormatLtv(loans),
            };
        }

        var rows = proposed.Concat(current).Select(loans => loans.Key).Distinct().Select(Create)
            .OrderByDescending(row => row.Current + row.Proposed).ToList();
        var rest = rows.Skip(MaxLoans - 1).ToList();
        var label = $"{rest.Count} other loans against {asset.Name}";
        var sum = new Row(label, rest.Sum(row => row.Current), rest.Sum(row => row.Proposed), Usd.Info);
        return rows.Count <= MaxLoans ? rows : rows.Take(MaxLoans - 1).Append(sum);
    }

    private static string FormatLtv(OpenLoan[] loans) =>
        BookFigures.FormatMove(loans[0].Mode.LoanToValue, loans[^1].Mode.LoanToValue, Fraction.Info);

    private static string DescribeBounds(OpenLoan[] loans) =>
        string.Join(" \u2192 ", loans.Select(DescribeBound).Distinct());

    private static string DescribeBound(OpenLoan loan) => loan.Bound switch
    {
        CreditBound.SupplyCap => "supply cap",
        CreditBound.Cash => $"{loan.Asset.Name} cash",
        CreditBound.BorrowCap => $"{loan.Asset.Name} borrow cap",
        CreditBound.DebtCap => "debt cap",
        _ => "no cap or cash is stated",
    };

    private sealed record Row(string Label, double? Current, double? Proposed, UnitInfo Unit)
    {
        public (string Current, string Proposed) Texts { get; } = BookFigures.FormatPair(Current, Proposed, Unit);

        public string Bound { get; init; } = "";

        public string Ltv { get; init; } = "";
    }
}
