using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Runtime;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>Tells the operator which silo was given up, and which two silos do not hear each other: one line when it
/// begins and one when it ends.</summary>
/// <remarks>
/// Work goes on without it: silos share nothing but the store. But a cut between two silos that the others do not see
/// evicts nobody, so that nothing else would name the pair. Opening a connection needs both directions, so either
/// direction's failure is seen from both ends. In a large cluster each look tries some peers in turn, so that the
/// connections grow with the silos and not with their pairs: of 1,000 silos each pair has its turn within five minutes.
/// </remarks>
public sealed class PeerMonitor(ISiloStatusOracle silos, TimeProvider time, ILogger<PeerMonitor> log)
    : BackgroundService, ISiloStatusListener
{
    /// <summary>Looks in a row that must fail before it is said.</summary>
    private const int LooksMost = 2;

    /// <summary>Peers that one look tries.</summary>
    private const int PeersMost = 16;

    private static readonly TimeSpan Every = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly Dictionary<SiloAddress, int> _failures = [];
    private readonly ConcurrentDictionary<SiloAddress, SiloStatus> _last = [];
    private int _turn;

    /// <summary>Names a silo that was given up; one that leaves by itself says so before it is dead.</summary>
    public void SiloStatusChangeNotification(SiloAddress updatedSilo, SiloStatus status)
    {
        if (status != SiloStatus.Dead)
        {
            _last[updatedSilo] = status;
        }
        else if (_last.TryRemove(updatedSilo, out var last) && last == SiloStatus.Active)
        {
            log.LogWarning("the cluster gave up silo {Peer}, which did not leave by itself: look whether it runs, and "
                + "at the network around it; its work goes to the others", updatedSilo.Endpoint);
        }
    }

    /// <summary>Tries other silos once: all of them when they are few.</summary>
    public async Task LookAsync(CancellationToken stop)
    {
        var peers = silos.GetActiveSilos().Where(p => !p.Equals(silos.SiloAddress)).ToList();
        foreach (var gone in _failures.Keys.Except(peers).ToList())
        {
            _failures.Remove(gone);
        }

        var tries = Chosen(peers).Select(async p => (p, await TryAsync(p.Endpoint, stop)));
        foreach (var (peer, problem) in await Task.WhenAll(tries))
        {
            Say(peer, problem);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        silos.SubscribeToSiloStatusEvents(this);
        foreach (var there in silos.GetActiveSilos())
        {
            // Only changes are told, and these were there before.
            _last.TryAdd(there, SiloStatus.Active);
        }

        using var timer = new PeriodicTimer(Every, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await LookAsync(stoppingToken);
        }
    }

    /// <summary>Those that failed the last time, to be sure of them; then the next in turn, beginning behind this silo.
    /// </summary>
    private IEnumerable<SiloAddress> Chosen(List<SiloAddress> peers)
    {
        if (peers.Count <= PeersMost)
        {
            return peers;
        }

        var own = silos.SiloAddress;
        var ring = peers.OrderBy(p => p.CompareTo(own) < 0).ThenBy(p => p).ToList();
        var doubtful = ring.Where(p => _failures.GetValueOrDefault(p) is > 0 and < LooksMost)
            .Take(PeersMost / 2).ToList();
        var from = _turn;
        var count = PeersMost - doubtful.Count;
        _turn = (_turn + count) % ring.Count;
        return doubtful.Union(Enumerable.Range(from, count).Select(i => ring[i % ring.Count]));
    }

    private void Say(SiloAddress peer, string? problem)
    {
        var failures = _failures.GetValueOrDefault(peer);
        _failures[peer] = problem is null ? 0 : failures + 1;
        if (problem is not null && failures + 1 == LooksMost)
        {
            log.LogWarning("silo {Silo} and silo {Peer} do not hear each other ({Problem}): look at the network "
                + "between them; campaigns go on through the store",
                silos.SiloAddress.Endpoint, peer.Endpoint, problem);
        }
        else if (problem is null && failures >= LooksMost)
        {
            log.LogInformation(
                "silo {Silo} and silo {Peer} hear each other again", silos.SiloAddress.Endpoint, peer.Endpoint);
        }
    }

    private async Task<string?> TryAsync(IPEndPoint peer, CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);

        // Its disposal waits for a call that is under way, which needs the limit.
        await using var late = time.CreateTimer(_ => limit.Cancel(), null, Patience, Timeout.InfiniteTimeSpan);
        using var socket = new Socket(peer.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(peer, limit.Token);
            return null;
        }
        catch (OperationCanceledException)
        {
            stop.ThrowIfCancellationRequested();
            return $"no answer within {Patience.TotalSeconds:0} s";
        }
        catch (SocketException e)
        {
            return e.SocketErrorCode.ToString();
        }
    }
}
