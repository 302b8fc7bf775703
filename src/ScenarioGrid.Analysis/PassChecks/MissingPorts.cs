using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>A port that a check needs, and that the kind of an instance lacks.</summary>
internal sealed record MissingPort(string Instance, string Port)
{
    /// <summary>The name in the form "instance.port".</summary>
    public string Name => $"{Instance}.{Port}";
}

/// <summary>The search for plug-ins that a check cannot examine. What was not checked never passes.</summary>
internal static class MissingPorts
{
    /// <summary>Returns the missing ports of a campaign, as one case wires it.</summary>
    public static List<MissingPort> Find(Campaign wired) =>
    [
        .. from index in Enumerable.Range(0, wired.Instances.Count)
           let spec = wired.Instances[index]
           where spec.Kind.Family is Family.Lending or Family.Margin
           from port in ListNeeded(wired, index)
           where spec.Kind.FindPort(port) is null
           select new MissingPort(spec.Name, port),
    ];

    private static IEnumerable<string> ListNeeded(Campaign wired, int owner)
    {
        var sources = StressReach.FindSources(wired.Instances, owner);
        if (sources.Exists(source => source.Kind.Family == Family.Oracles))
        {
            yield return Ports.CreditRecord;
        }

        // A thief can pledge the token of a robbed bridge only through this port.
        var spec = wired.Instances[owner];
        if (spec.Kind.Family == Family.Lending && spec.Kind.FindPort(Ports.AttackCollateral) is null)
        {
            var robbed = StressReach.FindRobbed(wired).Select(index => wired.Instances[index]);
            if (robbed.Any(victim => victim.Kind.Family == Family.Bridges && sources.Contains(victim)))
            {
                yield return Ports.AttackCollateral;
            }
        }
    }
}
