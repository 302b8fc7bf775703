using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The paths that the current case of a cell lacks. They are read from a store, or simulated and stored.
/// </summary>
/// <remarks>
/// The checks read peaks with free credit, and a sweep without. A case that will be checked is tried with it. If it has
/// no effect, as is usual, one simulation serves both. Otherwise it serves the checks, and the case is repeated.
/// </remarks>
internal sealed class CaseValues
{
    private readonly ScenarioPlan _plan;
    private readonly StressCaseSequence _sequence;
    private readonly double[][] _values;
    private readonly SimulationStore _store;
    private readonly SimulatedColumns _columns;
    private readonly SimulatedCase _stated;
    private readonly SimulationKey? _key;
    private readonly StoredFacts _facts;
    private readonly int _firstLacking;
    private readonly int _firstSimulated;

    /// <summary>The case with free credit while that is being tried, or else null.</summary>
    private SimulatedCase? _withCredit;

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
        _stated = _columns.GetCase(sequence.Settings);
        _key = store.IsEmpty || _columns.Needed.Length == 0 ? null : _stated.ComputeKey();
        _facts = new StoredFacts(plan, sequence.Settings, store, _key);
        sequence.Exposure.Facts = _facts;
        Branch = _key is not null && plan.ShorterCase is { } shorter ? new CaseBranch(shorter, store) : null;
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
    public SimulatedCase Simulated => _withCredit ?? _stated;

    /// <summary>The shorter case that this simulation also serves, or null.</summary>
    public CaseBranch? Branch { get; }

    /// <summary>True while the case is simulated with free credit that its plan does not count.</summary>
    public bool TriesCredit => _withCredit is not null;

    /// <summary>True once that credit may have changed a value.</summary>
    public bool IsAffected { get; set; }

    /// <summary>The indices of the named cases that lack some paths.</summary>
    public int[] NamedCases { get; }

    /// <summary>The buffer for each measure of the simulation.</summary>
    public double[][] Columns { get; }

    /// <summary>Lets free credit count, if that may save a simulation. Call this before the first block.</summary>
    public void TryCredit()
    {
        var isUseful = _key is not null && _firstSimulated < _sequence.Paths && !_plan.CountsFreeCredit;
        _withCredit = isUseful ? _columns.GetCaseWithCredit(_sequence.Settings) : null;
    }

    /// <summary>Ends that trial. The blocks must then be simulated again.</summary>
    public void OmitCredit()
    {
        _withCredit = null;
        IsAffected = false;
    }

    /// <summary>Stores the simulated paths, and completes the sequence's buffer after the last block.</summary>
    /// <returns>False if the case must be repeated without free credit.</returns>
    public bool TryComplete()
    {
        if (_withCredit?.ComputeKey() is { } creditKey)
        {
            _columns.Add(_store, creditKey, _firstSimulated, Slice(_firstSimulated), NamedCases);
        }

        if (IsAffected)
        {
            return false;
        }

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

        return true;
    }

    private Memory<double>[] Slice(int first) => Array.ConvertAll(
        Columns, column => column.AsMemory(first - _plan.FirstSimulatedPath, _sequence.Paths - first));
}
