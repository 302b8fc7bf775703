namespace ScenarioGrid.Engine.Reuse;

/// <summary>The values of simulated paths, by a hash of everything that their simulation has read.</summary>
/// <remarks>
/// It has no estimates, verdicts or faults, and what it lacks is simulated. It therefore affects only the duration of
/// a run. Any thread may use it.
/// </remarks>
public sealed class SimulationStore
{
    /// <summary>The default size of the folder that all runs of a user share.</summary>
    public const long DefaultBytes = 2L << 30;

    /// <summary>The size of the values that a run keeps in its own folder.</summary>
    private const long RunBytes = 256L << 20;

    /// <summary>The size of a store in memory.</summary>
    private const long MemoryBytes = 64L << 20;

    /// <summary>The places that are searched.</summary>
    private readonly IRecordStore[] _sources;

    /// <summary>Those of them that receive new records.</summary>
    private readonly IRecordStore[] _targets;

    /// <summary>Creates a store in a folder that exists, and that only the present user can read and write.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="maxBytes">The size beyond which the values that were used longest ago are deleted.</param>
    public SimulationStore(string folder, long maxBytes = DefaultBytes)
        : this(new ValueFolder(folder, maxBytes))
    {
    }

    /// <summary>Creates a store whose records are kept elsewhere.</summary>
    public SimulationStore(IRecordStore records)
        : this([records], [records], shared: null)
    {
    }

    private SimulationStore(IRecordStore[] sources, IRecordStore[] targets, SimulationStore? shared)
    {
        _sources = sources;
        _targets = targets;
        Shared = shared ?? this;
    }

    /// <summary>The store that keeps nothing.</summary>
    public static SimulationStore None { get; } = new([], [], shared: null);

    /// <summary>The store that adds nothing to the folder of a run. A sweep uses it, because a run keeps its results.
    /// </summary>
    public SimulationStore Shared { get; }

    internal bool IsEmpty => _sources.Length == 0;

    /// <summary>Creates an empty store in memory, for the repeats within one run.</summary>
    public static SimulationStore CreateInMemory() => new(new ValueMemory(MemoryBytes));

    /// <summary>Deletes the values in the folder of a run.</summary>
    public static void ClearRun(string folder) => ValueFolder.Clear(folder);

    /// <summary>Returns the store that also keeps values in the folder of a run, so that it can be resumed anywhere.
    /// </summary>
    /// <remarks>A run may come from anyone, so what is read from its folder never enters the shared one.</remarks>
    /// <param name="folder">The folder of the run.</param>
    /// <param name="release">Ends the writing to that folder, because a cancelled simulation may outlast its run.
    /// </param>
    public SimulationStore WithRun(string folder, CancellationToken release)
    {
        var run = new ValueFolder(folder, RunBytes);
        release.Register(run.StopWriting);
        IRecordStore[] sources = [.. _sources, run];
        return new SimulationStore(sources, [.. _targets, run], new SimulationStore(sources, _targets, shared: null));
    }

    /// <summary>Returns this store, or a new one in memory if this one keeps nothing.</summary>
    public SimulationStore OrMemory() => IsEmpty ? CreateInMemory() : this;

    /// <summary>Returns true if there seem to be values of the first path of a simulation.</summary>
    internal bool Contains(SimulationKey key) =>
        _sources.SelectMany(source => source.List(key)).Any(record => record.Header.FirstPath == 0);

    /// <summary>Returns the number of columns of a simulation whose columns never vary, or 0 if it is unknown.
    /// </summary>
    internal int CountColumns(SimulationKey key) =>
        ReadIntact(key, _ => true).Select(record => record.Header.Columns).FirstOrDefault();

    /// <summary>Returns the numbers that a calculation has given, or null.</summary>
    internal double[]? Find(SimulationKey key)
    {
        if (ReadIntact(key, _ => true).FirstOrDefault() is not { Columns.Count: 1 } found)
        {
            return null;
        }

        var numbers = new double[found.Header.Paths];
        ValueRecord.Copy(found.Words.AsSpan(found.Columns.Values.Single()), skippedPaths: 0, numbers);
        return numbers;
    }

    /// <summary>Adds the numbers that a calculation has given, unless they are too many for one record.</summary>
    internal void Add(SimulationKey key, double[] numbers)
    {
        if (numbers.Length <= GetMaxPaths(columns: 1))
        {
            Add(key, firstPath: 0, ids: [0], [numbers]);
        }
    }

    /// <summary>Fills in as many consecutive paths of each column as possible, and returns their numbers.</summary>
    /// <param name="key">The simulation.</param>
    /// <param name="firstPath">The number of the first path.</param>
    /// <param name="ids">The id of each column.</param>
    /// <param name="columns">Receives the values of each column. All have the same length.</param>
    internal int[] Read(SimulationKey key, int firstPath, ulong[] ids, Memory<double>[] columns)
    {
        var done = new int[ids.Length];
        bool Continues(RecordHeader header, int count) =>
            count < columns[0].Length && header.FirstPath <= firstPath + count && firstPath + count < header.EndPath;

        foreach (var record in ReadIntact(key, header => Array.Exists(done, count => Continues(header, count))))
        {
            for (var column = 0; column < ids.Length; column++)
            {
                if (Continues(record.Header, done[column]) && record.Columns.TryGetValue(ids[column], out var place))
                {
                    var end = Math.Min(record.Header.EndPath - firstPath, columns[column].Length);
                    var skipped = firstPath + done[column] - record.Header.FirstPath;
                    ValueRecord.Copy(record.Words.AsSpan(place), skipped, columns[column].Span[done[column]..end]);
                    done[column] = end;
                }
            }
        }

        return done;
    }

    /// <summary>Adds the values of consecutive paths that were simulated without a fault.</summary>
    /// <inheritdoc cref="ValueRecord.Write"/>
    internal void Add(SimulationKey key, int firstPath, ulong[] ids, Memory<double>[] columns)
    {
        var maxPaths = GetMaxPaths(ids.Length);
        for (var done = 0; maxPaths > 0 && done < columns[0].Length; done += maxPaths)
        {
            var paths = done..Math.Min(done + maxPaths, columns[0].Length);
            var part = Array.ConvertAll(columns, ReadOnlyMemory<double> (column) => column[paths]);
            var words = ValueRecord.Write(key.Case, firstPath + done, ids, part);
            Array.ForEach(_targets, target => target.Add(key, words));
        }
    }

    private int GetMaxPaths(int columns) =>
        _targets.Length == 0 ? 0 : ValueRecord.GetMaxPaths(columns, _targets.Min(target => target.MaxRecordBytes));

    /// <summary>Reads the records of a simulation in the order of their paths, and selects each in its turn.</summary>
    private IEnumerable<IntactRecord> ReadIntact(SimulationKey key, Func<RecordHeader, bool> isSelected)
    {
        var records = _sources.SelectMany(source => source.List(key))
            .OrderBy(record => record.Header.FirstPath).ThenByDescending(record => record.Header.Paths);
        foreach (var record in records.Where(record => isSelected(record.Header)))
        {
            if (record.Read() is { } words && ValueRecord.FindColumns(words, record.Header) is { } columns)
            {
                yield return new IntactRecord(record.Header, words, columns);
            }
        }
    }

    private sealed record IntactRecord(RecordHeader Header, ulong[] Words, Dictionary<ulong, Range> Columns);
}
