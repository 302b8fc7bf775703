using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The values of a <see cref="BlockRequest"/>. They are read from a store, or simulated and stored.</summary>
/// <remarks>
/// The simulation returns the measure of every port, so that it serves any limits. Its measures are part of its key,
/// and its columns are numbered.
/// </remarks>
internal sealed class StoredBlock : IBlockSimulation
{
    private readonly ScenarioPlan _plan;
    private readonly BlockRequest _request;
    private readonly SimulationStore _store;
    private readonly double[] _settings;
    private readonly int[] _ports;
    private readonly SimulationKey? _key;
    private readonly StoredFacts _facts;
    private readonly double[][]? _stored;
    private readonly IBlockSimulation? _simulation;

    /// <exception cref="ScenarioFaultException">The settings violate a rule.</exception>
    public StoredBlock(ScenarioPlan plan, BlockRequest request, Instance[] instances, SimulationStore store)
    {
        _plan = plan;
        _request = request;
        _store = store;
        _settings = plan.Cells.Settings(0);
        var measures = plan.Campaign.Measures;
        var cases = CountNamedCases();
        _ports = [.. Enumerable.Range(0, measures.Count).Where(m => !measures[m].IsSum && measures[m].Case < cases)];

        var input = CreateInput(cases);
        _key = store.IsEmpty ? null : input.ComputeKey();
        _stored = _key is { } key ? Read(key) : null;
        _facts = new StoredFacts(plan, _settings, store, _key);
        if (_stored is null)
        {
            var simulated = input.CreatePlan(plan, input.Campaign.Measures);
            _simulation = request.ScreensMarkets
                ? new MarketScreening(simulated, instances)
                : new RequestedBlock(simulated, input.Block! with { FirstPath = request.FirstPath }, instances);
        }
    }

    public bool IsDone => _simulation?.IsDone ?? true;

    /// <remarks>Listed paths are in the key, and a screening always begins with the first path.</remarks>
    private int FirstPath => _request is { PathNumbers: null, ScreensMarkets: false } ? _request.FirstPath : 0;

    public long Advance(long pathTicks) => _simulation?.Advance(pathTicks) ?? 0;

    public CellResult GetResult()
    {
        var columns = _stored ?? [.. _simulation!.GetResult().PathValues];
        if (_stored is null && _key is { } key && columns.Length > 0)
        {
            _store.Add(key, FirstPath, Number(columns), Array.ConvertAll(columns, column => column.AsMemory()));
        }

        return new CellResult(Cell: 0, [], Error: null)
        {
            PathValues = _request.ScreensMarkets ? columns : SelectRequested(columns),
        };
    }

    private static ulong[] Number(double[][] columns) => [.. columns.Select((_, index) => (ulong)index)];

    /// <summary>Returns the number of named cases up to the last one that the request reads.</summary>
    private int CountNamedCases()
    {
        var read = _request.Measures.Concat(_request.Series).SelectMany(_plan.Campaign.GetCases).ToList();
        return _request.ReportsCredit || read.Count == 0 ? _plan.Campaign.NamedCases.Count : read.Max() + 1;
    }

    private SimulationInput CreateInput(int namedCases)
    {
        var campaign = _plan.Campaign;
        int[] kept = [.. _ports.Union(_request.Series)];
        var positions = kept.Index().ToDictionary(measure => measure.Item, measure => measure.Index);

        // A series needs only the terms of a sum.
        MeasureSpec Keep(MeasureSpec measure) => !measure.IsSum ? SimulationInput.RemoveLimit(measure) : measure with
        {
            Terms = [.. measure.Terms.Select(term => positions[term])],
            Port = measure.Port with { DisplayName = "" },
            Figure = null,
        };

        var omittedAxes = _plan.DeclaredLevels.Find(_settings);
        var input = SimulationInput.Create(_plan, _settings, omittedAxes);
        var settings = DeclaredLevels.Omit(_settings, omittedAxes);
        var simulated = input.Campaign with
        {
            Sweep = input.Campaign.Sweep with { ExtraCells = [settings], Only = [1] },
            NamedCases = [.. campaign.NamedCases.Take(namedCases)],
            Measures = [.. kept.Select(measure => Keep(campaign.Measures[measure]))],
        };
        return input with
        {
            Campaign = simulated,
            Block = _request with
            {
                Measures = [.. Enumerable.Range(0, _ports.Length)],
                Series = Array.ConvertAll(_request.Series, measure => positions[measure]),
                FirstPath = _request.FirstPath - FirstPath,
            },
        };
    }

    private double[][]? Read(SimulationKey key)
    {
        var paths = _plan.Campaign.Paths;
        double[][] columns = [.. Enumerable.Range(0, _store.CountColumns(key)).Select(_ => new double[paths])];
        var buffers = Array.ConvertAll(columns, column => column.AsMemory());
        var isStored = columns.Length > 0 && _store.Read(key, FirstPath, Number(columns), buffers).Min() == paths;
        return isStored ? columns : null;
    }

    private double[][] SelectRequested(double[][] columns)
    {
        var paths = _plan.Campaign.Paths;
        var unread = new double[paths];
        double[][] values = [.. _plan.Campaign.Measures.Select(measure => measure.IsSum ? new double[paths] : unread)];
        foreach (var (measure, column) in _ports.Zip(columns))
        {
            values[measure] = column;
        }

        _plan.ComputeSums(_settings, values, first: 0, paths, _facts);
        return [.. _request.Measures.Select(measure => values[measure]), .. columns.Skip(_ports.Length)];
    }
}
