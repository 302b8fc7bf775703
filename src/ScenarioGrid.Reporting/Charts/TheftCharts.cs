using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The pictures of a theft: where its money flows, and who bears its loss.</summary>
internal static class TheftCharts
{
    private const int MaxVenues = 3;

    /// <summary>Creates the bars of the victims' losses.</summary>
    public static Chart CreateVictims(RunSummary summary, ComparedTheft theft)
    {
        var bars = theft.ListVictims().Select(v => new SpreadLoss(v.Party, "", v.Before, v.After, v.Text));
        var role = ReadingText.GetLabel(summary.Reported?.Role).ToLowerInvariant();
        var change = theft.HasToday ? $", today → {role}" : "";
        var thief = summary.Thefts.Any(other => other.Attack != theft.Shown.Attack) ? $" to {theft.Shown.Attack}" : "";
        var caption = $"{DescribeSample(summary, theft.Shown)}{change}. Holders include pools, and borrowers who pass "
            + "a part of their loss on to lenders.";
        return new Chart("victims", $"Victims lose {theft.Total}{thief}", caption, [new SpreadPlot(null, [.. bars])]);
    }

    /// <summary>Creates the flow in the reported configuration, or returns null if it has several lenders.</summary>
    public static Chart? CreateFlow(RunSummary summary, ComparedTheft compared)
    {
        if (compared.Reported is not { Lenders.Count: <= 1, Venue: { } venue } theft)
        {
            return null;
        }

        string Format(double dollars) => ComparedTheft.FormatAmount(theft, dollars);
        var source = new FlowNode(theft.Source, $"{Format(theft.Stolen)} stolen", IsLoser: true);
        var sale = new FlowEdge(theft.Proceeds, $"sells for {Format(theft.Proceeds)}");
        var plot = new FlowPlot(
            source, new FlowNode(theft.Attack), new FlowNode(venue), new FlowEdge(theft.Stolen), sale,
            [.. ListVenues(theft.Venues)]);
        var caption = $"{DescribeSample(summary, theft)}. The thief gets less than the tokens were worth.";
        if (theft.Lenders is [var lender])
        {
            // A liquidation at another venue has no place in the picture.
            var liquidation = new FlowEdge(lender.Liquidated, $"liquidates {Format(lender.Liquidated)}");
            plot = plot with
            {
                Lender = new FlowNode(lender.Name, $"{Format(lender.BadDebt)} bad debt", lender.BadDebt > 0),
                Loan = new FlowEdge(lender.Borrowed, $"borrows {Format(lender.Borrowed)}"),
                Liquidation = lender.Router == venue ? liquidation : null,
            };
            caption += " Bad debt and liquidations include honest borrowers' loans.";
        }

        var title = compared.HasToday ? "How the theft spreads after the change" : "How the theft spreads";
        return new Chart("flow", title, caption, [plot]);
    }

    private static string DescribeSample(RunSummary summary, TheftSummary theft) => FormattableString.Invariant(
        $"Means of {summary.Paths:N0} paths{(theft.Case.Length > 0 ? $" in {theft.Case}" : "")}");

    private static IEnumerable<FlowBranch> ListVenues(IReadOnlyList<VenueShare> venues)
    {
        var named = venues.Count > MaxVenues ? MaxVenues - 1 : venues.Count;
        var others = new VenueShare($"{venues.Count - named} others", venues.Skip(named).Sum(venue => venue.Share));
        var shown = named < venues.Count ? venues.Take(named).Append(others) : venues;
        static string Format(double share) => Figures.Compact(Figures.FormatSampled(share, Fraction.Info));
        return shown.Select(v => new FlowBranch(new FlowNode(v.Name, $"{Format(v.Share)} of volume"), v.Share));
    }
}
