using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Monitoring.Registry;

namespace ScenarioGrid.Monitoring.Monitors;

/// <summary>The inputs of monitors, read from the registry on behalf of their owners.</summary>
internal sealed class RegistryInputs(RegistryService registry, IGrainFactory grains) : IMonitorInputs
{
    /// <summary>Describes a snapshot as the input of a monitor.</summary>
    public static MonitorInput ToInput(string instance, SnapshotSummary snapshot, bool isFixed) =>
        new(instance, snapshot.Version, snapshot.ConfirmedBlock?.Number, snapshot.ConfirmedTime, isFixed);

    public async Task<Observation> ObserveAsync(MonitorRecord monitor)
    {
        var readings = await Task.WhenAll(monitor.Observed.Inputs.Select(input => ObserveAsync(monitor, input)));
        return new Observation(
            [.. readings.SelectMany(reading => reading.Inputs)],
            readings.Select(reading => reading.RefreshError).FirstOrDefault(error => error is not null),
            readings.Select(reading => reading.Missing).FirstOrDefault(missing => missing is not null));
    }

    public async Task<string[]> CompareAsync(MonitorRecord monitor, MonitorInput from, MonitorInput to) =>
        (await registry.DiffSnapshotsAsync(to.Instance, (int)from.Version, (int)to.Version, monitor.GetCaller()))
        .Sentences;

    public Task SubscribeAsync(MonitorRecord monitor)
    {
        var subscriber = grains.GetGrain<IMonitorGrain>(MonitorKey.From(monitor).ToString()).GetGrainId();
        return Task.WhenAll(ListInstances(monitor).Select(
            instance => registry.SubscribeAsync(monitor.Owner, instance, monitor.Definition.Name, subscriber)));
    }

    public Task UnsubscribeAsync(MonitorRecord monitor) => Task.WhenAll(ListInstances(monitor).Select(
        instance => registry.UnsubscribeAsync(monitor.Owner, instance, monitor.Definition.Name)));

    private static IEnumerable<string> ListInstances(MonitorRecord monitor) =>
        monitor.Observed.Inputs.Select(input => input.Instance).Distinct();

    private async Task<Observation> ObserveAsync(MonitorRecord monitor, MonitorInput known)
    {
        InstanceStatus? status = null;
        try
        {
            status = await registry.GetInstanceAsync(known.Instance, monitor.GetCaller());
        }
        catch (GridException e) when (e.Code == GridErrorCode.UnknownInstance)
        {
            // An instance that does not exist is reported like one without a snapshot.
        }

        if (status?.Latest is not { } latest)
        {
            return new Observation([known], Missing: $"the registry has no snapshot of {known.Instance} any more");
        }

        if (known.IsFixed)
        {
            return new Observation([known]);
        }

        var error = status.Refresh?.Error is { } cause
            ? MonitorRules.Shorten($"the latest refresh of {known.Instance} failed: {cause}")
            : null;
        return new Observation([ToInput(known.Instance, latest, isFixed: false)], error);
    }
}
