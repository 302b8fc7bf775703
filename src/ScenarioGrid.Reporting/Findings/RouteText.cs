using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The notes on an attack route that withholds a pass.</summary>
internal static class RouteText
{
    /// <summary>Returns the amount, the allowance, the rate or the cost, and the remedy.</summary>
    public static Note Describe(ReportData data, Finding finding)
    {
        var names = finding.Subject!.Split('.', 2);
        var amount = finding.GetFigure("takes") is { } takes ? Figures.FormatDollars(takes) : "an unknown amount";
        var allowance = Figures.FormatDollars(finding.Figures["allowance"]);
        var place = finding.Parent is { } name
            ? $" in stress case {Prose.Quote(StressCaseText.GetPhrase(data.Campaign, name))}"
            : "";
        var (reason, remedy) =
            finding.Code == FindingCode.RouteProfitable ? DescribeCost(finding) : DescribeRate(finding, names[0]);
        var text = $"In {data.NameCell(finding.Cell!.Value)}, the route {Prose.Quote(names[1])} of {names[0]} takes "
            + $"{amount}{place}, against an allowance of {allowance}. {reason}";
        return new Note(text, remedy);
    }

    private static (string Reason, string Remedy) DescribeCost(Finding finding)
    {
        const string Stage = "Stage its attack under \"stress\", with the budget that the system must withstand.";
        if (finding.GetFigure("cost") is not { } cost)
        {
            return ("Its cost is unknown.", Stage);
        }

        if (finding.GetFigure("maxTakes") is { } exposure)
        {
            var reason = $"Moving the price costs {Figures.FormatDollars(cost)}, and "
                + $"{Figures.FormatDollars(exposure)} depends on that price.";
            return (reason, "Use a deeper venue or a longer window. For a lender, set attackAsset to get an estimate.");
        }

        var capital = Figures.FormatDollars(finding.GetFigure("capital") ?? cost);
        var remedy = finding.Figures.ContainsKey("budget")
            ? $"Make it unprofitable, add a defence, or accept it with an attacker's budget below {capital}."
            : Stage;
        return ($"It costs {Figures.FormatDollars(cost)}.", remedy);
    }

    private static (string Reason, string Remedy) DescribeRate(Finding finding, string instance)
    {
        if (!finding.Figures.ContainsKey("rate"))
        {
            return ("Its rate is unknown.", $"Complete {instance}. 'scenariogrid exposure' shows what it lacks.");
        }

        string Format(string figure) => Figures.FormatIfKnown(finding.GetFigure(figure), Fraction.Info);
        var reason = $"Its rate is {Format("rate")} a year. Such routes total {Format("totalRate")}, and may total "
            + $"{Format("maxRate")}.";
        return (reason, $"Make it rarer, stage it with a shock, or limit {instance}.annualLoss.");
    }
}
