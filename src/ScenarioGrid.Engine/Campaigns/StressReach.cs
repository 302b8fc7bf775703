using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The instances from which a shock or an attack can take funds.</summary>
internal static class StressReach
{
    /// <summary>Returns the targets of a stress and the instances that rely on them, however indirectly.</summary>
    /// <remarks>A price move can start a run on its token, but enables no theft from those who trade it.</remarks>
    public static List<InstanceSpec> FindVictims(IReadOnlyList<InstanceSpec> system, IEnumerable<InstanceSpec> targets)
    {
        var victims = targets.ToList();
        for (var next = 0; next < victims.Count; next++)
        {
            var victim = victims[next];
            if (victim.Kind.Family is not (Family.Markets or Family.Venues))
            {
                var users = system.Where(instance => !instance.Kind.IsAttack && Uses(instance, victim));
                victims.AddRange(users.Except(victims).ToList());
            }
        }

        return victims;
    }

    /// <summary>Returns true if one instance has another in a slot.</summary>
    public static bool Uses(InstanceSpec user, InstanceSpec used) =>
        user.Slots.Values.Any(names => names.Contains(used.Name));

    /// <summary>Returns true if an attack, or a shock that takes funds, may reach an instance in some case.</summary>
    public static bool CanRob(Campaign campaign, InstanceSpec instance)
    {
        var system = campaign.Instances;
        var attacks = system.Where(spec => spec.Kind.IsAttack).ToList();
        var targets = system.Where(spec => attacks.Exists(attack => Uses(attack, spec))).ToList();
        foreach (var shock in campaign.Shocks)
        {
            var shocked = shock.Targets.Select(name => SlotNames.Find(system, name)).OfType<InstanceSpec>();
            var input = shock.Kind.Shock!.StressInput;
            targets.AddRange(shocked.Where(spec => spec.Kind.FindPort(input) is { StartsLoss: true }));
        }

        // If the wiring varies, any stress is assumed to reach any instance.
        var isRewired = campaign.Sweep.Axes.Concat(campaign.StressCases.Axes)
            .Any(axis => axis.Target is AxisTarget.Slot or AxisTarget.Substitute);
        return isRewired ? targets.Count > 0 : FindVictims(system, targets).Contains(instance);
    }
}
