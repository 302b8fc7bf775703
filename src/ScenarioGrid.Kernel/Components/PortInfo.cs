using System.Reflection;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Metadata of a port. A port is a lane, or a list of lanes, that other instances and measures refer to by name.
/// </summary>
/// <param name="Name">
/// Name of the port. The name of the property that holds a part is prefixed if it differs from the part's class name.
/// </param>
/// <param name="PropertyChain">Chain of properties that leads from the component, through any parts, to the
/// lane.</param>
/// <param name="Kind">Role of the lane in its component.</param>
/// <param name="Unit">Unit of the values.</param>
/// <param name="Rows">
/// Number of values per path. If the row count of a state depends on parameters, this is the count at their defaults.
/// </param>
/// <param name="IsList">True if the port has one lane for each instance in a list slot.</param>
/// <param name="Route">Source of an input or destination of a push.</param>
/// <param name="Fallback">Value that an input reads if its slot is not set.</param>
/// <param name="Aggregation">Aggregation over time that turns the port into a measure.</param>
/// <param name="Low">Smallest allowed value.</param>
/// <param name="High">Largest allowed value.</param>
/// <param name="BalanceAsset">Asset of which the port is a balance, or null.</param>
/// <param name="InflowAsset">Asset of which the port is an inflow, or null.</param>
/// <param name="OutflowAsset">Asset of which the port is an outflow, or null.</param>
public sealed record PortInfo(
    string Name, IReadOnlyList<PropertyInfo> PropertyChain, LaneKind Kind, UnitInfo Unit, int Rows, bool IsList,
    Route? Route, double? Fallback, Aggregation Aggregation, double Low, double High, string? BalanceAsset,
    string? InflowAsset, string? OutflowAsset)
{
    private readonly PropertyGetters _getters = new(PropertyChain);

    /// <summary>The reason why the port is no measure with the instance's data, or null.</summary>
    public string? ExclusionReason { get; init; }

    /// <summary>Key of the part that has the port, or null if the part is not in a <see cref="PartMap"/>.</summary>
    public string? Key { get; private init; }

    private int KeyIndex { get; init; }

    private string? RenamedPeak { get; init; }

    /// <summary>
    /// Value before the first step. For a stress input, and for a push to one, this is the neutral value.
    /// </summary>
    public double Initial { get; init; }

    /// <summary>True if the port takes its row count from the port that it is connected to.</summary>
    public bool IsTable { get; init; }

    /// <summary>True if the port is a <see cref="FlagLane"/> or a list of them, and so holds only 0 or 1.</summary>
    public bool IsFlag { get; init; }

    /// <summary>True if the port is a balance, an inflow or an outflow of an asset.</summary>
    public bool IsConserved => (BalanceAsset ?? InflowAsset ?? OutflowAsset) is not null;

    /// <summary>Property that declares the lane.</summary>
    public PropertyInfo Property => PropertyChain[^1];

    /// <summary>
    /// Display name, such as "bad debt". It comes from <see cref="DisplayNameAttribute"/> if present, and otherwise
    /// from the words of the port name.
    /// </summary>
    public string DisplayName { get; init; } = PropertyChain[^1].GetCustomAttribute<DisplayNameAttribute>()?.Text
        ?? DisplayNames.FromIdentifier(Name);

    /// <summary>True if the port is an event indicator, whose mean is a probability.</summary>
    public bool IsEvent { get; init; } =
        PropertyChain[^1].GetCustomAttribute<DisplayNameAttribute>() is { IsEvent: true };

    /// <summary>
    /// True if the port is money that was lost or forcibly given up. See <see cref="LossAttribute"/>.
    /// </summary>
    public bool IsLossOrForcedTransfer { get; } = PropertyChain[^1].IsDefined(typeof(LossAttribute));

    /// <summary>True if the port is a loss that no other port of the instance includes.</summary>
    public bool IsLoss { get; } = PropertyChain[^1].GetCustomAttribute<LossAttribute>() is { CountsAsLoss: true };

    /// <summary>The side of a trade-off to which the measure belongs, or null if nothing declares one.</summary>
    /// <remarks>
    /// Without a <see cref="GoalAttribute"/>, running costs concern capital efficiency, other losses, reserves and
    /// events concern security, and durations concern scalability.
    /// </remarks>
    public MeasureGoal? Goal => Property.GetCustomAttribute<GoalAttribute>()?.Goal ?? this switch
    {
        { IsRunningLoss: true } => MeasureGoal.CapitalEfficiency,
        _ when HasExposure || IsExpectedLoss || IsLossRate || IsReserve || IsEvent => MeasureGoal.Security,
        _ when Property.IsDefined(typeof(BorneByAttribute)) => MeasureGoal.Security,
        _ => Unit == Second.Info ? MeasureGoal.Scalability : null,
    };

    /// <summary>True if the port is a loss that also accrues in calm times.</summary>
    public bool IsRunningLoss { get; } =
        PropertyChain[^1].GetCustomAttribute<LossAttribute>() is { IsRunningCost: true };

    /// <summary>True if <see cref="Component.GetExposure"/> applies to the port.</summary>
    public bool HasExposure { get; } =
        PropertyChain[^1].IsDefined(typeof(LossAttribute)) || PropertyChain[^1].IsDefined(typeof(HasExposureAttribute));

    /// <summary>True if the port has an <see cref="ExpectedLossAttribute"/>.</summary>
    public bool IsExpectedLoss { get; } = PropertyChain[^1].IsDefined(typeof(ExpectedLossAttribute));

    /// <summary>True if the port has a <see cref="StartsLossAttribute"/>.</summary>
    public bool StartsLoss { get; } = PropertyChain[^1].IsDefined(typeof(StartsLossAttribute));

    /// <summary>
    /// True if the port is a reserve that is depleted under stress. See <see cref="ReserveAttribute"/>.
    /// </summary>
    public bool IsReserve { get; } = PropertyChain[^1].IsDefined(typeof(ReserveAttribute));

    /// <summary>True if the port has a <see cref="CreditLossAttribute"/>.</summary>
    public bool IsCreditLoss { get; } = PropertyChain[^1].IsDefined(typeof(CreditLossAttribute));

    /// <summary>True if the port has a <see cref="LossRateAttribute"/>.</summary>
    public bool IsLossRate { get; } = PropertyChain[^1].IsDefined(typeof(LossRateAttribute));

    /// <summary>True if the port has a <see cref="MarketConditionAttribute"/>.</summary>
    public bool IsMarketCondition { get; } = PropertyChain[^1].IsDefined(typeof(MarketConditionAttribute));

    /// <summary>True if the port has a <see cref="BookSizeAttribute"/>.</summary>
    public bool IsBookSize { get; } = PropertyChain[^1].IsDefined(typeof(BookSizeAttribute));

    /// <summary>The buffer whose exhaustion bounds the port, or null.</summary>
    public PaidFromAttribute? PaidFrom => Property.GetCustomAttribute<PaidFromAttribute>()
        ?? PropertyChain.Select(part => part.GetCustomAttribute<PaidFromAttribute>())
            .FirstOrDefault(buffer => buffer?.Port == Property.Name);

    /// <summary>True if the port has a <see cref="CumulativeAttribute"/>.</summary>
    public bool IsCumulative { get; } = PropertyChain[^1].IsDefined(typeof(CumulativeAttribute));

    /// <summary>The peak of a loss that can shrink, or null for any other port.</summary>
    /// <remarks>A final loss without a declaration is assumed to be able to shrink.</remarks>
    public PortPeak? Peak
    {
        get
        {
            if (RenamedPeak is not null)
            {
                return new PortPeak(RenamedPeak, Aggregation.Max);
            }

            if (Property.GetCustomAttribute<PeakAttribute>() is not { } peak)
            {
                var isLoss = HasExposure || Property.IsDefined(typeof(BorneByAttribute));
                var canShrink = isLoss && Aggregation == Aggregation.Final && !IsCumulative;
                return canShrink ? new PortPeak(Name, Aggregation.Max) : null;
            }

            var suffix = Key is null ? "" : $".{Key}";
            var lane = Property.ReflectedType?.GetProperty(peak.Port ?? Property.Name);
            var port = lane is null ? $"{peak.Port}" : GetName([.. PropertyChain.SkipLast(1), lane]) + suffix;
            return new PortPeak(port, peak.IsLowest ? Aggregation.Min : Aggregation.Max);
        }
    }

    /// <summary>
    /// True if only one instance of the kind may read a given source. See <see cref="ExclusiveReaderAttribute"/>.
    /// </summary>
    public bool IsExclusiveReader { get; } = PropertyChain[^1].IsDefined(typeof(ExclusiveReaderAttribute));

    /// <summary>True if the input reads the previous tick's value. See <see cref="ClosingValueAttribute"/>.</summary>
    public bool ReadsClosingValue { get; } =
        Kind == LaneKind.Input && FindOutermost<ClosingValueAttribute>(PropertyChain) is not null;

    /// <summary>Additional requirement that an input places on its source instance, or null.</summary>
    public RequiresAttribute? Requires { get; } = PropertyChain[^1].GetCustomAttribute<RequiresAttribute>();

    /// <summary>Name of the parameter that a stress input multiplies. See <see cref="ScalesAttribute"/>.</summary>
    public string? Scales { get; } = PropertyChain[^1].GetCustomAttribute<ScalesAttribute>()?.Parameter;

    /// <summary>
    /// Name of the port that weights the mean, or null for a mean over time. See <see cref="MeanOverAttribute"/>.
    /// </summary>
    public string? MeanOver { get; } = PropertyChain[^1].GetCustomAttribute<MeanOverAttribute>() is { } mean
        ? GetSiblingName(PropertyChain, mean.Port)
        : null;

    /// <summary>Name of the port that is summed for the mean, or null. See <see cref="MeanOverAttribute"/>.</summary>
    public string? MeanTotal { get; } = PropertyChain[^1].GetCustomAttribute<MeanOverAttribute>()?.Total is { } total
        ? GetSiblingName(PropertyChain, total)
        : null;

    /// <summary>True if the port that weights the mean is a level. See <see cref="MeanOverAttribute"/>.</summary>
    public bool IsMeanOverLevel { get; } =
        PropertyChain[^1].GetCustomAttribute<MeanOverAttribute>() is { IsLevel: true };

    /// <summary>
    /// Ports and rows that count the events without which this port is undefined. See
    /// <see cref="DefinedWhenAttribute"/>.
    /// </summary>
    public IReadOnlyList<(string Port, int Row)> DefinedWhen { get; } =
    [
        .. PropertyChain[^1].GetCustomAttributes<DefinedWhenAttribute>()
            .Select(condition => (GetSiblingName(PropertyChain, condition.Port), condition.Row)),
    ];

    /// <summary>
    /// Name of the port that is positive while the measured episode lasts, or null. See
    /// <see cref="CensoredWhenAttribute"/>.
    /// </summary>
    public string? CensoredWhen { get; } = PropertyChain[^1].GetCustomAttribute<CensoredWhenAttribute>() is { } censored
        ? GetSiblingName(PropertyChain, censored.Port)
        : null;

    /// <summary>True if the port is undefined on paths where no relevant event occurred.</summary>
    public bool CanBeUndefined => (MeanOver is not null && MeanTotal is null) || DefinedWhen.Count > 0;

    /// <summary>
    /// Names of the forced-sales and loss ports of the feedback loop that this push closes, or null. They come from a
    /// <see cref="FeedbackLoopAttribute"/> on the push or on the part that contains it.
    /// </summary>
    public (string Forced, string Loss)? FeedbackLoop { get; } =
        Kind == LaneKind.Push && FindOutermost<FeedbackLoopAttribute>(PropertyChain) is { } loop
            ? (ComponentKind.ToCamelCase(loop.ForcedSales), ComponentKind.ToCamelCase(loop.Loss))
            : null;

    /// <summary>Returns the lane or lane list of this port on the given component.</summary>
    public object Read(Component component)
    {
        object owner = component;
        foreach (var get in _getters.All)
        {
            var value = get(owner);
            owner = value is PartMap map ? map.At(KeyIndex) : value;
        }

        return owner;
    }

    /// <summary>Returns the port as a campaign file names it. See <see cref="INamingPart"/>.</summary>
    /// <param name="name">The name.</param>
    /// <param name="unit">The unit.</param>
    /// <param name="peak">For a loss, the name of the port that has its highest value so far.</param>
    public PortInfo Rename(string name, UnitInfo unit, string? peak = null) => this with
    {
        Name = name, DisplayName = DisplayNames.FromIdentifier(name), Key = null, Unit = unit, RenamedPeak = peak,
    };

    /// <summary>Returns the port of one part of a <see cref="PartMap"/>.</summary>
    internal PortInfo WithKey(string key, int index, string label)
    {
        string? Qualify(string? name) => name is null ? null : $"{name}.{key}";
        return this with
        {
            Name = $"{Name}.{key}",
            DisplayName = $"{DisplayName} ({label})",
            Key = key,
            KeyIndex = index,
            BalanceAsset = Qualify(BalanceAsset),
            InflowAsset = Qualify(InflowAsset),
            OutflowAsset = Qualify(OutflowAsset),
        };
    }

    /// <summary>Returns true if a property holds a <see cref="PartMap"/>.</summary>
    internal static bool IsPartMap(PropertyInfo property) => property.PropertyType.IsSubclassOf(typeof(PartMap));

    /// <summary>Returns the name of the port at the end of a property chain.</summary>
    internal static string GetName(IReadOnlyList<PropertyInfo> chain)
    {
        // The name of a generic class ends in a backtick and the number of its type parameters.
        var prefixes = chain.SkipLast(1)
            .Where(part => !IsPartMap(part) && part.Name != part.PropertyType.Name.Split('`')[0]);
        return ComponentKind.ToCamelCase(string.Concat(prefixes.Append(chain[^1]).Select(p => p.Name)));
    }

    /// <summary>Returns the attribute of the first property in the chain that has one, or null.</summary>
    private static T? FindOutermost<T>(IReadOnlyList<PropertyInfo> chain)
        where T : Attribute => chain.Select(p => p.GetCustomAttribute<T>()).FirstOrDefault(a => a is not null);

    /// <summary>
    /// Returns the name of another port of the same component or part. A lane of a nested part is written as
    /// "Part.Lane".
    /// </summary>
    private static string GetSiblingName(IReadOnlyList<PropertyInfo> chain, string lane)
    {
        var names = lane.Split('.');
        var first = chain[^1].ReflectedType!.GetProperty(names[0])!;
        return GetName([.. chain.SkipLast(1), first, .. names.Skip(1).Select(n => first.PropertyType.GetProperty(n)!)]);
    }
}
