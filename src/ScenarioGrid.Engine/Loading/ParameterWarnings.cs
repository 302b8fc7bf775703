using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The warnings that components give about their parameters, over all values that a campaign uses.</summary>
internal static class ParameterWarnings
{
    /// <summary>Reports at most one warning for each parameter of each instance.</summary>
    public static void Warn(BoundScenario system, Sweep sweep, StressCaseSet stressCases, DiagnosticBag problems)
    {
        var swept = sweep.Axes.Select(axis => new SettingRange(axis, axis.Bounds.Low, axis.Bounds.High));
        var stressed = stressCases.Axes.Zip(stressCases.BaseValues, (axis, baseValue) => new SettingRange(
            axis, Math.Min(axis.Bounds.Low, baseValue), Math.Max(axis.Bounds.High, baseValue)));
        var ranges = (stressCases.IsUserDefined ? swept.Concat(stressed) : swept)
            .Where(range => range.Axis.Target is AxisTarget.Instance or AxisTarget.SlotParameter)
            .ToLookup(range => SlotNames.Find(system.Instances, range.Axis.Owner)?.Name);
        foreach (var instance in system.Instances)
        {
            var map = system.Locations[instance.Name];
            var warnings = GetExtremes(instance, [.. ranges[instance.Name]]).SelectMany(instance.Kind.GetWarnings);
            foreach (var (parameter, message) in warnings.DistinctBy(warning => warning.Parameter))
            {
                var place = map.TryGet(parameter, out var node) ? node : map;
                problems.Warn(place, "ASSUMPTION", $"{instance.Name}: {message}");
            }
        }
    }

    /// <summary>Returns the values with all settings at their lowest, except for none, one or two of them.</summary>
    private static IEnumerable<double[]> GetExtremes(InstanceSpec instance, SettingRange[] ranges)
    {
        for (var first = -1; first < ranges.Length; first++)
        {
            for (var second = first; second < ranges.Length; second++)
            {
                double[] values = [.. instance.Values];
                foreach (var (index, range) in ranges.Index())
                {
                    values[range.Axis.Parameter] = index == first || index == second ? range.High : range.Low;
                }

                yield return values;
            }
        }
    }

    private sealed record SettingRange(Axis Axis, double Low, double High);
}
