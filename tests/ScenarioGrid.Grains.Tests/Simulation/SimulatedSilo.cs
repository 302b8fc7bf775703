using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// One run of a silo process. It uses all the production code except Orleans and the numerical engine.
/// </summary>
public sealed class SimulatedSilo
{
    private readonly CancellationTokenSource _drain = new();
    private readonly Dictionary<string, (CampaignCoordinator Coordinator, CancellationTokenSource Stop)> _grains = [];
    private readonly Simulation _simulation;
    private readonly SimulatedRuntime _runtime;
    private readonly PlanCache _plans;
    private readonly CoordinatorServices _services;
    private readonly Dispatcher _dispatcher;
    private readonly StoreIsolationCheck _isolation;
    private bool _isLeaving;

    public SimulatedSilo(Simulation simulation, string name)
    {
        _simulation = simulation;
        _runtime = new SimulatedRuntime(simulation, this);
        Node = new Node(simulation.Loop, name);
        var time = Node.Time;
        var store = new StoreLink(simulation.Loop, Node, simulation.Store, () => simulation.Links);
        var limits = new AdmissionLimits(VerifiedShare: simulation.Options.VerifiedShare);
        var campaigns = new CampaignRepository(store, limits);
        var log = new TraceLog(Node);
        _plans = new PlanCache(campaigns, TestCluster.Catalog);
        Local = new LocalSilo(
            name, simulation.Options.Slots, RunVersion.Compute(BuiltInComponents.Catalog), Fence, time);
        var monitor = new StoreMonitor(store, Local, time, log.Create<StoreMonitor>());
        var cluster = new ClusterView(_runtime, time);
        var decisions = new SimulatedDecision(simulation, _plans);
        var audit = new CompletionAudit(store, _plans, decisions);
        _services = new CoordinatorServices(
            store, campaigns, audit, Local, monitor, _runtime, time, log.Create<CampaignCoordinator>(), decisions,
            Searches: new SimulatedSearch(decisions, _plans));
        _dispatcher = new Dispatcher(campaigns, _plans, new(Local, _runtime, time, log.Create<Dispatcher>()));
        _isolation = new StoreIsolationCheck(Local, monitor, cluster);
        Service = new CampaignService(
            store, campaigns, _plans, cluster, _dispatcher, Local, monitor,
            new SpaceReclaimer(campaigns, log.Create<SpaceReclaimer>()), log.Create<CampaignService>());
        Node.Start(Run);
    }

    public Node Node { get; }

    public LocalSilo Local { get; }

    public SiloFence Fence { get; } = new();

    public ICampaignService Service { get; }

    /// <summary>True once the silo has started its workers.</summary>
    public bool IsUp { get; private set; }

    /// <summary>Shuts the silo down cleanly.</summary>
    public void Drain() => Node.Loop.Post(Node, _drain.Cancel);

    /// <summary>Deactivates the silo's campaign grains.</summary>
    public void Deactivate() => Node.Loop.Post(Node, () => _grains.Values.ToList().ForEach(g => g.Stop.Cancel()));

    /// <summary>Makes this silo activate the campaign grains again, while other silos still use the old ones.</summary>
    public void ForgetActivations()
    {
        _simulation.Membership.Directory.Clear();
        _runtime.Routes.Clear();
    }

    public void NotifyDeath(Node other) => Node.Loop.Post(Node, () => _runtime.FailCallsTo(other));

    internal SiloReport GetReport() =>
        new(Local.Summarise(_services.Monitor.NowMs), _services.Monitor.Uptime);

    internal IScenarioGrain CreateScenario() => new SimulatedScenario(_simulation, Node, _plans);

    /// <summary>Returns this silo's coordinator of a campaign, and starts it if the directory points here.</summary>
    internal CampaignCoordinator Activate(string key)
    {
        if (_grains.TryGetValue(key, out var grain))
        {
            return grain.Coordinator;
        }

        if (_isLeaving || _simulation.Membership.Directory.GetValueOrDefault(key) != this)
        {
            throw new GridException(GridErrorCode.Busy, "the grain is not on this silo");
        }

        var storage = new SimulatedGrainStorage(_services.Store, InvariantChecker.SchedulePrefix + key);
        var coordinator = new CampaignCoordinator(key, _services, storage);
        _ = Coordinate(key, coordinator);
        return coordinator;
    }

    private async Task Coordinate(string key, CampaignCoordinator coordinator)
    {
        using var stop = new CancellationTokenSource();
        _grains[key] = (coordinator, stop);
        Node.Loop.Trace(Node, $"the coordinator stops: {await coordinator.RunAsync(stop.Token)}");
        _grains.Remove(key);
        if (_simulation.Membership.Directory.GetValueOrDefault(key) == this)
        {
            _simulation.Membership.Directory.Remove(key);
        }
    }

    private async Task Run()
    {
        while (!IsUp)
        {
            try
            {
                await _services.Monitor.StartAsync();
                IsUp = true;
            }
            catch (StoreException)
            {
                await Node.Delay(TimeSpan.FromSeconds(1));
            }
        }

        _simulation.Membership.Join(this);
        Node.Start(() => _services.Monitor.RunAsync(CancellationToken.None));
        Node.Start(ExitIfIsolated);
        await _dispatcher.RunAsync(_drain.Token);
        _isLeaving = true;
        Deactivate();
        await Node.Delay(TimeSpan.FromSeconds(0.1));
        _simulation.Membership.Remove(this);
        Node.Crash();
    }

    private async Task ExitIfIsolated()
    {
        while (!await _isolation.IsIsolatedAsync())
        {
            await Node.Delay(TimeSpan.FromSeconds(0.5));
        }

        Node.Crash();
    }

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
