using System.Linq.Expressions;
using System.Reflection;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A parameter of a kind: how it is written, bounded and set. Its value is one double (choices: the index;
/// switches: 0 or 1).</summary>
/// <param name="Name">As in the campaign file.</param>
/// <param name="Unit">Unit of a quantity, null for switches and choices.</param>
/// <param name="Low">Smallest allowed value in base units.</param>
/// <param name="High">Largest allowed value in base units.</param>
/// <param name="Whole">True when only whole numbers are allowed.</param>
/// <param name="Choices">Names of the choices, or null.</param>
/// <param name="Default">Value when the campaign says nothing, in base units.</param>
/// <param name="Property">The property of the parameter record.</param>
public sealed record ParameterInfo(
    string Name, UnitInfo? Unit, double Low, double High, bool Whole, IReadOnlyList<string>? Choices, double Default,
    PropertyInfo Property)
{
    /// <summary>True for a parameter that is on or off.</summary>
    public bool IsSwitch => Unit is null && Choices is null;

    /// <summary>True for a limit that also accepts <see cref="Quantity.None"/>.</summary>
    public bool AllowsNone { get; init; }

    /// <summary>True where the severity of the attack multiplies it: <see cref="MeansAttribute"/>.</summary>
    public bool IsMeans { get; init; }

    /// <summary>Set where nobody who runs the market decides it.</summary>
    public ChanceAttribute? Chance { get; init; }
}

/// <summary>A port of a kind: a lane, or a list of lanes, by the name other instances and measures call it.</summary>
/// <param name="Name">Name of the lane, after that of the part that has it where the component calls the part
/// otherwise than its class.</param>
/// <param name="Way">Properties from the component to the lane, over the parts between them.</param>
/// <param name="Kind">What it is to the component.</param>
/// <param name="Unit">Unit of its values.</param>
/// <param name="Rows">Number of values per path; that of a state may depend on parameters, and is told for their
/// defaults.</param>
/// <param name="IsList">True with a lane for each instance of a list slot.</param>
/// <param name="Route">Where it reads or writes.</param>
/// <param name="Absent">What is read where the slot is left out.</param>
/// <param name="Over">How it is measured.</param>
/// <param name="Low">Least value.</param>
/// <param name="High">Largest value.</param>
/// <param name="Holds">Asset that it holds.</param>
/// <param name="Enters">Asset that enters by it.</param>
/// <param name="Leaves">Asset that leaves by it.</param>
public sealed record PortInfo(
    string Name, IReadOnlyList<PropertyInfo> Way, LaneKind Kind, UnitInfo Unit, int Rows, bool IsList, Route? Route,
    double? Absent, Over Over, double Low, double High, string? Holds, string? Enters, string? Leaves)
{
    private readonly Lazy<Func<Component, object>> _read = new(() => CompileGetter(Way));

    /// <summary>Value before the first step: of a dial, and of what turns it, the one that changes nothing.</summary>
    public double Initial { get; init; }

    /// <summary>True where it has as many rows as the port at its other end.</summary>
    public bool IsTable { get; init; }

    /// <summary>The property that is the lane.</summary>
    public PropertyInfo Property => Way[^1];

    /// <summary>What people call it: <see cref="CalledAttribute"/>, else the words of its name: "bad debt".</summary>
    public string Words { get; init; } = Way[^1].GetCustomAttribute<CalledAttribute>()?.Words ?? NameWords.Of(Name);

    /// <summary>True where its mean is the chance of something.</summary>
    public bool IsEvent { get; init; } = Way[^1].GetCustomAttribute<CalledAttribute>() is { IsEvent: true };

    /// <summary>True where it is money lost or given up: <see cref="HarmAttribute"/>.</summary>
    public bool IsHarm { get; } = Way[^1].IsDefined(typeof(HarmAttribute));

    /// <summary>True where it is money lost that no other port of the instance counts too.</summary>
    public bool IsLoss { get; } = Way[^1].GetCustomAttribute<HarmAttribute>() is { IsLost: true };

    /// <summary>True where it is used up in a bad time: <see cref="ReserveAttribute"/>.</summary>
    public bool IsReserve { get; } = Way[^1].IsDefined(typeof(ReserveAttribute));

    /// <summary>True where a copy of a path can draw it anew: <see cref="MemorylessAttribute"/>.</summary>
    public bool IsMemoryless { get; } = Way[^1].IsDefined(typeof(MemorylessAttribute));

    /// <summary>True where only one of a kind may read it of another: <see cref="SoleAttribute"/>.</summary>
    public bool IsSole { get; } = Way[^1].IsDefined(typeof(SoleAttribute));

    /// <summary>What an input asks of whom it reads, besides the port.</summary>
    public RequiresAttribute? Requires { get; } = Way[^1].GetCustomAttribute<RequiresAttribute>();

    /// <summary>Name of the parameter that a dial multiplies: <see cref="ScalesAttribute"/>.</summary>
    public string? Scales { get; } = Way[^1].GetCustomAttribute<ScalesAttribute>()?.Parameter;

    /// <summary>The port with the things that the mean is over, or null for time: <see cref="MeanOverAttribute"/>.
    /// </summary>
    public string? MeanOver { get; } = Way[^1].GetCustomAttribute<MeanOverAttribute>() is { } mean
        ? Sibling(Way, mean.Port) : null;

    /// <summary>Ports and rows that count the events without which there is no value: <see cref="OnlyWithAttribute"/>.
    /// </summary>
    public IReadOnlyList<(string Port, int Row)> OnlyWith { get; } =
        [.. Way[^1].GetCustomAttributes<OnlyWithAttribute>().Select(o => (Sibling(Way, o.Port), o.Row))];

    /// <summary>The port that is above 0 while what is measured lasts, or null: <see cref="EndlessWithAttribute"/>.
    /// </summary>
    public string? EndlessWith { get; } = Way[^1].GetCustomAttribute<EndlessWithAttribute>() is { } endless
        ? Sibling(Way, endless.Port) : null;

    /// <summary>True where a path on which nothing happened has no value.</summary>
    public bool MayLackData => MeanOver is not null || OnlyWith.Count > 0;

    /// <summary>Ports with what a loop forces and what is lost by it, where this one is its wire:
    /// <see cref="LoopAttribute"/> at the push or at the part that has it.</summary>
    public (string Forced, string Loss)? Loop { get; } = Kind == LaneKind.Push
        && Way.Select(p => p.GetCustomAttribute<LoopAttribute>()).FirstOrDefault(l => l is not null) is { } loop
            ? (ComponentKind.Camel(loop.Forced), ComponentKind.Camel(loop.Loss)) : null;

    /// <summary>The lane or lane list of a component at this port.</summary>
    public object Read(Component component) => _read.Value(component);

    /// <summary>Name of the port at the end of a way.</summary>
    internal static string NameOf(IReadOnlyList<PropertyInfo> way) => ComponentKind.Camel(string.Concat(
        way.SkipLast(1).Where(part => part.Name != part.PropertyType.Name.Split('`')[0]).Append(way[^1])
            .Select(p => p.Name)));

    /// <summary>Name of another port of the same component or part, or of one of its parts: "Part.Lane".</summary>
    private static string Sibling(IReadOnlyList<PropertyInfo> way, string lane)
    {
        var names = lane.Split('.');
        var first = way[^1].ReflectedType!.GetProperty(names[0])!;
        return NameOf([.. way.SkipLast(1), first, .. names.Skip(1).Select(n => first.PropertyType.GetProperty(n)!)]);
    }

    private static Func<Component, object> CompileGetter(IReadOnlyList<PropertyInfo> way)
    {
        var component = Expression.Parameter(typeof(Component));
        var lane = way.Aggregate((Expression)component, (owner, property) =>
            Expression.Property(Expression.Convert(owner, property.DeclaringType!), property));
        return Expression.Lambda<Func<Component, object>>(Expression.Convert(lane, typeof(object)), component)
            .Compile();
    }
}

/// <summary>Where an input reads or a push writes.</summary>
/// <param name="Slots">Slots to follow, the first of the component itself.</param>
/// <param name="Port">Port of the instance reached.</param>
public sealed record Route(IReadOnlyList<string> Slots, string Port)
{
    /// <summary>True where not all who may be in the slot have the port: the others are read as if their slot were left
    /// out.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Reads "slot.port" or "slot/slot.port", and "slot.port?" of a port that not all have.</summary>
    /// <exception cref="FormatException">The text is neither.</exception>
    public static Route Parse(string text)
    {
        var dot = text.LastIndexOf('.');
        return dot > 0 && dot < text.Length - 1
            ? new Route(text[..dot].Split('/'), text[(dot + 1)..].TrimEnd('?')) { IsOptional = text[^1] == '?' }
            : throw new FormatException($"'{text}' is no route; write slot.port or slot/slot.port");
    }

    public override string ToString() => $"{string.Join('/', Slots)}.{Port}";
}

/// <summary>A slot of a kind: a key of the campaign file that names another instance, or a list of them.</summary>
public sealed record SlotInfo(string Name, bool IsList, bool Required, IReadOnlyList<PortInfo> Ports);
