using ScenarioGrid.Engine.Campaigns;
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

    /// <summary>Returns true if the set-up blocks an attack on the median path of the base case.</summary>
    public static bool IsInfeasible(Campaign campaign, CellResult result, InstanceSpec attack)
    {
        double GetMedian(string port) => result.At(
            campaign.IndexOfMeasure($"{attack.Name}.{port}"),
            campaign.Statistics.ToList().IndexOf("p50"),
            campaign.Statistics.Count).Value;

        var blocker = (AttackBlocker)(int)GetMedian(WellKnownNames.Ports.BlockedBy);

        // A budget that the analyst chose is part of the threat model. A default budget is not, so a profitable attack
        // that only the default budget prevents has not been tested.
        return blocker is AttackBlocker.Arbitrage or AttackBlocker.Horizon
            || (blocker == AttackBlocker.InsufficientBudget
                && GetMedian(WellKnownNames.Ports.Attempted) == 0
                && !HasChosenBudget(campaign, attack));
    }

    private static bool HasChosenBudget(Campaign campaign, InstanceSpec attack) =>
        !attack.HasDefaultBudget
        || campaign.Sweep.Axes.Any(axis => axis.Name == $"{attack.Name}.{WellKnownNames.Parameters.Budget}");
}
