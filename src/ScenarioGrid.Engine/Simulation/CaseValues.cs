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
        Simulated = _columns.GetCase(sequence.Settings);
        _key = store.IsEmpty || _columns.Needed.Length == 0 ? null : Simulated.ComputeKey();
        _facts = new StoredFacts(plan, sequence.Settings, store, _key);
        sequence.Exposure.Facts = _facts;
        Columns = [.. _columns.Needed.Select(measure => values[measure])];
        NamedCases = [.. Enumerable.Range(0, plan.Campaign.NamedCases.Count)];
        if (_key is { } key && _firstLacking < sequence.Paths)
        {
            var stored = _columns.Read(store, key, _firstLacking, Slice(_firstLacking));
            NamedCases = Array.FindAll(NamedCases, index => _firstLacking + stored[index] < sequence.Paths);
            sequence.PathsDone += stored.Min();
        }

        _firstSimulated = sequence.FirstBlock * plan.BlockPaths;
        if (_firstSimulated < sequence.Paths)
        {
            var spare = Enumerable.Range(0, _columns.Count - Columns.Length);
            Columns = [.. Columns, .. spare.Select(_ => new double[sequence.Paths - plan.FirstSimulatedPath])];
        }
    }

    /// <summary>The simulation of the other paths.</summary>
    public SimulatedCase Simulated { get; }

    /// <summary>The indices of the named cases that lack some paths.</summary>
    public int[] NamedCases { get; }

    /// <summary>The buffer for each measure of the simulation.</summary>
    public double[][] Columns { get; }

    /// <summary>Stores the simulated paths, and completes the sequence's buffer after the last block.</summary>
    public void Complete()
    {
        if (_key is { } key && _firstSimulated < _sequence.Paths)
        {
            _columns.Add(_store, key, _firstSimulated, Slice(_firstSimulated), NamedCases);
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
