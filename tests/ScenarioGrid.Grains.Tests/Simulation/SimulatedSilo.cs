using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Models;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// One run of a silo process. It uses all the production code except Orleans and the numerical engine.
/// </summary>
public sealed class SimulatedSilo
{
    private readonly CancellationTokenSource _drain = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Task> _workers = [];
    private readonly Dictionary<string, IScenarioGrain> _scenarios = [];
    private readonly Simulation _simulation;
    private readonly Func<int, WorkerSlot> _createWorker;
    private Task _heartbeatLoop = Task.CompletedTask;

    public SimulatedSilo(Simulation simulation, string name)
    {
        _simulation = simulation;
        Node = new Node(simulation.World, name);
        var time = Node.Time;
        var store = new StoreLink(simulation.World, Node, simulation.Store, () => simulation.Links);
        var limits = new AdmissionLimits(CheckedShare: simulation.Options.CheckedShare);
        var campaigns = new CampaignLedger(store, limits);
        var plans = new PlanCache(campaigns, TestCluster.Catalog);
        var signal = new WorkSignal();
        var log = new TraceLog(Node);
        Pulse = new SiloPulse(store, name, simulation.Options.Slots, ClusterVersion.Compute(BuiltInComponents.Catalog),
            time, Fence, log.Create<SiloPulse>());
        var cluster = new Neighbours(Pulse, time);
        var dispatcher = new Dispatcher(
            store, campaigns, plans, cluster, Pulse, Fence, signal, time, log.Create<Dispatcher>());
        Front = new CampaignFront(
            store, campaigns, plans, cluster, dispatcher, Pulse, Fence, null!, log.Create<CampaignFront>());
        _createWorker = slot => new WorkerSlot(
            slot, dispatcher, Pulse, Fence, key => GetScenario(key, plans), signal, time, log.Create<WorkerSlot>());
        Node.Start(Run);
    }

    public Node Node { get; }

    public SiloPulse Pulse { get; }

    public SiloFence Fence { get; } = new();

    public ICampaignFront Front { get; }

    /// <summary>True once the silo has started its workers.</summary>
    public bool IsUp { get; private set; }

    /// <summary>True once the silo has shut down cleanly.</summary>
    public bool HasLeft { get; private set; }

    /// <summary>Records that the computation of a cell has finished.</summary>
    public void Executed(string campaign, long cell) => _simulation.Executed(campaign, cell);

    /// <summary>Shuts the silo down cleanly.</summary>
    public void Drain() => Node.Start(async () =>
    {
        Node.World.Say(Node, "drains");
        Pulse.Drain();
        _drain.Cancel();
        await Task.WhenAll(_workers);
        _stop.Cancel();
        await _heartbeatLoop;
        try
        {
            await Pulse.Leave();
        }
        catch (StoreException)
        {
            Node.World.Say(Node, "shuts down without removing its heartbeat");
        }

        HasLeft = true;
        Node.Crash();
    });

    private async Task Run()
    {
        while (true)
        {
            try
            {
                await Pulse.Start();
                break;
            }
            catch (StoreException)
            {
                await Node.Spend(TimeSpan.FromSeconds(1));
            }
        }

        _heartbeatLoop = Pulse.Run(_stop.Token);
        for (var slot = 0; slot < Pulse.Workers; slot++)
        {
            _workers.Add(_createWorker(slot).Run(_drain.Token));
        }

        IsUp = true;
        await Task.WhenAll([_heartbeatLoop, .. _workers]);
    }

    private IScenarioGrain GetScenario(string key, PlanCache plans) => _scenarios.TryGetValue(key, out var known)
        ? known
        : _scenarios[key] = new SimulatedScenario(this, plans, _simulation.Options, () => _scenarios.Remove(key));

    /// <summary>A logger factory whose loggers write to the simulation's trace.</summary>
    private sealed class TraceLog(Node node)
    {
        public ILogger<T> Create<T>() => new TraceLogger<T>(node);

        private sealed class TraceLogger<T>(Node node) : ILogger<T>
        {
            public IDisposable? BeginScope<TState>(TState state)
                where TState : notnull => null;

            public bool IsEnabled(LogLevel logLevel) => true;

            public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception,
                Func<TState, Exception?, string> formatter)
            {
                node.World.Say(node, formatter(state, exception)
                    + (exception is null ? "" : $" {exception.GetType().Name}: {exception.Message}"));
                if (exception is not (null or StoreException or GridException))
                {
                    node.World.Break($"{node.Name} logged an unexpected exception: {exception}");
                }
            }
        }
    }
}
