using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The gauges of the monitors whose grains are active on this silo.</summary>
internal sealed class MonitorGauges : IDisposable
{
    /// <summary>The time for which a removal is reported, so that every scrape interval sees it.</summary>
    private static readonly TimeSpan RemovalLifetime = TimeSpan.FromMinutes(15);

    private readonly ConcurrentDictionary<MonitorKey, Report> _reports = new();
    private readonly ConcurrentDictionary<MonitorKey, DateTimeOffset> _removals = new();
    private readonly TimeProvider _time;

    public MonitorGauges(MonitorServices services)
    {
        _time = services.Time;
        Meter.CreateObservableGauge("scenariogrid.active_monitors", () => _reports.Count, null,
            "Monitors whose grains are active on this silo.");
        Meter.CreateObservableGauge("scenariogrid.monitor_state", () => Measure(GetState), null,
            "0 pending, 1 pass, 2 fail, 3 open, 4 stale, 5 error, 6 paused.");
        Meter.CreateObservableGauge("scenariogrid.monitor_measure", () => MeasureLimits(limit => limit.Value), null,
            "Latest estimate of the measure of a limit, in base units.");
        Meter.CreateObservableGauge("scenariogrid.monitor_limit", () => MeasureLimits(limit => limit.Limit), null,
            "Value of a limit, in base units.");
        Meter.CreateObservableGauge("scenariogrid.monitor_data_age_seconds", () => Measure(GetDataAge), null,
            "Age of the oldest data behind the state of a monitor.");
        Meter.CreateObservableGauge("scenariogrid.monitor_undelivered_alerts",
            () => Measure(report => report.Monitor.CountPending()), null, "Alerts that no webhook has accepted yet.");
        Meter.CreateObservableGauge("scenariogrid.monitor_last_tick_seconds",
            () => Measure(report => report.LastTick.ToUnixTimeSeconds()), null,
            "Unix time at which a monitor last finished a step.");
        Meter.CreateObservableGauge("scenariogrid.monitor_removed_seconds", MeasureRemovals, null,
            "Unix time at which a monitor was removed. It is reported for 15 minutes.");
    }

    public Meter Meter { get; } = new(GridMeter.Name);

    /// <summary>Publishes the latest record of a monitor.</summary>
    /// <param name="monitor">The record.</param>
    /// <param name="isInDoubt">True if the monitor's latest step failed, so that it must not count as passing.</param>
    /// <param name="lastTick">The time at which the monitor last finished a step.</param>
    public void Publish(MonitorRecord monitor, bool isInDoubt, DateTimeOffset lastTick) =>
        _reports[MonitorKey.From(monitor)] = new Report(monitor, isInDoubt, lastTick);

    /// <summary>Stops reporting a monitor, because its grain leaves this silo.</summary>
    public void Withdraw(MonitorKey key) => _reports.TryRemove(key, out _);

    /// <summary>Reports that a monitor was removed, which distinguishes it from one that stopped reporting.</summary>
    public void ReportRemoval(MonitorKey key)
    {
        Withdraw(key);
        ForgetOldRemovals();
        _removals[key] = _time.GetUtcNow();
    }

    public void Dispose() => Meter.Dispose();

    private static KeyValuePair<string, object?>[] GetLabels(MonitorKey key) =>
        [new("owner", key.Owner), new("monitor", key.Name)];

    private double GetState(Report report)
    {
        var state = report.Monitor.Assess(_time.GetUtcNow()).State;
        return (int)(state switch
        {
            MonitorState.Pass when report.IsInDoubt => MonitorState.Error,
            MonitorState.Pass when report.Monitor.HasUnevaluatedData() => MonitorState.Pending,
            _ => state,
        });
    }

    private double GetDataAge(Report report)
    {
        var oldest = MonitorRules.FindOldest(report.Monitor.Result?.Inputs ?? report.Monitor.Observed.Inputs);
        return (_time.GetUtcNow() - oldest.DataTime).TotalSeconds;
    }

    private IEnumerable<Measurement<double>> Measure(Func<Report, double> read) =>
        _reports.Select(pair => new Measurement<double>(read(pair.Value), GetLabels(pair.Key)));

    private IEnumerable<Measurement<double>> MeasureLimits(Func<LimitReading, double?> read)
    {
        foreach (var (key, report) in _reports.Where(pair => pair.Value.Monitor.Result is not null))
        {
            foreach (var limit in report.Monitor.LastEvaluation!.Limits)
            {
                if (read(limit) is { } value)
                {
                    KeyValuePair<string, object?>[] labels = [.. GetLabels(key), new("limit", limit.Text)];
                    yield return new Measurement<double>(value, labels);
                }
            }
        }
    }

    private IEnumerable<Measurement<double>> MeasureRemovals()
    {
        ForgetOldRemovals();
        return _removals.Select(pair => new Measurement<double>(pair.Value.ToUnixTimeSeconds(), GetLabels(pair.Key)));
    }

    private void ForgetOldRemovals()
    {
        foreach (var removal in _removals.Where(pair => _time.GetUtcNow() - pair.Value > RemovalLifetime))
        {
            _removals.TryRemove(removal);
        }
    }

    private sealed record Report(MonitorRecord Monitor, bool IsInDoubt, DateTimeOffset LastTick);
}
