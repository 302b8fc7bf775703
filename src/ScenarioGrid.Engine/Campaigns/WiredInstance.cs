using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The view of an instance that the rules, figures and routes of its kind receive.</summary>
/// <param name="spec">The instance.</param>
/// <param name="system">The views of all instances, by name.</param>
/// <param name="start">The function that starts the first of some instances, or null if none may be started.</param>
internal sealed class WiredInstance(
    InstanceSpec spec, Dictionary<string, WiredInstance> system, Func<IReadOnlyList<InstanceSpec>, Component?>? start)
    : IWiredInstance
{
    private readonly Dictionary<string, double> _varied = new(StringComparer.Ordinal);
    private object? _parameters;

    public string Name => spec.Name;

    public ComponentKind Kind => spec.Kind;

    public object Parameters => _parameters ??= Kind.CreateParameters(
        [.. Kind.Parameters.Zip(spec.Values, (parameter, value) => _varied.GetValueOrDefault(parameter.Name, value))]);

    public double Downtime { get; set; }

    private InstanceSpec Spec => spec;

    /// <summary>Returns the views of instances whose slot references are resolved, by name.</summary>
    public static Dictionary<string, WiredInstance> Connect(
        IEnumerable<InstanceSpec> instances, Func<IReadOnlyList<InstanceSpec>, Component?>? start = null)
    {
        var views = new Dictionary<string, WiredInstance>(StringComparer.Ordinal);
        foreach (var instance in instances)
        {
            WorkBudget.Check();
            views[instance.Name] = new WiredInstance(instance, views, start);
        }

        return views;
    }

    /// <summary>Replaces the scenario's value of a parameter with that of a configuration.</summary>
    public void Vary(string parameter, double value)
    {
        _varied[parameter] = value;
        _parameters = null;
    }

    public double? FindValue(string parameter) =>
        Kind.IndexOf(parameter) is >= 0 and var index ? _varied.GetValueOrDefault(parameter, spec.Values[index]) : null;

    public bool IsStated(string parameter) =>
        _varied.ContainsKey(parameter) || spec.WrittenParameters.Contains(parameter);

    public IReadOnlyList<IWiredInstance> GetTargets(string slot) =>
        [.. spec.Slots.GetValueOrDefault(slot, []).Where(system.ContainsKey).Select(name => system[name])];

    public IReadOnlyList<IWiredInstance> ListSystem() => [.. system.Values];

    public Component? Start(params IReadOnlyList<(string Parameter, double Value)> changes)
    {
        if (start is null)
        {
            throw new InvalidOperationException("Only figures and attack routes can start an instance.");
        }

        var reached = ListReached();
        if (reached.Exists(instance => instance.LacksRequiredSlot()))
        {
            return null;
        }

        double[] values = [.. spec.Values];
        foreach (var (parameter, value) in changes)
        {
            var index = Kind.IndexOf(parameter);
            if (index < 0)
            {
                throw new ArgumentException($"{Kind.Name} has no parameter '{parameter}'.", nameof(changes));
            }

            values[index] = value;
        }

        return start([spec with { Values = values }, .. reached.Skip(1).Select(instance => instance.Spec)]);
    }

    public IWiredInstance CreateHypothetical(
        ComponentKind kind, params IReadOnlyList<(string Slot, IWiredInstance Target)> slots)
    {
        double[] defaults = [.. kind.Parameters.Select(parameter => parameter.Default)];
        var targets = slots.GroupBy(entry => entry.Slot, entry => entry.Target.Name)
            .ToDictionary(slot => slot.Key, IReadOnlyList<string> (slot) => [.. slot], StringComparer.Ordinal);

        // No name in a campaign contains a space.
        var hypothetical = new InstanceSpec($"hypothetical {kind.Name}", kind, defaults, targets, Time: null);
        return new WiredInstance(hypothetical, system, start);
    }

    private bool LacksRequiredSlot() => Kind.Slots.Any(slot => slot.Required && GetTargets(slot.Name).Count == 0);

    /// <summary>Returns this instance, followed by those that it reaches through any number of slots.</summary>
    private List<WiredInstance> ListReached()
    {
        List<WiredInstance> reached = [this];
        HashSet<WiredInstance> visited = [this];
        for (var i = 0; i < reached.Count; i++)
        {
            var names = reached[i].Spec.Slots.SelectMany(slot => slot.Value).Where(system.ContainsKey);
            reached.AddRange(names.Select(name => system[name]).Where(visited.Add));
        }

        return reached;
    }
}
