using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>The stress calendar as it is on one path.</summary>
internal static class PathStress
{
    /// <summary>What begins, and when in seconds from the start; what begins at once is one text, and so is a crisis of
    /// the library with all its parts. Attacks decide by themselves when they begin.</summary>
    public static IEnumerable<(double Onset, string Text)> Of(ScenarioPlan plan, long cell, int path)
    {
        var campaign = plan.Campaign;
        var settings = plan.Cells.Settings(cell);
        var times = plan.GetSchedule(settings);
        var crises = campaign.Crises.Select(c =>
            (Moment: times.Of(c.Name), What: $"crisis {c.Crisis}", On: "", Size: ""));
        var shocks = campaign.Shocks.Where(s => !IsOfCrisis(campaign, s.Time)).Select(s =>
            (Moment: times.Of(s.Name), What: s.Kind.Name.Replace('-', ' '),
                On: plan.WiringVariants.ResolveInstance(s.Target, settings), Size: Size(
                    s.Kind, plan.GetParameterValues(s, settings))));
        return crises.Concat(shocks).Where(e => e.Moment.Severity > 0)
            .GroupBy(e => plan.GetOnset(e.Moment, path))
            .Select(begun => (begun.Key, string.Join("; ", begun
                .GroupBy(e => (e.What, e.Size, e.Moment.Severity), e => e.On)
                .Select(same => Text(same.Key.What, [.. same], same.Key.Size, same.Key.Severity)))));
    }

    private static bool IsOfCrisis(Campaign campaign, StressTime time) => time is { IsNested: true, After: { } leader }
        && (campaign.Crises.Any(c => c.Name == leader)
            || (campaign.Shocks.FirstOrDefault(s => s.Name == leader) is { } other
                && IsOfCrisis(campaign, other.Time)));

    /// <summary>"multiple 2.45": its parameters that are neither times nor choices.</summary>
    private static string Size(ComponentKind kind, double[] values) => string.Join(", ", kind.Parameters.Zip(values)
        .Where(p => p.First.Unit is { } unit && !unit.IsCompatibleWith(Second.Info))
        .Select(p => $"{DisplayNames.FromIdentifier(p.First.Name)} {DisplayUnit.Text(p.Second, p.First.Unit)}"));

    private static string Text(string what, string[] on, string size, double severity)
    {
        string[] details = [size, severity == 1 ? "" : $"severity {QuantityFormat.Number(severity)}"];
        var told = string.Join(", ", details.Where(d => d.Length > 0));
        return what + (on[0].Length > 0 ? $" on {Prose.List(on)}" : "")
            + (told.Length > 0 ? $" ({told})" : "");
    }
}
