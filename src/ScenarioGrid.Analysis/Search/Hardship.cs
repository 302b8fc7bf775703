using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Search;

/// <summary>Something that may come harder than the scenario says: one uncertainty to one side, or several that get
/// worse together. Choices, correlations and steps from or to <c>none</c> cannot be scaled.</summary>
/// <param name="Name">Name of the world that it is taken from.</param>
/// <param name="Steps">For each uncertainty of the campaign how far it goes in that world.</param>
/// <param name="Most">How many times as hard it can be, before a parameter is at the end of its range.</param>
public sealed record Hardship(string Name, double[] Steps, double Most)
{
    /// <summary>The one uncertainty that it moves, or -1.</summary>
    public int Axis => Steps.Count(s => s != 0) == 1 ? Array.FindIndex(Steps, s => s != 0) : -1;

    /// <summary>All that a campaign says may come, each at its worst level; of the worlds of the product's own each
    /// that moves something which none before it does.</summary>
    public static IReadOnlyList<Hardship> Of(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        var worlds = campaign.Worlds;
        var known = worlds.All.Where(w => w.Settings is not null).Select(w => (w.Name, Steps: w.Settings!
            .Zip(worlds.Expected, worlds.Axes).Select(s => s.Third is { Unit: not null, Setting: not null }
                && double.IsFinite(s.First - s.Second) ? s.First - s.Second : 0).ToArray()));
        var found = worlds.IsAsked
            ? known.SelectMany(w => w.Steps.Index().Where(s => s.Item != 0).Select(s => (w.Name, s.Index, s.Item)))
                .GroupBy(s => (s.Index, s.Item > 0)).Select(side => side.MaxBy(s => Math.Abs(s.Item)))
                .Select(s => (s.Name, Steps: worlds.Expected.Select((_, i) => i == s.Index ? s.Item : 0).ToArray()))
            : known.Aggregate(new List<(string Name, double[] Steps)>(), (all, w) =>
            {
                if (!all.Any(a => a.Steps.Zip(w.Steps).Any(s => s.First != 0 && s.Second != 0)))
                {
                    all.Add(w);
                }

                return all;
            });
        return [.. found.Where(w => w.Steps.Any(s => s != 0)).Select(w => new Hardship(
            w.Name, w.Steps, w.Steps.Index().Where(s => s.Item != 0).Min(s =>
                ((s.Item > 0 ? worlds.Axes[s.Index].Setting!.High : worlds.Axes[s.Index].Setting!.Low)
                    - worlds.Expected[s.Index]) / s.Item)))];
    }
}
