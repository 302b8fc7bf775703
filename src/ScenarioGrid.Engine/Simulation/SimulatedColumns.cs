using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>What the base cases or the stress cases of a plan simulate and observe. Any thread may use it.</summary>
/// <remarks>
/// The measures that the plan needs are followed by spare ones, which a later check or a new limit is likely to need:
/// the main losses, and the worst values of these and of the limited measures.
/// </remarks>
internal sealed class SimulatedColumns
{
    private readonly MeasureSpec[] _measures;
    private readonly Lazy<ScenarioPlan> _plan;
    private readonly Lazy<SimulationKey?> _key;
    private readonly Lazy<ulong[]> _ids;

    /// <param name="plan">The campaign's plan.</param>
    /// <param name="settings">The settings of one of the cases.</param>
    public SimulatedColumns(ScenarioPlan plan, double[] settings)
    {
        var campaign = plan.Campaign;
        var needsAll = settings.Length <= plan.Cells.Axes.Count && !plan.MeasuresOnlyCriteria;
        var ports = Enumerable.Range(0, campaign.Measures.Count).Where(measure => !campaign.Measures[measure].IsSum)
            .ToLookup(measure => needsAll || plan.IsUsedByCriteria[measure]);
        Needed = [.. ports[true]];
        Unneeded = [.. ports[false]];

        var needed = Array.ConvertAll(Needed, measure => SimulationInput.RemoveLimit(campaign.Measures[measure]));
        _measures = [.. needed, .. ListSpare(plan).ExceptBy(needed.Select(Identify), Identify)];
        var input = SimulationInput.Create(plan, settings);
        _plan = new(() => input.CreatePlan(plan, _measures));
        _key = new(input.ComputeKey);
        _ids = new(() => Array.ConvertAll(_measures, measure => (ulong)Fingerprint.Compute(measure)));
    }

    /// <summary>The index among the campaign's measures of each of the first columns.</summary>
    public int[] Needed { get; }

    /// <summary>The indices of the ports' measures that have no data in these cases.</summary>
    public int[] Unneeded { get; }

    /// <summary>The number of columns.</summary>
    public int Count => _measures.Length;

    /// <summary>The plan whose measures are the columns.</summary>
    public ScenarioPlan Plan => _plan.Value;

    /// <summary>The hash of each column's measure.</summary>
    public ulong[] Ids => _ids.Value;

    /// <summary>Returns the key of a case, or null if it has none.</summary>
    public SimulationKey? GetKey(double[] settings) => _key.Value?.Add(settings);

    private static Identity Identify(MeasureSpec measure) =>
        new(measure.Name, measure.Extreme, measure.WorstHorizon);

    private static IEnumerable<MeasureSpec> ListSpare(ScenarioPlan plan)
    {
        var campaign = plan.Campaign;
        var limited = campaign.Limits.SelectMany(campaign.GetTerms).Select(term => campaign.Measures[term]);
        var losses = campaign.Measures.Concat(campaign.UnstoredMeasures).Where(measure => measure.IsMainLoss);
        foreach (var measure in limited.Concat(losses))
        {
            var plain = measure with { Extreme = null, WorstHorizon = null, CountsFreeCredit = false };
            yield return plain;
            var horizon = measure.IsMainLoss ? plan.LossHorizon : null;
            yield return measure.Port.Peak is { } peak
                ? plain with { Extreme = peak }
                : plain with { WorstHorizon = horizon };
        }
    }

    private readonly record struct Identity(string Name, PortPeak? Extreme, WorstHorizon? WorstHorizon);
}
