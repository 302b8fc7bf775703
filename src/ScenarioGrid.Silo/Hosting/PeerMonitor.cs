using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>The service that logs evicted silos, and pairs of silos that cannot reach each other.</summary>
/// <remarks>
/// <para>
/// The monitor only informs the operator. Campaigns continue during a network partition, because silos coordinate
/// through the job store. A partition between just two silos causes no eviction, so nothing else would report it. A TCP
/// handshake needs both directions, so both silos detect a one-way failure.
/// </para>
/// <para>
/// In a large cluster each check tries only some peers, in rotation, so the number of connections grows linearly with
/// the number of silos. With 1,000 silos, every pair is tried about every five minutes.
/// </para>
/// </remarks>
internal sealed class PeerMonitor(ISiloStatusOracle silos, TimeProvider time, ILogger<PeerMonitor> log)
    : BackgroundService, ISiloStatusListener
{
    /// <summary>Number of consecutive failed checks after which a peer is reported.</summary>
    private const int FailureThreshold = 2;

    /// <summary>Maximum number of peers that one check tries.</summary>
    private const int MaxPeersPerCheck = 16;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(2);

    private readonly Dictionary<SiloAddress, int> _failures = [];
    private readonly ConcurrentDictionary<SiloAddress, SiloStatus> _lastStatus = [];
    private int _nextPeer;

    /// <summary>
    /// Logs a silo that was evicted. A silo that leaves gracefully is not active when it becomes dead.
    /// </summary>
    public void SiloStatusChangeNotification(SiloAddress updatedSilo, SiloStatus status)
    {
        if (status != SiloStatus.Dead)
        {
            _lastStatus[updatedSilo] = status;
        }
        else if (_lastStatus.TryRemove(updatedSilo, out var last) && last == SiloStatus.Active)
        {
            log.LogWarning("the cluster evicted silo {Peer}; check that it is running and reachable. "
                + "The other silos take over its work", updatedSilo.Endpoint);
        }
    }

    /// <summary>Tries to connect to the next group of peers, or to all of them in a small cluster.</summary>
    public async Task CheckAsync(CancellationToken token)
    {
        var peers = silos.GetActiveSilos().Where(p => !p.Equals(silos.SiloAddress)).ToList();
        foreach (var gone in _failures.Keys.Except(peers).ToList())
        {
            _failures.Remove(gone);
        }

        var tries = SelectPeers(peers).Select(async p => (p, await TryConnectAsync(p.Endpoint, token)));
        foreach (var (peer, problem) in await Task.WhenAll(tries))
        {
            RecordResult(peer, problem);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        silos.SubscribeToSiloStatusEvents(this);
        foreach (var silo in silos.GetActiveSilos())
        {
            // Only status changes are notified, so record the silos that are already active.
            _lastStatus.TryAdd(silo, SiloStatus.Active);
        }

        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await CheckAsync(stoppingToken);
        }
    }

    /// <summary>
    /// Returns the peers to try: those whose failure is not yet confirmed, then the next ones in rotation.
    /// </summary>
    private IEnumerable<SiloAddress> SelectPeers(List<SiloAddress> peers)
    {
        if (peers.Count <= MaxPeersPerCheck)
        {
            return peers;
        }

        var own = silos.SiloAddress;
        var ring = peers.OrderBy(p => p.CompareTo(own) < 0).ThenBy(p => p).ToList();
        var suspected = ring.Where(p => _failures.GetValueOrDefault(p) is > 0 and < FailureThreshold)
            .Take(MaxPeersPerCheck / 2).ToList();
        var from = _nextPeer;
        var count = MaxPeersPerCheck - suspected.Count;
        _nextPeer = (_nextPeer + count) % ring.Count;
        return suspected.Union(Enumerable.Range(from, count).Select(i => ring[i % ring.Count]));
    }

    private void RecordResult(SiloAddress peer, string? problem)
    {
        var failures = _failures.GetValueOrDefault(peer);
        _failures[peer] = problem is null ? 0 : failures + 1;
        if (problem is not null && failures + 1 == FailureThreshold)
        {
            log.LogWarning("silo {Silo} and silo {Peer} cannot reach each other ({Problem}); check the network "
                + "between them. Campaigns continue through the job store",
                silos.SiloAddress.Endpoint, peer.Endpoint, problem);
        }
        else if (problem is null && failures >= FailureThreshold)
        {
            log.LogInformation(
                "silo {Silo} and silo {Peer} can reach each other again", silos.SiloAddress.Endpoint, peer.Endpoint);
        }
    }

    private async Task<string?> TryConnectAsync(IPEndPoint peer, CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);

        // DisposeAsync waits for a running callback, so the callback never uses a disposed token source.
        await using var timer = time.CreateTimer(_ => limit.Cancel(), null, ConnectTimeout, Timeout.InfiniteTimeSpan);
        using var socket = new Socket(peer.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(peer, limit.Token);
            return null;
        }
        catch (OperationCanceledException)
        {
            token.ThrowIfCancellationRequested();
            return $"no response within {ConnectTimeout.TotalSeconds:0} s";
        }
        catch (SocketException e)
        {
            return e.SocketErrorCode.ToString();
        }
    }
}
