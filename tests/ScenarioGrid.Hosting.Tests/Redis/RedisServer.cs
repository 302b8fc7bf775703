using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Reflection;
using System.Text;
using ScenarioGrid.Grains.Hosting;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>
/// A private Redis server for a test. It runs <c>redis-server</c> with fsync on every write, or Garnet if redis-server
/// is not installed or <c>SCENARIOGRID_TEST_STORE=garnet</c> is set.
/// </summary>
public sealed class RedisServer : IAsyncLifetime
{
    private const int MaxAttempts = 2_400;

    private readonly string[] _options;
    private readonly bool _isRedis;
    private Process? _process;

    public RedisServer()
        : this(IsRedis)
    {
    }

    /// <summary>Creates a server without starting it.</summary>
    /// <param name="redis">True for redis-server, false for Garnet.</param>
    /// <param name="options">Further options of redis-server, such as <c>--aclfile path</c>.</param>
    internal RedisServer(bool redis, params string[] options)
    {
        _isRedis = redis;
        _options = options;
    }

    /// <summary>True if redis-server is installed and Garnet was not requested.</summary>
    public static bool IsRedis { get; } = Environment.GetEnvironmentVariable("SCENARIOGRID_TEST_STORE") != "garnet"
        && (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Any(p => File.Exists(Path.Combine(p, "redis-server")));

    /// <summary>The path of the bundled store program, which hosts Garnet.</summary>
    public static string StoreProgram { get; } = typeof(RedisServer).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>().Single(a => a.Key == "StoreProgram").Value!;

    /// <summary>The loopback port. It stays the same across restarts.</summary>
    public int Port { get; } = FreePort.Reserve();

    /// <summary>The folder of the server's files.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("scenariogrid-redis-").FullName;

    /// <summary>The address in the form host:port.</summary>
    public string Address => $"127.0.0.1:{Port}";

    public Task InitializeAsync() => StartAsync();

    public Task DisposeAsync()
    {
        Kill();
        Directory.Delete(Folder, recursive: true);
        return Task.CompletedTask;
    }

    /// <summary>Starts the server with its existing data, and waits until it responds.</summary>
    public async Task StartAsync()
    {
        _process = ChildProcess.Start(_isRedis ? Redis() : Garnet());
        using var ticks = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var left = MaxAttempts; left > 0 && !_process.HasExited; left--)
        {
            if (await RespondsAsync())
            {
                return;
            }

            await ticks.WaitForNextTickAsync();
        }

        Assert.Fail($"The Redis server at {Address} does not respond.\n{ReadLog()}");
    }

    /// <summary>Kills the server without a graceful shutdown.</summary>
    public void Kill()
    {
        _process?.Kill(entireProcessTree: true);
        _process?.WaitForExit();
        _process?.Dispose();
        _process = null;
    }

    /// <summary>Sends SIGTERM and returns the exit code.</summary>
    public int Terminate()
    {
        Signal("TERM");
        _process!.WaitForExit();
        return _process.ExitCode;
    }

    /// <summary>Suspends the process. Connections stay open but get no replies.</summary>
    public void Pause() => Signal("STOP");

    /// <summary>Resumes a suspended process.</summary>
    public void Continue() => Signal("CONT");

    private void Signal(string name)
    {
        using var kill = Process.Start("kill", [$"-{name}", $"{_process!.Id}"]);
        kill.WaitForExit();
        Assert.Equal(0, kill.ExitCode);
    }

    private ProcessStartInfo Redis()
    {
        // A Sentinel requires a configuration file.
        var configuration = Path.Combine(Folder, "redis.conf");
        File.WriteAllText(configuration, "");
        return new("redis-server",
        [
            configuration, "--bind", "127.0.0.1", "--port", $"{Port}", "--dir", Folder, "--logfile", "server.log",
            "--save", "", "--appendonly", "yes", "--appendfsync", "always", .. _options,
        ]);
    }

    private ProcessStartInfo Garnet() =>
        new("dotnet", [StoreProgram, $"{Port}", Folder]);

    private string ReadLog() => _isRedis ? File.ReadAllText(Path.Combine(Folder, "server.log")) : "";

    /// <summary>Returns true if the server replies to PING, even if only to require authentication.</summary>
    private async Task<bool> RespondsAsync()
    {
        try
        {
            using var client = new TcpClient();
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(2));
            await client.ConnectAsync(IPAddress.Loopback, Port, limit.Token);
            await client.GetStream().WriteAsync("*1\r\n$4\r\nPING\r\n"u8.ToArray(), limit.Token);
            var reply = new byte[64];
            var length = await client.GetStream().ReadAsync(reply, limit.Token);
            return Encoding.ASCII.GetString(reply, 0, length) is var text
                && (text.StartsWith("+PONG", StringComparison.Ordinal)
                    || text.StartsWith("-NOAUTH", StringComparison.Ordinal));
        }
        catch (Exception e) when (e is SocketException or IOException or OperationCanceledException)
        {
            return false;
        }
    }
}
