using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The facts about a campaign's inputs that a reader of the report would otherwise never see.</summary>
internal static class DataNotes
{
    private const string BorrowerCount = "borrowers";
    private const string RowCount = "rows";

    /// <summary>Returns the totals of a campaign's books.</summary>
    public static IEnumerable<TextNote> Create(Campaign campaign) =>
        campaign.Inputs.Where(input => GetFigure(input, BorrowerCount) > 0).Select(DescribeBook);

    public static bool IsMerged(InputTable input) => GetFigure(input, RowCount) < GetFigure(input, BorrowerCount);

    private static TextNote DescribeBook(InputTable book)
    {
        string Dollars(string name) => Figures.FormatDollars(GetFigure(book, name));
        var borrowers = Prose.Count((int)GetFigure(book, BorrowerCount), "borrower");
        var text = $"{book.Name} has {borrowers} and {Dollars("debt")} of debt. Before any shock, "
            + $"{Dollars("liquidatableDebt")} is liquidatable and {Dollars("debtAboveCollateral")} exceeds collateral.";
        if (GetFigure(book, "debtAboveCollateral") > 0)
        {
            text += " The figures for bad debt include this existing shortfall.";
        }

        return new TextNote("Book", text);
    }

    private static double GetFigure(InputTable input, string name) =>
        input.Summary.Figures.Where(figure => figure.Name == name).Sum(figure => figure.Value);
}
