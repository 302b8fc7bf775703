using System.Collections.Concurrent;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>What the base cases or the stress cases of a plan simulate and observe. Any thread may use it.</summary>
/// <remarks>
/// The measures that the plan needs are followed by spare ones, which a later check or a new limit is likely to need:
/// the main losses, and the worst values of these and of the limited measures.
/// Named cases are simulated apart from each other, so each belongs to the ids of its columns, and not to the key.
/// </remarks>
internal sealed class SimulatedColumns
{
    private readonly ScenarioPlan _source;
    private readonly MeasureSpec[] _measures;
    private readonly Lazy<Column[]> _columns;
    private readonly ConcurrentDictionary<ulong, SimulatedCase.Variant> _byOmittedAxes = new(concurrencyLevel: 1, 1);

    /// <param name="plan">The campaign's plan.</param>
    /// <param name="isStressCase">False for the base cases.</param>
    public SimulatedColumns(ScenarioPlan plan, bool isStressCase)
    {
        _source = plan;
        var campaign = plan.Campaign;
        var needsAll = !isStressCase && !plan.MeasuresOnlyCriteria;
        var ports = Enumerable.Range(0, campaign.Measures.Count).Where(measure => !campaign.Measures[measure].IsSum)
            .ToLookup(measure => needsAll || plan.IsUsedByCriteria[measure]);
        Needed = [.. ports[true]];
        Unneeded = [.. ports[false]];

        var needed = Array.ConvertAll(Needed, measure => SimulationInput.RemoveLimit(campaign.Measures[measure]));
        _measures = [.. needed, .. ListSpare(plan).ExceptBy(needed.Select(Identify), Identify)];
        _columns = new(() => [.. IdentifyColumns()]);
    }

    /// <summary>The index among the campaign's measures of each of the first columns.</summary>
    public int[] Needed { get; }

    /// <summary>The indices of the ports' measures that have no data in these cases.</summary>
    public int[] Unneeded { get; }

    /// <summary>The number of measures.</summary>
    public int Count => _measures.Length;

    /// <summary>Returns what is simulated of a case.</summary>
    public SimulatedCase GetCase(double[] settings) => GetCase(settings, _source.DeclaredLevels.Find(settings));

    /// <summary>Returns a case without some of the axes that <see cref="DeclaredLevels.Find"/> returns.</summary>
    public SimulatedCase GetCase(double[] settings, ulong omittedAxes)
    {
        var variant = _byOmittedAxes.GetOrAdd(
            omittedAxes, axes => CreateVariant(SimulationInput.Create(_source, settings, axes)));
        return new SimulatedCase(variant, DeclaredLevels.Omit(settings, omittedAxes));
    }

    /// <summary>Returns a case in which free credit counts, or null if it has no lender or exchange.</summary>
    public SimulatedCase? GetCaseWithCredit(double[] settings)
    {
        if (new CreditSetup(_source, settings).ListScopes() is not [_, ..] scopes)
        {
            return null;
        }

        var omitted = _source.DeclaredLevels.Find(settings);
        var input = SimulationInput.Create(_source, settings, omitted) with { CreditScopes = scopes };
        return new SimulatedCase(CreateVariant(input), DeclaredLevels.Omit(settings, omitted));
    }

    /// <summary>Fills in the stored values of the first measures.</summary>
    /// <returns>The number of consecutive paths that are complete, for each named case.</returns>
    public int[] Read(SimulationStore store, SimulationKey key, int firstPath, Memory<double>[] values)
    {
        var (columns, buffers) = AddMarks(values);
        var counts = store.Read(key, firstPath, Array.ConvertAll(columns, column => column.Id), buffers);
        var complete = Enumerable.Repeat(int.MaxValue, _source.Campaign.NamedCases.Count).ToArray();
        for (var index = 0; index < columns.Length; index++)
        {
            ref var own = ref complete[columns[index].NamedCase];
            own = Math.Min(own, counts[index]);
        }

        return complete;
    }

    /// <summary>Stores the values of the first measures, as far as they belong to some named cases.</summary>
    public void Add(SimulationStore store, SimulationKey key, int firstPath, Memory<double>[] values, int[] namedCases)
    {
        var (columns, buffers) = AddMarks(values);
        int[] kept = [.. Enumerable.Range(0, columns.Length).Where(at => namedCases.Contains(columns[at].NamedCase))];
        ulong[] ids = [.. kept.Select(at => columns[at].Id)];
        store.Add(key, firstPath, ids, Array.ConvertAll(kept, at => buffers[at]));
    }

    private SimulatedCase.Variant CreateVariant(SimulationInput input)
    {
        var common = input with { Campaign = input.Campaign with { NamedCases = [] } };
        return new SimulatedCase.Variant(new(() => input.CreatePlan(_source, _measures)), new(common.ComputeKey));
    }

    /// <summary>Adds a column of zeros for each named case. It shows that a case without measures had no fault.
    /// </summary>
    private (Column[] Columns, Memory<double>[] Buffers) AddMarks(Memory<double>[] values)
    {
        var marks = _columns.Value.AsSpan(Count);
        var buffers = new Memory<double>[values.Length + marks.Length];
        Array.Fill(buffers, new double[values[0].Length]);
        values.CopyTo(buffers, 0);
        return ([.. _columns.Value.AsSpan(0, values.Length), .. marks], buffers);
    }

    /// <summary>Returns the column of each measure, and then the mark of each named case.</summary>
    private IEnumerable<Column> IdentifyColumns()
    {
        ulong[] cases = [.. _source.Campaign.NamedCases.Select(own => (ulong)Fingerprint.Compute(own.Omitted))];
        foreach (var measure in _measures)
        {
            var inAnyCase = measure with { Name = measure.BaseName, BaseName = measure.BaseName, Case = 0 };
            yield return new Column((ulong)Fingerprint.Compute(inAnyCase) + cases[measure.Case], measure.Case);
        }

        for (var index = 0; index < cases.Length; index++)
        {
            yield return new Column(cases[index], index);
        }
    }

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

    private sealed record Column(ulong Id, int NamedCase);

    private readonly record struct Identity(string Name, PortPeak? Extreme, WorstHorizon? WorstHorizon);
}
