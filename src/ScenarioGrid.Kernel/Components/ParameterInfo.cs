using System.Reflection;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Metadata of a parameter: its name, unit, bounds and default.</summary>
/// <remarks>
/// Every parameter value is stored as one double. A choice is stored as its index, and a switch as 0 or 1.
/// </remarks>
/// <param name="Name">Name in campaign files.</param>
/// <param name="Unit">Unit of a quantity, or null for switches and choices.</param>
/// <param name="Low">Smallest allowed value, in base units.</param>
/// <param name="High">Largest allowed value, in base units.</param>
/// <param name="IsInteger">True if only integers are allowed.</param>
/// <param name="Choices">Names of the choices, or null if the parameter is not a choice.</param>
/// <param name="Default">Value used if the campaign does not set the parameter, in base units.</param>
/// <param name="Property">Property of the parameter record that declares the parameter.</param>
public sealed record ParameterInfo(
    string Name, UnitInfo? Unit, double Low, double High, bool IsInteger, IReadOnlyList<string>? Choices,
    double Default, PropertyInfo Property)
{
    /// <summary>True for a parameter that is on or off.</summary>
    public bool IsSwitch => Unit is null && Choices is null;

    /// <summary>True for a limit that also accepts <see cref="Quantity.None"/>.</summary>
    public bool AllowsNone { get; init; }

    /// <summary>
    /// Name of the parameter whose base value is the default, or null. See <see cref="DefaultsToBaseValueAttribute"/>.
    /// </summary>
    public string? DefaultSource { get; init; }

    /// <summary>True if <see cref="Default"/> was read from the instance's data.</summary>
    public bool IsDefaultFromData { get; init; }

    /// <summary>The source of the declared default, or null if that default is assumed.</summary>
    public SourcedAttribute? Sourced =>
        ClassDefault is null ? Property?.GetCustomAttribute<SourcedAttribute>() : ClassDefault.Sourced;

    /// <summary>Another name under which a campaign can set the parameter, or null.</summary>
    public string? Synonym => Property?.GetCustomAttribute<SynonymAttribute>()?.Name;

    /// <summary>The declared display name, or null if the words of the name are used.</summary>
    public DisplayNameAttribute? Display => Property?.GetCustomAttribute<DisplayNameAttribute>();

    /// <summary>The declaration that makes the parameter an axis of the stress map, or null.</summary>
    public StressAxisAttribute? StressAxis => Property?.GetCustomAttribute<StressAxisAttribute>();

    /// <summary>The declared range of plausible values, or null if it follows from the unit.</summary>
    public PlausibleAttribute? Plausible =>
        ClassDefault?.Plausible ?? Property?.GetCustomAttribute<PlausibleAttribute>();

    /// <summary>True if the parameter has a <see cref="NumericalSettingAttribute"/>.</summary>
    public bool IsNumericalSetting => Property?.IsDefined(typeof(NumericalSettingAttribute)) == true;

    /// <summary>True if the parameter follows its <see cref="DefaultSource"/> also with input data.</summary>
    public bool FollowsBaseValueWithData =>
        Property?.GetCustomAttribute<DefaultsToBaseValueAttribute>()?.AppliesWithData == true;

    /// <summary>True if the parameter only records another's base value, and is not shown to users.</summary>
    public bool IsHidden => Property?.GetCustomAttribute<DefaultsToBaseValueAttribute>()?.IsHidden == true;

    /// <summary>The reason why the parameter has no effect with the instance's data, or null if it has one.</summary>
    public string? ExclusionReason { get; init; }

    /// <summary>
    /// The role of a parameter of an attack. The severity of the attack multiplies its resources.
    /// </summary>
    public ParameterRole Role { get; init; }

    /// <summary>
    /// Stress direction of a parameter that the operator of the market does not control, or null for other
    /// parameters.
    /// </summary>
    public UncertainAttribute? Uncertainty { get; init; }

    /// <summary>The declared effect on risk, or null if there is no declaration.</summary>
    public RiskTerm? RiskTerm { get; init; }

    /// <summary>The <see cref="PortInfo.Key"/> of the ports that measure what the parameter governs, or null.</summary>
    public string? PortKey { get; init; }

    /// <summary>The way in which a duration postpones losses, or null if it postpones none.</summary>
    /// <remarks>A duration without a declaration is assumed to postpone losses by its length.</remarks>
    public DelaysLossesAttribute? LossDelay =>
        Property?.GetCustomAttribute<DelaysLossesAttribute>() ?? (MayDelayLosses ? new() : null);

    private bool MayDelayLosses =>
        Unit == Second.Info && !IsNumericalSetting && Property?.IsDefined(typeof(DelaysNoLossesAttribute)) != true;

    private ClassDefaultAttribute? ClassDefault { get; init; }

    /// <summary>Returns the seconds by which a value postpones losses, or 0 if the awaited event never comes.</summary>
    public double GetLossDelay(double value)
    {
        var seconds = Unit == PerYear.Info ? Tick.SecondsPerYear / value : value;
        return LossDelay is { } delay && seconds < Quantity.None ? delay.Multiple * seconds : 0;
    }

    /// <summary>Returns all parameters of a kind with the risk terms that their properties declare.</summary>
    internal static List<ParameterInfo> WithRiskTerms(IReadOnlyList<ParameterInfo> parameters)
    {
        var switches = parameters.Where(p => p.IsSwitch).Select(p => p.Name).ToHashSet();
        return [.. parameters.Select(parameter => parameter with { RiskTerm = parameter.ReadRiskTerm(switches) })];
    }

    /// <summary>Returns the parameter with its default for an asset class, or itself if it declares none.</summary>
    internal ParameterInfo WithAssetClass(AssetClass assetClass) =>
        Property?.GetCustomAttributes<ClassDefaultAttribute>().FirstOrDefault(d => d.AssetClass == assetClass) switch
        {
            { } declared => this with { Default = declared.Value, ClassDefault = declared },
            null => this,
        };

    private RiskTerm? ReadRiskTerm(HashSet<string> switches)
    {
        if (Property?.GetCustomAttribute<RiskTermAttribute>() is not { } declared)
        {
            return null;
        }

        var usedIf = declared.UsedIf is null ? null : FindSwitch(ComponentKind.ToCamelCase(declared.UsedIf), switches);
        return new(declared.Looser) { IsBound = declared.IsBound, UsedIf = usedIf, BookTerm = declared.BookTerm };
    }

    /// <summary>Returns the switch with this parameter's prefix, such as "assets.WETH.", or else without it.</summary>
    private string? FindSwitch(string name, HashSet<string> switches)
    {
        var prefix = Name[..(Name.LastIndexOf('.') + 1)];
        string[] candidates = [prefix + name, name];
        return Array.Find(candidates, switches.Contains);
    }
}
