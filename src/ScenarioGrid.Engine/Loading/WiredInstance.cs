using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The view of an instance that the rules of its kind receive.</summary>
internal sealed class WiredInstance(InstanceSpec spec, Dictionary<string, WiredInstance> system) : IWiredInstance
{
    private readonly Dictionary<string, double> _varied = new(StringComparer.Ordinal);

    public string Name => spec.Name;

    public ComponentKind Kind => spec.Kind;

    /// <summary>Returns the views of instances whose slot references are resolved, by name.</summary>
    public static Dictionary<string, WiredInstance> Connect(IEnumerable<InstanceSpec> instances)
    {
        var views = new Dictionary<string, WiredInstance>(StringComparer.Ordinal);
        foreach (var instance in instances)
        {
            views[instance.Name] = new WiredInstance(instance, views);
        }

        return views;
    }

    /// <summary>Replaces the scenario's value of a parameter with that of a configuration.</summary>
    public void Vary(string parameter, double value) => _varied[parameter] = value;

    public double? FindValue(string parameter) =>
        Kind.IndexOf(parameter) is >= 0 and var index ? _varied.GetValueOrDefault(parameter, spec.Values[index]) : null;

    public bool IsStated(string parameter) =>
        _varied.ContainsKey(parameter) || spec.WrittenParameters.Contains(parameter);

    public IReadOnlyList<IWiredInstance> GetTargets(string slot) =>
        [.. spec.Slots.GetValueOrDefault(slot, []).Where(system.ContainsKey).Select(name => system[name])];

    public IReadOnlyList<IWiredInstance> ListSystem() => [.. system.Values];
}
