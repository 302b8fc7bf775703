using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The warnings about attacks that a configuration could pass without having been tested by them.</summary>
internal static class AttackChecks
{
    private static readonly string[] RequiredMeasures =
        [WellKnownNames.Ports.Profit, WellKnownNames.Ports.Capital, WellKnownNames.Ports.VictimLoss];

    private static readonly string[] RequiredParameters =
        [WellKnownNames.Parameters.MaxLoss, WellKnownNames.Parameters.Rational];

    /// <summary>Reports attacks that cannot be searched in full, and those whose harm no limit measures.</summary>
    public static void Warn(Campaign campaign, BoundScenario system, DiagnosticBag problems)
    {
        foreach (var attack in campaign.Instances.Where(instance => instance.Kind.IsAttack))
        {
            var location = system.Locations[attack.Name];
            if (FindMissingDeclarations(attack.Kind).ToList() is [_, ..] missing)
            {
                problems.Warn(location, "ATTACK_KIND", $"{attack.Name}: the tactics of {attack.Kind.Name} cannot be "
                    + "searched in full, so a pass may hold only for the attack as written. In its class, "
                    + $"{string.Join("; ", missing)} (see docs/adding-a-component.md)");
            }

            if (IsCoveredOnlyBySuccess(campaign, attack))
            {
                problems.Warn(location, "ATTACK_LIMIT", $"the only limit that covers {attack.Name} is on its success, "
                    + "but an attack that does not succeed can still cause a loss; add a limit on "
                    + $"{attack.Name}.{WellKnownNames.Ports.VictimLoss} or on a loss of its target");
            }
        }
    }

    /// <summary>Returns an instruction for each convention of attacks that a kind does not follow.</summary>
    private static IEnumerable<string> FindMissingDeclarations(ComponentKind kind)
    {
        if (Join(kind.Parameters.Where(p => p.Role == ParameterRole.None).Select(p => p.Name)) is [_, ..] roleless)
        {
            yield return $"mark {roleless} with [AttackResource], [Tactic] or [AttackFact]";
        }

        var rangesOwner = kind.Type.GetMethod(nameof(Attack.GetTacticRanges), [typeof(double)])!.DeclaringType;
        if (kind.Parameters.Any(p => p.Role == ParameterRole.Tactic) && rangesOwner == typeof(Attack))
        {
            yield return $"override {nameof(Attack.GetTacticRanges)}";
        }

        var unpublished = RequiredMeasures.Where(
            name => kind.FindPort(name) is null or { Aggregation: Aggregation.None });
        if (Join(unpublished) is [_, ..] measures)
        {
            yield return $"publish {measures} as measures";
        }

        if (RequiredParameters.Any(name => kind.IndexOf(name) < 0))
        {
            yield return $"add {nameof(AttackerParameters)} to the parameters";
        }
    }

    private static string Join(IEnumerable<string> names) => string.Join(", ", names);

    private static bool IsCoveredOnlyBySuccess(Campaign campaign, InstanceSpec attack)
    {
        var limited = campaign.Limits
            .SelectMany(limit => campaign.Measures[limit.Measure].GetMeasuredTerms(limit.Measure))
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
            from axis in campaign.Sweep.Axes
            where axis.Target == AxisTarget.Slot
            from target in axis.LevelLabels ?? []
            select (Target: target, User: axis.Owner);
        var users = named.Concat(swept).ToLookup(use => use.Target, use => use.User);

        // An attacker uses a chain or a market like any other participant, so these do not make an instance a victim.
        var shared = campaign.Instances.Where(instance => instance.Kind.Family is Family.Markets or Family.Chains);
        var open = new Stack<string>(attack.Slots.Values.SelectMany(names => names).Except(shared.Select(i => i.Name)));
        var exposed = new HashSet<string>(StringComparer.Ordinal);
        while (open.TryPop(out var name))
        {
            if (exposed.Add(name))
            {
                users[name].ToList().ForEach(open.Push);
            }
        }

        return exposed;
    }
}
