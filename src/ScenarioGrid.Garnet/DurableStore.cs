using System.Net;
using Garnet;
using Garnet.networking;
using Garnet.server;
using Garnet.server.Auth.Settings;
using Microsoft.Win32.SafeHandles;
using Tsavorite.core;

namespace ScenarioGrid.Garnet;

/// <summary>Garnet with the guarantees of Redis under <c>appendfsync always</c>.</summary>
/// <remarks>
/// Garnet logs each write of a script by itself, so with its own commits a crash can leave half of a script. It also
/// never calls fsync. Here one connection is served at a time, and the log is committed only before a reply. No script
/// is running then, and recovery discards whatever follows the last commit.
/// </remarks>
internal sealed class DurableStore : GarnetServer, ISessionProvider
{
    private readonly Lock _turn = new();
    private readonly string _folder;
    private readonly string _logFolder;
    private readonly ISessionProvider _sessions;

    /// <summary>Holds the committed length of the log, and keeps a second store out of the folder.</summary>
    private readonly SafeFileHandle _mark;

    private long _committedBytes;

    private DurableStore(GarnetServerOptions options, Listener listener, SafeFileHandle mark)
        : base(options, servers: [listener])
    {
        _folder = options.LogDir;
        _logFolder = options.GetAppendOnlyFileDirectory(0);
        _mark = mark;
        listener.BeforeStart = CheckRecovery;
        listener.Unregister(WireFormat.ASCII, out _sessions);
        listener.Register(WireFormat.ASCII, this);
    }

    public MaxSizeSettings GetMaxSizeSettings => _sessions.GetMaxSizeSettings;

    /// <summary>Reloads the data in a folder, and listens on a loopback port.</summary>
    /// <exception cref="IOException">Another store uses the folder, or its log has lost commits.</exception>
    public static DurableStore Start(int port, string folder, string? password)
    {
        var mark = OpenMark(folder);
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
            Recover = true,
            EnableAOF = true,
            CommitFrequencyMs = -1,
            EnableLua = true,
            LuaOptions = new LuaOptions(),
        };
        var store = new DurableStore(options, new Listener(endPoint), mark);
        store.Start();
        return store;
    }

    public IMessageConsumer GetSession(WireFormat wireFormat, INetworkSender networkSender) =>
        new Session(_sessions.GetSession(wireFormat, new DurableSender(networkSender, Commit)), _turn);

    private static SafeFileHandle OpenMark(string folder)
    {
        try
        {
            var path = Path.Combine(folder, "committed");
            return File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException e)
        {
            throw new IOException($"cannot lock {folder}; stop any other store that uses it ({e.Message})", e);
        }
    }

    /// <summary>Rejects a log that has lost commits. Garnet takes a damaged record header for a torn end.</summary>
    /// <remarks>Like that of Redis, the log has no checksums of values. Stored results have their own hashes.</remarks>
    private void CheckRecovery()
    {
        var mark = new byte[sizeof(long)];
        RandomAccess.Read(_mark, mark, fileOffset: 0);
        _committedBytes = storeWrapper.AofSize();
        if (_committedBytes < BitConverter.ToInt64(mark))
        {
            throw new IOException($"the log in {_folder} is damaged; restore that folder from a backup, or delete it "
                + "to start an empty cluster");
        }
    }

    private void Commit()
    {
        // A published message is sent outside any turn, and acknowledges no write.
        if (!_turn.IsHeldByCurrentThread || storeWrapper.AofSize() == _committedBytes)
        {
            return;
        }

        try
        {
            Store.CommitAOFAsync(CancellationToken.None).AsTask().GetAwaiter().GetResult();
            foreach (var segment in Directory.GetFiles(_logFolder))
            {
                using var file = File.OpenHandle(segment, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
                RandomAccess.FlushToDisk(file);
            }

            _committedBytes = storeWrapper.AofSize();
            RandomAccess.Write(_mark, BitConverter.GetBytes(_committedBytes), fileOffset: 0);
        }
        catch (Exception e)
        {
            // The memory now has writes that the disk lacks, and no client may read them.
            Console.Error.WriteLine($"cannot write the log in {_folder}: {e.Message}");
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

    private sealed class Session(IMessageConsumer inner, Lock turn) : IMessageConsumer
    {
        public unsafe int TryConsumeMessages(byte* reqBuffer, int bytesReceived)
        {
            lock (turn)
            {
                return inner.TryConsumeMessages(reqBuffer, bytesReceived);
            }
        }

        public void Dispose() => inner.Dispose();
    }
}
