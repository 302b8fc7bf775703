using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client;

/// <summary>A sink that passes each result on once and hashes it without keeping it.</summary>
/// <remarks>Only results that arrive ahead of a missing cell are buffered. A result that was passed on cannot be
/// replaced, so a replacement makes the client's verification fail. Use this sink for a grid that never replaces
/// results, such as the single silo of a local run.</remarks>
public sealed class StreamingSink : IResultSink, IDisposable
{
    private readonly Action<IReadOnlyList<CellResult>> _receiver;
    private readonly Dictionary<long, CellResult> _buffered = [];
    private readonly ResultHash _hash = new();
    private long _hashedCells;

    /// <summary>Creates a sink.</summary>
    /// <param name="known">Results that the receiver already has. They are hashed but not passed on.</param>
    /// <param name="receiver">Receives all other results.</param>
    public StreamingSink(IEnumerable<CellResult> known, Action<IReadOnlyList<CellResult>> receiver)
    {
        _receiver = receiver;
        foreach (var result in known)
        {
            Record([result]);
        }
    }

    /// <inheritdoc/>
    public long Count => _hashedCells + _buffered.Count;

    /// <inheritdoc/>
    public bool IsSettled(int shard) => Shard.FirstCell(shard + 1) <= _hashedCells;

    /// <inheritdoc/>
    public void Add(IReadOnlyList<CellResult> results) => _receiver(Record(results));

    /// <inheritdoc/>
    public string ComputeHash() => _hash.ToString();

    /// <inheritdoc/>
    public void Dispose() => _hash.Dispose();

    /// <summary>Hashes or buffers results, and returns those of cells that had none.</summary>
    private List<CellResult> Record(IReadOnlyList<CellResult> results)
    {
        var added = new List<CellResult>(results.Count);
        foreach (var result in results)
        {
            if (result.Cell >= _hashedCells && _buffered.TryAdd(result.Cell, result))
            {
                added.Add(result);
            }

            while (_buffered.Remove(_hashedCells, out var next))
            {
                _hash.Add(next);
                _hashedCells++;
            }
        }

        return added;
    }
}
