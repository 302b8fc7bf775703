using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Reporting.Summary.FindingTopic;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The templates of the findings on what a run assumes, and on what it does not test.</summary>
internal sealed class ScopeTemplates(ReportData data)
{
    /// <summary>Returns the words of a finding, or null for one on another topic.</summary>
    public LabelledFinding? Describe(Finding finding) =>
        DescribeAssumption(finding) ?? DescribeUntested(finding) ?? DescribeRule(finding);

    private static LabelledFinding ForAll(Finding finding, FindingTopic topic, string text, string detail = "") =>
        new(topic, text, $"{detail} Applies to {finding.Subject}.".TrimStart());

    private static LabelledFinding DescribeWarning(Finding finding)
    {
        var parts = finding.Parent!.Split("; ", 2);
        var topic = finding switch
        {
            { Subject: "ASSUMPTION" } => Assumed,
            { Severity: FindingSeverity.Warning } => Warning,
            _ => Background,
        };
        return new(topic, parts[0], Advice: parts is [_, var remedy] ? $"{Prose.Capitalise(remedy)}." : "");
    }

    /// <summary>Rounds a wait down, so that it promises no more than was tested.</summary>
    private static string FormatWait(double seconds)
    {
        var unit = seconds < 2 * TimeSpan.SecondsPerDay ? TimeSpan.SecondsPerMinute : TimeSpan.SecondsPerDay;
        return Prose.Duration(Math.Floor(seconds / unit) * unit);
    }

    private static string DescribeFormulas(InstanceSpec rule, double? wait)
    {
        var measures = rule.Kind.Ports.Where(port => port.Aggregation != Aggregation.None).ToList();
        var driven = rule.Kind.Program!.Driven;
        string?[] effects =
        [
            measures.Count > 0 ? $"gives {Prose.List(measures.Select(port => port.Name))}" : null,
            driven.Length > 0 ? $"drives {Prose.List(driven.Select(link => link.Name))}" : null,
            wait is { } seconds ? $"tested for {FormatWait(seconds)} more in calm markets" : null,
        ];
        return $"{rule.Name} {string.Join("; ", effects.OfType<string>())}";
    }

    private InstanceSpec FindSubject(Finding finding) => data.Campaign.Instances.First(i => i.Name == finding.Subject);

    private LabelledFinding? DescribeAssumption(Finding finding) => finding.Code switch
    {
        FindingCode.OneHistory => new(Assumed, "The replayed data is one history; intervals omit its uncertainty"),
        FindingCode.AccountsMerged =>
            new(Background, $"Merging the accounts of {finding.Subject} can hide small amounts"),
        FindingCode.InputWarning => DescribeWarning(finding),
        FindingCode.CapsFilled => ForAll(finding, Assumed, "Loans grow until each cap is full"),
        FindingCode.OracleIgnoresMarket => ForAll(
            finding, data.Change?.ConcernsOracle(finding.Subject!.Split(", ")[0]) == false ? Background : Assumed,
            "Size of a depeg, which the oracle ignores",
            "A discount triggers no liquidation, so the loss depends on the discount that is assumed."),
        FindingCode.DepthAssumed => ForAll(
            finding, Assumed, "Market depth", "It is not fitted to quotes, and determines what liquidations recover."),
        FindingCode.PositionsAdapted => ForAll(
            finding, Assumed, "Users have already adjusted their positions to the terms",
            "The figures do not describe the time just after a change."),
        FindingCode.PassiveBorrowers => ForAll(finding, Background, "Borrowers never repay or add collateral"),
        FindingCode.LendingRules => ForAll(
            finding, Background,
            $"The rules \"{finding.Parent}\" have {(finding.Figures["isCompared"] > 0 ? "" : "not ")}been compared "
            + "with a protocol's contracts"),
        FindingCode.NotValidated => new(
            Background, "Losses and attacks are model results whose probabilities are not validated",
            "Only price models, Maker's ETH-B liquidations, theft rates and a few losses were backtested, with mixed "
            + "results."),
        _ => null,
    };

    private LabelledFinding? DescribeUntested(Finding finding) => finding.Code switch
    {
        FindingCode.ManipulationNotTested => new(NotTested, $"Manipulation of the price of {finding.Subject}"),
        FindingCode.RatesNotTested => new(
            NotTested, "A run on deposits, and the lasting effects of the new rates",
            "The figures do not forecast how demand responds."),
        FindingCode.TacticsNotSearched => new(
            NotTested, $"Other tactics of {Prose.Quote(finding.Subject!)}",
            "The result rests on no search, so another tactic may breach a limit."),
        FindingCode.TacticsPinned =>
            new(NotTested, $"Another {ListPinned(finding)} of {Prose.Quote(finding.Subject!)}"),
        FindingCode.TacticsFailed => new(
            NotTested,
            $"{Prose.Count((int)finding.Figures["tactics"], "tactic")} of {Prose.Quote(finding.Subject!)} "
            + "(simulation error)"),
        FindingCode.HaltNotTested => new(NotTested, $"A halt of {finding.Subject ?? "the chain"}"),
        FindingCode.StressNotTested => new(NotTested, "Shocks larger than those above"),
        FindingCode.CasesNotCombined => DescribeUncombined(finding),
        FindingCode.DepegNotTested =>
            new(NotTested, "Stablecoin depeg", "Assets that follow USD and have no oracle keep their price."),
        FindingCode.OutsideFigure => new(NotTested, finding.Subject!),
        _ => null,
    };

    private LabelledFinding? DescribeRule(Finding finding) => finding.Code switch
    {
        FindingCode.OwnFormulas => new(
            OwnFormulas, DescribeFormulas(FindSubject(finding), finding.GetFigure("wait")),
            "The units of these formulas are checked, but not whether they describe the protocol."),
        FindingCode.RuleAccrues =>
            new(NotTested, $"{finding.Subject} after the horizon, since it also worsens without stress"),
        FindingCode.RuleInCalmMarkets => new(
            NotTested, $"Price moves after the horizon, while the terms of {finding.Subject} still run",
            "Markets are calm in that time.", "Lengthen the horizon to include them."),
        FindingCode.ShortRuleWait => new(
            NotTested, $"Later losses after {FormatWait(finding.Figures["wait"])}",
            "A longer wait would take too many steps.", "Raise \"every\" to follow the rules for longer."),
        _ => null,
    };

    private string ListPinned(Finding finding) =>
        Prose.List(FindSubject(finding).PinnedTactics.Select(key => key == WellKnownNames.Onset ? "onset" : key));

    private LabelledFinding DescribeUncombined(Finding finding)
    {
        var name = Prose.Quote(StressCaseText.GetPhrase(data.Campaign, finding.Subject!));
        var rest = (int)finding.Figures["cases"] - 1 is > 0 and var others
            ? $" or {Prose.Count(others, "other case")}"
            : "";
        return new(
            NotTested, $"All stresses combined with {name}{rest}",
            "The case with all uncertainties at their worst leaves out the entries under uncertainties.cases.",
            "List a combination there to test it.");
    }
}
