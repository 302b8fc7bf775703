using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The simulation of a <see cref="BlockRequest"/> in cell 0 of a plan, a few ticks at a time.</summary>
internal interface IBlockSimulation
{
    bool IsDone { get; }

    /// <summary>Simulates approximately this many path-ticks, and returns their actual number.</summary>
    long Advance(long pathTicks);

    /// <summary>Returns the result after the last tick.</summary>
    CellResult GetResult();
}

/// <summary>The simulation of all instances on the paths of a request.</summary>
internal sealed class RequestedBlock : IBlockSimulation
{
    private readonly ScenarioPlan _plan;
    private readonly BlockRequest _request;
    private readonly CaseBlocks _block;
    private readonly int[] _ticks;

    /// <summary>The recorded values, indexed by series, time point and path.</summary>
    private readonly double[][][] _series;

    /// <exception cref="ScenarioFaultException">The settings violate a rule.</exception>
    public RequestedBlock(ScenarioPlan plan, BlockRequest request, Instance[] instances)
    {
        _plan = plan;
        _request = request;
        _ticks = request.Series.Length == 0 ? [] : BlockRequest.SelectTicks(plan.Campaign.Grid);
        _series = [.. request.Series.Select(_ => CreateColumns(_ticks.Length))];

        ScenarioFactory.CheckRules(plan, plan.Cells.Settings(0));
        _block = CaseBlocks.Create(plan, instances, StartCase);
        _block.All[^1].AfterTick = Record;
    }

    public bool IsDone => _block.TicksDone == _plan.Campaign.Ticks;

    public long Advance(long pathTicks)
    {
        // The substeps of the markets count as ticks, so that they do not lengthen a time slice.
        var substeps = (_request.MarketGrid ?? _plan.Campaign.Grid).Count / _plan.Campaign.Ticks;
        var perTick = (long)_plan.BlockPaths * substeps;
        var ticks = (int)Math.Clamp(pathTicks / perTick, 1, _plan.Campaign.Ticks - _block.TicksDone);
        _block.Run(ticks);
        return ticks * perTick;
    }

    public CellResult GetResult()
    {
        var values = CreateColumns(_plan.Campaign.Measures.Count);
        _block.Read(values, first: 0, _plan.Campaign.Paths);
        var columns = _request.Measures.Select(measure => values[measure]).Concat(_series.SelectMany(points => points));
        var credit = _request.ReportsCredit ? ReadCredit() : [];
        return new CellResult(Cell: 0, [], Error: null) { PathValues = [.. columns, .. credit] };
    }

    /// <summary>Returns the columns in the order in which <see cref="Cases.CreditReport.Read"/> expects them.</summary>
    private IEnumerable<double[]> ReadCredit() =>
        from block in _block.All
        from credit in block.Instances.Select(instance => FreeCredit.Find(instance.Component)).OfType<FreeCredit>()
        from fact in Enum.GetValues<CreditFact>()
        select credit.Read(fact)[.._plan.Campaign.Paths].ToArray();

    private ScenarioBlock StartCase(ScenarioPlan plan, Instance[] instances)
    {
        var settings = plan.Cells.Settings(0);
        ScenarioFactory.Bind(plan, settings, instances, plan.GetPaddedPathCount(0));
        var block = new ScenarioBlock(plan, settings, instances)
        {
            Substeps = _request.MarketGrid is { } grid ? new MarketSubsteps(plan, grid, instances) : null,
            CellPathCount = _request.FirstPath + plan.Campaign.Paths,
            PathNumbers = _request.PathNumbers?.Select(path => (ulong)path).ToArray(),
        };
        block.Start(_request.FirstPath);
        return block;
    }

    private double[][] CreateColumns(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => new double[_plan.Campaign.Paths])];

    private void Record(int tick)
    {
        var point = Array.BinarySearch(_ticks, tick);
        for (var series = 0; point >= 0 && series < _series.Length; series++)
        {
            _block.ReadCurrent(_request.Series[series], _series[series][point]);
        }
    }
}
