using System.Globalization;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>A cluster of simulated silos on a simulated store, its faults and its clients.</summary>
public sealed class Simulation
{
    /// <summary>Time after the last fault in which every campaign must have ended.</summary>
    public static readonly TimeSpan EndsWithin = TimeSpan.FromSeconds(900);

    private static readonly LinkFaults UnreliableNetwork =
        new(RequestLost: 0.03, ResponseLost: 0.03, Duplicated: 0.03, Delayed: 0.1, MaxDelaySeconds: 1.5);

    private readonly Host[] _hosts;
    private readonly Dictionary<(string Campaign, long Cell), int> _executed = [];
    private int _clientsLeft;
    private bool _areFaultsOver;

    public Simulation(int seed, SimulationOptions options, bool isTraced = false)
    {
        Options = options;
        Loop = new EventLoop(seed, isTraced);
        Store = new SimulatedStore(Loop);
        Store.Checker.Options = options;
        Membership = new SimulatedMembership(Loop, Store);
        _hosts = [.. Enumerable.Range(1, options.Silos).Select(h => new Host(this, h))];
        Start();
    }

    public SimulationOptions Options { get; }

    public EventLoop Loop { get; }

    public SimulatedStore Store { get; }

    public SimulatedMembership Membership { get; }

    /// <summary>The duration of every task in seconds, in the order in which they started.</summary>
    public List<double> Durations { get; } = [];

    /// <summary>Number of times that a cell crashed a silo.</summary>
    public int PoisonCrashes { get; set; }

    /// <summary>The network faults that currently affect all connections.</summary>
    public LinkFaults Links { get; private set; } = LinkFaults.None;

    /// <summary>Number of times that a cell was computed again.</summary>
    public int Repeated => _executed.Values.Sum(n => n - 1);

    public int ExecutedCells => _executed.Count;

    public int FaultsInjected { get; private set; }

    /// <summary>The silos that are serving clients.</summary>
    public IReadOnlyList<SimulatedSilo> LiveSilos =>
        [.. _hosts.Select(h => h.Silo).Where(s => s.IsUp && !s.Node.IsDead)];

    /// <summary>How often each task was computed. Cases have negative numbers.</summary>
    public IReadOnlyDictionary<(string Campaign, long Cell), int> Executions => _executed;

    public void RecordExecution(string campaign, long cell) =>
        _executed[(campaign, cell)] = _executed.GetValueOrDefault((campaign, cell)) + 1;

    /// <summary>Runs the simulation until all clients have finished.</summary>
    /// <returns>A description of the violated invariant, or null if there is none.</returns>
    public string? Run() => RunUntil(() => _clientsLeft == 0);

    /// <summary>Runs the simulation until a condition holds. It can be continued afterwards.</summary>
    /// <returns>A description of the violated invariant, or null if there is none.</returns>
    public string? RunUntil(Func<bool> condition)
    {
        var holds = Loop.Run(condition, TimeSpan.FromSeconds(Options.FaultSeconds + 30) + EndsWithin);
        return Loop.Violation ?? (holds ? null : $"not finished after {Loop.Seconds:0} s");
    }

    private void Start()
    {
        foreach (var host in _hosts)
        {
            host.Supervise();
        }

        _clientsLeft = Options.Clients;
        for (var number = 1; number <= Options.Clients; number++)
        {
            var client = new SimulatedClient(this, number);
            client.Node.Start(async () =>
            {
                await client.Run();
                _clientsLeft--;
            });
        }

        if (Options.Faults.Length > 0)
        {
            Loop.Schedule(null, Loop.Between(0, 2 * Options.MeanFaultInterval), NextFault);
        }

        Loop.Schedule(null, TimeSpan.FromSeconds(Options.FaultSeconds), () => _areFaultsOver = true);
    }

    private void NextFault()
    {
        if (_areFaultsOver)
        {
            return;
        }

        var kind = Options.Faults[Loop.Random.Next(Options.Faults.Length)];
        Loop.Trace(null, $"fault {kind}");
        FaultsInjected++;
        InjectFault(kind, _hosts[Loop.Random.Next(_hosts.Length)]);
        Loop.Schedule(null, Loop.Between(0.1, 2 * Options.MeanFaultInterval), NextFault);
    }

    private void InjectFault(FaultKind kind, Host host)
    {
        var node = host.Silo.Node;
        switch (kind)
        {
            case FaultKind.Crash:
                node.Crash();
                break;
            case FaultKind.CrashAll:
                Array.ForEach(_hosts, h => h.Silo.Node.Crash());
                break;
            case FaultKind.Pause:
                node.Pause(Loop.Between(0.5, 25));
                break;
            case FaultKind.Drain:
                host.Drain();
                break;
            case FaultKind.Slow:
                Temporarily(5, 30, () => node.Slowness = Loop.Between(2, 20).TotalSeconds, () => node.Slowness = 1);
                break;
            case FaultKind.Disconnect:
                Temporarily(1, 25, () => SetDisconnected(node, true), () => SetDisconnected(node, false));
                break;
            case FaultKind.DisconnectOneWay when Loop.Chance(0.5):
                Temporarily(1, 25, () => node.DropsRequests = true, () => node.DropsRequests = false);
                break;
            case FaultKind.DisconnectOneWay:
                Temporarily(1, 25, () => node.DropsResponses = true, () => node.DropsResponses = false);
                break;
            case FaultKind.PartitionOneWay:
                var peers = _hosts.Where(h => h != host && Loop.Chance(0.7)).Select(h => h.Silo.Node);
                Temporarily(1, 45, () => node.Unreachable.UnionWith(peers), node.Unreachable.Clear);
                break;
            case FaultKind.MoveCoordinators:
                Array.ForEach(_hosts, h => h.Silo.Deactivate());
                break;
            case FaultKind.SecondActivation:
                host.Silo.ForgetActivations();
                break;
            case FaultKind.StoreRestart:
                Store.Restart(Loop.Between(1, 12), TimeSpan.Zero);
                break;
            case FaultKind.StoreRollback:
                Store.Restart(Loop.Between(1, 6), Loop.Between(0.001, 1));
                break;
            case FaultKind.UnreliableNetwork:
                Temporarily(3, 20, () => Links = UnreliableNetwork, () => Links = LinkFaults.None);
                break;
            case FaultKind.ClockSkew:
                node.Skew = Loop.Between(-600, 600);
                break;
            default:
                Store.Wipe();
                break;
        }
    }

    private static void SetDisconnected(Node node, bool isDisconnected)
    {
        node.DropsRequests = isDisconnected;
        node.DropsResponses = isDisconnected;
    }

    /// <summary>Begins a fault now, and ends it after a random time between the two bounds.</summary>
    private void Temporarily(double minSeconds, double maxSeconds, Action begin, Action end)
    {
        begin();
        Loop.Schedule(null, Loop.Between(minSeconds, maxSeconds), end);
    }

    /// <summary>A machine that restarts its silo whenever the silo stops.</summary>
    private sealed class Host
    {
        private readonly Simulation _simulation;
        private readonly int _number;
        private int _generation;
        private bool _isDraining;

        public Host(Simulation simulation, int number)
        {
            _simulation = simulation;
            _number = number;
            Silo = Start();
        }

        public SimulatedSilo Silo { get; private set; }

        public void Drain()
        {
            if (!_isDraining && Silo.IsUp && !Silo.Node.IsDead)
            {
                _isDraining = true;
                Silo.Drain();
            }
        }

        /// <summary>
        /// Supervises the silo. A fenced silo is eventually restarted, unless it was fenced for returning wrong
        /// results.
        /// </summary>
        public void Supervise()
        {
            var loop = _simulation.Loop;
            if (Silo.Node.IsDead)
            {
                loop.Schedule(null, loop.Between(0.5, 6), () =>
                {
                    Silo = Start();
                    Supervise();
                });
                return;
            }

            var needsRestart = Silo.Fence.IsFenced && !Silo.Fence.Has(SiloFence.WrongResults);
            if (needsRestart && !Silo.Node.IsPaused && loop.Chance(0.05))
            {
                Silo.Node.Crash();
            }

            loop.Schedule(null, TimeSpan.FromSeconds(0.5), Supervise);
        }

        private SimulatedSilo Start()
        {
            _isDraining = false;
            var name = string.Create(CultureInfo.InvariantCulture, $"s{_number}@{++_generation}");
            return new SimulatedSilo(_simulation, name)
            {
                Node =
                {
                    FailsEveryCell = _number <= _simulation.Options.FailingSilos,
                    WrongShare = _number <= _simulation.Options.FaultySilos ? _simulation.Options.WrongShare : 0,
                },
            };
        }
    }
}
