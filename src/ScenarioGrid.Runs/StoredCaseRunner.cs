using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>Keeps finished cases in a run folder, so that an interrupted decision does not repeat them.</summary>
/// <remarks>
/// The cases are records of a <see cref="Journal"/>. In place of a cell number, each has a hash of the engine version,
/// the campaign and the request. Nothing is written unless this process holds the lock of the run.
/// </remarks>
public sealed class StoredCaseRunner : ICaseRunner, IDisposable
{
    private const string FileName = "cases.journal";

    /// <summary>The size beyond which no more cases are kept, because resuming reads them all into memory.</summary>
    private const long MaxBytes = 256L << 20;

    private readonly RunFolder _folder;
    private readonly ICaseRunner _inner;
    private readonly string _source;
    private readonly Dictionary<long, CellResult> _earlier;
    private readonly Lock _lock = new();
    private Journal? _journal;

    /// <summary>Reads the cases that earlier attempts have finished.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="inner">The executor of the other cases.</param>
    public StoredCaseRunner(RunFolder folder, ICaseRunner inner)
    {
        _folder = folder;
        _inner = inner;
        _source = $"{EngineVersion.Compute(folder.Campaign.Catalog)} {folder.Manifest.InputHash} ";
        var records = folder.FindFile(FileName) is { } path ? Journal.Read(path).Results : [];
        _earlier = records.DistinctBy(r => r.Cell).ToDictionary(r => r.Cell, r => r with { Cell = 0 });
        _journal = folder.HasLock ? new Journal(Path.Combine(folder.FullPath, FileName), isDurable: false) : null;
    }

    /// <inheritdoc/>
    public int Workers => _inner.Workers;

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        long[] keys = [.. requests.Select(GetKey)];
        int[] missing = [.. Enumerable.Range(0, keys.Length).Where(index => !_earlier.ContainsKey(keys[index]))];
        CaseRequest[] batch = [.. missing.Select(index => requests[index])];
        var simulated = new Queue<CellResult>(
            batch.Length == 0 ? [] : _inner.Run(batch, (index, result) => Keep(keys[missing[index]], result)));
        return [.. keys.Select(key => _earlier.GetValueOrDefault(key) ?? simulated.Dequeue())];
    }

    /// <inheritdoc/>
    public IReadOnlyList<StressCasePaths> ReadSweptPaths(long cell) =>
        _folder.IsInMemory ? [] : new PathTable(_folder, earlier: _folder).Read(cell);

    /// <inheritdoc/>
    public void BeginStep(string name)
    {
        _folder.Work.Begin(name);
        _inner.BeginStep(name);
    }

    /// <summary>Closes the file. The cases stay in it until the decision is stored.</summary>
    public void Dispose()
    {
        lock (_lock)
        {
            _journal?.Dispose();
            _journal = null;
        }
    }

    /// <summary>Deletes the cases of a run.</summary>
    internal static void Delete(RunFolder folder) => File.Delete(Path.Combine(folder.FullPath, FileName));

    private long GetKey(CaseRequest request) =>
        BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(_source + request.ToJson())));

    private void Keep(long key, CellResult result)
    {
        lock (_lock)
        {
            if (!_folder.HasLock || _journal is not { Length: < MaxBytes })
            {
                return;
            }

            try
            {
                _journal.Add([result with { Cell = key }]);
            }
            catch (IOException)
            {
                // The disk is full. The decision does not depend on the file, and needs the space for its evidence.
                Dispose();
                Delete(_folder);
            }
        }
    }
}
