using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Units;
using YamlDotNet.RepresentationModel;

namespace ScenarioGrid.Testing.Connections;

/// <summary>A campaign around one connection, which is loaded once and run with different events.</summary>
/// <param name="campaign">The campaign with all its events.</param>
/// <param name="change">The difference from the generated campaign, or null.</param>
internal sealed class GeneratedSystem(Campaign campaign, string? change = null)
{
    private const int Ticks = 96;

    private readonly Dictionary<string, Observation> _runs = [];

    /// <summary>The campaign with all its events.</summary>
    public Campaign Campaign => campaign;

    /// <summary>The names of the events.</summary>
    public IEnumerable<string> EventNames => campaign.Shocks.Select(shock => shock.Name);

    /// <summary>Returns the system with a tick of the given seconds, or null after adding its errors.</summary>
    public static GeneratedSystem? TryLoad(
        SystemBuilder system, double tick, ComponentCatalog catalog, List<string> errors)
    {
        var problems = new DiagnosticBag();
        if (CampaignFile.Read(Format(system, tick), catalog, problems) is not { } loaded)
        {
            errors.Add(problems.ToString());
            return null;
        }

        try
        {
            var generated = new GeneratedSystem(loaded);
            generated.Run(Events.Jump);
            return generated;
        }
        catch (ScenarioFaultException rejection) when (rejection.Code == "rule")
        {
            errors.Add(rejection.Message);
            return null;
        }
    }

    /// <summary>Returns true if the system has an event.</summary>
    public bool Has(string name) => EventNames.Contains(name);

    /// <summary>Returns the instance of a name.</summary>
    public InstanceSpec GetInstance(string name) => campaign.Instances.First(instance => instance.Name == name);

    /// <summary>Simulates the system with only those of the given events that it has.</summary>
    public Observation Run(params string[] events)
    {
        var shocks = campaign.Shocks.Where(shock => events.Contains(shock.Name) || shock.Name == Events.Loot).ToList();
        var name = string.Join(" + ", shocks.Select(shock => shock.Name).Append(change).OfType<string>());
        if (!_runs.TryGetValue(name, out var run))
        {
            run = new Observation(name, campaign with { Shocks = shocks });
            _runs.Add(name, run);
        }

        return run;
    }

    private static string Format(SystemBuilder system, double tick)
    {
        var horizon = tick * Ticks;
        var shocks = Events.List(system, horizon).Select(shock => $"name: {shock.Name}, {shock.Keys}");
        var stress = new YamlSequenceNode(shocks.Select(SystemBuilder.ParseKeys));
        YamlMappingNode instances = [];
        foreach (var (name, (kind, keys)) in system.Members)
        {
            if (kind.IsAttack)
            {
                var attack = $"name: {name}, at: {Events.FormatTime(Events.Onset, horizon)}, attack: {kind.Name}";
                stress.Add(new YamlMappingNode(SystemBuilder.ParseKeys(attack).Concat(keys)));
            }
            else
            {
                instances.Add(name, new YamlMappingNode(SystemBuilder.ParseKeys($"kind: {kind.Name}").Concat(keys)));
            }
        }

        var step = QuantityFormat.Exact(tick, Second.Info);
        var scenario = new YamlMappingNode
        {
            { "horizon", QuantityFormat.Exact(horizon, Second.Info) }, { "tick", step }, { "stressTick", step },
            { "instances", instances }, { "stress", stress },
        };
        var root = new YamlMappingNode
        {
            { "version", "1" }, { "campaign", "connection" }, { "seed", "1" }, { "paths", "8" },
            { "scenario", scenario },
        };
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        new YamlStream(new YamlDocument(root)).Save(text, assignAnchors: false);
        return text.ToString();
    }
}
