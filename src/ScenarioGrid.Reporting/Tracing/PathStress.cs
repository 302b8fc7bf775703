using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>Describes the stress schedule as it is realised on one path.</summary>
internal static class PathStress
{
    /// <summary>
    /// Returns the start time in seconds and a description of each shock and crisis. Events that start together share
    /// one description. Attacks are excluded, because they choose their own start time.
    /// </summary>
    public static IEnumerable<(double Onset, string Text)> Describe(ScenarioPlan plan, long cell, int path)
    {
        var campaign = plan.Campaign;
        var settings = plan.GetTracedSettings(cell);
        var times = plan.GetSchedule(settings);
        ScheduledStress DescribeShock(ShockSpec shock)
        {
            var stress = times.Of(shock.Name);
            var target = plan.WiringVariants.ResolveInstance(shock.Target, settings);
            var size = DescribeSize(shock.Kind, plan.GetParameterValues(shock, settings));
            return new ScheduledStress(stress, shock.Kind.Name.Replace('-', ' '), target, size);
        }

        var crises = campaign.Crises.Select(c => new ScheduledStress(times.Of(c.Name), $"crisis {c.Crisis}", "", ""));
        var shocks = campaign.Shocks.Where(s => !BelongsToCrisis(campaign, s.Time)).Select(DescribeShock);
        return crises.Concat(shocks).Where(e => e.Stress.Severity > 0)
            .GroupBy(e => plan.GetOnset(e.Stress, path))
            .Select(simultaneous => (simultaneous.Key, Join(simultaneous)));
    }

    private static string Join(IEnumerable<ScheduledStress> events) => string.Join("; ", events
        .GroupBy(e => (e.Name, e.Size, e.Stress.Severity), e => e.Target)
        .Select(identical => Text(identical.Key.Name, [.. identical], identical.Key.Size, identical.Key.Severity)));

    private static bool BelongsToCrisis(Campaign campaign, StressTime time) =>
        time is { IsNested: true, After: { } parent }
        && (campaign.Crises.Any(c => c.Name == parent)
            || (campaign.Shocks.FirstOrDefault(s => s.Name == parent) is { } other
                && BelongsToCrisis(campaign, other.Time)));

    /// <summary>Lists the parameters of a shock other than durations and choices, as in "multiple 2.45".</summary>
    private static string DescribeSize(ComponentKind kind, double[] values)
    {
        var sizes = kind.Parameters.Zip(values)
            .Where(p => p.First.Unit is { } unit && !unit.IsCompatibleWith(Second.Info));
        return string.Join(", ", sizes.Select(p => Describe(p.First, p.Second)));
    }

    /// <remarks>A count whose default is its upper bound stands for all, however many the target has.</remarks>
    private static string Describe(ParameterInfo parameter, double value)
    {
        var name = DisplayNames.FromIdentifier(parameter.Name);
        var isAll = parameter.IsInteger && value == parameter.High && value == parameter.Default;
        return isAll ? $"all {name}" : $"{name} {QuantityFormat.Input(value, parameter.Unit)}";
    }

    private static string Text(string name, string[] targets, string size, double severity)
    {
        string[] details = [size, severity == 1 ? "" : $"severity {QuantityFormat.Number(severity)}"];
        var summary = string.Join(", ", details.Where(d => d.Length > 0));
        return name + (targets[0].Length > 0 ? $" on {Prose.List(targets)}" : "")
            + (summary.Length > 0 ? $" ({summary})" : "");
    }

    private sealed record ScheduledStress(EffectiveStress Stress, string Name, string Target, string Size);
}
