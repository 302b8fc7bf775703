using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Summary;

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
        var sweep = campaign.Sweep with { Axes = [.. plan.Axes.Take(settings.Length)] };
        var phrases = new StressPhrases(new ScenarioInputs(campaign with { Sweep = sweep }, settings));
        bool Occurs(string name) => times.Of(name).Severity > 0;
        double GetOnset(string name) => plan.GetOnset(times.Of(name), path);

        var crises = campaign.Crises.Where(crisis => Occurs(crisis.Name)).ToLookup(crisis => GetOnset(crisis.Name));
        var shocks = campaign.Shocks.Where(shock => Occurs(shock.Name) && !BelongsToCrisis(campaign, shock.Time))
            .Select(shock => shock with { Target = plan.WiringVariants.ResolveInstance(shock.Target, settings) })
            .ToLookup(shock => GetOnset(shock.Name));
        var onsets = crises.Select(group => group.Key).Union(shocks.Select(group => group.Key));
        return onsets.Select(onset => (onset, string.Join("; ", phrases.List(crises[onset], shocks[onset]))));
    }

    private static bool BelongsToCrisis(Campaign campaign, StressTime time) =>
        time is { IsNested: true, After: { } parent }
        && (campaign.Crises.Any(c => c.Name == parent)
            || (campaign.Shocks.FirstOrDefault(s => s.Name == parent) is { } other
                && BelongsToCrisis(campaign, other.Time)));
}
