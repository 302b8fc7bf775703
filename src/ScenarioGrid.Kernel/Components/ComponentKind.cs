using System.Linq.Expressions;
using System.Reflection;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Text;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Metadata of a component, shock or attack class, with factory methods for its instances.</summary>
public sealed class ComponentKind
{
    private readonly Lazy<Func<double[], object>> _create;
    private readonly Lazy<Func<double[], IConstrainedParameters[]>> _createConstrained;

    private ComponentKind(string name, Family family, Type type)
    {
        Name = name;
        Family = family;
        Type = type;
        Parameters = ReadParameters(type);
        _create = new Lazy<Func<double[], object>>(CompileConstructor);
        _createConstrained = new Lazy<Func<double[], IConstrainedParameters[]>>(CompileConstrainedRecords);
        var defaults = Parameters.Select(p => p.Default).ToArray();
        if (typeof(Component).IsAssignableFrom(type))
        {
            Ports = ReadPorts((Component)CreateObject(defaults));
        }

        RequiredSlotGroups = [.. type.GetCustomAttributes<RequiresAnySlotAttribute>().Select(n => n.Slots)];
        MaxSlotCounts = type.GetCustomAttributes<MaxCountAttribute>()
            .ToDictionary(m => m.Slot, m => m.Count, StringComparer.Ordinal);
        Slots = ReadSlots(Ports, RequiredSlotGroups);
        CheckRedrawStreams();
        SameInstances = [.. type.GetCustomAttributes<SameInstanceAttribute>()];
    }

    /// <summary>Name of the kind in campaign files.</summary>
    public string Name { get; }

    /// <summary>Name with its indefinite article, such as "an optimistic-rollup".</summary>
    public string NameWithArticle => ("aeiou".Contains(Name[0]) ? "an " : "a ") + Name;

    /// <summary>The category of this kind.</summary>
    public Family Family { get; }

    /// <summary>Class that implements the kind.</summary>
    public Type Type { get; }

    /// <summary>Stage of the tick in which instances of the kind are advanced.</summary>
    public Stage Stage => Family.GetStage();

    /// <summary>Parameters of the kind and of its parts, sorted by name.</summary>
    public IReadOnlyList<ParameterInfo> Parameters { get; }

    /// <summary>Ports, sorted by name.</summary>
    public IReadOnlyList<PortInfo> Ports { get; } = [];

    /// <summary>Slots, sorted by name.</summary>
    public IReadOnlyList<SlotInfo> Slots { get; }

    /// <summary>Types of the parts that the component contains.</summary>
    public IEnumerable<Type> Parts =>
        Ports.SelectMany(p => p.PropertyChain.SkipLast(1)).Select(p => p.PropertyType).Distinct();

    /// <summary>Groups of slots. At least one slot of each group must be set.</summary>
    public IReadOnlyList<IReadOnlyList<string>> RequiredSlotGroups { get; }

    /// <summary>Maximum number of instances for each slot that has a maximum.</summary>
    public IReadOnlyDictionary<string, int> MaxSlotCounts { get; }

    /// <summary>Target slot and stress input of a shock, or null for other kinds.</summary>
    public ShockAttribute? Shock { get; private init; }

    /// <summary>True if the kind is driven by historical prices.</summary>
    public bool ReadsSeries => typeof(ISeriesReader).IsAssignableFrom(Type);

    /// <summary>Pairs of slot chains that must resolve to the same instance.</summary>
    public IReadOnlyList<SameInstanceAttribute> SameInstances { get; }

    /// <summary>True if the kind derives from <see cref="Attack"/>.</summary>
    public bool IsAttack => typeof(Attack).IsAssignableFrom(Type);

    /// <summary>Returns the port with the given name, or null if there is none.</summary>
    public PortInfo? FindPort(string name) => IndexOfPort(name) is >= 0 and var port ? Ports[port] : null;

    /// <summary>Returns the index of a port, or -1 if there is none with that name.</summary>
    public int IndexOfPort(string name) => IndexOf(Ports, p => p.Name == name);

    /// <summary>Returns the index of a parameter, or -1 if there is none with that name.</summary>
    public int IndexOf(string parameter) => IndexOf(Parameters, p => p.Name == parameter);

    /// <summary>Creates a component from parameter values, given in the order of <see cref="Parameters"/>.</summary>
    public Component Create(double[] values) => (Component)CreateObject(values);

    /// <summary>Creates a shock from parameter values, given in the order of <see cref="Parameters"/>.</summary>
    public Shock CreateShock(double[] values) => (Shock)CreateObject(values);

    /// <summary>Checks the constraints between parameters and returns those that the values violate.</summary>
    public IEnumerable<(string Parameter, string Message)> Check(double[] values) =>
        _createConstrained.Value(values).SelectMany(r => r.Check());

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

    private object CreateObject(double[] values)
    {
        ArgumentNullException.ThrowIfNull(values);
        return _create.Value(values);
    }

    /// <summary>Compiles a factory that creates only the parameter records that have constraints.</summary>
    private Func<double[], IConstrainedParameters[]> CompileConstrainedRecords()
    {
        var values = Expression.Parameter(typeof(double[]));
        var records = ConstrainedRecords(ParameterType(Type))
            .Select(r => Expression.Convert(NewRecord(r, values), typeof(IConstrainedParameters)));
        var array = Expression.NewArrayInit(typeof(IConstrainedParameters), records);
        return Expression.Lambda<Func<double[], IConstrainedParameters[]>>(array, values).Compile();
    }

    private Func<double[], object> CompileConstructor()
    {
        var values = Expression.Parameter(typeof(double[]));
        var record = ParameterType(Type);
        var constructor = Type.GetConstructors().Single();
        Expression body = record is null
            ? Expression.New(constructor)
            : Expression.New(constructor, NewRecord(record, values));
        return Expression.Lambda<Func<double[], object>>(Expression.Convert(body, typeof(object)), values).Compile();
    }

    private MemberInitExpression NewRecord(Type record, Expression values)
    {
        var bindings = SettableProperties(record).Select(p => Expression.Bind(p, PropertyValue(p, values)));
        return Expression.MemberInit(Expression.New(record), bindings);
    }

    private Expression PropertyValue(PropertyInfo property, Expression values)
    {
        if (IsGroup(property))
        {
            return NewRecord(property.PropertyType, values);
        }

        var index = Expression.Constant(IndexOf(ToCamelCase(property.Name)));
        return FromDouble(property.PropertyType, Expression.ArrayIndex(values, index));
    }

    private static bool IsGroup(PropertyInfo property) =>
        typeof(PartParameters).IsAssignableFrom(property.PropertyType);

    private static IEnumerable<PropertyInfo> SettableProperties(Type record) =>
        record.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.CanWrite);

    /// <summary>
    /// Returns the types, among a parameter record and its nested groups, that have constraints between parameters.
    /// </summary>
    private static IEnumerable<Type> ConstrainedRecords(Type? record)
    {
        if (record is null)
        {
            return [];
        }

        var nested = SettableProperties(record).Where(IsGroup).SelectMany(p => ConstrainedRecords(p.PropertyType));
        return typeof(IConstrainedParameters).IsAssignableFrom(record) ? nested.Append(record) : nested;
    }

    private static Expression FromDouble(Type type, Expression value)
    {
        if (type == typeof(bool))
        {
            return Expression.NotEqual(value, Expression.Constant(0.0));
        }

        return type.IsEnum
            ? Expression.Convert(Expression.Convert(value, typeof(int)), type)
            : Expression.New(type.GetConstructor([typeof(double)])!, value);
    }

    private static Type? ParameterType(Type type) =>
        type.GetConstructors().Single().GetParameters().SingleOrDefault()?.ParameterType;

    private static List<ParameterInfo> ReadParameters(Type type)
    {
        var record = ParameterType(type);
        if (record is null)
        {
            return [];
        }

        var parameters = ReadParameters(type, Activator.CreateInstance(record)!);
        List<ParameterInfo> all = [.. parameters.OrderBy(p => p.Property.Name, StringComparer.Ordinal)];
        if (all.GroupBy(p => p.Name).FirstOrDefault(p => p.Count() > 1) is { } duplicate)
        {
            var places = string.Join(" and ", duplicate.Select(p => $"in {p.Property.DeclaringType!.Name}"));
            throw new InvalidOperationException(
                $"{type.Name} has the parameter '{duplicate.Key}' {places}; rename one");
        }

        return all;
    }

    private static IEnumerable<ParameterInfo> ReadParameters(Type owner, object defaults) =>
        SettableProperties(defaults.GetType()).SelectMany(p => IsGroup(p)
            ? ReadParameters(owner, p.GetValue(defaults)!)
            : [ReadParameter(owner, p, p.GetValue(defaults)!)]);

    private static ParameterInfo ReadParameter(Type owner, PropertyInfo property, object value)
    {
        var name = ToCamelCase(property.Name);
        var type = property.PropertyType;
        if (type == typeof(bool))
        {
            return new ParameterInfo(
                name, Unit: null, Low: 0, High: 1, IsInteger: true, Choices: null, (bool)value ? 1 : 0, property);
        }

        if (type.IsEnum)
        {
            var choices = Enum.GetNames(type).Select(KebabCase.From).ToArray();
            var defaultIndex = Convert.ToInt32(value, null);
            return new ParameterInfo(
                name, Unit: null, Low: 0, High: choices.Length - 1, IsInteger: true, choices, defaultIndex, property);
        }

        if (!type.IsGenericType || type.GetGenericTypeDefinition() != typeof(Quantity<>))
        {
            throw new InvalidOperationException(
                $"{owner.Name}.{property.Name} has an unsupported type; use Quantity<TUnit>, bool or an enum");
        }

        var bounds = property.GetCustomAttribute<BoundsAttribute>()
            ?? throw new InvalidOperationException(
                $"{owner.Name}.{property.Name} needs its range: write [Bounds(low, high)] before it");
        var number = (double)type.GetProperty("Value")!.GetValue(value)!;
        return new ParameterInfo(name, UnitOf(type), bounds.Low, bounds.High, bounds.IsInteger, null, number, property)
        {
            AllowsNone = bounds.AllowsNone,
            IsAttackResource = property.IsDefined(typeof(AttackResourceAttribute)),
            Uncertainty = property.GetCustomAttribute<UncertainAttribute>(),
        };
    }

    private static UnitInfo UnitOf(Type typeWithUnit) =>
        (UnitInfo)typeWithUnit.GetGenericArguments()[0].GetProperty(nameof(IUnit.Info))!.GetValue(null)!;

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
        var lane = chain[^1];
        var bounds = lane.GetCustomAttribute<BoundsAttribute>();
        var low = bounds?.Low ?? double.NegativeInfinity;
        var high = bounds?.High ?? double.PositiveInfinity;
        var balanceAsset = lane.GetCustomAttribute<BalanceAttribute>()?.Asset;
        var inflowAsset = lane.GetCustomAttribute<InflowAttribute>()?.Asset;
        var outflowAsset = lane.GetCustomAttribute<OutflowAttribute>()?.Asset;
        var parsedRoute = route switch
        {
            null => null,
            _ when kind == LaneKind.Output => new Route([route], ""),
            _ => Route.Parse(route),
        };
        return new PortInfo(
            PortInfo.GetName(chain), chain, kind, unit, rows, IsList: false, parsedRoute, fallback, Aggregation.None,
            low, high, balanceAsset, inflowAsset, outflowAsset);
    }

    private void CheckRedrawStreams()
    {
        var streams = Ports.Where(port => port.IsMemoryless).GroupBy(port => port.RedrawStream);
        if (streams.FirstOrDefault(ports => ports.Count() > 1) is { } shared)
        {
            var names = string.Join(" and ", shared.Select(port => port.Name));
            throw new InvalidOperationException(
                $"{Type.Name}: {names} are redrawn from the same stream. Give each its own [Memoryless(Stream = n)].");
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
}
