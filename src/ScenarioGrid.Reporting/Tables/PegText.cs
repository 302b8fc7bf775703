using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The sentences and the table that describe the failure of pegged collateral.</summary>
internal static class PegText
{
    private const int SignificantDigits = 2;

    /// <summary>Returns a table of the pegged collateral of a book, or no table if there is none.</summary>
    public static TextTable[] Tabulate(BookExposure exposure)
    {
        var caption = "Failure of collateral that appears to be pegged, without liquidations. The assumed limit on "
            + $"debt above collateral is {Dollars(exposure.DefaultLimit)}";
        string[] headings = ["factor", "discount that breaches the limit", "loss if worthless"];
        return exposure.PegFailures.Count == 0
            ? []
            : [new TextTable(caption, headings, exposure.PegFailures.Select(FormatRow))];
    }

    private static string[] FormatRow(PegFailure peg) =>
        [peg.Factor, peg.BreachingDiscount is { } discount ? Percent(discount) : "none", Dollars(peg.LossIfWorthless)];

    /// <summary>Returns the paragraph on one pegged collateral.</summary>
    public static string Describe(PeggedCollateral peg, bool namesLender)
    {
        var name = namesLender ? $"{peg.Failure.Factor} in {peg.Lender}" : peg.Failure.Factor;
        var tested = peg.TestedDiscount switch
        {
            null => "",
            0 => "The tested scenario imposes no discount. ",
            { } discount => $"The tested scenario imposes a discount of {Percent(discount)}. ",
        };
        var breach = peg.Failure switch
        {
            { Limit: null } => "",
            { BreachingDiscount: 0 } => "the limit is already breached, and ",
            { BreachingDiscount: { } discount } => $"a discount of {Percent(discount)} breaches the limit, and ",
            _ => "no discount breaches the limit, and ",
        };
        var loss = Dollars(peg.Failure.LossIfWorthless);
        var crash = peg.Failure.BreachingDiscount > 0 ? " In a crash, a smaller discount can breach the limit." : "";
        return $"Peg failure of {name}. {tested}Without other shocks or liquidations, {breach}"
            + $"a worthless token costs {loss} on existing loans.{crash}";
    }

    private static string Percent(double share) => $"{QuantityFormat.Number(Round(100 * share))} %";

    private static string Dollars(double value) => Figures.FormatDollars(Round(value));

    private static double Round(double value) => QuantityFormat.Rounded(value, SignificantDigits);
}
