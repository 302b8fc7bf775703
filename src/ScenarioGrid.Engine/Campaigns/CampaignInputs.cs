using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The inputs of a campaign with their origins.</summary>
/// <remarks>
/// Three groups of parameters are not inputs: those that an instance's data replaces, defaults that another parameter
/// overrides, and numerical settings that the campaign leaves at their defaults.
/// </remarks>
public sealed class CampaignInputs
{
    private readonly HashSet<string> _sweptKeys;
    private readonly HashSet<string> _stressedKeys;
    private readonly HashSet<string> _assumedKeys;
    private readonly Dictionary<string, CampaignInput> _byKey;

    /// <summary>Finds the inputs of a campaign.</summary>
    public CampaignInputs(Campaign campaign)
    {
        _sweptKeys = [.. campaign.Sweep.Axes.SelectMany(axis => GetKeys(campaign.Instances, campaign.Sweep, axis))];
        var uncertainties = campaign.StressCases.Axes;
        _stressedKeys = [.. uncertainties.SelectMany(axis => GetKeys(campaign.Instances, campaign.Sweep, axis))];
        _assumedKeys = [.. campaign.Assumptions.SelectMany(axis => axis.Members).Select(axis => axis.Name)];
        var instances = campaign.Instances
            .Select(i => new Owner(i.Name, i.Kind, i.Values, i.WrittenParameters, i.Crisis));
        var shocks = campaign.Shocks.Select(s => new Owner(s.Name, s.Kind, s.Values, s.WrittenParameters, s.Crisis));
        All = [.. instances.Concat(shocks).SelectMany(Describe)];
        _byKey = All.ToDictionary(input => input.Key, StringComparer.Ordinal);
    }

    /// <summary>The inputs of the instances and attacks in tick order, followed by those of the shocks.</summary>
    public IReadOnlyList<CampaignInput> All { get; }

    /// <summary>Returns the number of inputs that have an origin.</summary>
    public int Count(InputOrigin origin) => All.Count(input => input.Origin == origin);

    /// <summary>Returns an input, or null if the parameter is not an input of the campaign.</summary>
    public CampaignInput? Find(string owner, string parameter) => _byKey.GetValueOrDefault($"{owner}.{parameter}");

    /// <summary>Returns a parameter of an instance, an attack or a shock, without listing all inputs.</summary>
    public static ParameterInfo GetParameter(Campaign campaign, string owner, string parameter)
    {
        var kind = campaign.Instances.FirstOrDefault(instance => instance.Name == owner)?.Kind
            ?? campaign.Shocks.First(shock => shock.Name == owner).Kind;
        return kind.Parameters[kind.IndexOf(parameter)];
    }

    /// <summary>Returns the keys of the parameters that an axis can set.</summary>
    internal static IEnumerable<string> GetKeys(IReadOnlyList<InstanceSpec> instances, Sweep sweep, Axis axis)
    {
        if (axis.Group is { } members)
        {
            return members.SelectMany(member => GetKeys(instances, sweep, member));
        }

        if (axis.Target != AxisTarget.SlotParameter)
        {
            return [axis.Name];
        }

        var candidates = sweep.Axes
            .Where(slot => slot.Target == AxisTarget.Slot && slot.Sets(axis.Owner))
            .SelectMany(slot => (slot.LevelLabels ?? []).Concat(slot.ExtraLabels.Values));
        return candidates.Append(SlotNames.Find(instances, axis.Owner)?.Name)
            .Select(name => $"{name}.{axis.Field}");
    }

    private IEnumerable<CampaignInput> Describe(Owner owner)
    {
        var overridden = FindOverridden(owner);
        foreach (var (index, parameter) in owner.Kind.Parameters.Index())
        {
            var (origin, source) = FindOrigin(owner, parameter);
            var isChosen = origin == InputOrigin.File || _assumedKeys.Contains($"{owner.Name}.{parameter.Name}");
            var isDefaultAnInput = !parameter.IsNumericalSetting && !overridden.Contains(parameter.Name);
            if (parameter is { ExclusionReason: null, IsHidden: false } && (isChosen || isDefaultAnInput))
            {
                yield return new CampaignInput(owner.Name, owner.Kind, parameter, owner.Values[index], origin, source);
            }
        }
    }

    /// <summary>Returns the parameters that are overridden whichever choice the campaign varies.</summary>
    private HashSet<string> FindOverridden(Owner owner)
    {
        HashSet<string> overridden = [.. owner.Kind.GetOverridden(owner.Values).Select(entry => entry.Parameter)];
        foreach (var (index, parameter) in owner.Kind.Parameters.Index())
        {
            var key = $"{owner.Name}.{parameter.Name}";
            var choices = _sweptKeys.Contains(key) || _stressedKeys.Contains(key) ? parameter.Choices : null;
            for (var choice = 0; choice < choices?.Count; choice++)
            {
                double[] values = [.. owner.Values];
                values[index] = choice;
                overridden.IntersectWith(owner.Kind.GetOverridden(values).Select(entry => entry.Parameter));
            }
        }

        return overridden;
    }

    private (InputOrigin Origin, string? Source) FindOrigin(Owner owner, ParameterInfo parameter)
    {
        var isWritten = owner.Written.Contains(parameter.Name);
        if (_sweptKeys.Contains($"{owner.Name}.{parameter.Name}") || (isWritten && owner.Crisis is null))
        {
            return (InputOrigin.File, null);
        }

        return parameter switch
        {
            _ when isWritten && owner.Crisis!.Assumed.Contains($"{owner.Kind.Name}.{parameter.Name}") =>
                (InputOrigin.AssumedDefault, null),
            _ when isWritten => (InputOrigin.SourcedDefault, $"crisis {owner.Crisis!.Name}"),
            { IsDefaultFromData: true } => (InputOrigin.Data, null),
            { DefaultSource: { } name } => FindOrigin(owner, owner.Kind.Parameters[owner.Kind.IndexOf(name)]),
            { Sourced: { } sourced } => (InputOrigin.SourcedDefault, sourced.Source),
            _ => (InputOrigin.AssumedDefault, null),
        };
    }

    private sealed record Owner(
        string Name, ComponentKind Kind, double[] Values, IReadOnlyList<string> Written, CrisisOrigin? Crisis);
}
