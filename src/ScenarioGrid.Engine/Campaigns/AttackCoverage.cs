using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The relation between a campaign's limits and the harm that its attacks can do.</summary>
public static class AttackCoverage
{
    /// <summary>
    /// Returns true if a limit uses an attack's success, and none uses its victim's loss or an instance exposed to it.
    /// </summary>
    public static bool IsCoveredOnlyBySuccess(Campaign campaign, InstanceSpec attack)
    {
        var limited = campaign.Limits
            .SelectMany(campaign.GetTerms)
            .Select(measure => campaign.Measures[measure])
            .ToLookup(measure => campaign.Instances[measure.Instance].Name, measure => measure.Port.Name);
        return limited[attack.Name].Contains(WellKnownNames.Ports.Success)
            && !limited[attack.Name].Contains(WellKnownNames.Ports.VictimLoss)
            && !FindExposed(campaign, attack).Any(limited.Contains);
    }

    /// <summary>Returns the instances that an attack acts on, and those that depend on them.</summary>
    private static HashSet<string> FindExposed(Campaign campaign, InstanceSpec attack)
    {
        var named =
            from instance in campaign.Instances
            where !instance.Kind.IsAttack
            from target in instance.Slots.Values.SelectMany(names => names)
            select (Target: target, User: instance.Name);
        var swept =
            from axis in campaign.Sweep.Axes.SelectMany(axis => axis.Members)
            where axis.Target == AxisTarget.Slot
            from target in (axis.LevelLabels ?? []).Concat(axis.ExtraLabels.Values)
            select (Target: target, User: axis.Owner);
        var users = named.Concat(swept).ToLookup(use => use.Target, use => use.User);

        // An attacker uses a chain or a market like any other participant, so these do not make an instance a victim.
        var shared = campaign.Instances.Where(instance => instance.Kind.Family is Family.Markets or Family.Chains);
        var targets = attack.Slots.Values.SelectMany(names => names).Except(shared.Select(i => i.Name));
        return Graph.Reach(targets, name => users[name]);
    }
}
