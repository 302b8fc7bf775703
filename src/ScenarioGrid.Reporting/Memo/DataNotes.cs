using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The facts about a campaign's inputs that a reader of the memo would otherwise never see.</summary>
internal static class DataNotes
{
    private const string BorrowerCount = "borrowers";
    private const string RowCount = "rows";

    private static readonly string[] FixedOracles = ["fixed-price-oracle", "exchange-rate-oracle", "discount-oracle"];

    /// <summary>Returns the totals of a campaign's books.</summary>
    public static IEnumerable<MemoNote> Create(Campaign campaign) =>
        campaign.Inputs.Where(input => GetFigure(input, BorrowerCount) > 0).Select(DescribeBook);

    /// <summary>Returns loading's warnings with one code, without the advice to the file's author.</summary>
    public static IEnumerable<string> GetWarnings(Campaign campaign, string code = "ASSUMPTION") => campaign.Warnings
        .Where(warning => warning.Code == code)
        .Select(warning => $"{Prose.Capitalise(warning.Message.Split("; ")[0])}.");

    /// <summary>Returns a caveat if a lender's oracle does not follow the market of its token.</summary>
    public static IEnumerable<string> DescribeFixedOracles(Campaign campaign, Func<string, bool> isSelected) =>
        from names in ListUsedByLenders(campaign, s => FixedOracles.Contains(s.Kind.Name) && isSelected(s.Name))
        select $"The oracle price from {names} ignores the token's market. A discount triggers no liquidation, "
            + "so the loss depends on the discount that is assumed.";

    /// <summary>Returns a caveat if a real book is liquidated on a venue whose depth has no data.</summary>
    public static IEnumerable<string> DescribeStatedDepth(Campaign campaign) =>
        from names in ListUsedByLenders(campaign, s => s.Kind.IndexOf("depthAt2Percent") >= 0 && s.Inputs.Count == 0)
        where Create(campaign).Any()
        select $"The depth of {names} is assumed, not fitted to quotes. It determines what liquidations recover.";

    /// <summary>Returns a sentence on depegs if a book has assets that follow the dollar.</summary>
    public static IEnumerable<string> GetUntested(Campaign campaign)
    {
        var books = campaign.Instances.SelectMany(spec => spec.Kind.Data).OfType<PositionBook>();
        return books.Any(book => book.Assets.Any(asset => asset.Factor == BookAsset.DollarFactor))
            ? ["A depeg of any asset that follows USD and has no oracle."]
            : [];
    }

    /// <summary>Returns true if costs of change come from merged rows, as for a large book with one pair.</summary>
    public static bool HasMergedAccounts(Campaign campaign) => campaign.Inputs.Any(IsMerged)
        && campaign.Instances.SelectMany(spec => spec.Kind.Data).Any(data => data is PositionBook { Pricing: null });

    public static bool IsMerged(InputTable input) => GetFigure(input, RowCount) < GetFigure(input, BorrowerCount);

    /// <summary>Returns one list of the selected instances in lenders' slots, or nothing if there are none.</summary>
    private static string[] ListUsedByLenders(Campaign campaign, Func<InstanceSpec, bool> isSelected)
    {
        var used = campaign.Instances.Where(spec => spec.Kind.Family == Family.Lending)
            .SelectMany(lender => lender.Slots.Values).SelectMany(slot => slot);
        var names = campaign.Instances.Where(isSelected).Select(spec => spec.Name).Intersect(used).ToList();
        var labels = names.Select(name => SettingLabels.ToLowerCase(ProposalConditions.Name(campaign, name)));
        return names.Count == 0 ? [] : [$"the {MemoContext.Shorten(Prose.List(labels), maxWords: 12)}"];
    }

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

        return new MemoNote("Book", text);
    }

    private static double GetFigure(InputTable input, string name) =>
        input.Summary.Figures.Where(figure => figure.Name == name).Sum(figure => figure.Value);
}
