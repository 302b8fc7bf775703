using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The facts about a campaign's inputs that a reader of the report would otherwise never see.</summary>
internal static class DataNotes
{
    private const string BorrowerCount = "borrowers";

    /// <summary>Returns the totals of a campaign's books.</summary>
    public static IEnumerable<TextNote> Create(Campaign campaign) =>
        campaign.Inputs.Where(input => input.Summary.GetFigure(BorrowerCount) > 0).Select(DescribeBook);

    private static TextNote DescribeBook(InputTable book)
    {
        string Dollars(string name) => Figures.FormatDollars(book.Summary.GetFigure(name));
        var borrowers = Prose.Count((int)book.Summary.GetFigure(BorrowerCount), "borrower");
        var text = $"{book.Name} has {borrowers} and {Dollars("debt")} of debt. Before any shock, "
            + $"{Dollars("liquidatableDebt")} is liquidatable and {Dollars("debtAboveCollateral")} exceeds collateral.";
        if (book.Summary.GetFigure("debtAboveCollateral") > 0)
        {
            text += " The figures for bad debt include this existing shortfall.";
        }

        return new TextNote("Book", text);
    }
}
