using System.Runtime.InteropServices;

namespace ScenarioGrid.ModelChecking;

/// <summary>
/// An append-only list of states in order of discovery. The oldest chunks are spilled to a temporary file when the
/// memory limit is reached.
/// </summary>
/// <param name="isWide">True for states of two words.</param>
/// <param name="maxChunks">The maximum number of chunks kept in memory.</param>
internal sealed class StateLog(bool isWide, int maxChunks) : IDisposable
{
    /// <summary>Number of states per chunk.</summary>
    public const int ChunkStates = 1 << 16;

    private readonly int _words = isWide ? 2 : 1;
    private readonly List<ulong[]?> _chunks = [];
    private FileStream? _file;
    private int _spilledChunks;
    private (int Chunk, ulong[] States) _lastReadChunk = (-1, []);

    /// <summary>Number of states.</summary>
    public long Count { get; private set; }

    /// <summary>Bytes in memory.</summary>
    public long Bytes => 8L * _words * ChunkStates * (_chunks.Count - _spilledChunks);

    /// <summary>Bytes in the file.</summary>
    public long SpilledBytes => 8L * _words * ChunkStates * _spilledChunks;

    /// <summary>Appends a state.</summary>
    public void Add(ulong low, ulong high)
    {
        var offset = (int)(Count % ChunkStates);
        if (offset == 0)
        {
            _chunks.Add(new ulong[_words * ChunkStates]);
            if (_chunks.Count - _spilledChunks > maxChunks)
            {
                Spill();
            }
        }

        var chunk = _chunks[^1]!;
        chunk[_words * offset] = low;
        if (isWide)
        {
            chunk[2 * offset + 1] = high;
        }

        Count++;
    }

    /// <summary>The state at the given index.</summary>
    public (ulong Low, ulong High) this[long index]
    {
        get
        {
            var chunk = GetChunk((int)(index / ChunkStates));
            var offset = (int)(index % ChunkStates);
            return (chunk[_words * offset], isWide ? chunk[2 * offset + 1] : 0);
        }
    }

    public void Dispose()
    {
        _file?.Dispose();
        _file = null;
    }

    private ulong[] GetChunk(int number)
    {
        if (_chunks[number] is { } kept)
        {
            return kept;
        }

        if (_lastReadChunk.Chunk != number)
        {
            var states = _lastReadChunk.States.Length == 0 ? new ulong[_words * ChunkStates] : _lastReadChunk.States;
            var bytes = MemoryMarshal.AsBytes(states.AsSpan());
            _file!.Position = (long)number * bytes.Length;
            _file.ReadExactly(bytes);
            _lastReadChunk = (number, states);
        }

        return _lastReadChunk.States;
    }

    private void Spill()
    {
        _file ??= new FileStream(Path.GetTempFileName(), new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.ReadWrite,
            Options = FileOptions.DeleteOnClose,
        });
        _file.Position = _file.Length;
        _file.Write(MemoryMarshal.AsBytes(_chunks[_spilledChunks].AsSpan()));
        _chunks[_spilledChunks++] = null;
    }
}
