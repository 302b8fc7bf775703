using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The system of one configuration in one case: which instances use which, and what stresses them.</summary>
/// <remarks>
/// The slots of a campaign are those of its file. A sweep can put another instance into a slot, and a stress case can
/// substitute one, so a statement about a result must come from here.
/// </remarks>
public sealed class WiredSystem
{
    private readonly ScenarioPlan _plan;
    private readonly double[] _settings;
    private readonly Dictionary<string, InstanceSpec> _byName;

    /// <summary>Resolves the slots and the substitutes of a case.</summary>
    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="settings">The settings of a configuration, followed by the values of any uncertainties.</param>
    public WiredSystem(ScenarioPlan plan, double[] settings)
    {
        ArgumentNullException.ThrowIfNull(plan);
        _plan = plan;
        _settings = settings;
        Campaign = plan.WiringVariants.ResolveCampaign(plan.Campaign, settings);
        _byName = Campaign.Instances.ToDictionary(instance => instance.Name, StringComparer.Ordinal);
    }

    /// <summary>The campaign whose slots and measures refer to the instances that the case uses.</summary>
    public Campaign Campaign { get; }

    /// <summary>Returns the instance that the case uses for a name, or for a slot such as <c>vaults.oracle</c>.
    /// </summary>
    public InstanceSpec Resolve(string reference) =>
        _byName[_plan.WiringVariants.ResolveInstance(reference, _settings)];

    /// <summary>Returns the names of the slots of an instance that the campaign fills.</summary>
    public IEnumerable<string> ListSlots(InstanceSpec user) => _byName[user.Name].Slots.Keys;

    /// <summary>Returns the instances in all slots of an instance.</summary>
    public IReadOnlyList<InstanceSpec> ListUsed(InstanceSpec user) =>
        [.. ListSlots(user).SelectMany(slot => ListUsed(user, slot))];

    /// <summary>Returns the instances in one slot of an instance. There are none if it lacks that slot.</summary>
    public IReadOnlyList<InstanceSpec> ListUsed(InstanceSpec user, string slot) =>
    [
        .. _byName[user.Name].Slots.GetValueOrDefault(slot, [])
            .Select(name => _byName.GetValueOrDefault(name) ?? Resolve(name)),
    ];

    /// <summary>Returns an instance and all those that it uses, however indirectly. The nearest come first.</summary>
    /// <param name="user">The instance.</param>
    /// <param name="follows">Returns false for an instance that is neither listed nor followed, or null.</param>
    public IReadOnlyList<InstanceSpec> FindSources(InstanceSpec user, Func<InstanceSpec, bool>? follows = null)
    {
        List<InstanceSpec> sources = [_byName[user.Name]];
        HashSet<string> visited = [user.Name];
        for (var next = 0; next < sources.Count; next++)
        {
            var unvisited = ListUsed(sources[next]).Where(used => visited.Add(used.Name));
            sources.AddRange(unvisited.Where(used => follows?.Invoke(used) ?? true));
        }

        return sources;
    }

    /// <summary>Returns the venues at which an instance trades, also through routers. A venue is its own.</summary>
    public IEnumerable<InstanceSpec> FindVenues(InstanceSpec trader) =>
        FindSources(trader, used => used.Kind.Family is Family.Venues or Family.Balancers or Family.Routes)
            .Where(source => source.Kind.Family == Family.Venues);

    /// <summary>Returns the oracles from which an instance takes prices, also through other oracles.</summary>
    public IEnumerable<InstanceSpec> FindOracles(InstanceSpec reader) =>
        FindSources(reader, used => used.Kind.Family == Family.Oracles)
            .Where(source => source.Kind.Family == Family.Oracles);

    /// <summary>Returns the market of a venue, or that of a router's first venue. It is null if there is none.
    /// </summary>
    public InstanceSpec? FindMarket(InstanceSpec venue) =>
        FindSources(venue, used => used.Kind.Family is not (Family.Chains or Family.Rollups))
            .FirstOrDefault(source => source.Kind.Family == Family.Markets);

    /// <summary>Returns true if a shock or an attack has a severity above 0 in a named case.</summary>
    public bool Occurs(string entry, int namedCase) => Campaign.NamedCases[namedCase].Includes(entry)
        && _plan.InCase(namedCase).GetSchedule(_settings).Of(entry).Severity > 0;

    /// <summary>Returns the inputs that the shocks, the attacks and the rules of a named case set.</summary>
    public IEnumerable<StressedInput> ListStressedInputs(int namedCase)
    {
        var shocked =
            from shock in Campaign.Shocks
            where Occurs(shock.Name, namedCase)
            from target in shock.Targets
            select new StressedInput(Resolve(target), shock.StressInput, IsAttacked: false);
        var wires = _plan.WiringVariants.GetWiring(_settings).Inboxes.SelectMany(inbox => inbox.Wires);
        bool Stresses(InstanceSpec sender) =>
            sender.Kind.IsAttack ? Occurs(sender.Name, namedCase) : sender.Kind.Program is not null;
        var pushed =
            from wire in wires
            let sender = Campaign.Instances[wire.From.Instance]
            where Stresses(sender)
            let target = Campaign.Instances[wire.To.Instance]
            select new StressedInput(target, target.Kind.Ports[wire.To.Port].Name, sender.Kind.IsAttack);
        return shocked.Concat(pushed);
    }
}

/// <summary>An input that a shock, an attack or a rule sets.</summary>
/// <param name="Target">The instance that has the input.</param>
/// <param name="Port">The name of the input.</param>
/// <param name="IsAttacked">True if an attack sets it.</param>
public sealed record StressedInput(InstanceSpec Target, string Port, bool IsAttacked);
