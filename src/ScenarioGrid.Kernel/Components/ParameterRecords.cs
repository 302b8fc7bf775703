using System.Linq.Expressions;
using System.Reflection;
using System.Runtime.Serialization;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Text;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The parameter record of a class and its nested records, read by reflection, with their factories.</summary>
internal sealed class ParameterRecords
{
    private readonly Type _type;

    [NonSerialized]
    private readonly Lazy<Func<Arguments, object>> _create;

    [NonSerialized]
    private readonly Lazy<Func<Arguments, object>> _createRecord;

    [NonSerialized]
    private readonly Lazy<Func<Arguments, IConstrainedParameters[]>> _createConstrained;

    [NonSerialized]
    private readonly Lazy<Func<Arguments, IDataDependentParameters[]>> _createDataDependent;

    /// <summary>Reads the parameters of a component or shock class.</summary>
    public ParameterRecords(Type type)
    {
        _type = type;
        Parameters = ReadParameters(type);
        DataInputs =
        [
            .. GetRecords(ParameterType(type)).SelectMany(SettableProperties).Where(IsData)
                .Select(property => new DataInputInfo(ComponentKind.ToCamelCase(property.Name), property)),
        ];
        _create = new(CompileConstructor);
        _createRecord = new(CompileRecord);
        _createConstrained = new(CompileRecords<IConstrainedParameters>);
        _createDataDependent = new(CompileRecords<IDataDependentParameters>);
    }

    /// <summary>The declared parameters, sorted by name.</summary>
    public List<ParameterInfo> Parameters { get; }

    /// <summary>The properties that hold input data.</summary>
    public IReadOnlyList<DataInputInfo> DataInputs { get; }

    /// <summary>Creates the component or shock.</summary>
    public object Create(Arguments arguments) => _create.Value(arguments);

    /// <summary>Returns true if the outermost record implements an interface.</summary>
    public bool Implements<T>() => typeof(T).IsAssignableFrom(ParameterType(_type));

    /// <summary>Creates the outermost record, or a plain object if the class has no parameters.</summary>
    public object CreateRecord(Arguments arguments) => _createRecord.Value(arguments);

    /// <summary>Creates only the records that have constraints.</summary>
    public IConstrainedParameters[] CreateConstrained(Arguments arguments) => _createConstrained.Value(arguments);

    /// <summary>Creates only the records that depend on data.</summary>
    public IDataDependentParameters[] CreateDataDependent(Arguments arguments) => _createDataDependent.Value(arguments);

    private Func<Arguments, T[]> CompileRecords<T>()
    {
        var arguments = Expression.Parameter(typeof(Arguments));
        var records = GetRecords(ParameterType(_type)).Where(typeof(T).IsAssignableFrom)
            .Select(record => Expression.Convert(NewRecord(record, arguments), typeof(T)));
        var array = Expression.NewArrayInit(typeof(T), records);
        return Expression.Lambda<Func<Arguments, T[]>>(array, arguments).Compile();
    }

    private Func<Arguments, object> CompileRecord()
    {
        var arguments = Expression.Parameter(typeof(Arguments));
        var record = Expression.Convert(NewRecord(ParameterType(_type) ?? typeof(object), arguments), typeof(object));
        return Expression.Lambda<Func<Arguments, object>>(record, arguments).Compile();
    }

    private Func<Arguments, object> CompileConstructor()
    {
        var arguments = Expression.Parameter(typeof(Arguments));
        var record = ParameterType(_type);
        var constructor = _type.GetConstructors().Single();
        Expression body = record is null
            ? Expression.New(constructor)
            : Expression.New(constructor, NewRecord(record, arguments));
        var result = Expression.Convert(body, typeof(object));
        return Expression.Lambda<Func<Arguments, object>>(result, arguments).Compile();
    }

    private MemberInitExpression NewRecord(Type record, Expression arguments)
    {
        var bindings = SettableProperties(record).Select(p => Expression.Bind(p, PropertyValue(p, arguments)));
        return Expression.MemberInit(Expression.New(record), bindings);
    }

    private Expression PropertyValue(PropertyInfo property, Expression arguments)
    {
        if (IsGroup(property))
        {
            return NewRecord(property.PropertyType, arguments);
        }

        if (IsAdded(property))
        {
            return Expression.Property(arguments, nameof(Arguments.Added));
        }

        if (IsProgram(property))
        {
            return Expression.Property(arguments, nameof(Arguments.Program));
        }

        var name = ComponentKind.ToCamelCase(property.Name);
        if (IsData(property))
        {
            var data = Expression.Property(arguments, nameof(Arguments.Data));
            var input = Expression.Constant(DataInputs.ToList().FindIndex(candidate => candidate.Name == name));
            return Expression.Convert(Expression.ArrayIndex(data, input), property.PropertyType);
        }

        var values = Expression.Property(arguments, nameof(Arguments.Values));
        var index = Expression.Constant(Parameters.FindIndex(parameter => parameter.Name == name));
        return FromDouble(property.PropertyType, Expression.ArrayIndex(values, index));
    }

    private static bool IsGroup(PropertyInfo property) =>
        typeof(PartParameters).IsAssignableFrom(property.PropertyType);

    private static bool IsData(PropertyInfo property) => typeof(IInputData).IsAssignableFrom(property.PropertyType);

    private static bool IsAdded(PropertyInfo property) => property.PropertyType == typeof(AddedParameters);

    private static bool IsProgram(PropertyInfo property) => property.PropertyType == typeof(RuleProgram);

    private static IEnumerable<PropertyInfo> SettableProperties(Type record) =>
        record.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.CanWrite);

    /// <summary>Returns the nested records of a parameter record, followed by the record itself.</summary>
    private static IEnumerable<Type> GetRecords(Type? record) => record is null
        ? []
        : SettableProperties(record).Where(IsGroup).SelectMany(p => GetRecords(p.PropertyType)).Append(record);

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

        return ParameterInfo.WithRiskTerms(all);
    }

    private static IEnumerable<ParameterInfo> ReadParameters(Type owner, object defaults)
    {
        var declared = SettableProperties(defaults.GetType()).Where(p => !IsData(p) && !IsAdded(p) && !IsProgram(p));
        return declared.SelectMany(p => IsGroup(p)
            ? ReadParameters(owner, p.GetValue(defaults)!)
            : [ReadParameter(owner, p, p.GetValue(defaults)!) with { Role = ReadRole(owner, p) }]);
    }

    private static ParameterRole ReadRole(Type owner, PropertyInfo property)
    {
        var roles = property.GetCustomAttributes().Select(attribute => attribute switch
        {
            AttackResourceAttribute => ParameterRole.Resource,
            TacticAttribute => ParameterRole.Tactic,
            AttackFactAttribute => ParameterRole.Fact,
            _ => ParameterRole.None,
        }).Where(role => role != ParameterRole.None).ToList();
        return roles.Count <= 1
            ? roles.SingleOrDefault()
            : throw new InvalidOperationException($"{owner.Name}.{property.Name} has several roles; keep one");
    }

    /// <summary>Returns the name of a choice. An <see cref="EnumMemberAttribute"/> replaces the usual one.</summary>
    private static string GetChoiceName(Type choices, string member) =>
        choices.GetField(member)!.GetCustomAttribute<EnumMemberAttribute>()?.Value ?? KebabCase.From(member);

    private static ParameterInfo ReadParameter(Type owner, PropertyInfo property, object value)
    {
        var name = ComponentKind.ToCamelCase(property.Name);
        var type = property.PropertyType;
        if (type == typeof(bool))
        {
            return new ParameterInfo(
                name, Unit: null, Low: 0, High: 1, IsInteger: true, Choices: null, (bool)value ? 1 : 0, property);
        }

        if (type.IsEnum)
        {
            var choices = Enum.GetNames(type).Select(member => GetChoiceName(type, member)).ToArray();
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
            DefaultSource = property.GetCustomAttribute<DefaultsToBaseValueAttribute>()?.Parameter,
            Uncertainty = property.GetCustomAttribute<UncertainAttribute>(),
        };
    }

    private static UnitInfo UnitOf(Type typeWithUnit) =>
        (UnitInfo)typeWithUnit.GetGenericArguments()[0].GetProperty(nameof(IUnit.Info))!.GetValue(null)!;

    /// <summary>The content of the parameter records of one instance.</summary>
    /// <param name="Values">The values in the order of <see cref="Parameters"/>.</param>
    /// <param name="Data">The data in the order of <see cref="DataInputs"/>, with null where there is none.</param>
    /// <param name="Added">The values of the added parameters.</param>
    /// <param name="Program">The formulas of a rule, or null.</param>
    internal sealed record Arguments(double[] Values, IInputData?[] Data, AddedParameters Added, RuleProgram? Program);
}
