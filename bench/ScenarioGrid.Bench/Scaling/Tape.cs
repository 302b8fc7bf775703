using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>The recorded tasks and paths, in a file that several processes share and only append to.</summary>
/// <remarks>One task is recorded at a time, across all processes.</remarks>
internal sealed class Tape
{
    private static readonly TimeSpan LockRetry = TimeSpan.FromMilliseconds(20);

    private readonly ConcurrentDictionary<string, Take> _takes = [];
    private readonly ConcurrentDictionary<Guid, Piece> _pieces = [];
    private readonly ConcurrentDictionary<UInt128, Piece[]> _piecesByCase = [];
    private readonly ConcurrentDictionary<string, Lazy<Task<Take>>> _recordings = [];
    private readonly TaskScheduler _recorder = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
    private readonly Lock _fileLock = new();
    private readonly FileStream _file;
    private readonly string _turnFile;

    public Tape(string folder)
    {
        _turnFile = Path.Combine(folder, "tape.lock");
        _file = new FileStream(
            Path.Combine(folder, "tape.bin"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite, 0);
        ReadNewEntries();
    }

    public Piece GetPiece(Guid id) => _pieces[id];

    public Piece[] ListPieces(SimulationKey key) => _piecesByCase.GetValueOrDefault(key.Case, []);

    /// <summary>Returns a task that any process has recorded, or null.</summary>
    public Take? Find(string key)
    {
        if (!_takes.ContainsKey(key))
        {
            ReadNewEntries();
        }

        return _takes.GetValueOrDefault(key);
    }

    /// <summary>Records a task when its turn comes, unless it is on the tape by then.</summary>
    public Task<Take> RecordAsync(string key, Func<(Take, Piece[])> compute)
    {
        // A recording may wait for a plan, whose continuations must not queue behind it.
        Task<Take> StartAsync() =>
            Task.Factory.StartNew(() => Record(key, compute), default, TaskCreationOptions.HideScheduler, _recorder);

        return _recordings.GetOrAdd(key, _ => new(StartAsync)).Value;
    }

    private static Piece ReadPiece(BinaryReader from)
    {
        StoredValues ReadValues() => new(
            new SimulationKey(from.ReadUInt64(), ReadArray<UInt128>(from)[0]), ReadArray<ulong>(from));

        return new Piece(
            ReadArray<Guid>(from)[0], ReadArray<Cost>(from)[0], from.ReadInt32(), ReadList(from, ReadValues));
    }

    private static void WritePiece(BinaryWriter to, Piece piece)
    {
        WriteArray(to, [piece.Id]);
        WriteArray(to, [piece.Cost]);
        to.Write(piece.BlockPaths);
        to.Write(piece.Values.Length);
        foreach (var (key, words) in piece.Values)
        {
            to.Write(key.System);
            WriteArray(to, [key.Case]);
            WriteArray<ulong>(to, words);
        }
    }

    private static Take ReadTake(BinaryReader from) =>
        new(ReadArray<byte>(from), ReadArray<Cost>(from)[0], from.ReadInt32(), ReadArray<PieceUse>(from));

    private static void WriteTake(BinaryWriter to, Take take)
    {
        WriteArray<byte>(to, take.Result);
        WriteArray(to, [take.Own]);
        to.Write(take.BlockPaths);
        WriteArray<PieceUse>(to, take.Uses);
    }

    private static T[] ReadList<T>(BinaryReader from, Func<T> read) =>
        [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => read())];

    private static T[] ReadArray<T>(BinaryReader from)
        where T : unmanaged
    {
        var values = new T[from.ReadInt32()];
        from.ReadExactly(MemoryMarshal.AsBytes(values.AsSpan()));
        return values;
    }

    private static void WriteArray<T>(BinaryWriter to, ReadOnlySpan<T> values)
        where T : unmanaged
    {
        to.Write(values.Length);
        to.Write(MemoryMarshal.AsBytes(values));
    }

    private Take Record(string key, Func<(Take, Piece[])> compute)
    {
        using var turn = WaitForTurn();
        if (Find(key) is { } known)
        {
            return known;
        }

        var (take, pieces) = compute();
        using var entry = new MemoryStream();
        using var to = new BinaryWriter(entry);
        to.Write(pieces.Length);
        Array.ForEach(pieces, piece => WritePiece(to, piece));
        to.Write(key);
        WriteTake(to, take);
        lock (_fileLock)
        {
            // A killed process may have left the start of an entry.
            _file.SetLength(_file.Position);
            byte[] framed = [.. BitConverter.GetBytes((int)entry.Length), .. entry.ToArray()];
            RandomAccess.Write(_file.SafeFileHandle, framed, _file.Position);
        }

        return Find(key)!;
    }

    private FileStream WaitForTurn()
    {
        while (true)
        {
            try
            {
                return new FileStream(_turnFile, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
            }
            catch (IOException) when (File.Exists(_turnFile))
            {
                Thread.Sleep(LockRetry);
            }
        }
    }

    /// <summary>Reads the complete entries after the file's position. Each has a task and its new pieces.</summary>
    private void ReadNewEntries()
    {
        lock (_fileLock)
        {
            using var file = new BinaryReader(_file, System.Text.Encoding.UTF8, leaveOpen: true);
            while (_file.Length - _file.Position > sizeof(int))
            {
                var length = file.ReadInt32();
                if (length > _file.Length - _file.Position)
                {
                    _file.Position -= sizeof(int);
                    return;
                }

                using var from = new BinaryReader(new MemoryStream(file.ReadBytes(length)));
                foreach (var piece in ReadList(from, () => ReadPiece(from)))
                {
                    _pieces[piece.Id] = piece;
                    _piecesByCase[piece.Key.Case] = [.. ListPieces(piece.Key), piece];
                }

                _takes[from.ReadString()] = ReadTake(from);
            }
        }
    }
}
