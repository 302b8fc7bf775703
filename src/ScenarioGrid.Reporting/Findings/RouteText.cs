using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The notes on an attack route that withholds a pass.</summary>
internal static class RouteText
{
    /// <summary>Returns the route, its amount and any assumed inputs that open it, in a few words.</summary>
    public static string Summarise(ReportData data, Finding finding)
    {
        var problem = finding.Code switch
        {
            FindingCode.RouteNotLimited => ", and no limit accepts that",
            _ when finding.Figures.ContainsKey("lacksBudget") => ", and no stated budget rules that out",
            _ => finding.Figures.ContainsKey("cost") ? " at a profit" : " at an unknown cost",
        };
        var names = finding.Subject!.Split('.', 2);
        var theft = $"A thief can take {DescribeAmount(finding)} through {names[0]} ({names[1]})";
        return Figures.Compact(theft + problem + DescribeInputs(data, finding) + DescribeState(finding));
    }

    /// <summary>Returns the amount, the rate or the cost, and the remedy.</summary>
    public static Note Describe(ReportData data, Finding finding)
    {
        var names = finding.Subject!.Split('.', 2);
        var place = finding.Parent is { } name
            ? $" in stress case {Prose.Quote(StressCaseText.GetPhrase(data.Campaign, name))}"
            : "";
        var (reason, remedy) =
            finding.Code == FindingCode.RouteProfitable ? DescribeCost(finding) : DescribeRate(finding, names[0]);
        if (finding is { Code: FindingCode.RouteProfitable, Missing: { } acceptance })
        {
            reason += $" The limit {acceptance} would accept it.";
        }

        var inputs = DescribeInputs(data, finding);
        if (inputs.Length > 0 && finding.Missing is null)
        {
            var keys = ListInputs(finding).Select(input => input.Key).ToList();
            remedy = ConditionText.AdviseMeasuring(data.Campaign, Prose.List(keys), keys);
        }

        var text = $"In {data.NameCell(finding.Cell!.Value)}, the route {Prose.Quote(names[1])} of {names[0]} takes "
            + $"{DescribeAmount(finding)}{place}{inputs}{DescribeState(finding)}. {reason}";
        return new Note(text, remedy);
    }

    private static string DescribeState(Finding finding) =>
        finding.Figures.ContainsKey("isStressed") ? " once the shocks have struck" : "";

    private static string DescribeAmount(Finding finding) =>
        (finding.GetFigure("takes"), finding.GetFigure("maxTakes")) switch
        {
            ({ } takes, _) => Figures.FormatDollars(takes),
            (_, { } bound) => $"up to {Figures.FormatDollars(bound)}",
            _ => "an unknown amount",
        };

    /// <summary>Returns the figures that are named after inputs, such as "pool.refillTime".</summary>
    private static IEnumerable<KeyValuePair<string, double>> ListInputs(Finding finding) =>
        finding.Figures.Where(figure => figure.Key.Contains('.'));

    private static string DescribeInputs(ReportData data, Finding finding)
    {
        string Quote(KeyValuePair<string, double> input)
        {
            var names = input.Key.Split('.', 2);
            var range = new AssumedRange([names[0]], names[1], input.Value, input.Value, input.Value);
            return $"{input.Key} is {ConditionText.Format(data.Campaign, range, input.Value)}";
        }

        return ListInputs(finding).Any() ? $" if {Prose.List(ListInputs(finding).Select(Quote))}" : "";
    }

    private static (string Reason, string Remedy) DescribeCost(Finding finding)
    {
        const string Stage = "Stage its attack under \"stress\", with the budget that the system must withstand.";
        if (finding.Figures.ContainsKey("lacksBudget") && finding.GetFigure("capital") is { } needed)
        {
            return ($"It needs {Figures.FormatDollars(needed)}, and its attack has only the default budget.",
                $"State the attack's budget. One below {Figures.FormatDollars(needed)} closes the route.");
        }

        if (finding.GetFigure("cost") is not { } cost)
        {
            return ("Its cost is unknown.", Stage);
        }

        // No budget keeps an attacker from a route that is free.
        if (cost == 0 && !finding.Figures.ContainsKey("capital"))
        {
            return ("It costs nothing.", "Keep the oracle closer to the market, or lower the LTV.");
        }

        if (finding.Figures.ContainsKey("maxTakes"))
        {
            var reason = $"Moving the price costs {Figures.FormatDollars(cost)}.";
            return (reason, "Use a deeper venue or a longer window. For a lender, set attackAsset to get an estimate.");
        }

        var capital = Figures.FormatDollars(finding.GetFigure("capital") ?? cost);
        var remedy = finding.Figures.ContainsKey("budget")
            ? $"Make it unprofitable, add a defence, or state an attacker's budget below {capital}."
            : "Make it unprofitable, or stage its attack with the budget that the system must withstand.";
        return ($"It costs {Figures.FormatDollars(cost)}.", remedy);
    }

    private static (string Reason, string Remedy) DescribeRate(Finding finding, string instance)
    {
        var rate =
            finding.GetFigure("rate") is { } known ? $"{Figures.Format(known, Fraction.Info)} a year" : "unknown";
        var remedy = finding.Missing is { } missing
            ? $"Add the limit {missing}, or make the route smaller."
            : $"State what {instance} lacks, such as its owner, and limit {instance}.annualLoss. "
                + "'scenariogrid exposure' names it.";
        return ($"Its rate is {rate}.", remedy);
    }
}
