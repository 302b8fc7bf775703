using System.Net;
using System.Net.Sockets;
using System.Reflection;
using Orleans.Runtime;
using ScenarioGrid.Silo.Hosting;
using ScenarioGrid.Silo.Tests.Logging;

namespace ScenarioGrid.Silo.Tests.Hosting;

public sealed class PeerMonitorTests
{
    private static readonly SiloAddress s_own = SiloAddress.New(IPAddress.Loopback, 11111, 7);

    [Fact]
    public async Task A_peer_that_is_not_heard_is_named_once_and_once_more_when_it_is_heard_again()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var peer = SiloAddress.New((IPEndPoint)listener.LocalEndpoint, 8);
        var log = new Lines<PeerMonitor>();
        var watch = new PeerMonitor(Silos(peer), TimeProvider.System, log);
        await Look(watch, 3);
        Assert.Empty(log.All);

        listener.Stop();
        await Look(watch, 1);
        Assert.Empty(log.All);
        await Look(watch, 5);
        var warning = Assert.Single(log.All);
        Assert.StartsWith($"Warning silo {s_own.Endpoint} and silo {peer.Endpoint} do not hear each other", warning,
            StringComparison.Ordinal);

        listener = new TcpListener(peer.Endpoint);
        listener.Start();
        await Look(watch, 2);
        listener.Stop();
        Assert.Equal([warning, $"Information silo {s_own.Endpoint} and silo {peer.Endpoint} hear each other again"],
            log.All);
    }

    [Fact]
    public void A_silo_that_is_given_up_is_named_and_one_that_leaves_is_not()
    {
        var log = new Lines<PeerMonitor>();
        using var watch = new PeerMonitor(Silos(), TimeProvider.System, log);
        var killed = Peer(1);
        var left = Peer(2);
        var old = Peer(3);
        SiloStatus[] leaves = [SiloStatus.Joining, SiloStatus.Active, SiloStatus.ShuttingDown, SiloStatus.Dead];
        foreach (var status in leaves)
        {
            watch.SiloStatusChangeNotification(left, status);
        }

        watch.SiloStatusChangeNotification(old, SiloStatus.Dead);
        Assert.Empty(log.All);

        watch.SiloStatusChangeNotification(killed, SiloStatus.Active);
        watch.SiloStatusChangeNotification(killed, SiloStatus.Dead);
        watch.SiloStatusChangeNotification(killed, SiloStatus.Dead);
        Assert.StartsWith($"Warning the cluster gave up silo {killed.Endpoint}", Assert.Single(log.All),
            StringComparison.Ordinal);

        static SiloAddress Peer(int port) => SiloAddress.New(IPAddress.Loopback, port, 8);
    }

    /// <summary>A timer that was disposed of at the moment it was due may still call.</summary>
    [Fact]
    public async Task The_time_of_a_try_can_end_with_the_try()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var log = new Lines<PeerMonitor>();
        var time = new LateTime();
        using var watch = new PeerMonitor(Silos(SiloAddress.New((IPEndPoint)listener.LocalEndpoint, 8)), time, log);
        await Look(watch, 3);
        time.Late.ForEach(tick => tick());
        Assert.Equal(3, time.Timers);
        Assert.Empty(log.All);
    }

    [Fact]
    public async Task Of_many_peers_each_look_tries_some_and_a_cut_is_still_named()
    {
        var listeners = Enumerable.Range(0, 50).Select(_ => new TcpListener(IPAddress.Loopback, 0)).ToList();
        listeners.ForEach(l => l.Start());
        var peers = listeners.Select(l => SiloAddress.New((IPEndPoint)l.LocalEndpoint, 8)).ToArray();
        var log = new Lines<PeerMonitor>();
        var watch = new PeerMonitor(Silos(peers), TimeProvider.System, log);
        var tried = new int[listeners.Count];
        for (var look = 0; look < 4; look++)
        {
            await Look(watch, 1);
            var now = listeners.Select(Connections).ToArray();
            Assert.Equal(16, now.Sum());
            tried = [.. tried.Zip(now, (a, b) => a + b)];
        }

        Assert.All(tried, t => Assert.InRange(t, 1, 2));
        listeners[20].Stop();
        await Look(watch, 5);
        Assert.Contains($"silo {peers[20].Endpoint} do not hear each other", Assert.Single(log.All),
            StringComparison.Ordinal);
        listeners.ForEach(l => l.Stop());
    }

    private static int Connections(TcpListener listener)
    {
        var connections = 0;
        for (; listener.Pending(); connections++)
        {
            listener.AcceptSocket().Dispose();
        }

        return connections;
    }

    private static async Task Look(PeerMonitor watch, int times)
    {
        for (var i = 0; i < times; i++)
        {
            await watch.LookAsync(CancellationToken.None);
        }
    }

    private static ISiloStatusOracle Silos(params SiloAddress[] peers)
    {
        var silos = DispatchProxy.Create<ISiloStatusOracle, MembershipMonitorTests.Proxy>();
        ((MembershipMonitorTests.Proxy)(object)silos).Answer = member => member.Name switch
        {
            nameof(ISiloStatusOracle.GetActiveSilos) => (SiloAddress[])[.. peers, s_own],
            _ => s_own,
        };
        return silos;
    }

    /// <summary>Every timer is due while it is disposed of; only who waits for that is not called later.</summary>
    private sealed class LateTime : TimeProvider
    {
        public int Timers { get; private set; }

        public List<Action> Late { get; } = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Timers++;
            return new Timer(() => callback(state), Late);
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
