using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>A loss that an instance has without any shock or attack. Reports show it beside the named cases.</summary>
/// <remarks>The paths are those of the sweep, so the difference from a named case is what its stresses add.</remarks>
/// <param name="Cell">The number of the configuration.</param>
/// <param name="Measure">The index of the loss among the measures of the first named case.</param>
/// <param name="Mean">The mean in dollars.</param>
/// <param name="ExpectedShortfall">The mean of the worst 1 % of paths in dollars.</param>
public sealed record CalmLoss(long Cell, int Measure, double Mean, double ExpectedShortfall)
{
    /// <summary>Returns the first named case that has no stress, or null.</summary>
    public static NamedCase? FindStatedCase(Campaign campaign) =>
        campaign.NamedCases.FirstOrDefault(named => !ListStresses(campaign).Any(named.Includes));

    /// <summary>Returns true if a campaign has several named cases, and all of them have a stress.</summary>
    internal static bool IsNeeded(Campaign campaign) =>
        campaign.NamedCases.Count > 1 && FindStatedCase(campaign) is null;

    /// <summary>Returns the request for the losses of a configuration without any stress.</summary>
    internal static CaseRequest CreateRequest(Campaign campaign, double[] settings, int paths)
    {
        var severity = StressTime.Fields[StressTime.SeverityField];
        return new CaseRequest(settings, paths)
        {
            Overrides = [.. ListStresses(campaign).Select(name => new InputOverride(name, severity, 0))],
            KeepsTimeGrid = true,
            Block = new BlockRequest([.. ListMeasures(campaign)]),
        };
    }

    /// <summary>Reads the losses from the result of <see cref="CreateRequest"/>. Those of 0 are left out.</summary>
    internal static IEnumerable<CalmLoss> Read(Campaign campaign, long cell, CellPaths paths)
    {
        var shortfall = StatisticCatalog.Get("es99");
        foreach (var measure in ListMeasures(campaign))
        {
            if (new Sample(paths.FinalValues[measure]) is { IsFinite: true, Mean: > 0 } sample)
            {
                yield return new CalmLoss(cell, measure, sample.Mean, shortfall.Evaluate(sample).Value);
            }
        }
    }

    private static IEnumerable<int> ListMeasures(Campaign campaign) => campaign.Measures.Index()
        .Where(m => m.Item is { Case: 0, IsSum: false, Slot: null, Port: { IsLoss: true, IsList: false } })
        .Select(m => m.Index);

    private static IEnumerable<string> ListStresses(Campaign campaign) =>
    [
        .. campaign.Shocks.Select(shock => shock.Name),
        .. campaign.Crises.Select(crisis => crisis.Name),
        .. campaign.Instances.Where(instance => instance.Time is not null).Select(attack => attack.Name),
    ];
}
