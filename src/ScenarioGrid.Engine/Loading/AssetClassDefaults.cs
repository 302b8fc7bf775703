using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The defaults that instances take from the asset class of their market.</summary>
internal static class AssetClassDefaults
{
    /// <summary>Returns the instances with their class defaults. Values that the campaign sets are kept.</summary>
    public static InstanceSpec[] Apply(IReadOnlyList<InstanceSpec> instances)
    {
        var classes = new Dictionary<string, AssetClass>(StringComparer.Ordinal);
        foreach (var market in instances.Where(instance => instance.Kind.Family == Family.Markets))
        {
            if (market.Kind.IndexOf(WellKnownNames.Parameters.AssetClass) is >= 0 and var index)
            {
                classes[market.Name] = (AssetClass)market.Values[index];
            }
        }

        return [.. instances.Select(instance => Apply(instance, classes))];
    }

    private static InstanceSpec Apply(InstanceSpec instance, Dictionary<string, AssetClass> classes)
    {
        if (instance.Slots.GetValueOrDefault(WellKnownNames.Slots.Market) is not [var market]
            || !classes.TryGetValue(market, out var assetClass))
        {
            return instance;
        }

        var kind = instance.Kind.WithAssetClass(assetClass);
        double[] values = [.. instance.Values];
        foreach (var (index, parameter) in kind.Parameters.Index())
        {
            if (parameter != instance.Kind.Parameters[index] && !instance.WrittenParameters.Contains(parameter.Name))
            {
                values[index] = parameter.Default;
            }
        }

        return instance with { Kind = kind, Values = values };
    }
}
