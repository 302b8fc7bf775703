using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Hosting.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

[Trait("Length", "Long")]
public class RedisStartupWaitTests
{
    [Fact]
    public async Task An_unreachable_Redis_is_reported_once_and_the_wait_ends_after_60_seconds()
    {
        var lines = new List<string>();
        var address = $"127.0.0.1:{FreePort.Reserve()}";
        var redis = await RedisStartupWait.ConnectAsync(RedisOptions.Parse(address), new FastForwardTime(), lines.Add);
        Assert.Null(redis);
        Assert.Equal(
            [
                $"scenariogrid silo: Redis at {address} does not respond; retrying for 60 s",
                $"scenariogrid silo: Redis at {address} does not respond; gave up after 60 s",
            ],
            lines);
    }

    [Fact]
    public async Task The_wait_ends_when_Redis_starts()
    {
        await using var server = new LateServer();
        var lines = new List<string>();
        var redis = await RedisStartupWait.ConnectAsync(
            RedisOptions.Parse(server.Redis.Address), TimeProvider.System, line =>
            {
                lines.Add(line);
                server.BeginStart();
            });
        Assert.NotNull(redis);
        Assert.Single(lines);
        await redis.DisposeAsync();
    }

    [SkippableFact]
    public async Task A_rejected_password_is_reported_without_revealing_it()
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var server = new RedisServer(redis: true, "--requirepass", "right");
        await server.InitializeAsync();
        var lines = new List<string>();
        var redis = await RedisStartupWait.ConnectAsync(
            RedisOptions.Parse($"{server.Address},password=canary"), new FastForwardTime(), lines.Add);
        Assert.Null(redis);
        Assert.All(lines, l => Assert.Contains("rejects the user name or password", l, StringComparison.Ordinal));
        Assert.All(lines, l => Assert.DoesNotContain("canary", l, StringComparison.Ordinal));
        await server.DisposeAsync();
    }

    [Fact]
    public async Task A_rejected_certificate_is_not_called_a_wrong_password()
    {
        using var key = ECDsa.Create();
        using var certificate = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var serving = ServeAsync(listener, certificate);

        var problem = await RedisProbe.FindProblemAsync(RedisOptions.Parse($"{listener.LocalEndpoint},ssl=true"));

        listener.Stop();
        await Record.ExceptionAsync(() => serving);
        Assert.StartsWith("has a certificate", problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(SocketError.HostNotFound, "has a host name that does not resolve")]
    [InlineData(SocketError.ConnectionRefused, null)]
    public void An_unknown_host_is_told_from_a_closed_port(SocketError cause, string? expected) =>
        Assert.Equal(expected, RedisErrors.DescribeNetworkFault(new IOException("", new SocketException((int)cause))));

    private static async Task ServeAsync(TcpListener listener, X509Certificate2 certificate)
    {
        while (true)
        {
            using var client = await listener.AcceptTcpClientAsync();
            await using var tls = new SslStream(client.GetStream());
            await Record.ExceptionAsync(() => tls.AuthenticateAsServerAsync(certificate));
        }
    }

    /// <summary>A clock on which every delay completes immediately and advances the time by 20 seconds.</summary>
    private sealed class FastForwardTime : TimeProvider
    {
        private long _now;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Read(ref _now);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Add(ref _now, TimeSpan.FromSeconds(20).Ticks);
            return System.CreateTimer(callback, state, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        }
    }

    private sealed class LateServer : IAsyncDisposable
    {
        private Task _started = Task.CompletedTask;

        public RedisServer Redis { get; } = new();

        public void BeginStart() => _started = Redis.InitializeAsync();

        public async ValueTask DisposeAsync()
        {
            await _started;
            await Redis.DisposeAsync();
        }
    }
}
