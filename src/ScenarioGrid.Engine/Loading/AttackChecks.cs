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

    /// <summary>Reports attacks that cannot be searched in full.</summary>
    public static void Warn(Campaign campaign, BoundScenario system, DiagnosticBag problems)
    {
        foreach (var attack in campaign.Instances.Where(instance => instance.Kind.IsAttack))
        {
            var location = system.Locations[attack.Name];
            if (FindMissingDeclarations(attack.Kind).ToList() is [_, ..] missing)
            {
                problems.WarnAbout(location, "ATTACK_KIND", attack.Name, name =>
                    $"{name}: the tactics of {attack.Kind.Name} cannot be "
                    + "searched in full, so a pass may hold only for the tactic in the file. In its class, "
                    + $"{string.Join("; ", missing)} (see docs/how-to/adding-a-component.md)");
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
}
