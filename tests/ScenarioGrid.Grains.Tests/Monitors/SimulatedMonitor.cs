using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Orleans.Core;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Alerts;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Tests.Monitors;

/// <summary>The ways in which one call of a monitor to its surroundings can go wrong.</summary>
public enum Fault
{
    /// <summary>The call fails without an effect.</summary>
    Rejected,

    /// <summary>The call has its effect, but its response is lost.</summary>
    ResponseLost,

    /// <summary>The silo is killed before the call.</summary>
    KilledBefore,

    /// <summary>The silo is killed after the call has had its effect.</summary>
    KilledAfter,
}

/// <summary>A monitor of one or more instances, with a simulated storage, registry, grid, webhook and clock.</summary>
internal sealed class SimulatedMonitor : TimeProvider, IStorage<StoredValueState<MonitorRecord>>, IMonitorInputs,
    IMonitorRuns, IMonitorArchive, IAlertSender
{
    private readonly Dictionary<long, StatusReason> _verdicts = new() { [1] = StatusReason.Checked };
    private MonitorRecord? _durable;
    private int _durableVersion;
    private bool _isKilled;

    public SimulatedMonitor(
        MonitoringOptions? options = null, TimeSpan? interval = null, bool hasSweep = true, int pools = 0)
    {
        var names = Enumerable.Range(1, pools).Select(pool => $"pool-{pool}").Prepend("aave");
        Versions = [.. names.Select(name => new StoredInput(new MonitorInput(name, 1, 100, Now, IsFixed: false), Now))];
        _durable = new MonitorRecord
        {
            Owner = "ann",
            Definition = new MonitorDefinition("risk", "")
            {
                Interval = interval,
                MaxDataAge = TimeSpan.FromHours(2),
                Webhooks = ["team"],
            },
            Token = "token",
            Phase = MonitorPhase.Active,
            HasSweep = hasSweep,
            Observed = new Observation(Newest),
        };
        Services = new MonitorServices(
            this, this, this, this, options ?? new(), this, NullLogger<MonitorServices>.Instance);
        Restart();
    }

    public MonitorServices Services { get; }

    public StoredValue<MonitorRecord> Stored { get; private set; } = null!;

    public MonitorProcess Process { get; private set; } = null!;

    public DateTimeOffset Now { get; set; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The versions in the registry, in the order in which they were stored.</summary>
    public List<StoredInput> Versions { get; }

    /// <summary>The newest version of the first instance, on which the verdicts depend.</summary>
    public MonitorInput Latest
    {
        get => Versions[FindLatest("aave")].Input;
        set => Versions[FindLatest("aave")] = Versions[FindLatest("aave")] with { Input = value };
    }

    public MonitorInput[] Newest => [.. Versions.Select(version => version.Input)
        .GroupBy(input => input.Instance, (_, inputs) => inputs.Last()).OrderBy(input => input.Instance)];

    /// <summary>The versions of the first instance whose exact figures breach a limit.</summary>
    public HashSet<long> ExactBreaches { get; } = [];

    public string? RefreshError { get; set; }

    public string? Missing { get; set; }

    public bool IsStorageDown { get; set; }

    public bool IsWebhookDown { get; set; }

    /// <summary>The wait that the webhook asks for when it refuses an alert.</summary>
    public TimeSpan RetryAfter { get; set; }

    /// <summary>Returns true for the alerts that the webhook refuses.</summary>
    public Func<AlertMessage, bool> Refuses { get; set; } = _ => false;

    public Dictionary<string, double> Figures { get; } = [];

    public InstanceFigure[] BookFigures { get; set; } = [];

    public string[] Warnings { get; set; } = [];

    public bool IsReconciled { get; set; }

    public bool IsDisputed { get; set; }

    /// <summary>The error with which the grid responds, or null if it works.</summary>
    public GridErrorCode? GridError { get; set; }

    /// <summary>Returns the state of a run, or null to let it complete.</summary>
    public Func<PlannedRun, RunProgress?> Outcome { get; set; } = _ => null;

    /// <summary>The number of the call that goes wrong, and the way in which it does.</summary>
    public (int Call, Fault Kind) Injected { get; set; } = (-1, default);

    public int Calls { get; private set; }

    public Dictionary<string, PlannedRun> Submitted { get; } = [];

    public HashSet<string> Discarded { get; } = [];

    public Dictionary<long, MonitorEntry[]> Pages { get; } = [];

    public bool IsRegistered { get; private set; } = true;

    /// <summary>Every message that the webhook has received, including repetitions.</summary>
    public List<(string Id, AlertMessage Message)> Received { get; } = [];

    /// <summary>The alerts that a receiver sees if it drops those with a known key.</summary>
    public AlertMessage[] Alerts => [.. Received.DistinctBy(alert => alert.Id).Select(alert => alert.Message)];

    public MonitorState[] AlertedStates => [.. Alerts.Select(alert => alert.Data.Entry)
        .Where(entry => entry.Kind != MonitorEntryKind.Sweep).Select(entry => entry.State)];

    public StoredValueState<MonitorRecord> State { get; set; } = new();

    public string? Etag { get; private set; }

    public bool RecordExists => State.Value is not null;

    public override DateTimeOffset GetUtcNow() => Now;

    /// <summary>Adds a snapshot whose evaluation has the given verdict.</summary>
    public void Push(StatusReason verdict)
    {
        Push("aave");
        _verdicts[Latest.Version] = verdict;
    }

    public void Push(string instance)
    {
        var latest = Versions[FindLatest(instance)].Input;
        var next = latest with { Version = latest.Version + 1, DataTime = Now };
        Versions.Add(new StoredInput(next, Versions[^1].StoredAt.AddTicks(1)));
    }

    public Task PushAndRunAsync(StatusReason verdict)
    {
        Push(verdict);
        return RunAsync();
    }

    /// <summary>Makes more steps than any event needs, one second apart.</summary>
    public async Task RunAsync()
    {
        for (var round = 0; round < 6; round++)
        {
            await StepAsync(Process.AdvanceAsync);
            await StepAsync(Process.Alerts.DeliverAsync);
            await StepAsync(Process.AdvanceSweepAsync);
            Now += TimeSpan.FromSeconds(1);
        }
    }

    public Task RunAfterAsync(TimeSpan duration)
    {
        Now += duration;
        return RunAsync();
    }

    public async Task<MonitorState> GetStateAsync() => (await Process.GetStatusAsync(Stored.Value!)).State;

    /// <summary>Reads the whole history in small pages, oldest entry first.</summary>
    public async Task<MonitorEntry[]> ReadHistoryAsync()
    {
        var entries = new List<MonitorEntry>();
        long? before = null;
        do
        {
            var page = await Process.History.ReadAsync(Stored.Value!, before, count: 7);
            entries.AddRange(page.Entries);
            before = page.Next;
        }
        while (before is not null);
        entries.Reverse();
        return [.. entries];
    }

    public Task ReadStateAsync() => CallStorageAsync(Load);

    public Task WriteStateAsync() => CallStorageAsync(() => Save(State.Value));

    public Task ClearStateAsync() => CallStorageAsync(() => Save(null));

    public Task<Observation> ObserveAsync(MonitorRecord monitor) =>
        CallAsync(() => new Observation(Newest, RefreshError, Missing));

    public Task<StoredInput[]> ListVersionsAsync(MonitorRecord monitor, string instance, long firstVersion) =>
        CallAsync<StoredInput[]>(() =>
            [.. Versions.Where(stored => stored.Input.Instance == instance && stored.Input.Version >= firstVersion)]);

    public Task<MonitorInput[]> AddVenuesAsync(MonitorRecord monitor, MonitorInput[] inputs, DateTimeOffset time) =>
        CallAsync(() => inputs);

    public Task<string[]> CompareAsync(MonitorRecord monitor, MonitorInput from, MonitorInput to) =>
        CallAsync<string[]>(() => [$"debt rose from {from.Version}M to {to.Version}M USD"]);

    public Task<InputReading> ReadAsync(MonitorRecord monitor, MonitorInput input) => CallAsync(() =>
    {
        var figures = Figures.Select(item => new InstanceFigure(item.Key, item.Key, item.Value, $"{item.Value}"));
        return new InputReading(input, [.. figures, .. BookFigures], Warnings, IsReconciled);
    });

    public Task SubscribeAsync(MonitorRecord monitor) => CallAsync(() => true);

    public Task UnsubscribeAsync(MonitorRecord monitor) => CallAsync(() => true);

    public Task<RunProgress> AdvanceAsync(MonitorRecord monitor, PlannedRun run) => CallGridAsync(() =>
    {
        if (run.IsExactOnly)
        {
            var isBreach = ExactBreaches.Contains(run.Inputs[0].Version);
            return new RunProgress.Completed(isBreach ? StatusReason.Breach : StatusReason.NotChecked, "exact", []);
        }

        if (Submitted.TryAdd(run.Id, run))
        {
            return new RunProgress.Running(Now);
        }

        LimitReading[] limits = [new("loss < 5", "loss", "<", 5, "USD", Verdict.Pass) { Value = 3 }];
        return Outcome(run) ?? new RunProgress.Completed(_verdicts[run.Inputs[0].Version], "summary", limits);
    });

    public Task<bool> IsDisputedAsync(MonitorRecord monitor, string run) => CallGridAsync(() => IsDisputed);

    public Task DiscardAsync(MonitorRecord monitor, string run) => CallGridAsync(() => Discarded.Add(run));

    public Task<MonitorEntry[]> ReadPageAsync(MonitorRecord monitor, long page) =>
        CallAsync(() => Pages.GetValueOrDefault(page, []));

    public Task CreatePageAsync(MonitorRecord monitor, long page, MonitorEntry[] entries) =>
        CallAsync(() => Pages.TryAdd(page, entries));

    public Task ReplaceEntryAsync(MonitorRecord monitor, MonitorEntry entry) => CallAsync(() =>
    {
        var page = MonitorHistory.GetPage(entry.Number);
        Pages[page] = [.. Pages[page].Select(other => other.Number == entry.Number ? entry : other)];
        return true;
    });

    public Task DeletePageAsync(MonitorRecord monitor, long page) => CallAsync(() => Pages.Remove(page));

    public Task RegisterAsync(MonitorRecord monitor) => CallAsync(() => IsRegistered = true);

    public Task UnregisterAsync(MonitorRecord monitor) => CallAsync(() => IsRegistered = false);

    public Task<AlertFailure?> SendAsync(string webhook, string id, byte[] body) => CallAsync(() =>
    {
        var message = JsonSerializer.Deserialize<AlertMessage>(body, ApiDocuments.Options)!;
        if (IsWebhookDown || Refuses(message))
        {
            return new AlertFailure("the webhook responded with HTTP 503", RetryAfter);
        }

        Received.Add((id, message));
        return null;
    });

    public void Restart()
    {
        _isKilled = false;
        Load();
        Stored = new StoredValue<MonitorRecord>(this);
        Process = new MonitorProcess(Stored, Services);
    }

    private int FindLatest(string instance) => Versions.FindLastIndex(stored => stored.Input.Instance == instance);

    private async Task StepAsync(Func<Task<TimeSpan?>> step)
    {
        try
        {
            await step();
        }
        catch (GridException)
        {
            // The grain repeats a step that has failed.
        }

        if (_isKilled)
        {
            Restart();
        }
    }

    private void Load()
    {
        State = new StoredValueState<MonitorRecord> { Value = _durable };
        Etag = $"{_durableVersion}";
    }

    private void Save(MonitorRecord? value)
    {
        if (Etag != $"{_durableVersion}")
        {
            throw new InvalidOperationException("The ETag is out of date.");
        }

        _durable = value;
        _durableVersion++;
    }

    private async Task CallStorageAsync(Action effect)
    {
        await CallAsync(() =>
        {
            (IsStorageDown ? throw new IOException() : effect)();
            return true;
        });
        Etag = $"{_durableVersion}";
    }

    private Task<T> CallGridAsync<T>(Func<T> effect) =>
        CallAsync(() => GridError is { } code ? throw new GridException(code, "the grid is unavailable") : effect());

    private async Task<T> CallAsync<T>(Func<T> effect)
    {
        Fault? fault = Calls++ == Injected.Call ? Injected.Kind : null;
        _isKilled |= fault == Fault.KilledBefore;
        if (_isKilled || fault == Fault.Rejected)
        {
            throw new GridException(GridErrorCode.StoreDown, "the call was rejected");
        }

        var result = await Task.FromResult(effect());
        _isKilled |= fault == Fault.KilledAfter;
        return fault is null ? result : throw new GridException(GridErrorCode.StoreDown, "the response was lost");
    }
}
