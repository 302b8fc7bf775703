using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The words for a loss that anyone can inflict because an oracle is wrong.</summary>
internal static class FreeCreditText
{
    /// <summary>Describes a finding.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="breach">The sentence that quotes the breached limit, or an empty text.</param>
    public static LabelledFinding Describe(Finding finding, string breach)
    {
        var gap = finding.Gap!;
        var ratio = finding.Figures["ratio"];
        var error = Figures.Compact(Figures.Format(QuantityFormat.Rounded(Math.Abs(ratio - 1), 2), Fraction.Info));
        var time = finding.Figures["time"] > 0 ? $"after {Prose.Duration(finding.Figures["time"])}" : "from the start";
        var text = $"Anyone can take up to {FindingTemplates.Dollars(finding.GetFigure("takes"))} from {gap.Victim} "
            + $"{time}, when {gap.Oracle} reads {error} too {(ratio > 1 ? "high" : "low")}";
        var details = "This and any liquidation bonus count as bad debt, without the attacker's price impact. "
            + breach;
        return new LabelledFinding(FindingTopic.Open, text, details.TrimEnd(), Advise(finding, gap));
    }

    private static string Advise(Finding finding, OracleGap gap)
    {
        var asset = gap.AttackAsset is null ? "" : $"set \"attackAsset: {gap.AttackAsset}\" in {gap.Victim}, and ";
        return finding switch
        {
            { Missing: { } missing } => $"Add the limit {missing}, or prevent the loss.",
            _ when gap.Attack is not null =>
                $"For the exact loss, {asset}add this under \"stress\": - {gap.Attack}",
            _ when finding.Figures.ContainsKey("isStaged") =>
                "State the budget and the speed of the staged borrower, and let it buy at the lender's router. If the "
                + "gap lasts under three ticks, which that attack needs, choose safer settings or accept the loss with "
                + "a higher limit.",
            _ => "Choose a safer oracle or safer terms, or accept the loss with a higher limit.",
        };
    }
}
