using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Garnet;
using Garnet.networking;
using Garnet.server;
using Garnet.server.Auth.Settings;
using Tsavorite.core;

namespace ScenarioGrid.Garnet;

/// <summary>Garnet with the guarantees of Redis under <c>appendfsync always</c>.</summary>
/// <remarks>
/// Garnet logs each write of a script by itself, so with its own commits a crash can leave half of a script. It also
/// never calls fsync. Here one connection is served at a time, and the log is committed only before a reply. No script
/// is running then, and recovery discards whatever follows the last commit. Between two turns, a checkpoint replaces a
/// log that has outgrown the data, so the folder and the time to start stay in proportion to the data.
/// </remarks>
internal sealed class DurableStore : GarnetServer, ISessionProvider, IStateMachineCallback
{
    /// <summary>The least length of a log that is worth a checkpoint, which writes at least the whole index.</summary>
    private const long MinLogBytes = 32L << 20;

    /// <summary>The address at which a log begins until it is truncated.</summary>
    private const long FirstAddress = 64;

    private readonly Lock _turn = new();
    private readonly GarnetServerOptions _options;
    private readonly ISessionProvider _sessions;
    private readonly CommitMark _mark;

    private long _maxLogBytes;

    private DurableStore(GarnetServerOptions options, Listener listener, CommitMark mark)
        : base(options, servers: [listener])
    {
        _options = options;
        _mark = mark;
        listener.BeforeStart = CheckRecovery;
        listener.Unregister(WireFormat.ASCII, out _sessions);
        listener.Register(WireFormat.ASCII, this);
        storeWrapper.DefaultDatabase.StateMachineDriver.UnsafeRegisterCallback(this);
    }

    public MaxSizeSettings GetMaxSizeSettings => _sessions.GetMaxSizeSettings;

    private long LogEnd => storeWrapper.appendOnlyFile.Log.GetTailAddress(0);

    /// <summary>Reloads the data in a folder, and listens on a loopback port.</summary>
    /// <exception cref="IOException">Another store uses the folder, or its data is damaged.</exception>
    public static DurableStore Start(int port, string folder, string? password)
    {
        var endPoint = new IPEndPoint(IPAddress.Loopback, port);
        var options = new GarnetServerOptions
        {
            EndPoints = [endPoint],
            AuthSettings = password is null ? new NoAuthSettings() : new PasswordAuthenticationSettings(password),
            QuietMode = true,
            DeviceType = DeviceType.RandomAccess,
            LogMemorySize = "512m",
            IndexMemorySize = "16m",
            EnableStorageTier = true,
            LogDir = folder,
            CheckpointDir = folder,
            FullCheckpointLogInterval = 0,
            Recover = true,
            FailOnRecoveryError = true,
            EnableAOF = true,
            CommitFrequencyMs = -1,
            EnableLua = true,
            LuaOptions = new LuaOptions(),
        };
        var mark = new CommitMark(folder, options.GetAppendOnlyFileDirectory(0));
        options.AofSegmentSize = mark.SegmentBytes.ToString(CultureInfo.InvariantCulture);
        try
        {
            var store = new DurableStore(options, new Listener(endPoint), mark);
            store.Start();
            return store;
        }
        catch (Exception e) when (e is not (SocketException or UnauthorizedAccessException))
        {
            throw new IOException($"the data in {folder} is damaged; restore that folder from a backup, or delete it "
                + $"to start an empty cluster ({e.Message})", e);
        }
    }

    public IMessageConsumer GetSession(WireFormat wireFormat, INetworkSender networkSender) =>
        new Session(_sessions.GetSession(wireFormat, new DurableSender(networkSender, Commit)), this);

    /// <summary>Puts the files of a checkpoint on the disk before Garnet deletes those that it replaces.</summary>
    public void BeforeEnteringState(SystemState next)
    {
        if (next.Phase is Phase.PERSISTENCE_CALLBACK or Phase.REST)
        {
            FlushToDisk(_options.StoreCheckpointBaseDirectory);
        }
    }

    private static FileInfo[] ListFiles(string folder) =>
        Directory.CreateDirectory(folder).GetFiles("*", SearchOption.AllDirectories);

    private static void FlushToDisk(string folder)
    {
        foreach (var file in ListFiles(folder))
        {
            try
            {
                using var handle = File.OpenHandle(
                    file.FullName, FileMode.Open, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
                RandomAccess.FlushToDisk(handle);
            }
            catch (FileNotFoundException)
            {
                // Garnet deletes outdated files in the background.
            }
        }
    }

    /// <summary>Rejects data that lacks commits. Garnet takes a damaged record header for a torn end.</summary>
    /// <remarks>Like that of Redis, the log has no checksums of values. Stored results have their own hashes.</remarks>
    private void CheckRecovery()
    {
        if (LogEnd < _mark.End)
        {
            throw new InvalidDataException("the log ends before its last commit");
        }

        var isTruncated = storeWrapper.appendOnlyFile.Log.GetBeginAddress(0) > FirstAddress;
        if (isTruncated && storeWrapper.store.CurrentVersion == 1)
        {
            throw new InvalidDataException("the checkpoint is missing");
        }

        PlanCheckpoint();
    }

    private void PlanCheckpoint()
    {
        var checkpoints = ListFiles(_options.GetStoreCheckpointDirectory(0));
        _maxLogBytes = Math.Max(checkpoints.Sum(file => file.Length), MinLogBytes);
    }

    private void Commit()
    {
        // A published message is sent outside any turn, and acknowledges no write.
        if (_turn.IsHeldByCurrentThread && LogEnd != _mark.End)
        {
            WriteOrExit(CommitLog);
        }
    }

    private void CommitLog()
    {
        Store.CommitAOFAsync(CancellationToken.None).AsTask().GetAwaiter().GetResult();
        FlushToDisk(_options.GetAppendOnlyFileDirectory(0));
        _mark.Write(LogEnd);
    }

    private void EndTurn()
    {
        if (storeWrapper.AofSize() > _maxLogBytes)
        {
            WriteOrExit(TakeCheckpoint);
        }
    }

    /// <summary>Saves the data, which truncates the log. A kill before its end leaves the log whole.</summary>
    private void TakeCheckpoint()
    {
        if (storeWrapper.TakeCheckpointAsync(background: false).GetAwaiter().GetResult() != CheckpointStatus.Success)
        {
            throw new IOException("a checkpoint failed. Check that the disk has room");
        }

        CommitLog();
        PlanCheckpoint();
    }

    private void WriteOrExit(Action write)
    {
        try
        {
            write();
        }
        catch (Exception e)
        {
            // The memory may now have writes that the disk lacks, and no client may read them.
            Console.Error.WriteLine($"cannot write the data in {_options.LogDir}: {e.Message}");
            Environment.Exit(1);
        }
    }

    private sealed class Listener(EndPoint endPoint) : GarnetServerTcp(endPoint)
    {
        /// <summary>Runs after the recovery and before the first connection.</summary>
        public Action? BeforeStart { get; set; }

        public override void Start()
        {
            BeforeStart?.Invoke();
            base.Start();
        }
    }

    private sealed class Session(IMessageConsumer inner, DurableStore store) : IMessageConsumer
    {
        public unsafe int TryConsumeMessages(byte* reqBuffer, int bytesReceived)
        {
            lock (store._turn)
            {
                var consumed = inner.TryConsumeMessages(reqBuffer, bytesReceived);
                store.EndTurn();
                return consumed;
            }
        }

        public void Dispose() => inner.Dispose();
    }
}
