using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The result of one check over all required cases of a configuration.</summary>
public enum CheckResult
{
    /// <summary>The check was not made in every case.</summary>
    NotChecked,

    /// <summary>The check found nothing against the configuration.</summary>
    Holds,

    /// <summary>The check withholds the pass.</summary>
    Open,
}

/// <summary>The outcome of one check over all required cases of a configuration.</summary>
/// <param name="Check">The check.</param>
/// <param name="Outcome">The outcome that the gate has found.</param>
public sealed record CheckState(PassCheck Check, CheckResult Outcome)
{
    /// <summary>True if the check has found a difference that leaves the status as it is.</summary>
    public bool HasWarning { get; init; }

    /// <summary>Lists the checks of a configuration, without those that had nothing to examine.</summary>
    public static IEnumerable<CheckState> List(RunOutcome run, EvaluatedCell cell, bool hasRoutes)
    {
        var campaign = run.Campaign;
        var ports = campaign.Limits.SelectMany(campaign.GetTerms).Select(term => campaign.Measures[term].Port).ToList();
        bool HasSubject(PassCheck check) => check switch
        {
            PassCheck.Losses => campaign.WithAllMeasures().Measures.Any(UnlimitedLosses.NeedsLimit),
            PassCheck.Attacks => campaign.Instances.Any(instance => instance.Kind.IsAttack),
            PassCheck.Buffers => ports.Exists(port => port.PaidFrom is not null),
            PassCheck.Horizon => ports.Count > 0,
            PassCheck.Peak => campaign.Limits.Any(limit => WorstValues.FindTermsWithPeaks(campaign, limit).Any()),
            PassCheck.Routes => hasRoutes,
            PassCheck.Assumptions => cell.Assumptions is not { Inputs: 0 },
            PassCheck.Confirmation =>
                ports.Count > 0 && ConfirmationCheck.Applies(campaign, run.Grid.Count, cell.Index),
            PassCheck.TimeStep => ports.Count > 0 && run.Assessment.TimeStep is not { Cases: [] },
            PassCheck.Coverage or PassCheck.Data => false,
        };

        // The check of losses also asks for the limits that would accept routes.
        var review = Gate.Review(cell);
        var opensRoute = review.Objections.SelectMany(row => row.MissingLimits)
            .Any(finding => finding.Code is FindingCode.RouteNotLimited or FindingCode.RouteProfitable);
        foreach (var check in Enum.GetValues<PassCheck>())
        {
            if (review.Objections.Any(row => row.Check == check) || (check == PassCheck.Routes && opensRoute))
            {
                yield return new CheckState(check, CheckResult.Open);
            }
            else if (HasSubject(check))
            {
                var isOpen = review.Open.Any(row => row.Check == check) || run.Assessment.ProvisionalReason is not null;
                yield return new CheckState(check, isOpen ? CheckResult.NotChecked : CheckResult.Holds);
            }
        }
    }
}
