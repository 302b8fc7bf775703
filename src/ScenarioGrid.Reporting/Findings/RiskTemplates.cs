using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using static ScenarioGrid.Reporting.Findings.FindingTemplates;
using static ScenarioGrid.Reporting.Summary.FindingTopic;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The templates of the findings on the losses that remain, and on the precision of figures.</summary>
internal sealed class RiskTemplates(ReportData data, RunSummary summary)
{
    /// <summary>The number of parties whose largest uncovered loss is on the first screen.</summary>
    private const int MaxBearers = 2;

    private string Sign => field ??= new HorizonCut(data).Sign;

    private List<Finding> LargestUncovered =>
        field ??= [.. data.GetFindings(FindingCode.UncoveredLoss).DistinctBy(loss => loss.Parent).Take(MaxBearers)];

    /// <summary>Returns the dollars that a finding leaves at risk, or 0 if it names none.</summary>
    public static double GetAmount(LabelledFinding finding) => finding switch
    {
        { Topic: not StillAtRisk } => 0,
        { Code: FindingCode.LargestRoute } => finding.Figures.GetValueOrDefault("takes", double.PositiveInfinity),
        _ => finding.Figures.Where(figure => figure.Key is "loss" or "es99" or "stake").Sum(figure => figure.Value),
    };

    /// <summary>Returns the words of a finding, or null for one on another topic.</summary>
    public LabelledFinding? Describe(Finding finding) => finding.Code switch
    {
        FindingCode.GriefingUnderStress => new(
            StillAtRisk,
            $"Attack \"{finding.Subject}\" can breach a limit under stress by losing "
            + Dollars(-finding.GetFigure("profit")),
            $"It does so in {data.NameCase(finding.Parent)}."),
        FindingCode.LargestRoute => DescribeRoute(finding),
        FindingCode.RiskierLoans => new(
            StillAtRisk, "New deposits could take riskier loans",
            new FillNotes(data, data.Change!).DescribeDollarLoans().First().Text),
        FindingCode.PegFailure => DescribePeg(finding),
        FindingCode.UncoveredLoss => DescribeUncovered(finding),
        FindingCode.AddedDowntime => DescribeDowntime(finding),
        FindingCode.TotalLoss => new(
            finding.Cell == summary.Reported?.Cell ? StillAtRisk : Background,
            $"A loss of {Dollars(finding.GetFigure("stake"))} wipes out {finding.Parent} in "
            + data.Name(data.FindCell(finding.Cell!.Value)!),
            "Their loss cannot be larger."),
        FindingCode.RoughEstimate => new(
            Background, $"{FindCriterion(finding).Label} has no upper bound",
            "The paths may have missed a rarer, larger loss."),
        FindingCode.PartialSample => new(
            Background, $"{FindCriterion(finding).Label} is measured on {(int)finding.Figures["paths"]} of "
            + $"{data.Results[summary.Reported!.Cell].Paths} paths"),
        FindingCode.PeakLoss => new(
            Background,
            $"{FindCriterion(finding).Label} peaks at {FindCriterion(finding).FormatInFull(finding.Figures["peak"])} "
            + "in the scenario, before prices recover"),
        _ => null,
    };

    private static LabelledFinding DescribeDowntime(Finding finding)
    {
        var (from, to) = Figures.FormatPair(finding.Figures["currentMean"], finding.Figures["mean"], Second.Info);
        return new(
            Warning, $"The change raises the mean of {finding.Subject} from {from} to {to}", "No limit covers it.");
    }

    private Metric FindCriterion(Finding finding) => data.Limits.Concat(data.Objectives).First(criterion =>
        data.Campaign.Measures[criterion.Measure].Name == finding.Subject && criterion.Statistic == finding.Parent);

    private LabelledFinding DescribeRoute(Finding finding)
    {
        var cell = finding.Cell!.Value;
        var (instance, route) = data.Exposures.Get(cell).Routes
            .First(item => $"{item.Instance}.{item.Route.Name}" == finding.Subject);

        // The needs stand in brackets, so they lose their own.
        var needs = Figures.Compact(RoutesBlock.FormatNeeds(route)).Replace(" (", ", ").Replace(")", "");
        var rate = route.AnnualRate is > 0 and var yearly
            ? $", at a rate of {Figures.Compact(Figures.FormatSampled(yearly, Fraction.Info))} a year"
            : "";
        var figures = new CaseFigures(data.Plan, data.Plan.Cells.Settings(cell));
        var isCounted = rate.Length > 0 && figures.IsLimited(instance, ExactFigure.AnnualLoss);
        var count = isCounted ? $", counted in {instance}.{ExactFigure.AnnualLoss}" : "";
        return new(
            StillAtRisk,
            $"A thief can take about {Dollars(route.Takes)} from {instance} ({route.Name}: {needs}){rate}{count}",
            "This is the mean of the largest listed theft, before any shock. A late alarm lets it take more.");
    }

    private LabelledFinding DescribePeg(Finding finding)
    {
        // A stored finding can be about a collateral that this version does not regard as pegged.
        var factor = finding.Subject!;
        var peg = data.Pegs.FirstOrDefault(p => p.Lender == finding.Parent && p.Failure.Factor == factor);
        var hasOthers = data.GetFindings(FindingCode.PegFailure).Any(other => other.Parent != finding.Parent);
        return new(
            data.Change?.Concerns(factor) == false ? Background : StillAtRisk,
            $"{Dollars(finding.GetFigure("loss"))} if {factor} fails",
            peg is null ? "" : PegText.Describe(peg, hasOthers));
    }

    private LabelledFinding DescribeUncovered(Finding finding)
    {
        var measure = data.Campaign.Measures[data.Campaign.IndexOfMeasure(finding.Subject!)];
        var place = data.Campaign.NamedCases[measure.Case].Name is [_, ..] name ? $" in {name}" : "";
        var amount = Sign + Dollars(finding.GetFigure("es99"));
        var isShown = LargestUncovered.Contains(finding) && data.Change is not { ChangesOnlyRates: true };
        return new(
            isShown ? StillAtRisk : Background,
            $"The worst 1% of paths{place} cost {finding.Parent} {amount} ({measure.Port.DisplayName})",
            $"No limit covers {NameAsInLimits(measure.Name)}. "
            + "The figure is the mean of those paths, without stress cases and up to the horizon.");
    }
}
