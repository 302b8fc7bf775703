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

    /// <summary>Returns true if the set-up blocks an attack on the median path of any of its named cases.</summary>
    public static bool IsInfeasible(
        Campaign campaign, CellResult result, InstanceSpec attack, bool isStressCase = false)
    {
        // A budget that the analyst chose is part of the threat model. A default budget is not, so a profitable attack
        // that only the default budget prevents has not been tested.
        bool IsBlocked(AttackBlocker blocker, double attempted) => blocker switch
        {
            AttackBlocker.Arbitrage or AttackBlocker.Horizon => true,
            AttackBlocker.NoOpportunity => LacksTheft(campaign, result, attack),
            AttackBlocker.InsufficientBudget => attempted == 0 && !HasChosenBudget(campaign, attack, isStressCase),
            _ => false,
        };

        var attempts = GetMedians(campaign, result, $"{attack.Name}.{WellKnownNames.Ports.Attempted}");
        return GetBlockers(campaign, result, attack).Zip(attempts, IsBlocked).Contains(true);
    }

    /// <summary>Returns true if the horizon blocks an attack on the median path of any of its named cases.</summary>
    public static bool IsTooLate(Campaign campaign, CellResult result, InstanceSpec attack) =>
        GetBlockers(campaign, result, attack).Contains(AttackBlocker.Horizon);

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

    private static IEnumerable<AttackBlocker> GetBlockers(Campaign campaign, CellResult result, InstanceSpec attack) =>
        GetMedians(campaign, result, $"{attack.Name}.{WellKnownNames.Ports.BlockedBy}")
            .Select(code => (AttackBlocker)(int)code);

    private static IEnumerable<double> GetMedians(Campaign campaign, CellResult result, string name)
    {
        var median = campaign.Statistics.ToList().IndexOf("p50");
        return campaign.FindInCases(name).Select(index => result.At(index, median, campaign.Statistics.Count).Value);
    }

    private static bool HasChosenBudget(Campaign campaign, InstanceSpec attack, bool isStressCase)
    {
        var axes = campaign.Sweep.Axes.Concat(isStressCase ? campaign.StressCases.Axes : []);
        var budget = $"{attack.Name}.{WellKnownNames.Parameters.Budget}";
        return !attack.HasDefaultBudget || axes.Any(axis => axis.Sets(budget));
    }
}
