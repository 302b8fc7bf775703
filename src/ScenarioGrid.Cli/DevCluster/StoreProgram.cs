using System.Net.Sockets;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Runs the job store of a development cluster: redis-server if it is installed, otherwise Garnet.</summary>
/// <remarks>
/// Both listen on loopback, require a password, and flush every write to disk before they reply. Neither can read the
/// other's files, so a folder keeps the program that it started with.
/// </remarks>
internal static class StoreProgram
{
    private const string Redis = "redis-server";
    private const string Garnet = "garnet";
    private const string LogFile = "store.log";
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(120);

    /// <summary>Returns the path of redis-server, or null if it is not on the PATH.</summary>
    /// <remarks>Redis has no official build for Windows, so none is used there.</remarks>
    public static string? FindRedis() => OperatingSystem.IsWindows()
        ? null
        : (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':', StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => Path.Combine(folder, Redis)).FirstOrDefault(File.Exists);

    /// <summary>Starts the store. It reloads any data that an earlier store left in the folder.</summary>
    /// <param name="folder">The folder of the development cluster.</param>
    /// <param name="port">The port to listen on.</param>
    /// <param name="terminal">Receives progress messages.</param>
    /// <param name="stop">Cancels the start.</param>
    /// <exception cref="CommandException">The program is not available, or it failed to start.</exception>
    public static async Task<LocalStore> StartAsync(string folder, int port, Terminal terminal, CancellationToken stop)
    {
        var redis = Directory.Exists(Path.Combine(folder, Garnet)) ? null : FindRedis();
        if (redis is null && Directory.Exists(Path.Combine(folder, Redis)))
        {
            throw new CommandException(ExitCode.Usage, $"the data in {folder} needs {Redis}, which is not on the "
                + "PATH; install it, or start an empty cluster in another folder with --dir");
        }

        var password = GetPasswordFile(folder);
        var program = redis is null ? Garnet : Redis;
        var data = Path.GetFullPath(Path.Combine(folder, program));
        string[] command = redis is null
            ? [.. await GarnetProgram.PrepareAsync(terminal, stop), Programs.Format(port), data, password]
            : [redis, WriteRedisConfiguration(folder, data, port)];
        Directory.CreateDirectory(data);
        return new LocalStore(Daemon.Start(Path.Combine(folder, LogFile), command), port, program);
    }

    /// <summary>Waits until the store accepts connections.</summary>
    /// <exception cref="CommandException">The store exited or did not respond in time.</exception>
    public static async Task WaitUntilReadyAsync(string folder, LocalStore store, CancellationToken stop)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
        timeout.CancelAfter(StartTimeout);
        while (true)
        {
            try
            {
                using var socket = new TcpClient();
                await socket.ConnectAsync("127.0.0.1", store.Port, timeout.Token);
                return;
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException)
            {
                stop.ThrowIfCancellationRequested();
                if (!store.Process.IsAlive || timeout.IsCancellationRequested)
                {
                    throw new CommandException(ExitCode.Failed,
                        $"{store.Program} did not start:\n{Daemon.ReadLastLines(Path.Combine(folder, LogFile))}");
                }

                await Task.Delay(TimeSpan.FromMilliseconds(50), stop);
            }
        }
    }

    private static string GetPasswordFile(string folder) => new ClusterFolder(folder).PasswordFile;

    /// <summary>Writes the Redis configuration and returns its path.</summary>
    private static string WriteRedisConfiguration(string folder, string data, int port)
    {
        var file = Path.Combine(folder, "redis.conf");
        SecretFile.Write(file, $"""
            bind 127.0.0.1
            port {Programs.Format(port)}
            dir "{data}"
            requirepass {BoundedFile.ReadAllText(GetPasswordFile(folder)).Trim()}
            appendonly yes
            appendfsync always
            save ""
            daemonize no
            maxmemory-policy noeviction
            """);
        return file;
    }
}
