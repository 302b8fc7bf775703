using System.Collections.Concurrent;
using System.Reflection;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Metadata of a component, shock or attack class, with factory methods for its instances.</summary>
public sealed class ComponentKind
{
    /// <summary>Caches each port's attributes, because a kind reads its ports again for every book.</summary>
    private static readonly ConcurrentDictionary<PortDeclaration, PortInfo> DeclaredPorts = new();

    private static readonly ConcurrentDictionary<Type, ParameterRecords> MultiAssetRecords = new();

    private Lazy<Members> _members;
    private Dictionary<string, int> _addedIndices = [];

    private ComponentKind(string name, Family family, Type type)
    {
        Name = name;
        Family = family;
        Type = type;
        _members = new(ReadMembers);
        DefiningMechanism = type.GetCustomAttribute<DefiningMechanismAttribute>();
        RequiredSlotGroups = [.. type.GetCustomAttributes<RequiresAnySlotAttribute>().Select(n => n.Slots)];
        MaxSlotCounts = type.GetCustomAttributes<MaxCountAttribute>()
            .ToDictionary(m => m.Slot, m => m.Count, StringComparer.Ordinal);
        CheckQuotingFamily();
        SameInstances = [.. type.GetCustomAttributes<SameInstanceAttribute>()];
        ConsistencyRules = [.. type.GetCustomAttributes<ConsistencyRuleAttribute>()];
        SlotDefaults = [.. type.GetCustomAttributes<SlotDefaultAttribute>()];
    }

    /// <summary>Name of the kind in campaign files.</summary>
    public string Name { get; }

    /// <summary>Name with its indefinite article, such as "an optimistic-rollup".</summary>
    public string NameWithArticle => ("aeiou".Contains(Name[0]) ? "an " : "a ") + Name;

    /// <summary>The category of this kind.</summary>
    public Family Family { get; }

    /// <summary>Class that implements the kind.</summary>
    public Type Type { get; private set; }

    /// <summary>Stage of the tick in which instances of the kind are advanced.</summary>
    public Stage Stage => Family.GetStage();

    /// <summary>True if the kind derives from <see cref="QuotingComponent"/>.</summary>
    public bool IsQuoting => typeof(QuotingComponent).IsAssignableFrom(Type);

    /// <summary>
    /// Parameters of the kind and of its parts, sorted by name, followed by those that were added for the data.
    /// </summary>
    public IReadOnlyList<ParameterInfo> Parameters => _members.Value.Parameters;

    /// <summary>The keys through which an instance can be given data from files.</summary>
    public IReadOnlyList<DataInputInfo> DataInputs => Records.DataInputs;

    /// <summary>
    /// The data given to <see cref="WithData"/>, in the order of <see cref="DataInputs"/>. An item is null if there is
    /// no data for that input.
    /// </summary>
    public IReadOnlyList<IInputData?> Data => _members.Value.Data;

    /// <summary>The formulas given to <see cref="WithProgram"/>, or null.</summary>
    public RuleProgram? Program { get; private set; }

    /// <summary>Ports, sorted by name.</summary>
    public IReadOnlyList<PortInfo> Ports => _members.Value.Ports;

    /// <summary>Slots, sorted by name.</summary>
    public IReadOnlyList<SlotInfo> Slots => _members.Value.Slots;

    /// <summary>Types of the parts that the component contains.</summary>
    public IEnumerable<Type> Parts =>
        Ports.SelectMany(p => p.PropertyChain.SkipLast(1))
            .Select(p => PortInfo.IsPartMap(p) ? p.PropertyType.GenericTypeArguments[0] : p.PropertyType).Distinct();

    /// <summary>True if the kind accepts a book with an oracle and a venue for each price factor.</summary>
    public bool AcceptsFactorPricing => Type.IsDefined(typeof(MultiAssetAttribute));

    /// <summary>Groups of slots. At least one slot of each group must be set.</summary>
    public IReadOnlyList<IReadOnlyList<string>> RequiredSlotGroups { get; }

    /// <summary>Maximum number of instances for each slot that has a maximum.</summary>
    public IReadOnlyDictionary<string, int> MaxSlotCounts { get; }

    /// <summary>Target slot and stress input of a shock, or null for other kinds.</summary>
    public ShockAttribute? Shock { get; private init; }

    /// <summary>
    /// The words of an attack, or the words and the size of a shock, or null if the kind declares none.
    /// </summary>
    public ShockPhraseAttribute? Phrase => Type.GetCustomAttribute<ShockPhraseAttribute>();

    /// <summary>The mechanism whose defaults may lower a loss, or null if there is none.</summary>
    public DefiningMechanismAttribute? DefiningMechanism { get; }

    /// <summary>True if the kind is driven by historical prices.</summary>
    public bool ReadsSeries => typeof(ISeriesReader).IsAssignableFrom(Type);

    /// <summary>The declaration of a market that replays recorded prices, or null for other kinds.</summary>
    public ReplaysPricesAttribute? Replay => Type.GetCustomAttribute<ReplaysPricesAttribute>();

    /// <summary>True if the kind has a <see cref="ConstantPriceAttribute"/>.</summary>
    public bool HasConstantPrice => Type.IsDefined(typeof(ConstantPriceAttribute));

    /// <summary>Pairs of slot chains that must resolve to the same instance.</summary>
    public IReadOnlyList<SameInstanceAttribute> SameInstances { get; }

    /// <summary>Rules that an instance and the instances in its slots must meet together.</summary>
    public IReadOnlyList<ConsistencyRuleAttribute> ConsistencyRules { get; }

    /// <summary>Rules that fill omitted slots.</summary>
    public IReadOnlyList<SlotDefaultAttribute> SlotDefaults { get; }

    /// <summary>True if the kind derives from <see cref="Attack"/>.</summary>
    public bool IsAttack => typeof(Attack).IsAssignableFrom(Type);

    /// <summary>
    /// Names of the tactics of an attack: the onset <c>at</c>, followed by its parameters with that role. Empty for
    /// other kinds.
    /// </summary>
    public IReadOnlyList<string> Tactics => IsAttack
        ? [WellKnownNames.Onset, .. Parameters.Where(p => p.Role == ParameterRole.Tactic).Select(p => p.Name)]
        : [];

    /// <summary>True if the parameter record implements <see cref="IExactFigures"/>.</summary>
    public bool HasExactFigures => Records.Implements<IExactFigures>();

    /// <summary>True if the parameter record implements <see cref="IAttackRoutes"/>.</summary>
    public bool HasAttackRoutes => Records.Implements<IAttackRoutes>();

    /// <summary>True if the parameter record implements <see cref="IRequiredData"/>.</summary>
    public bool HasRequiredData => Records.Implements<IRequiredData>();

    private ParameterRecords Records => _members.Value.Records;

    /// <summary>Returns the port with the given name, or null if there is none.</summary>
    public PortInfo? FindPort(string name) => IndexOfPort(name) is >= 0 and var port ? Ports[port] : null;

    /// <summary>Returns the meaning that a <see cref="SlotAttribute"/> gives to a slot, or an empty text.</summary>
    public string DescribeSlot(string slot) => FindSlotAttribute(slot)?.Meaning ?? "";

    /// <summary>The parameters that users are shown.</summary>
    public IEnumerable<ParameterInfo> VisibleParameters => Parameters.Where(parameter => !parameter.IsHidden);

    /// <summary>Returns true if a slot is declared with <see cref="SlotAttribute.IsClient"/>.</summary>
    public bool IsClientSlot(string slot) => FindSlotAttribute(slot)?.IsClient ?? false;

    /// <summary>Returns true if a slot is declared with <see cref="SlotAttribute.IsMarket"/>.</summary>
    public bool IsMarketSlot(string slot) => FindSlotAttribute(slot)?.IsMarket ?? false;

    private SlotAttribute? FindSlotAttribute(string slot)
    {
        ArgumentNullException.ThrowIfNull(slot);

        // The slots of price factors, such as "oracles.ETH", share one description.
        var name = slot.Split('.')[0];
        var declarations = Parts.Prepend(Type).SelectMany(type => type.GetCustomAttributes<SlotAttribute>());
        return declarations.FirstOrDefault(declared => declared.Name == name);
    }

    /// <summary>Returns the index of a port, or -1 if there is none with that name.</summary>
    public int IndexOfPort(string name) => _members.Value.PortIndices.GetValueOrDefault(name, -1);

    /// <summary>Returns the index of a parameter, or -1 if there is none with that name.</summary>
    public int IndexOf(string parameter) => IndexOf(Parameters, p => p.Name == parameter);

    /// <summary>Creates a component from parameter values, given in the order of <see cref="Parameters"/>.</summary>
    public Component Create(double[] values) => (Component)CreateObject(values);

    /// <summary>Creates a shock from parameter values, given in the order of <see cref="Parameters"/>.</summary>
    public Shock CreateShock(double[] values) => (Shock)CreateObject(values);

    /// <summary>Creates the parameter record from values, given in the order of <see cref="Parameters"/>.</summary>
    public object CreateParameters(double[] values) => Records.CreateRecord(ToArguments(values));

    /// <summary>Checks the constraints between parameters and returns those that the values violate.</summary>
    public IEnumerable<(string Parameter, string Message)> Check(double[] values) =>
        Records.CreateConstrained(ToArguments(values)).SelectMany(r => r.Check());

    /// <summary>Returns the warnings about values that are valid but can mislead.</summary>
    public IEnumerable<(string Parameter, string Message)> GetWarnings(double[] values) =>
        Records.CreateConstrained(ToArguments(values)).SelectMany(r => r.GetWarnings());

    /// <summary>Returns the warnings that apply only if a campaign sets the parameter that they name.</summary>
    public IEnumerable<(string Parameter, string Message)> GetWarningsIfSet(double[] values) =>
        Records.CreateConstrained(ToArguments(values)).SelectMany(r => r.GetWarningsIfSet());

    /// <summary>Returns the parameters whose values have no effect because of another parameter.</summary>
    public IEnumerable<(string Parameter, string Reason)> GetOverridden(double[] values) =>
        Records.CreateConstrained(ToArguments(values)).SelectMany(r => r.GetOverridden());

    /// <summary>Returns the parameters of mechanisms that are off, each with the way to turn it on.</summary>
    public IEnumerable<(string Parameter, string Remedy)> GetInactive(double[] values) =>
        Records.CreateConstrained(ToArguments(values)).SelectMany(r => r.GetInactive());

    /// <summary>
    /// Returns a copy of the kind for one instance. Its components receive the data, and its parameters are adapted to
    /// the data as described by <see cref="IDataDependentParameters"/>.
    /// </summary>
    /// <param name="data">The data in the order of <see cref="DataInputs"/>, with null where there is none.</param>
    /// <exception cref="ArgumentException">The number of items differs from the number of inputs.</exception>
    public ComponentKind WithData(IReadOnlyList<IInputData?> data)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentOutOfRangeException.ThrowIfNotEqual(data.Count, DataInputs.Count, nameof(data));
        var copy = (ComponentKind)MemberwiseClone();
        IInputData?[] items = [.. data];
        var changes = new ParameterChanges(Records.Parameters);
        double[] defaults = [.. Records.Parameters.Select(parameter => parameter.Default)];
        if (Program is not null || data.Any(item => item is not null))
        {
            var records = Records.CreateDataDependent(new(defaults, items, AddedParameters.None, Program));
            Array.ForEach(records, record => record.Adapt(changes));
        }

        var parameters = ParameterInfo.WithRiskTerms(changes.Parameters);
        var ports = changes.Apply(Ports);
        copy._members = new(_members.Value with { Parameters = parameters, Data = items, Ports = ports });
        copy._addedIndices = changes.Parameters.Index().Skip(defaults.Length)
            .ToDictionary(added => added.Item.Name, added => added.Index, StringComparer.Ordinal);
        if (Type.GetCustomAttribute<MultiAssetAttribute>() is { } multiAsset
            && data.Any(item => item is PositionBook { Pricing: not null } or MarginBook { Pricing: not null }))
        {
            copy.UseImplementation(multiAsset.Implementation);
        }

        return copy;
    }

    /// <summary>Returns a copy of the kind for one rule. Its parameters, ports and slots follow the formulas.</summary>
    public ComponentKind WithProgram(RuleProgram program)
    {
        var copy = (ComponentKind)MemberwiseClone();
        copy.Program = program;
        copy = copy.WithData(Data);
        copy._members = new(copy.ReadMembers(Records, copy.Parameters, _members.Value.Data));
        return copy;
    }

    /// <summary>Returns a lender's full book under the terms that the values set, or null if it has none.</summary>
    /// <remarks>The accounts are today's: they neither fill caps nor adapt to the terms.</remarks>
    public PositionBook? GetBook(double[] values) => Data.Any(data => data is PositionBook)
        ? Records.CreateDataDependent(ToArguments(values)).Select(r => r.GetBook()).LastOrDefault(b => b is not null)
        : null;

    /// <summary>Returns the kind with the defaults that its parameters declare for an asset class.</summary>
    public ComponentKind WithAssetClass(AssetClass assetClass)
    {
        ParameterInfo[] parameters = [.. Parameters.Select(parameter => parameter.WithAssetClass(assetClass))];
        if (parameters.SequenceEqual(Parameters))
        {
            return this;
        }

        var copy = (ComponentKind)MemberwiseClone();
        copy._members = new(_members.Value with { Parameters = parameters });
        return copy;
    }

    /// <summary>
    /// Returns the kind with a book such as <see cref="FactorPricing.Placeholder"/>, or null if it cannot price several
    /// factors.
    /// </summary>
    public ComponentKind? WithPlaceholderBook()
    {
        IInputData[] books = [FactorPricing.Placeholder, MarginBook.Placeholder];
        IInputData? FindBook(DataInputInfo input) => Array.Find(books, input.Property.PropertyType.IsInstanceOfType);
        return AcceptsFactorPricing ? WithData([.. DataInputs.Select(FindBook)]) : null;
    }

    /// <summary>Replaces the class with one that has the same parameters, and whose ports depend on the data.</summary>
    private void UseImplementation(Type type)
    {
        Type = type;
        var records = MultiAssetRecords.GetOrAdd(type, key => new ParameterRecords(key));
        _members = new(ReadMembers(records, Parameters, _members.Value.Data));
    }

    /// <summary>Reads the parameters and ports now, so that a mistake in the class is not found at first use.</summary>
    internal void Validate() => _ = _members.Value;

    private Members ReadMembers()
    {
        var records = new ParameterRecords(Type);
        return ReadMembers(records, records.Parameters, new IInputData?[records.DataInputs.Count]);
    }

    /// <summary>Reads the ports and slots from a component that has the default parameters.</summary>
    private Members ReadMembers(ParameterRecords records, IReadOnlyList<ParameterInfo> parameters, IInputData?[] data)
    {
        double[] defaults = [.. parameters.Select(parameter => parameter.Default)];
        var ports = typeof(Component).IsAssignableFrom(Type)
            ? ReadPorts((Component)records.Create(ToArguments(defaults, data)))
            : [];
        return new Members(records, parameters, data, ports, ReadSlots(ports, RequiredSlotGroups));
    }

    internal static ComponentKind FromType(Type type, ComponentAttribute attribute) =>
        new(attribute.Name, attribute.Family, type);

    internal static ComponentKind FromType(Type type, ShockAttribute attribute) =>
        new(attribute.Name, Family.Shocks, type) { Shock = attribute };

    private static int IndexOf<T>(IReadOnlyList<T> items, Func<T, bool> predicate)
    {
        for (var i = 0; i < items.Count; i++)
        {
            if (predicate(items[i]))
            {
                return i;
            }
        }

        return -1;
    }

    private object CreateObject(double[] values) => Records.Create(ToArguments(values));

    private ParameterRecords.Arguments ToArguments(double[] values) => ToArguments(values, _members.Value.Data);

    private ParameterRecords.Arguments ToArguments(double[] values, IInputData?[] data)
    {
        ArgumentNullException.ThrowIfNull(values);
        return new(values, data, new AddedParameters(_addedIndices, values), Program);
    }

    private static List<PortInfo> ReadPorts(Component sample) =>
        [.. ReadPorts(sample, []).OrderBy(p => p.Name, StringComparer.Ordinal)];

    private static IEnumerable<PortInfo> ReadPorts(object owner, PropertyInfo[] chain) => owner.GetType()
        .GetProperties(BindingFlags.Public | BindingFlags.Instance)
        .Where(property => property.GetIndexParameters().Length == 0)
        .SelectMany(property => ReadPortsOfProperty(property.GetValue(owner), [.. chain, property]));

    private static IEnumerable<PortInfo> ReadPortsOfProperty(object? value, PropertyInfo[] chain)
    {
        switch (value)
        {
            case Part part:
                return ReadPorts(part, chain);
            case PartMap map:
                return map.Keys.SelectMany((key, index) => ReadPorts(map.At(index), chain)
                    .Select(declared => declared.WithKey(key, index, map.Labels?[index] ?? key))
                    .Select(keyed => (map.At(index) as INamingPart)?.Describe(keyed) ?? keyed));
            case Lane lane:
                var port = ReadPort(chain, lane.Kind, lane.Unit, lane.Rows, lane.Route, lane.Fallback);
                port = port with { Aggregation = lane.Aggregation, Initial = lane.Initial, IsTable = lane.IsTable };
                return [lane is FlagLane ? AsFlag(port) : port];
            case LaneList list:
                var listPort = ReadPort(chain, list.Kind, list.Unit, list.Rows, list.Route, list.Fallback);
                listPort = listPort with { IsList = true, Initial = list.Initial, Aggregation = list.Aggregation };
                return [list is FlagLaneList ? AsFlag(listPort) : listPort];
            default:
                return [];
        }
    }

    private static PortInfo AsFlag(PortInfo port) => port with { IsFlag = true, Low = 0, High = 1 };

    private static PortInfo ReadPort(
        PropertyInfo[] chain, LaneKind kind, UnitInfo unit, int rows, string? route, double? fallback)
    {
        var parsedRoute = route switch
        {
            null => null,
            _ when kind == LaneKind.Output => new Route([route], ""),
            _ => Route.Parse(route),
        };
        var declared = DeclaredPorts.GetOrAdd(new PortDeclaration(chain, kind), _ => ReadAttributes(chain, kind, unit));
        return declared with { Unit = unit, Rows = rows, Route = parsedRoute, Fallback = fallback };
    }

    private static PortInfo ReadAttributes(PropertyInfo[] chain, LaneKind kind, UnitInfo unit)
    {
        var lane = chain[^1];
        var bounds = lane.GetCustomAttribute<BoundsAttribute>();
        var low = bounds?.Low ?? double.NegativeInfinity;
        var high = bounds?.High ?? double.PositiveInfinity;
        var balanceAsset = lane.GetCustomAttribute<BalanceAttribute>()?.Asset;
        var inflowAsset = lane.GetCustomAttribute<InflowAttribute>()?.Asset;
        var outflowAsset = lane.GetCustomAttribute<OutflowAttribute>()?.Asset;
        return new PortInfo(
            PortInfo.GetName(chain), chain, kind, unit, Rows: 1, IsList: false, Route: null, Fallback: null,
            Aggregation.None, low, high, balanceAsset, inflowAsset, outflowAsset);
    }

    private void CheckQuotingFamily()
    {
        if (IsQuoting && Stage is < Stage.Protocol or > Stage.Venue)
        {
            throw new InvalidOperationException(
                $"{Type.Name}: a QuotingComponent must be a protocol, a router, a route or a venue.");
        }
    }

    private static List<SlotInfo> ReadSlots(
        IReadOnlyList<PortInfo> ports, IReadOnlyList<IReadOnlyList<string>> requiredGroups) => ports
        .Where(p => p.Kind is LaneKind.Input or LaneKind.Push)
        .GroupBy(p => p.Route!.Slots[0])
        .OrderBy(g => g.Key, StringComparer.Ordinal)
        .Select(g => ReadSlot(g, requiredGroups))
        .ToList();

    private static SlotInfo ReadSlot(
        IGrouping<string, PortInfo> ports, IReadOnlyList<IReadOnlyList<string>> requiredGroups)
    {
        var hasRequiredInput = ports.Any(p => p.Fallback is null && p.Kind == LaneKind.Input);
        var isOnlySlotOfGroup = requiredGroups.Any(group => group is [var only] && only == ports.Key);
        return new SlotInfo(ports.Key, ports.Any(p => p.IsList), hasRequiredInput || isOnlySlotOfGroup, [.. ports]);
    }

    /// <summary>Converts a name to camel case, for example "ChallengeWindow" to "challengeWindow".</summary>
    internal static string ToCamelCase(string name) => char.ToLowerInvariant(name[0]) + name[1..];

    /// <summary>The place and the role of a lane, which determine what its attributes mean.</summary>
    private sealed record PortDeclaration(PropertyInfo[] Chain, LaneKind Kind)
    {
        public bool Equals(PortDeclaration? other) => Kind == other?.Kind && Chain.SequenceEqual(other.Chain);

        public override int GetHashCode() => HashCode.Combine(Chain[0], Chain[^1], Kind);
    }

    /// <summary>The metadata that is slow to read, and is therefore read at first use.</summary>
    private sealed record Members(
        ParameterRecords Records, IReadOnlyList<ParameterInfo> Parameters, IInputData?[] Data,
        IReadOnlyList<PortInfo> Ports, IReadOnlyList<SlotInfo> Slots)
    {
        /// <summary>The index of the first port of each name.</summary>
        public Dictionary<string, int> PortIndices { get; } = Ports.Index().DistinctBy(port => port.Item.Name)
            .ToDictionary(port => port.Item.Name, port => port.Index, StringComparer.Ordinal);
    }
}
