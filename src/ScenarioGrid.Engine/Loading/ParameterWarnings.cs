using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The warnings that components give about their parameters, over all values that a campaign uses.</summary>
internal static class ParameterWarnings
{
    /// <summary>Reports at most one warning for each parameter, and the parameters that are overridden.</summary>
    public static void Warn(BoundScenario system, Sweep sweep, StressCaseSet stressCases, DiagnosticBag problems)
    {
        var swept = sweep.Axes.Select(axis => new SettingRange(axis, axis.Bounds.Low, axis.Bounds.High));
        var stressed = stressCases.Axes.Zip(stressCases.BaseValues, (axis, baseValue) => new SettingRange(
            axis, Math.Min(axis.Bounds.Low, baseValue), Math.Max(axis.Bounds.High, baseValue)));
        var members = swept.Concat(stressed).SelectMany(range => range.Axis.Members, (range, member) =>
            new SettingRange(member, member.Factor * range.Low, member.Factor * range.High));
        var ranges = members
            .Where(range => range.Axis.Target is AxisTarget.Instance or AxisTarget.SlotParameter)
            .ToLookup(range => SlotNames.Find(system.Instances, range.Axis.Owner)?.Name);
        foreach (var instance in system.Instances)
        {
            var map = system.Locations[instance.Name];
            SettingRange[] varied = [.. ranges[instance.Name]];
            var chosen = varied.Select(range => instance.Kind.Parameters[range.Axis.Parameter].Name)
                .Concat(instance.WrittenParameters).ToHashSet(StringComparer.Ordinal);
            List<double[][]> groups = [.. GetExtremesByChoice(instance, varied)];
            var extremes = groups.SelectMany(group => group).ToList();
            var ifSet = extremes.SelectMany(instance.Kind.GetWarningsIfSet).Where(w => chosen.Contains(w.Parameter));
            var warnings = extremes.SelectMany(instance.Kind.GetWarnings).Concat(ifSet);
            foreach (var (parameter, message) in warnings.DistinctBy(warning => warning.Parameter))
            {
                problems.WarnAbout(Locate(map, parameter), "ASSUMPTION", instance.Name, name => $"{name}: {message}");
            }

            ReportOverridden(instance, groups, chosen, map, problems);
            RejectInactive(instance, extremes, chosen, map, problems);
        }
    }

    /// <summary>Rejects the first chosen parameter whose mechanism is off throughout the campaign.</summary>
    private static void RejectInactive(
        InstanceSpec instance, List<double[]> extremes, HashSet<string> chosen, SpecMap map, DiagnosticBag problems)
    {
        bool IsAlwaysInactive(string parameter) =>
            extremes.TrueForAll(values => instance.Kind.GetInactive(values).Any(entry => entry.Parameter == parameter));

        foreach (var (parameter, remedy) in instance.Kind.GetInactive(extremes[0]))
        {
            if (chosen.Contains(parameter) && IsAlwaysInactive(parameter))
            {
                problems.Add(Locate(map, parameter), "NO_EFFECT", $"{instance.Name}.{parameter} has no effect, "
                    + $"because its mechanism is off in every configuration; {remedy}, or remove {parameter}");
                return;
            }
        }
    }

    /// <summary>
    /// Rejects a chosen parameter that is overridden under all choices of the campaign, and warns of one that is
    /// overridden under some.
    /// </summary>
    private static void ReportOverridden(
        InstanceSpec instance, List<double[][]> groups, HashSet<string> chosen, SpecMap map, DiagnosticBag problems)
    {
        var overridden = groups
            .SelectMany(group => group.SelectMany(instance.Kind.GetOverridden).DistinctBy(entry => entry.Parameter))
            .Where(entry => chosen.Contains(entry.Parameter));
        foreach (var reasons in overridden.GroupBy(entry => entry.Parameter, entry => entry.Reason))
        {
            var place = Locate(map, reasons.Key);
            string Describe(string name, string where) =>
                $"{name}.{reasons.Key} has no effect {where}, because {reasons.First()}";

            if (reasons.Count() == groups.Count)
            {
                problems.Add(place, "NO_EFFECT", $"{Describe(instance.Name, "here")}; remove it");
            }
            else
            {
                problems.WarnAbout(place, "NO_EFFECT", instance.Name, name => Describe(name, "in some configurations"));
            }
        }
    }

    private static SpecNode Locate(SpecMap map, string parameter) =>
        map.TryGetNested(parameter, out var node) ? node : map;

    /// <summary>
    /// Returns the extremes of the quantities for each combination of choices. Choices have no order, so every level
    /// counts.
    /// </summary>
    private static IEnumerable<double[][]> GetExtremesByChoice(InstanceSpec instance, SettingRange[] ranges)
    {
        var byIsChoice = ranges.ToLookup(range => instance.Kind.Parameters[range.Axis.Parameter].Choices is not null);
        List<double[]> combinations = [instance.Values];
        foreach (var (axis, low, high) in byIsChoice[true])
        {
            double[] levels = [.. (axis.ListedLevels ?? []).Union(axis.ExtraLabels.Keys).Union([low, high])];
            combinations = [.. combinations.SelectMany(values => levels.Select(level => Set(values, axis, level)))];
        }

        return combinations.Select(values => GetExtremes(values, [.. byIsChoice[false]]).ToArray());
    }

    private static double[] Set(double[] values, Axis axis, double level) =>
        [.. values.Select((value, parameter) => parameter == axis.Parameter ? level : value)];

    /// <summary>Returns the values with all settings at their lowest, except for none, one or two of them.</summary>
    private static IEnumerable<double[]> GetExtremes(double[] baseValues, SettingRange[] ranges)
    {
        for (var first = -1; first < ranges.Length; first++)
        {
            for (var second = first; second < ranges.Length; second++)
            {
                double[] values = [.. baseValues];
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
