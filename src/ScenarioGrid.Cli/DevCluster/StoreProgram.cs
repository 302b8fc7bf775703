using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>
/// Runs the job store of a development cluster: redis-server if it is installed, otherwise ScenarioGrid.Garnet.
/// </summary>
internal static class StoreProgram
{
    /// <summary>The environment variable that names the assembly of ScenarioGrid.Garnet.</summary>
    public const string Variable = "SCENARIOGRID_STORE";

    private const string Redis = "redis-server";
    private const string PasswordFile = "store.password";
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The command that installs Redis on this system.</summary>
    public static string InstallCommand =>
        OperatingSystem.IsMacOS() ? "brew install redis" : "apt-get install redis-server";

    /// <summary>Returns the path of the program that <see cref="Start"/> would run, or null if there is none.</summary>
    public static string? Find() => FindOnPath(Redis) ?? FindBundledStore();

    /// <summary>Starts the store on loopback. It reloads any data that an earlier store left in the folder.</summary>
    /// <param name="folder">The folder of the development cluster.</param>
    /// <param name="port">The port to listen on.</param>
    /// <exception cref="CommandException">No store program is available, or it failed to start.</exception>
    public static LocalStore Start(string folder, int port)
    {
        var log = Path.Combine(folder, "store.log");
        var data = Path.Combine(folder, "store");
        Directory.CreateDirectory(data);
        if (FindOnPath(Redis) is { } redis)
        {
            return new LocalStore(
                Daemon.Start(log, [redis, WriteConfiguration(folder, data, port)]), port, Redis);
        }

        var program = FindBundledStore() ?? throw new CommandException(ExitCode.Usage,
            $"the cluster needs a store: install redis-server ({InstallCommand}). In a clone of "
            + "the repository, you can build a substitute instead: dotnet build -c Release src/ScenarioGrid.Garnet");
        string[] command = [.. Programs.GetDotnetCommand(program), "--port", Programs.Format(port), "--folder", data];
        return new LocalStore(Daemon.Start(log, command), port, Path.GetFileNameWithoutExtension(program));
    }

    /// <summary>Returns the arguments that connect a silo to the store.</summary>
    public static IReadOnlyList<string> GetSiloArguments(string folder, LocalStore store) =>
    [
        "--redis", $"127.0.0.1:{Programs.Format(store.Port)}",
        .. store.Program == Redis
            ? new[] { "--redis-password-file", Path.GetFullPath(Path.Combine(folder, PasswordFile)) }
            : [],
    ];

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
                        $"{store.Program} did not start:\n{Daemon.ReadLastLines(Path.Combine(folder, "store.log"))}");
                }

                await Task.Delay(TimeSpan.FromMilliseconds(50), stop);
            }
        }
    }

    /// <summary>
    /// Writes the Redis configuration and returns its path. Redis flushes every write to disk before it replies, and
    /// requires a password so that other local users cannot connect.
    /// </summary>
    private static string WriteConfiguration(string folder, string data, int port)
    {
        var password = Path.Combine(folder, PasswordFile);
        if (!File.Exists(password))
        {
            Write(password, Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32)) + "\n");
        }

        var file = Path.Combine(folder, "redis.conf");
        Write(file, $"""
            bind 127.0.0.1
            port {Programs.Format(port)}
            dir "{Path.GetFullPath(data)}"
            requirepass {BoundedFile.ReadAllText(password).Trim()}
            appendonly yes
            appendfsync always
            save ""
            daemonize no
            maxmemory-policy noeviction

            """);
        return file;
    }

    private static void Write(string path, string text)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerOnly;
        }

        using var file = new FileStream(path, options);
        file.Write(Encoding.UTF8.GetBytes(text));
    }

    private static string? FindOnPath(string program) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
        .Select(f => Path.Combine(f, program)).FirstOrDefault(File.Exists);

    /// <summary>
    /// Looks for ScenarioGrid.Garnet in SCENARIOGRID_STORE, next to the CLI, and in the source checkout.
    /// </summary>
    private static string? FindBundledStore()
    {
        const string dll = "ScenarioGrid.Garnet.dll";
        var here = new DirectoryInfo(AppContext.BaseDirectory);
        string?[] places =
        [
            Environment.GetEnvironmentVariable(Variable),
            Path.Combine(here.FullName, "store", dll),

            // src/ScenarioGrid.Cli/bin/Release/net10.0 -> src/ScenarioGrid.Garnet/bin/Release/net10.0
            here.Parent?.Parent?.Parent?.Parent is { } sources
                ? Path.Combine(sources.FullName, "ScenarioGrid.Garnet", "bin", here.Parent.Name, here.Name, dll)
                : null,
        ];
        return places.FirstOrDefault(p => p is { Length: > 0 } && File.Exists(p));
    }
}
