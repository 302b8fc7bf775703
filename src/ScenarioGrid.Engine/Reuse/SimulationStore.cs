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

    private readonly IRecordStore[] _folders;

    /// <summary>Creates a store in a folder that exists, and that only the present user can read and write.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="maxBytes">The size beyond which the values that were used longest ago are deleted.</param>
    public SimulationStore(string folder, long maxBytes = DefaultBytes)
        : this(new ValueFolder(folder, maxBytes))
    {
    }

    /// <summary>Creates a store whose records are kept elsewhere.</summary>
    public SimulationStore(IRecordStore records)
        : this([records], shared: null)
    {
    }

    private SimulationStore(IRecordStore[] folders, SimulationStore? shared)
    {
        _folders = folders;
        Shared = shared ?? this;
    }

    /// <summary>The store that keeps nothing.</summary>
    public static SimulationStore None { get; } = new([], shared: null);

    /// <summary>The store without the folder of a run. A sweep uses it, because a run keeps its results.</summary>
    public SimulationStore Shared { get; }

    internal bool IsEmpty => _folders.Length == 0;

    /// <summary>Deletes the values in the folder of a run.</summary>
    public static void ClearRun(string folder) => ValueFolder.Clear(folder);

    /// <summary>Returns the store that also keeps values in the folder of a run, so that it can be resumed anywhere.
    /// </summary>
    /// <remarks>A run may come from anyone, so what is read from its folder never enters the shared one.</remarks>
    public SimulationStore WithRun(string folder) => new([.. _folders, new ValueFolder(folder, RunBytes)], Shared);

    /// <summary>Returns true if there seem to be values of the first path of a simulation.</summary>
    internal bool Contains(SimulationKey key) =>
        _folders.SelectMany(folder => folder.List(key)).Any(record => record.Header.FirstPath == 0);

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

    /// <summary>Fills in the values of as many consecutive paths as possible, and returns their number.</summary>
    /// <param name="key">The simulation.</param>
    /// <param name="firstPath">The number of the first path.</param>
    /// <param name="ids">The id of each column.</param>
    /// <param name="columns">Receives the values of each column. There is at least one.</param>
    internal int Read(SimulationKey key, int firstPath, ulong[] ids, Memory<double>[] columns)
    {
        var done = 0;
        while (done < columns[0].Length)
        {
            var path = firstPath + done;
            var records = ReadIntact(key, header => header.FirstPath <= path && path < header.EndPath);
            if (records.FirstOrDefault(record => Array.TrueForAll(ids, record.Columns.ContainsKey)) is not { } found)
            {
                break;
            }

            var count = Math.Min(found.Header.EndPath - path, columns[0].Length - done);
            foreach (var (id, column) in ids.Zip(columns))
            {
                var stored = found.Words.AsSpan(found.Columns[id]);
                ValueRecord.Copy(stored, path - found.Header.FirstPath, column.Span.Slice(done, count));
            }

            done += count;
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
            Array.ForEach(_folders, folder => folder.Add(key, words));
        }
    }

    private int GetMaxPaths(int columns) =>
        IsEmpty ? 0 : ValueRecord.GetMaxPaths(columns, _folders.Min(folder => folder.MaxRecordBytes));

    /// <summary>Reads the selected records of a simulation one by one, those with the most paths first.</summary>
    private IEnumerable<IntactRecord> ReadIntact(SimulationKey key, Func<RecordHeader, bool> isSelected)
    {
        var records = _folders.SelectMany(folder => folder.List(key))
            .Where(record => isSelected(record.Header)).OrderByDescending(record => record.Header.EndPath);
        foreach (var record in records)
        {
            if (record.Read() is { } words && ValueRecord.FindColumns(words, record.Header) is { } columns)
            {
                yield return new IntactRecord(record.Header, words, columns);
            }
        }
    }

    private sealed record IntactRecord(RecordHeader Header, ulong[] Words, Dictionary<ulong, Range> Columns);
}
