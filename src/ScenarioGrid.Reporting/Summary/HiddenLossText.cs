using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The texts on a run that meets its limits, but is no evidence that they hold.</summary>
public static class HiddenLossText
{
    /// <summary>Returns the first finding that the other methods describe, or null.</summary>
    public static Finding? FindReason(RunAssessment assessment) => assessment.Findings.FirstOrDefault(finding =>
        finding.Code is FindingCode.HorizonTooShort or FindingCode.BufferExhausted or FindingCode.AttackNotTested
            or FindingCode.CaseNotLimited or FindingCode.LossNotLimited or FindingCode.DataMissing
            or FindingCode.NotChecked);

    /// <summary>Returns the problem and its remedy as two clauses.</summary>
    public static string Summarise(Finding reason) => $"{DescribeProblem(reason)}; {DescribeRemedy(reason)}";

    /// <summary>Returns the words that replace "pass" for a stress case that hides a loss, or null.</summary>
    internal static string? FindLabel(EvaluatedCell cell, string stressCase) => cell.FindObjection(stressCase) switch
    {
        null => null,
        CaseOutcome.Conditional => "conditional",
        _ => "not tested",
    };

    /// <summary>Returns the problem as a clause.</summary>
    internal static string DescribeProblem(Finding reason) => reason.Code switch
    {
        FindingCode.HorizonTooShort => "the scenario ends before the losses do",
        FindingCode.BufferExhausted => "the limited fund is exhausted, and no limit covers the remaining loss",
        FindingCode.CaseNotLimited => $"no limit on a measure applies in {reason.Subject ?? "this campaign"}",
        FindingCode.LossNotLimited => "a loss is limited only in cases without its cause",
        FindingCode.DataMissing => "a limit cannot be tested without recorded data",
        FindingCode.AttackNotTested when reason.Figures.ContainsKey("horizon") =>
            $"the scenario ends before the attack {Prose.Quote(reason.Subject ?? "")} can finish",
        FindingCode.AttackNotTested =>
            $"{reason.Subject} cannot work in {(reason.Parent is null ? "this scenario" : "a stress case")}",
        _ => $"the check {Prose.Quote(reason.Subject ?? "")} has no result",
    };

    /// <summary>Returns the remedy as a clause.</summary>
    internal static string DescribeRemedy(Finding reason) => reason.Code switch
    {
        _ when reason.GetFigure("horizon") is { } horizon =>
            $"run again with a horizon of {Continuation.FormatHorizon(horizon)}",
        FindingCode.CaseNotLimited => "add one",
        FindingCode.BufferExhausted or FindingCode.LossNotLimited => $"add a limit on {reason.Subject}",
        FindingCode.DataMissing => $"name a file in {reason.Subject}, or remove that limit",
        FindingCode.AttackNotTested => $"give {reason.Subject} the opportunity, time and budget that it needs",
        _ => "run the campaign with all its checks",
    };

    /// <summary>Returns a sentence with the hidden figure and its case, or null if there is none.</summary>
    internal static string? DescribeFigure(Campaign campaign, Finding reason)
    {
        var place = DescribePlace(campaign, reason);
        if (reason.Code == FindingCode.HorizonTooShort && reason.GetFigure("value") is { } value)
        {
            var limit = campaign.Limits.First(candidate => candidate.Text == reason.Subject);
            var unit = campaign.GetUnit(limit.Measure, limit.Statistic);
            var label = Prose.Capitalise(MeasureLabels.Get(campaign, limit.Measure, limit.Statistic));
            return $"{label} later reaches about {Figures.Format(value, unit, limit.Limit)} "
                + $"(limit {limit.Symbol} {Figures.FormatExact(limit.Limit, unit)}){place}.";
        }

        if (reason is { Code: FindingCode.BufferExhausted, Subject: { } name } && reason.GetFigure("mean") is { } mean)
        {
            var complete = campaign.WithAllMeasures();
            var measure = complete.IndexOfMeasure(name);
            var label = Prose.Capitalise(MeasureLabels.Get(complete, measure, "mean"));
            return $"{label} is {Figures.Format(mean, complete.GetUnit(measure, "mean"))}{place}.";
        }

        return reason.Parent is null ? null : $"This occurs{place}.";
    }

    /// <summary>Returns a phrase that names the stress case of a finding, or nothing for the base case.</summary>
    internal static string DescribePlace(Campaign campaign, Finding reason) =>
        reason.Parent is { } name ? $" in stress case {Prose.Quote(StressCaseText.GetPhrase(campaign, name))}" : "";
}
