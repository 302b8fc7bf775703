using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The instances from which a shock or an attack can take funds.</summary>
public static class StressReach
{
    /// <summary>Returns, by the name of each instance, those that have it in a slot. Attacks do not count.</summary>
    public static ILookup<string, InstanceSpec> FindUsers(IEnumerable<InstanceSpec> system) => system
        .Where(user => !user.Kind.IsAttack).SelectMany(ListUsed, (user, name) => (User: user, Name: name))
        .ToLookup(use => use.Name, use => use.User, StringComparer.Ordinal);

    /// <summary>Returns the targets of a stress and the instances that rely on them, however indirectly.</summary>
    /// <param name="users">The result of <see cref="FindUsers"/>.</param>
    /// <param name="targets">The targets.</param>
    /// <remarks>A price move can start a run on its token, but enables no theft from those who trade it.</remarks>
    public static List<InstanceSpec> FindVictims(ILookup<string, InstanceSpec> users, IEnumerable<InstanceSpec> targets)
    {
        var victims = targets.ToList();
        var found = victims.Select(victim => victim.Name).ToHashSet();
        for (var next = 0; next < victims.Count; next++)
        {
            var victim = victims[next];
            if (victim.Kind.Family is not (Family.Markets or Family.Venues))
            {
                victims.AddRange(users[victim.Name].Where(user => found.Add(user.Name)));
            }
        }

        return victims;
    }

    /// <summary>Returns the instances at some positions, and all that they use, however indirectly.</summary>
    /// <param name="system">All instances, with resolved slots.</param>
    /// <param name="users">The positions.</param>
    public static List<InstanceSpec> FindSources(IReadOnlyList<InstanceSpec> system, params IEnumerable<int> users)
    {
        var byName = system.ToLookup(spec => spec.Name, StringComparer.Ordinal);
        var names = Graph.Reach(users.Select(user => system[user].Name), name => byName[name].SelectMany(ListUsed));
        return [.. system.Where(spec => names.Contains(spec.Name))];
    }

    /// <summary>Returns the names of the instances in the slots of another.</summary>
    public static IEnumerable<string> ListUsed(InstanceSpec user) => user.Slots.Values.SelectMany(names => names);

    /// <summary>Returns the positions of the instances that attacks or shocks which take funds may reach.</summary>
    public static HashSet<int> FindRobbed(Campaign campaign)
    {
        var system = campaign.Instances;
        var attacked = system.Where(spec => spec.Kind.IsAttack).SelectMany(ListUsed).ToHashSet();
        var targets = system.Where(spec => attacked.Contains(spec.Name)).ToList();
        foreach (var shock in campaign.Shocks)
        {
            var shocked = shock.Targets.Select(name => SlotNames.Find(system, name)).OfType<InstanceSpec>();
            var input = shock.Kind.Shock!.StressInput;
            targets.AddRange(shocked.Where(spec => spec.Kind.FindPort(input) is { StartsLoss: true }));
        }

        // If the wiring varies, any stress is assumed to reach any instance.
        var isRewired = campaign.Sweep.Axes.Concat(campaign.StressCases.Axes)
            .Any(axis => axis.Target is AxisTarget.Slot or AxisTarget.Substitute);
        var robbed = isRewired && targets.Count > 0 ? system : FindVictims(FindUsers(system), targets);
        var names = robbed.Select(spec => spec.Name).ToHashSet();
        return [.. Enumerable.Range(0, system.Count).Where(instance => names.Contains(system[instance].Name))];
    }
}
