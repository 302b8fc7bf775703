using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models.Defences;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>How well the whole system serves over time in one cell.</summary>
/// <param name="Series">The service level.</param>
/// <param name="Sentence">How deep it falls, for how long, and whether it is back.</param>
public sealed record ServiceCurve(CellSeries Series, string Sentence)
{
    /// <summary>What the series is called, and whoever watches a campaign that has no service level itself: a name that
    /// no instance can have.</summary>
    public const string Name = "service level";

    private static readonly ComponentKind Kind =
        ComponentCatalog.Default.Components.Values.Single(k => k.Type == typeof(ServiceLevel));

    /// <summary>The campaign with somebody who watches all parts that can be watched; itself where it has such an
    /// instance or no such part. He comes last and turns nothing, so that all others do as they did.</summary>
    public static Campaign Watched(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        string[] parts = [.. campaign.Instances.Where(i => Wiring.Fits(i.Kind, Kind.Slots[0])).Select(i => i.Name)];
        if (parts.Length == 0 || campaign.Instances.Any(i => i.Kind == Kind))
        {
            return campaign;
        }

        var watcher = new InstanceSpec(Name, Kind, [.. Kind.Parameters.Select(p => p.Default)],
            new Dictionary<string, IReadOnlyList<string>> { [Kind.Slots[0].Name] = parts }, null);
        return campaign with
        {
            Instances = [.. campaign.Instances, watcher],
            Measures = [.. campaign.Measures, .. MeasureBinder.MeasuresOf(watcher, campaign.Instances.Count)],
        };
    }

    /// <summary>Position of the service level among the measures of a watched campaign; -1 without parts.</summary>
    public static int MeasureOf(Campaign watched) => Find(watched, nameof(ServiceLevel.Level));

    /// <summary>Tells of a cell that was run again.</summary>
    public static ServiceCurve Of(Campaign watched, CellSeries series, CellPaths paths)
    {
        ArgumentNullException.ThrowIfNull(watched);
        ArgumentNullException.ThrowIfNull(paths);
        var spec = watched.Instances[watched.Measures[MeasureOf(watched)].Instance];
        var full = spec.Values[Kind.IndexOf("fullService")];
        Sample Of(string port) => new(paths.Ends[Find(watched, port)]);
        var (lowest, low, back) = (Of(nameof(ServiceLevel.Level)), Of(nameof(ServiceLevel.LowTime)),
            Of(nameof(ServiceLevel.RecoveryTime)));
        string Case(double q)
        {
            var (level, time) = (lowest.Quantile(1 - q), back.Quantile(q));
            return level >= 1 ? "is whole"
                : level >= full ? $"never falls below {Percent(level)}"
                : $"falls to {Percent(level)}, is below {Percent(full)} for "
                + Spoken.Text(low.Quantile(q), Second.Info)
                + (double.IsInfinity(time) ? " in all and is not back when the scenario ends"
                    : $" in all and needs {Spoken.Text(time, Second.Info)} to be back from the longest loss");
        }

        var weakest = Enumerable.Range(0, watched.Measures.Count)
            .Where(m => watched.Measures[m].Port.Property.Name == nameof(ServiceLevel.PartLevel))
            .MinBy(m => new Sample(paths.Ends[m]).Mean);
        return new ServiceCurve(series,
            $"In the median case service {Case(0.5)}; in the worst 5 % of cases it {Case(0.95)}."
            + (lowest.Least < full
                ? $" The part that serves worst over time is {watched.Measures[weakest].Listed}." : ""));
    }

    private static string Percent(double level) => Spoken.Text(level, Fraction.Info);

    private static int Find(Campaign watched, string port) => watched.Measures.ToList().FindIndex(m =>
        watched.Instances[m.Instance].Kind == Kind && m.Port.Property.Name == port);
}
