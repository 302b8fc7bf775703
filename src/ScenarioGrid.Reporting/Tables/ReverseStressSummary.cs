using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>
/// The summary of a reverse stress test: its verdict, the mildest stresses that violate a limit (the breaking points),
/// and any stress cases that could not be computed.
/// </summary>
public static class ReverseStressSummary
{
    /// <summary>Creates the formatter for the breaking points of a result.</summary>
    public static ReverseStressText CreateText(this ReverseStressResult result) =>
        new(result.RoundCampaign, result.Directions, result.BaseCase);

    /// <summary>
    /// Returns the sentences that describe a result, with a warning if stress cases could not be computed.
    /// </summary>
    /// <param name="result">The result.</param>
    /// <param name="subject">The name of the configuration, as the subject of a sentence.</param>
    public static IReadOnlyList<string> Describe(this ReverseStressResult result, string subject)
    {
        var breakingPoints = result.CreateText().GetSentences(subject, result.SingleStresses, result.CombinedStress);
        List<string> sentences = [.. DescribeAssessment(result), .. breakingPoints];
        if (result.FailedCases.MinBy(failed => failed.Distance) is not { } mildest)
        {
            return sentences;
        }

        var warning = FormattableString.Invariant($"{result.FailedCases.Count} stress cases could not be computed, ")
            + FormattableString.Invariant($"the mildest at {mildest.Distance:0.##} times the declared stress: ")
            + mildest.Result.Error;
        return result.IsIncomplete ? [$"Incomplete: {warning}", .. sentences] : [.. sentences, warning];
    }

    /// <summary>Returns a warning if the configuration is not known to pass.</summary>
    private static IEnumerable<string> DescribeAssessment(ReverseStressResult result)
    {
        var assessment = result.Assessment;
        var label = VerdictText.Label(assessment.Reason);
        if (assessment.Status == RunStatus.Fail && !result.BaseCase.ViolatesLimit)
        {
            yield return $"{label}: the configuration exceeds a limit in a stress case or under attack. "
                + "'scenariogrid run' names it.";
        }

        if (assessment.Reason.IsConditional())
        {
            yield return $"{label}: a pass needs further limits or facts. 'scenariogrid run' names them.";
        }

        // A search omits the checks on purpose, because the run that follows it makes them.
        var hidden = assessment.Findings.FirstOrDefault(finding => finding.Code is FindingCode.HorizonTooShort
            or FindingCode.BufferExhausted or FindingCode.AttackNotTested or FindingCode.CaseNotLimited
            or FindingCode.CauseNotLimited or FindingCode.DataMissing or FindingCode.ReplayTooShort);
        if (hidden is not null)
        {
            yield return $"{label}: the scenario hides a loss ({JsonValues.ToCode(hidden.Code)}). "
                + "'scenariogrid run' names the remedy.";
        }

        if (assessment.Reason.IsUndecided())
        {
            yield return TimeStepText.FindReason(assessment) is { } reason
                ? $"{label}: {reason}."
                : $"{label}: the paths do not show whether the configuration meets its limits.";
        }

        if (assessment.PathsNeeded is { } paths)
        {
            yield return VerdictText.DescribePathsNeeded(paths, "the configuration");
        }

        foreach (var warning in TimeStepText.GetWarnings(result.Campaign, assessment))
        {
            yield return warning.ToString();
        }
    }
}
