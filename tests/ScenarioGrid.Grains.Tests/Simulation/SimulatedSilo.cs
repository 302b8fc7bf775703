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
        Node = new Node(simulation.Loop, name);
        var time = Node.Time;
        var store = new StoreLink(simulation.Loop, Node, simulation.Store, () => simulation.Links);
        var limits = new AdmissionLimits(VerifiedShare: simulation.Options.VerifiedShare);
        var campaigns = new CampaignRepository(store, limits);

        // The simulated cells have no real estimates that a check of the time step could use.
        var plans = new PlanCache(campaigns, TestCluster.Catalog);
        var signal = new WorkSignal();
        var log = new TraceLog(Node);
        Heartbeat = new HeartbeatService(
            store, name, simulation.Options.Slots, ClusterVersion.Compute(BuiltInComponents.Catalog),
            time, Fence, log.Create<HeartbeatService>());
        var cluster = new ClusterView(Heartbeat, time);
        var dispatcher = new Dispatcher(
            store, campaigns, plans, cluster, Heartbeat, Fence, signal, time, log.Create<Dispatcher>());
        Service = new CampaignService(
            store, campaigns, plans, cluster, dispatcher, Heartbeat, Fence, null!, log.Create<CampaignService>());
        _createWorker = slot => new WorkerSlot(
            slot, dispatcher, Heartbeat, Fence, key => GetScenario(key, plans), signal, time, log.Create<WorkerSlot>());
        Node.Start(Run);
    }

    public Node Node { get; }

    public HeartbeatService Heartbeat { get; }

    public SiloFence Fence { get; } = new();

    public ICampaignService Service { get; }

    /// <summary>True once the silo has started its workers.</summary>
    public bool IsUp { get; private set; }

    /// <summary>True once the silo has shut down cleanly.</summary>
    public bool HasLeft { get; private set; }

    /// <summary>Records that the computation of a cell has finished.</summary>
    public void RecordExecution(string campaign, long cell) => _simulation.RecordExecution(campaign, cell);

    /// <summary>Shuts the silo down cleanly.</summary>
    public void Drain() => Node.Start(async () =>
    {
        Node.Loop.Trace(Node, "drains");
        Heartbeat.Drain();
        _drain.Cancel();
        await Task.WhenAll(_workers);
        _stop.Cancel();
        await _heartbeatLoop;
        try
        {
            await Heartbeat.LeaveAsync();
        }
        catch (StoreException)
        {
            Node.Loop.Trace(Node, "shuts down without removing its heartbeat");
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
                await Heartbeat.StartAsync();
                break;
            }
            catch (StoreException)
            {
                await Node.Delay(TimeSpan.FromSeconds(1));
            }
        }

        _heartbeatLoop = Heartbeat.RunAsync(_stop.Token);
        for (var slot = 0; slot < Heartbeat.Workers; slot++)
        {
            _workers.Add(_createWorker(slot).RunAsync(_drain.Token));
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
                node.Loop.Trace(node, formatter(state, exception)
                    + (exception is null ? "" : $" {exception.GetType().Name}: {exception.Message}"));
                if (exception is not (null or StoreException or GridException))
                {
                    node.Loop.ReportViolation($"{node.Name} logged an unexpected exception: {exception}");
                }
            }
        }
    }
}
