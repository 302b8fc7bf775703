using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Instances;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The inputs of monitors, read from the registry on behalf of their owners.</summary>
internal sealed class RegistryInputs(
    RegistryService registry, MonitorCampaigns campaigns, IGrainFactory grains, TimeProvider time) : IMonitorInputs
{
    /// <summary>A refresh is overdue after this many intervals and <see cref="ImportAllowance"/> without a success.
    /// </summary>
    private const int MaxMissedIntervals = 3;

    /// <summary>The version of an input that has not been read yet.</summary>
    private const int Unread = 0;

    private static readonly TimeSpan ImportAllowance = TimeSpan.FromMinutes(15);

    /// <summary>Returns the reason why the refreshes of an instance make its data stale, or null.</summary>
    /// <param name="input">The newest snapshot. Its time counts until a refresh has succeeded.</param>
    /// <param name="refresh">The state of the refreshes, or null if there is no schedule.</param>
    /// <param name="now">The present time.</param>
    public static string? DescribeRefreshProblem(MonitorInput input, RefreshStatus? refresh, DateTimeOffset now)
    {
        if (refresh is null)
        {
            return null;
        }

        if (refresh.Error is { } cause)
        {
            return MonitorRules.Shorten($"the latest refresh of {input.Instance} failed: {cause}");
        }

        var maxWait = TimeSpan.FromSeconds(MaxMissedIntervals * refresh.Schedule.IntervalSeconds) + ImportAllowance;
        return now - (refresh.LastSuccess ?? input.DataTime) > maxWait
            ? $"the refresh of {input.Instance} is overdue, as none has succeeded for {MonitorRules.Format(maxWait)}"
            : null;
    }

    /// <summary>Describes a snapshot as the input of a monitor.</summary>
    public static MonitorInput ToInput(string instance, SnapshotSummary snapshot, bool isFixed) =>
        new(instance, snapshot.Version, snapshot.ConfirmedBlock?.Number, snapshot.ConfirmedTime, isFixed);

    public async Task<Observation> ObserveAsync(MonitorRecord monitor)
    {
        var known = monitor.Observed.Inputs;
        var observed = await ObserveAsync(monitor, known);
        var changed = observed.Inputs.Where((input, index) => input.Version != known[index].Version).ToList();
        var statuses = await Task.WhenAll(changed.Select(input => FindAsync(monitor, input.Instance)));
        try
        {
            return statuses.Any(status => status?.Venues is not null)
                ? await FollowVenuesAsync(monitor, observed.Inputs)
                : observed;
        }
        catch (GridException e) when (e.Code == GridErrorCode.Invalid)
        {
            // The router's version stays unread, so the next observation looks for its venues again.
            return new Observation(known, Missing: MonitorRules.Shorten(e.Message));
        }
    }

    public async Task<StoredInput[]> ListVersionsAsync(MonitorRecord monitor, string instance, long firstVersion)
    {
        List<SnapshotSummary> newestFirst = [];
        try
        {
            SnapshotSummary[] page;
            do
            {
                var before = newestFirst.LastOrDefault()?.Version;
                page = await registry.ListSnapshotsAsync(instance, before, monitor.GetCaller());
                newestFirst.AddRange(page.Where(snapshot => snapshot.Version >= firstVersion));
            }
            while (page is [.., var oldest] && oldest.Version > firstVersion);
        }
        catch (GridException e) when (e.Code == GridErrorCode.UnknownInstance)
        {
            // A venue can be removed once its router has dropped it.
            return [];
        }

        newestFirst.Reverse();
        return [.. newestFirst.Select(item => new StoredInput(ToInput(instance, item, isFixed: false), item.StoredAt))];
    }

    public async Task<MonitorInput[]> AddVenuesAsync(MonitorRecord monitor, MonitorInput[] inputs, DateTimeOffset time)
    {
        async Task<MonitorInput> ResolveAsync(MonitorInput input)
        {
            var versions = input.Version == Unread ? await ListVersionsAsync(monitor, input.Instance, 1) : [];
            var version = Array.FindLast(versions, stored => stored.StoredAt <= time) ?? versions.FirstOrDefault();
            return version?.Input ?? input;
        }

        try
        {
            return await Task.WhenAll((await ListInputsAsync(monitor, inputs)).Select(ResolveAsync));
        }
        catch (GridException e) when (e.Code == GridErrorCode.Invalid)
        {
            // The evaluation fails for the same reason, and records it.
            return inputs;
        }
    }

    public async Task<string[]> CompareAsync(MonitorRecord monitor, MonitorInput from, MonitorInput to)
    {
        var diff = await registry.DiffSnapshotsAsync(
            to.Instance, (int)from.Version, (int)to.Version, monitor.GetCaller());

        // An entry lists its warnings separately.
        return Array.FindAll(
            diff.Sentences, text => !text.StartsWith(SnapshotComparison.NewWarning, StringComparison.Ordinal));
    }

    public async Task<InputReading> ReadAsync(MonitorRecord monitor, MonitorInput input)
    {
        var owner = monitor.GetCaller();
        var content = (await registry.GetSnapshotAsync(input.Instance, new((int)input.Version), owner)).Content;
        var answers = await registry.GetAnswersAsync(input.Instance, (int)input.Version, owner);
        var isReconciled = content.Block is not null
            && (await registry.GetInstanceAsync(input.Instance, owner)).Refresh is not null;
        return new InputReading(input, answers.Figures, content.Warnings ?? [], isReconciled);
    }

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

    /// <summary>Returns an input for each reference, given the routers among some inputs. New ones are unread.
    /// </summary>
    private async Task<MonitorInput[]> ListInputsAsync(MonitorRecord monitor, MonitorInput[] inputs)
    {
        var fixedInputs = new Queue<MonitorInput>(inputs.Where(input => input.IsFixed));
        MonitorInput Match(InstanceReference reference) => reference.IsFixed
            ? fixedInputs.Dequeue()
            : new MonitorInput(reference.Name.Split(':')[^1], Unread, null, DateTimeOffset.UnixEpoch, IsFixed: false);
        var references = await campaigns.ListReferencesAsync(monitor, inputs);
        return references.Select(Match).ToArray().Replace(inputs);
    }

    /// <summary>Observes the venues that a router's new version names, and moves the subscriptions to them.</summary>
    private async Task<Observation> FollowVenuesAsync(MonitorRecord monitor, MonitorInput[] inputs)
    {
        var latest = await ObserveAsync(monitor, await ListInputsAsync(monitor, inputs));

        // The list belongs to the versions that were read first, even if a router has changed again since.
        var observed = latest with { Inputs = latest.Inputs.Replace(inputs) };
        var dropped = inputs.ExceptBy(observed.Inputs.Select(input => input.Instance), input => input.Instance);
        await SubscribeAsync(monitor with { Observed = observed });
        await UnsubscribeAsync(monitor with { Observed = new Observation([.. dropped]) });
        return observed;
    }

    private async Task<InstanceStatus?> FindAsync(MonitorRecord monitor, string instance)
    {
        try
        {
            return await registry.GetInstanceAsync(instance, monitor.GetCaller());
        }
        catch (GridException e) when (e.Code == GridErrorCode.UnknownInstance)
        {
            return null;
        }
    }

    private async Task<Observation> ObserveAsync(MonitorRecord monitor, MonitorInput[] inputs)
    {
        var readings = await Task.WhenAll(inputs.Select(input => ObserveAsync(monitor, input)));
        return new Observation(
            [.. readings.SelectMany(reading => reading.Inputs)],
            readings.Select(reading => reading.RefreshError).FirstOrDefault(error => error is not null),
            readings.Select(reading => reading.Missing).FirstOrDefault(missing => missing is not null));
    }

    private async Task<Observation> ObserveAsync(MonitorRecord monitor, MonitorInput known)
    {
        var status = await FindAsync(monitor, known.Instance);
        if (status?.Latest is not { } latest)
        {
            return new Observation([known], Missing: $"the registry has no snapshot of {known.Instance} any more");
        }

        if (known.IsFixed)
        {
            return new Observation([known]);
        }

        var input = ToInput(known.Instance, latest, isFixed: false);
        return new Observation([input], DescribeRefreshProblem(input, status.Refresh, time.GetUtcNow()));
    }
}
