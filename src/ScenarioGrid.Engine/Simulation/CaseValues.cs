using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The paths that the current case of a cell lacks. They are read from a store, or simulated and stored.
/// </summary>
internal sealed class CaseValues
{
    private readonly ScenarioPlan _plan;
    private readonly StressCaseSequence _sequence;
    private readonly double[][] _values;
    private readonly SimulationStore _store;
    private readonly SimulatedColumns _columns;
    private readonly SimulationKey? _key;
    private readonly StoredFacts _facts;
    private readonly int _firstLacking;
    private readonly int _firstSimulated;

    /// <summary>Gives the sequence the paths that are stored.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="sequence">The cell, which is at the case to simulate.</param>
    /// <param name="values">The sequence's buffer.</param>
    /// <param name="store">The store.</param>
    public CaseValues(ScenarioPlan plan, StressCaseSequence sequence, double[][] values, SimulationStore store)
    {
        _plan = plan;
        _sequence = sequence;
        _values = values;
        _store = store;
        _columns = plan.GetColumns(sequence.Settings);
        _firstLacking = sequence.PathsDone;
        _key = store.IsEmpty || _columns.Needed.Length == 0 ? null : _columns.GetKey(sequence.Settings);
        _facts = new StoredFacts(sequence.Settings, store, _key, () => _columns.Plan);
        sequence.Exposure.Facts = _facts;
        Columns = [.. _columns.Needed.Select(measure => values[measure])];
        if (_key is { } key && _firstLacking < sequence.Paths)
        {
            sequence.PathsDone += store.Read(key, _firstLacking, _columns.Ids[..Columns.Length], Slice(_firstLacking));
        }

        _firstSimulated = sequence.FirstBlock * plan.BlockPaths;
        if (_firstSimulated < sequence.Paths)
        {
            var spare = Enumerable.Range(0, _columns.Count - Columns.Length);
            Columns = [.. Columns, .. spare.Select(_ => new double[sequence.Paths - plan.FirstSimulatedPath])];
        }
    }

    /// <summary>The plan that simulates the other paths.</summary>
    public ScenarioPlan Plan => _columns.Plan;

    /// <summary>The buffer for each measure of that plan.</summary>
    public double[][] Columns { get; }

    /// <summary>Stores the simulated paths, and completes the sequence's buffer after the last block.</summary>
    public void Complete()
    {
        if (_key is { } key && _firstSimulated < _sequence.Paths)
        {
            _store.Add(key, _firstSimulated, _columns.Ids, Slice(_firstSimulated));
        }

        var first = Math.Min(_firstLacking, _firstSimulated);
        var count = _sequence.Paths - first;
        if (count > 0)
        {
            var offset = first - _plan.FirstSimulatedPath;
            Array.ForEach(_columns.Unneeded, measure => _values[measure].AsSpan(offset, count).Fill(double.NaN));
            _plan.ComputeSums(_sequence.Settings, _values, offset, count, _facts);
        }
    }

    private Memory<double>[] Slice(int first) => Array.ConvertAll(
        Columns, column => column.AsMemory(first - _plan.FirstSimulatedPath, _sequence.Paths - first));
}
