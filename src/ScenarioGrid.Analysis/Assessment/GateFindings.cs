using System.Text.Json;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The findings that explain why the gate withheld a pass. They never change the status.</summary>
internal static class GateFindings
{
    /// <summary>Returns the changes that the run does not test.</summary>
    public static IEnumerable<Finding> FindUntestedChanges(AssessmentContext context)
    {
        // Searches evaluate parts of a sweep on purpose, so the omission is only a warning.
        if (context.Campaign.Sweep.OmitsProposal)
        {
            return [new Finding(FindingCode.ProposalOmitted, FindingSeverity.Warning)];
        }

        Finding Describe(UntestedChange change) => new(FindingCode.ChangeNotTested, FindingSeverity.Error)
        {
            Subject = change.Axis is { } axis ? context.Grid.Axes[axis].Name : null,
            Parent = JsonNamingPolicy.KebabCaseLower.ConvertName(change.Reason.ToString()),
            Cell = context.Reported?.Index,
        };
        return (context.Reported?.Change?.Untested ?? []).Select(Describe);
    }

    /// <summary>Returns the attacks that the base case blocks or, without any other reason, a missing check.</summary>
    public static IEnumerable<Finding> FindGaps(EvaluatedCell cell)
    {
        if (cell.IsTested)
        {
            var missing = Gate.Review(cell).Open.Take(1);
            return missing.Select(result => Finding.ForMissing(result.Check) with { Cell = cell.Index });
        }

        var blocked = new Finding(FindingCode.AttackNotTested, FindingSeverity.Error) { Cell = cell.Index };
        return cell.InfeasibleAttacks.Select(attack => blocked with { Subject = attack });
    }

    /// <summary>Returns the reasons why the scenario hides losses of the assessed configurations.</summary>
    public static IEnumerable<Finding> FindHiddenLosses(AssessmentContext context) =>
        context.AssessedCells.Select(cell => cell.HiddenLoss).OfType<Finding>();

    /// <summary>Returns one finding for each limit that the assessed configurations lack.</summary>
    public static IEnumerable<Finding> FindMissingLimits(AssessmentContext context, StatusReason status)
    {
        // The amounts of the reported configuration come first. Today's larger ones would weaken the advice.
        var severity = status.GetStatus() == RunStatus.Open ? FindingSeverity.Error : FindingSeverity.Warning;
        var findings = context.AssessedCells.Reverse().SelectMany(cell => cell.MissingLimits);
        return findings.DistinctBy(finding => finding.Missing!.Figure).Select(f => f with { Severity = severity });
    }

    /// <summary>Returns the conditions, with the one that matters most to the reader first.</summary>
    public static IEnumerable<Finding> FindConditions(AssessmentContext context, StatusReason status)
    {
        var severity = status.IsConditional() ? FindingSeverity.Error : FindingSeverity.Warning;
        foreach (var cell in context.AssessedCells.Reverse().Where(cell => cell.IsConditional))
        {
            if (cell is { Assumptions: { Holds: false } check, BreachesAtPeak: false })
            {
                yield return Describe(context, check, severity);
            }

            foreach (var reason in cell.ListReasons(CaseOutcome.Conditional))
            {
                yield return reason with { Severity = severity };
            }
        }

        if (context.Reported is { MeetsLimits: true } && context.Frontier.HasOpenCircumstance(context.Campaign))
        {
            yield return new Finding(FindingCode.HoldsOnlyWhile, severity);
        }

        if (context.Campaign.IsDraft)
        {
            yield return new Finding(FindingCode.Draft, severity);
        }
    }

    /// <summary>Turns an error into a warning if it is no reason against the proposal.</summary>
    public static Finding SetSeverity(Finding finding, AssessmentContext context) =>
        context.Frontier.Recommendation is { IsProposal: true, Cell: var proposal }
        && finding is { Severity: FindingSeverity.Error, Cell: { } cell }
        && (cell != proposal.Index || proposal.IsRiskReduction || IsAdoptedDespiteBreach(proposal))
            ? finding with { Severity = FindingSeverity.Warning }
            : finding;

    private static bool IsAdoptedDespiteBreach(EvaluatedCell proposal) =>
        Gate.Judge(proposal, isProposal: true).Reason == StatusReason.InheritedBreach;

    private static Finding Describe(AssessmentContext context, AssumptionCheck check, FindingSeverity severity)
    {
        var finding = new Finding(FindingCode.HoldsOnlyWhile, severity)
        {
            Subject = check.Condition?.Input.Key,
            Parent = check.Error is null ? context.Campaign.Limits[check.Limit].Text : null,
            Cell = check.Cell,
        };
        return finding.With("assumed", check.Condition?.Input.Value)
            .With("breakEven", check.Condition?.BreakEven)
            .With("value", check.Value);
    }
}
