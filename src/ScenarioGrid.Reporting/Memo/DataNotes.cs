using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The facts about a campaign's inputs that a reader of the memo would otherwise never see.</summary>
internal static class DataNotes
{
    private const string BorrowerCount = "borrowers";
    private const string RowCount = "rows";

    /// <summary>Returns the assumptions of which loading the campaign warned, and the totals of its books.</summary>
    public static IEnumerable<MemoNote> Create(Campaign campaign)
    {
        // The text after a semicolon is advice for the author of the file.
        var caveats = campaign.Warnings.Where(warning => warning.Code == "ASSUMPTION")
            .Select(warning => $"{Prose.Capitalise(warning.Message.Split("; ")[0])}.").Distinct();
        var books = campaign.Inputs.Where(input => GetFigure(input, BorrowerCount) > 0).Select(DescribeBook);
        return caveats.Select(text => new MemoNote("Caveat", text)).Concat(books);
    }

    /// <summary>Returns a sentence on depegs if a book has assets that follow the dollar.</summary>
    public static IEnumerable<string> GetUntested(Campaign campaign)
    {
        var books = campaign.Instances.SelectMany(spec => spec.Kind.Data).OfType<PositionBook>();
        return books.Any(book => book.Assets.Any(asset => asset.Factor == BookAsset.DollarFactor))
            ? ["A depeg of any asset that follows USD and has no oracle."]
            : [];
    }

    /// <summary>Returns true if a book is simulated with fewer rows than it has borrowers.</summary>
    public static bool HasMergedAccounts(Campaign campaign) => campaign.Inputs.Any(IsMerged);

    private static bool IsMerged(InputTable input) => GetFigure(input, RowCount) < GetFigure(input, BorrowerCount);

    private static MemoNote DescribeBook(InputTable book)
    {
        string Dollars(string name) => Figures.FormatDollars(GetFigure(book, name));
        var borrowers = Prose.Count((int)GetFigure(book, BorrowerCount), "borrower");
        var text = $"{book.Name} has {borrowers} and {Dollars("debt")} of debt. Before any shock, "
            + $"{Dollars("liquidatableDebt")} is liquidatable and {Dollars("debtAboveCollateral")} exceeds collateral.";
        if (GetFigure(book, "debtAboveCollateral") > 0)
        {
            text += " The figures for bad debt include this existing shortfall.";
        }

        if (IsMerged(book))
        {
            var rows = Prose.Count((int)GetFigure(book, RowCount), "row");
            text += $" Merging the accounts into {rows} can hide small amounts.";
        }

        return new MemoNote("Book", text);
    }

    private static double GetFigure(InputTable input, string name) =>
        input.Summary.Figures.Where(figure => figure.Name == name).Sum(figure => figure.Value);
}
