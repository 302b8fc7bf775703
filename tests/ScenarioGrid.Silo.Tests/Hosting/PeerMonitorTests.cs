using System.Net;
using System.Net.Sockets;
using System.Reflection;
using Orleans.Runtime;
using ScenarioGrid.Silo.Hosting;
using ScenarioGrid.Silo.Tests.Logging;

namespace ScenarioGrid.Silo.Tests.Hosting;

public sealed class PeerMonitorTests
{
    private static readonly SiloAddress OwnAddress = SiloAddress.New(IPAddress.Loopback, 11111, 7);

    [Fact]
    public async Task An_unreachable_peer_is_logged_once_and_so_is_its_recovery()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var peer = SiloAddress.New((IPEndPoint)listener.LocalEndpoint, 8);
        var log = new RecordingLogger<PeerMonitor>();
        var monitor = new PeerMonitor(CreateOracle(peer), TimeProvider.System, log);
        await RunChecksAsync(monitor, 3);
        Assert.Empty(log.Messages);

        listener.Stop();
        await RunChecksAsync(monitor, 1);
        Assert.Empty(log.Messages);
        await RunChecksAsync(monitor, 5);
        var warning = Assert.Single(log.Messages);
        Assert.StartsWith($"Warning silo {OwnAddress.Endpoint} and silo {peer.Endpoint} cannot reach each other",
            warning,
            StringComparison.Ordinal);

        listener = new TcpListener(peer.Endpoint);
        listener.Start();
        await RunChecksAsync(monitor, 2);
        listener.Stop();
        var recovery = $"Information silo {OwnAddress.Endpoint} and silo {peer.Endpoint} can reach each other again";
        Assert.Equal([warning, recovery], log.Messages);
    }

    [Fact]
    public void An_evicted_silo_is_logged_and_a_graceful_departure_is_not()
    {
        var log = new RecordingLogger<PeerMonitor>();
        using var monitor = new PeerMonitor(CreateOracle(), TimeProvider.System, log);
        var killed = Peer(1);
        var left = Peer(2);
        var old = Peer(3);
        SiloStatus[] leaves = [SiloStatus.Joining, SiloStatus.Active, SiloStatus.ShuttingDown, SiloStatus.Dead];
        foreach (var status in leaves)
        {
            monitor.SiloStatusChangeNotification(left, status);
        }

        monitor.SiloStatusChangeNotification(old, SiloStatus.Dead);
        Assert.Empty(log.Messages);

        monitor.SiloStatusChangeNotification(killed, SiloStatus.Active);
        monitor.SiloStatusChangeNotification(killed, SiloStatus.Dead);
        monitor.SiloStatusChangeNotification(killed, SiloStatus.Dead);
        Assert.StartsWith($"Warning the cluster evicted silo {killed.Endpoint}", Assert.Single(log.Messages),
            StringComparison.Ordinal);

        static SiloAddress Peer(int port) => SiloAddress.New(IPAddress.Loopback, port, 8);
    }

    /// <summary>A timer that is disposed of just as it becomes due may still run its callback.</summary>
    [Fact]
    public async Task A_timeout_that_fires_as_the_connection_succeeds_is_harmless()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var log = new RecordingLogger<PeerMonitor>();
        var time = new LateTime();
        using var monitor = new PeerMonitor(
            CreateOracle(SiloAddress.New((IPEndPoint)listener.LocalEndpoint, 8)), time, log);
        await RunChecksAsync(monitor, 3);
        time.PendingCallbacks.ForEach(tick => tick());
        Assert.Equal(3, time.Timers);
        Assert.Empty(log.Messages);
    }

    [Fact]
    public async Task In_a_large_cluster_each_check_tries_16_peers_and_a_failure_is_still_found()
    {
        var listeners = Enumerable.Range(0, 50).Select(_ => new TcpListener(IPAddress.Loopback, 0)).ToList();
        listeners.ForEach(l => l.Start());
        var peers = listeners.Select(l => SiloAddress.New((IPEndPoint)l.LocalEndpoint, 8)).ToArray();
        var log = new RecordingLogger<PeerMonitor>();
        var monitor = new PeerMonitor(CreateOracle(peers), TimeProvider.System, log);
        var tried = new int[listeners.Count];
        for (var check = 0; check < 4; check++)
        {
            await RunChecksAsync(monitor, 1);
            var now = listeners.Select(AcceptPending).ToArray();
            Assert.Equal(16, now.Sum());
            tried = [.. tried.Zip(now, (a, b) => a + b)];
        }

        Assert.All(tried, t => Assert.InRange(t, 1, 2));
        listeners[20].Stop();
        await RunChecksAsync(monitor, 5);
        Assert.Contains($"silo {peers[20].Endpoint} cannot reach each other", Assert.Single(log.Messages),
            StringComparison.Ordinal);
        listeners.ForEach(l => l.Stop());
    }

    private static int AcceptPending(TcpListener listener)
    {
        var connections = 0;
        for (; listener.Pending(); connections++)
        {
            listener.AcceptSocket().Dispose();
        }

        return connections;
    }

    private static async Task RunChecksAsync(PeerMonitor monitor, int times)
    {
        for (var i = 0; i < times; i++)
        {
            await monitor.CheckAsync(CancellationToken.None);
        }
    }

    private static ISiloStatusOracle CreateOracle(params SiloAddress[] peers)
    {
        var silos = DispatchProxy.Create<ISiloStatusOracle, MembershipMonitorTests.Proxy>();
        ((MembershipMonitorTests.Proxy)(object)silos).Handler = member => member.Name switch
        {
            nameof(ISiloStatusOracle.GetActiveSilos) => (SiloAddress[])[.. peers, OwnAddress],
            _ => OwnAddress,
        };
        return silos;
    }

    /// <summary>
    /// A clock whose timers fire during disposal. DisposeAsync waits for the callback, whereas Dispose leaves it to run
    /// later.
    /// </summary>
    private sealed class LateTime : TimeProvider
    {
        public int Timers { get; private set; }

        public List<Action> PendingCallbacks { get; } = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Timers++;
            return new Timer(() => callback(state), PendingCallbacks);
        }

        private sealed class Timer(Action tick, List<Action> late) : ITimer
        {
            public bool Change(TimeSpan dueTime, TimeSpan period) => true;

            public void Dispose() => late.Add(tick);

            public ValueTask DisposeAsync()
            {
                tick();
                return ValueTask.CompletedTask;
            }
        }
    }
}
