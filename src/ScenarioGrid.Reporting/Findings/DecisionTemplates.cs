using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Reporting.Summary.FindingTopic;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The templates of the findings on what a verdict rests on, and on the first effects of a change.</summary>
internal sealed class DecisionTemplates(ReportData data, RunSummary summary)
{
    private EvaluatedCell Cell => data.FindCell(summary.Reported!.Cell)!;

    /// <summary>Names the settings in which one configuration differs from another.</summary>
    public static string NameDifferences(RunSummary summary, EvaluatedCell cell, EvaluatedCell other) => string.Join(
        ", ",
        ReportData.GetDifferences(cell, other)
            .Select(axis => $"{summary.Parameters[axis].Label} {summary.Parameters[axis].Quote(cell.Settings[axis])}"));

    /// <summary>Returns the words of a finding on the verdict, or null for any other.</summary>
    public LabelledFinding? DescribeBasis(Finding finding) => finding.Code switch
    {
        FindingCode.NoLimits => new(Open, $"No limits are set, so nothing can fail{DescribeRanking()}"),
        FindingCode.LowersRisk => new(
            Why, "The proposal lowers the risk, so it need not meet the limits",
            Cell.Change is { HasOnlyExistingLoans: true } ? "Only existing loans are simulated." : ""),
        FindingCode.InheritedBreach => new(
            Why,
            $"{summary.Limits[FindLimit(finding)].Label} is breached today, and the proposal adds little or nothing",
            DescribeSource(summary.Limits[FindLimit(finding)].Measure)),
        FindingCode.NotConfirmed =>
            new(Open, "Fresh paths do not confirm the result", "One of many alternatives can pass by chance."),
        _ => null,
    };

    /// <summary>Returns the words of a finding on what follows the decision, or null for any other.</summary>
    public LabelledFinding? DescribeEffect(Finding finding) => finding.Code switch
    {
        FindingCode.LaterLoss => DescribeLaterLoss(finding),
        FindingCode.ChangeCost => DescribeCost(finding.Figures["liquidatable"]),
        FindingCode.NextStep => DescribeStep(),
        _ => null,
    };

    private int FindLimit(Finding finding) => summary.Limits.ToList().FindIndex(l => l.Expression == finding.Subject);

    private string DescribeRanking() => data.Recommendation?.PrimaryObjective is { } first && summary.Counts.Total > 1
        ? $"; ranked by {summary.Objectives[first].ShortLabel}"
        : "";

    /// <summary>Names the part of an inherited loss, such as a price factor, that accounts for most of it.</summary>
    private string DescribeSource(int measure)
    {
        double GetMean(string name) => data.GetValue(Cell.Index, name, "mean") ?? 0;
        var total = data.Campaign.Measures[measure].Name;
        var parts = data.Campaign.Measures.Where(part => part.Name == $"{total}.{part.Port.Key}");
        return parts.Where(part => GetMean(part.Name) > GetMean(total) / 2).ToList() is [var source]
            ? $"That breach comes mostly from {source.Port.Key}, and needs a remedy of its own."
            : "That breach needs a remedy of its own.";
    }

    /// <remarks>It is on the first screen if no case before the horizon is worse.</remarks>
    private LabelledFinding DescribeLaterLoss(Finding finding)
    {
        var limit = summary.Limits[FindLimit(finding)];
        var worst = summary.Reported!.Configuration.Limits[FindLimit(finding)];
        var value = limit.Format(finding.GetFigure("value") ?? double.PositiveInfinity);
        return new(
            worst is { Source: ReadingSource.AfterHorizon, Mark: Verdict.Pass } ? StillAtRisk : Background,
            $"{limit.Label} reaches {value} after the horizon");
    }

    private LabelledFinding DescribeCost(double total)
    {
        var costs = data.Outcome.Evidence.ChangeCosts.Where(cost => cost.Cell == Cell.Index).ToList();
        var owners = data.Campaign.Instances.IntersectBy(costs.Select(cost => cost.Instance), spec => spec.Name);
        var isSimulated = total == costs.Sum(cost => cost.Liquidatable);
        var amount = isSimulated ? data.FormatChangeCost(Cell)! : Figures.FormatDollars(total);
        return new(
            total > 0 ? Warning : Background, $"The change makes {Figures.Compact(amount)} liquidatable at once",
            owners.All(owner => owner.Inputs.Count == 0) ? "The positions are synthetic." : "");
    }

    private LabelledFinding DescribeStep()
    {
        var choice = data.Recommendation!;
        var step = choice.NextStep;
        var status = step is null ? "not simulated" : ReadingText.Describe(data.GetVerdict(step).Reason);
        var settings = NameDifferences(summary, Cell with { Settings = choice.NextStepSettings! }, Cell);
        var cost = step is null ? null : data.FormatChangeCost(step);
        return new(
            Warning, $"Step 1 of {choice.StepCount}: {settings} ({status})",
            cost is null ? "" : $"That step makes {cost} liquidatable.");
    }
}
