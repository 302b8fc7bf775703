using System.Linq.Expressions;
using System.Reflection;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Text;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Everything the engine knows of one component, shock or attack class.</summary>
public sealed class ComponentKind
{
    private readonly Lazy<Func<double[], object>> _create;
    private readonly Lazy<Func<double[], IChecked[]>> _ruled;

    private ComponentKind(string name, Family family, Type type)
    {
        Name = name;
        Family = family;
        Type = type;
        Parameters = ReadParameters(type);
        _create = new Lazy<Func<double[], object>>(CompileConstructor);
        _ruled = new Lazy<Func<double[], IChecked[]>>(CompileRuled);
        var defaults = Parameters.Select(p => p.Default).ToArray();
        if (typeof(Component).IsAssignableFrom(type))
        {
            Ports = ReadPorts((Component)CreateObject(defaults));
        }

        Needs = [.. type.GetCustomAttributes<NeedsAttribute>().Select(n => n.Slots)];
        Most = type.GetCustomAttributes<MostAttribute>()
            .ToDictionary(m => m.Slot, m => m.Count, StringComparer.Ordinal);
        Slots = ReadSlots(Ports, Needs);
        SameInstances = [.. type.GetCustomAttributes<SameInstanceAttribute>()];
    }

    /// <summary>Name in the campaign file.</summary>
    public string Name { get; }

    /// <summary>The name as one of its instances is called: "an optimistic-rollup".</summary>
    public string AName => ("aeiou".Contains(Name[0]) ? "an " : "a ") + Name;

    /// <summary>The category of this kind.</summary>
    public Family Family { get; }

    public Type Type { get; }

    public Stage Stage => Family.GetStage();

    public IReadOnlyList<ParameterInfo> Parameters { get; }

    /// <summary>Ports, sorted by name.</summary>
    public IReadOnlyList<PortInfo> Ports { get; } = [];

    public IReadOnlyList<SlotInfo> Slots { get; }

    /// <summary>Classes of the parts that it is made of.</summary>
    public IEnumerable<Type> Parts => Ports.SelectMany(p => p.Way.SkipLast(1)).Select(p => p.PropertyType).Distinct();

    /// <summary>Slots of which at least one must be named.</summary>
    public IReadOnlyList<IReadOnlyList<string>> Needs { get; }

    /// <summary>Most instances that a slot names, where there is a limit.</summary>
    public IReadOnlyDictionary<string, int> Most { get; }

    /// <summary>Set for shocks: the slot and the dial.</summary>
    public ShockAttribute? Shock { get; private init; }

    /// <summary>True when it moves by recorded prices.</summary>
    public bool ReadsSeries => typeof(ISeriesReader).IsAssignableFrom(Type);

    /// <summary>Ways over slots that must lead to one instance, in pairs.</summary>
    public IReadOnlyList<SameInstanceAttribute> SameInstances { get; }

    public bool IsAttack => typeof(Attack).IsAssignableFrom(Type);

    public PortInfo? Port(string name) => IndexOfPort(name) is >= 0 and var port ? Ports[port] : null;

    /// <summary>Index of a port, or -1.</summary>
    public int IndexOfPort(string name) => IndexOf(Ports, p => p.Name == name);

    /// <summary>Index of a parameter, or -1.</summary>
    public int IndexOf(string parameter) => IndexOf(Parameters, p => p.Name == parameter);

    /// <summary>A fresh component with the given parameter values, in the order of <see cref="Parameters"/>.</summary>
    public Component Create(double[] values) => (Component)CreateObject(values);

    /// <summary>A shock with the given parameter values.</summary>
    public Shock CreateShock(double[] values) => (Shock)CreateObject(values);

    /// <summary>The rules between parameters that the values break.</summary>
    public IEnumerable<(string Parameter, string Message)> Check(double[] values) =>
        _ruled.Value(values).SelectMany(r => r.Check());

    internal static ComponentKind Of(Type type, ComponentAttribute attribute) =>
        new(attribute.Name, attribute.Family, type);

    internal static ComponentKind Of(Type type, ShockAttribute attribute) =>
        new(attribute.Name, Family.Shocks, type) { Shock = attribute };

    private static int IndexOf<T>(IReadOnlyList<T> items, Func<T, bool> isMeant)
    {
        for (var i = 0; i < items.Count; i++)
        {
            if (isMeant(items[i]))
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

    /// <summary>Makes the parameters that have rules, and no others.</summary>
    private Func<double[], IChecked[]> CompileRuled()
    {
        var values = Expression.Parameter(typeof(double[]));
        return Expression.Lambda<Func<double[], IChecked[]>>(Expression.NewArrayInit(typeof(IChecked),
            Ruled(ParameterType(Type)).Select(r => Expression.Convert(Record(r, values), typeof(IChecked)))), values)
            .Compile();
    }

    private Func<double[], object> CompileConstructor()
    {
        var values = Expression.Parameter(typeof(double[]));
        var record = ParameterType(Type);
        var constructor = Type.GetConstructors().Single();
        Expression body = record is null
            ? Expression.New(constructor)
            : Expression.New(constructor, Record(record, values));
        return Expression.Lambda<Func<double[], object>>(Expression.Convert(body, typeof(object)), values).Compile();
    }

    private MemberInitExpression Record(Type record, Expression values) =>
        Expression.MemberInit(Expression.New(record), Settable(record).Select(p => Expression.Bind(p, IsGroup(p)
            ? Record(p.PropertyType, values)
            : FromDouble(p.PropertyType, Expression.ArrayIndex(
                values, Expression.Constant(IndexOf(Camel(p.Name))))))));

    private static bool IsGroup(PropertyInfo property) =>
        typeof(PartParameters).IsAssignableFrom(property.PropertyType);

    private static IEnumerable<PropertyInfo> Settable(Type record) =>
        record.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.CanWrite);

    /// <summary>The record and its groups that have rules between parameters.</summary>
    private static IEnumerable<Type> Ruled(Type? record) => record is null ? [] :
        Settable(record).Where(IsGroup).SelectMany(p => Ruled(p.PropertyType))
            .Concat(typeof(IChecked).IsAssignableFrom(record) ? [record] : []);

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

        List<ParameterInfo> all = [.. ReadParameters(type, Activator.CreateInstance(record)!)
            .OrderBy(p => p.Property.Name, StringComparer.Ordinal)];
        return all.GroupBy(p => p.Name).FirstOrDefault(p => p.Count() > 1) is { } twice
            ? throw new InvalidOperationException($"{type.Name} has the parameter '{twice.Key}' "
                + $"{string.Join(" and ", twice.Select(p => $"in {p.Property.DeclaringType!.Name}"))}; rename one")
            : all;
    }

    private static IEnumerable<ParameterInfo> ReadParameters(Type owner, object defaults) =>
        Settable(defaults.GetType()).SelectMany(p => IsGroup(p)
            ? ReadParameters(owner, p.GetValue(defaults)!)
            : [ReadParameter(owner, p, p.GetValue(defaults)!)]);

    private static ParameterInfo ReadParameter(Type owner, PropertyInfo property, object value)
    {
        var name = Camel(property.Name);
        var type = property.PropertyType;
        if (type == typeof(bool))
        {
            return new ParameterInfo(name, null, 0, 1, true, null, (bool)value ? 1 : 0, property);
        }

        if (type.IsEnum)
        {
            var choices = Enum.GetNames(type).Select(KebabCase.From).ToArray();
            return new ParameterInfo(
                name, null, 0, choices.Length - 1, true, choices, Convert.ToInt32(value, null), property);
        }

        if (!type.IsGenericType || type.GetGenericTypeDefinition() != typeof(Quantity<>))
        {
            throw new InvalidOperationException($"{owner.Name}.{property.Name} is neither quantity, switch nor choice");
        }

        var bounds = property.GetCustomAttribute<BoundsAttribute>()
            ?? throw new InvalidOperationException(
                $"{owner.Name}.{property.Name} needs its range: write [Bounds(low, high)] before it");
        var number = (double)type.GetProperty("Value")!.GetValue(value)!;
        return new ParameterInfo(name, UnitOf(type), bounds.Low, bounds.High, bounds.Whole, null, number, property)
        {
            AllowsNone = bounds.AllowsNone,
            IsMeans = property.IsDefined(typeof(MeansAttribute)),
            Chance = property.GetCustomAttribute<ChanceAttribute>(),
        };
    }

    private static UnitInfo UnitOf(Type generic) =>
        (UnitInfo)generic.GetGenericArguments()[0].GetProperty(nameof(IUnit.Info))!.GetValue(null)!;

    private static List<PortInfo> ReadPorts(Component sample) =>
        [.. ReadPorts(sample, []).OrderBy(p => p.Name, StringComparer.Ordinal)];

    private static IEnumerable<PortInfo> ReadPorts(object owner, PropertyInfo[] way) => owner.GetType()
        .GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.GetIndexParameters().Length == 0)
        .SelectMany(property => property.GetValue(owner) switch
        {
            Part part => ReadPorts(part, [.. way, property]),
            Lane lane => [ReadPort([.. way, property], lane.Kind, lane.Unit, lane.Rows, lane.Route, lane.Absent)
                with { Over = lane.Over, Initial = lane.Initial, IsTable = lane.IsTable }],
            LaneList list => [ReadPort([.. way, property], list.Kind, list.Unit, list.Rows, list.Route, list.Absent)
                with { IsList = true, Initial = list.Initial, Over = list.Over }],
            _ => [],
        });

    private static PortInfo ReadPort(
        PropertyInfo[] way, LaneKind kind, UnitInfo unit, int rows, string? route, double? absent)
    {
        var lane = way[^1];
        var bounds = lane.GetCustomAttribute<BoundsAttribute>();
        return new PortInfo(PortInfo.NameOf(way), way, kind, unit, rows, false,
            route is null ? null : kind == LaneKind.Output ? new Route([route], "") : Route.Parse(route),
            absent, Over.None,
            bounds?.Low ?? double.NegativeInfinity, bounds?.High ?? double.PositiveInfinity,
            lane.GetCustomAttribute<HoldsAttribute>()?.Asset, lane.GetCustomAttribute<EntersAttribute>()?.Asset,
            lane.GetCustomAttribute<LeavesAttribute>()?.Asset);
    }

    private static List<SlotInfo> ReadSlots(
        IReadOnlyList<PortInfo> ports, IReadOnlyList<IReadOnlyList<string>> needs) => ports
        .Where(p => p.Kind is LaneKind.Input or LaneKind.Push)
        .GroupBy(p => p.Route!.Slots[0])
        .OrderBy(g => g.Key, StringComparer.Ordinal)
        .Select(g => new SlotInfo(
            g.Key, g.Any(p => p.IsList), g.Any(p => p.Absent is null && p.Kind == LaneKind.Input)
                || needs.Any(n => n is [var only] && only == g.Key), [.. g]))
        .ToList();

    /// <summary>ChallengeWindow as challengeWindow.</summary>
    internal static string Camel(string name) => char.ToLowerInvariant(name[0]) + name[1..];
}
