using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds pauses and governance decisions that outlast the scenario in the reported configuration.</summary>
/// <remarks>A pause that has not ended has only postponed losses. A vote that has not ended has changed
/// nothing.</remarks>
internal sealed class HorizonTooShortRule : IFindingRule
{
    /// <summary>
    /// Minimum share of paths with an unfinished pause. A smaller share is attributed to false alarms.
    /// </summary>
    private const double MinPausedShare = 0.25;

    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Reported?.Index is not { } cell)
        {
            yield break;
        }

        var campaign = context.Campaign;
        var horizon = campaign.Grid.Horizon;
        foreach (var name in campaign.Instances.Select(instance => instance.Name))
        {
            var pausedShare = context.GetValue(cell, $"{name}.{WellKnownNames.Ports.StillPaused}", "mean");
            var decisionTime = context.GetValue(cell, $"{name}.{WellKnownNames.Ports.DecisionTime}", "p50");
            if (pausedShare >= MinPausedShare)
            {
                yield return Warn(FindingCode.PauseOutlastsHorizon, name, cell).With("share", pausedShare);
            }
            else if (decisionTime > horizon && IsAskedToDecide(campaign, name))
            {
                yield return Warn(FindingCode.DecisionOutlastsHorizon, name, cell)
                    .With("decisionTime", decisionTime)
                    .With("horizon", horizon);
            }
        }
    }

    private static bool IsAskedToDecide(Campaign campaign, string governance) => campaign.Instances
        .Where(instance => !instance.Kind.IsAttack)
        .Select(instance => instance.Slots.GetValueOrDefault(WellKnownNames.Slots.Governance))
        .Any(names => names?.Contains(governance) == true);

    private static Finding Warn(FindingCode code, string subject, long cell) =>
        new(code, FindingSeverity.Warning) { Subject = subject, Cell = cell };
}
