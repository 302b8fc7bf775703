using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>Separates attacks that the scenario's set-up blocks from those that the configuration deters.</summary>
internal static class AttackFeasibility
{
    /// <summary>Returns the attacks that the set-up blocks on the median path of the base case.</summary>
    public static List<string> FindInfeasible(Campaign campaign, CellResult result) =>
    [
        .. campaign.Instances
            .Where(instance => instance.Kind.IsAttack && IsInfeasible(campaign, result, instance))
            .Select(attack => attack.Name),
    ];

    /// <summary>Returns true if the set-up blocks an attack on the median path of a result.</summary>
    public static bool IsInfeasible(
        Campaign campaign, CellResult result, InstanceSpec attack, bool isStressCase = false)
    {
        var blocker = GetBlocker(campaign, result, attack);

        // A budget that the analyst chose is part of the threat model. A default budget is not, so a profitable attack
        // that only the default budget prevents has not been tested.
        return blocker is AttackBlocker.Arbitrage or AttackBlocker.Horizon
            || (blocker == AttackBlocker.NoOpportunity && LacksTheft(campaign, result, attack))
            || (blocker == AttackBlocker.InsufficientBudget
                && GetMedian(campaign, result, $"{attack.Name}.{WellKnownNames.Ports.Attempted}") == 0
                && !HasChosenBudget(campaign, attack, isStressCase));
    }

    /// <summary>Returns true if the horizon blocks an attack on the median path of a result.</summary>
    public static bool IsTooLate(Campaign campaign, CellResult result, InstanceSpec attack) =>
        GetBlocker(campaign, result, attack) == AttackBlocker.Horizon;

    /// <summary>Returns true if an attack waits on every path for a theft that no stress of the scenario attempts.
    /// </summary>
    private static bool LacksTheft(Campaign campaign, CellResult result, InstanceSpec attack)
    {
        static bool FollowsTheft(InstanceSpec spec) => spec.Kind.Type.IsDefined(typeof(FollowsTheftAttribute), true);
        if (!FollowsTheft(attack))
        {
            return false;
        }

        var declared = new WiringVariants(campaign, axes: [], withoutFeedback: false);
        var targets = campaign.Shocks.SelectMany(shock => shock.Targets);
        var shocked = targets.Select(target => declared.ResolveInstance(target, settings: [])).ToHashSet();
        bool MayCauseTheft(InstanceSpec spec) => spec.Kind.IsAttack
            ? !FollowsTheft(spec)
            : spec.Kind.Family != Family.Markets && shocked.Contains(spec.Name);

        var attempted = campaign.IndexOfMeasure($"{attack.Name}.{WellKnownNames.Ports.Attempted}");
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        return !campaign.Instances.Any(MayCauseTheft)
            && result.At(attempted, mean, campaign.Statistics.Count).Value == 0;
    }

    private static AttackBlocker GetBlocker(Campaign campaign, CellResult result, InstanceSpec attack) =>
        (AttackBlocker)(int)GetMedian(campaign, result, $"{attack.Name}.{WellKnownNames.Ports.BlockedBy}");

    private static double GetMedian(Campaign campaign, CellResult result, string measure) => result.At(
        campaign.IndexOfMeasure(measure), campaign.Statistics.ToList().IndexOf("p50"), campaign.Statistics.Count).Value;

    private static bool HasChosenBudget(Campaign campaign, InstanceSpec attack, bool isStressCase)
    {
        var axes = campaign.Sweep.Axes.Concat(isStressCase ? campaign.StressCases.Axes : []);
        var budget = $"{attack.Name}.{WellKnownNames.Parameters.Budget}";
        return !attack.HasDefaultBudget || axes.Any(axis => axis.Sets(budget));
    }
}
