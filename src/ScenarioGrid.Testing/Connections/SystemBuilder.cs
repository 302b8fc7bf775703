using ScenarioGrid.Engine.Campaigns;
using YamlDotNet.RepresentationModel;

namespace ScenarioGrid.Testing.Connections;

/// <summary>The smallest set of instances in which a connection is valid, derived from the kinds' slots.</summary>
/// <remarks>
/// A required slot takes an instance that is already in the system if it can, so that all instances concern one token.
/// The provider gets a chain and a host of its own, whose stoppages reach the consumer only through the provider.
/// </remarks>
internal sealed class SystemBuilder
{
    public const string Consumer = "consumer";
    public const string Provider = "provider";

    /// <summary>The slots that name what an instance runs on.</summary>
    public static readonly string[] PlatformSlots = [WellKnownNames.Slots.Chain, "host"];

    private readonly ComponentCatalog _catalog;
    private readonly IReadOnlyDictionary<string, string> _setups;
    private readonly Connection _connection;

    /// <summary>Builds the system.</summary>
    /// <param name="catalog">The available kinds.</param>
    /// <param name="setups">The keys of the instances of each kind.</param>
    /// <param name="connection">The connection.</param>
    /// <param name="market">The token's market: <see cref="Consumer"/>, <see cref="Provider"/> or a kind.</param>
    public SystemBuilder(
        ComponentCatalog catalog, IReadOnlyDictionary<string, string> setups, Connection connection, string market)
    {
        _catalog = catalog;
        _setups = setups;
        _connection = connection;
        Market = market;
        Declare(Consumer, connection.Consumer);
        Declare(Provider, connection.Provider);
        Connect(Consumer, connection.Slot, Provider);
        if (!Members.ContainsKey(market))
        {
            Add(market, catalog.Components[market]);
        }

        foreach (var slot in connection.Provider.Slots.Where(slot => PlatformSlots.Contains(slot.Name)))
        {
            Connect(Provider, slot, Add($"{Provider}-{slot.Name}", ChooseKind(slot)));
        }

        Complete(Provider);
        Complete(Consumer);
        if (setups.ContainsKey(Setups.Helper + Setups.UserOf + connection.Consumer.Name))
        {
            AddHelper(Setups.UserOf + connection.Consumer.Name);
        }
    }

    /// <summary>The name of the market of the token.</summary>
    public string Market { get; }

    /// <summary>The instances by name.</summary>
    public OrderedDictionary<string, Member> Members { get; } = [];

    /// <summary>Returns the keys in a text such as "debt: 1M USD, chain: auto".</summary>
    public static YamlMappingNode ParseKeys(string keys)
    {
        YamlStream stream = [];
        stream.Load(new StringReader($"{{{keys}}}"));
        return (YamlMappingNode)stream.Documents[0].RootNode;
    }

    private void Declare(string name, ComponentKind kind)
    {
        var role = name switch
        {
            Consumer => $"*.{_connection.Slot.Name}",
            Provider => $"{_connection.Consumer.Name}.{_connection.Slot.Name}",
            _ => $"*/{kind.Name}",
        };
        string[] entries = [kind.Name, role, $"{_connection.Consumer.Name}/{kind.Name}"];
        YamlMappingNode keys = [];
        foreach (var (key, value) in entries.SelectMany(entry => ParseKeys(_setups.GetValueOrDefault(entry, ""))))
        {
            keys.Children[key] = value;
        }

        Members.Add(name, new Member(kind, keys));
    }

    private string Add(string name, ComponentKind kind)
    {
        Declare(name, kind);
        Complete(name);
        return name;
    }

    private void Connect(string name, SlotInfo slot, string target)
    {
        var keys = Members[name].Keys.Children;
        keys.TryGetValue(slot.Name, out var stated);
        var others = stated is YamlSequenceNode list ? list.Children : [];
        keys[slot.Name] = slot.IsList ? new YamlSequenceNode(others.Prepend(target)) : target;
    }

    private void Complete(string name)
    {
        var (kind, keys) = Members[name];
        foreach (var amount in kind.Parameters.Where(p => p.Property.IsDefined(typeof(RequiredForAttribute), true)))
        {
            keys.Children.TryAdd(amount.Name, $"2B {amount.Unit!.Symbol}");
        }

        var firstOfGroups = kind.RequiredSlotGroups.Where(group => !group.Any(slot => keys.Children.ContainsKey(slot)))
            .Select(group => group[0]).ToList();
        foreach (var slot in kind.Slots)
        {
            if (!keys.Children.TryGetValue(slot.Name, out var stated))
            {
                if (slot.Required || firstOfGroups.Contains(slot.Name))
                {
                    Connect(name, slot, FindTarget(name, slot, sharesConsumer: name != Provider));
                }
            }
            else if (stated is YamlScalarNode { Value: Setups.Auto })
            {
                Connect(name, slot, FindTarget(name, slot, sharesConsumer: true));
            }
            else
            {
                var helpers = stated.AllNodes.Select(node => node.ToString());
                helpers.Where(helper => _setups.ContainsKey(Setups.Helper + helper)).ToList().ForEach(AddHelper);
            }
        }
    }

    private void AddHelper(string name)
    {
        var keys = ParseKeys(_setups[Setups.Helper + name]);
        var kind = _catalog.Components[keys["kind"].ToString()];
        keys.Children.Remove("kind");
        if (Members.TryAdd(name, new Member(kind, keys)))
        {
            Complete(name);
        }
    }

    private string FindTarget(string owner, SlotInfo slot, bool sharesConsumer)
    {
        var kind = ChooseKind(slot);
        if (kind.Stage == Stage.Market)
        {
            return Market;
        }

        bool Fits(string name) => Wiring.FitsSlot(Members[name].Kind, slot) && name != owner && name switch
        {
            // The consumer would otherwise notice the provider through another slot.
            Provider => owner != Consumer && kind.Stage != Stage.Chain && Members[name].Kind.Stage != Stage.Market,
            Consumer => sharesConsumer && Members[name].Kind.Stage == kind.Stage,
            _ => name.StartsWith(kind.Name, StringComparison.Ordinal),
        };

        return Members.Keys.FirstOrDefault(Fits) ?? Add($"{kind.Name}-{Members.Count}", kind);
    }

    private ComponentKind ChooseKind(SlotInfo slot)
    {
        var accepted = _catalog.Components.Values.Where(kind => Wiring.FitsSlot(kind, slot)).ToList();
        var wantsOracle = slot.Name is WellKnownNames.Slots.Oracle or WellKnownNames.Slots.CollateralOracle;
        var preferred = Setups.PreferredKinds.SelectMany(name => accepted.Where(kind => kind.Name == name))
            .Where(kind => !wantsOracle || kind.Stage == Stage.Oracle);
        return preferred.FirstOrDefault() ?? accepted.MinBy(kind => kind.Name, StringComparer.Ordinal)
            ?? throw new ComponentAssertionException($"No kind of the catalog fits the slot {slot.Name}.");
    }

    /// <summary>An instance with the keys that its entry in the campaign file has, apart from its kind.</summary>
    internal sealed record Member(ComponentKind Kind, YamlMappingNode Keys);
}
