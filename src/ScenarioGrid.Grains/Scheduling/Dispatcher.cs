using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>The service that keeps a <see cref="CoordinatorLink"/> to each campaign that this silo can compute.
/// </summary>
internal sealed class Dispatcher(CampaignRepository campaigns, PlanCache plans, WorkerServices services)
{
    /// <summary>The time that workers have to finish their tasks after shutdown is requested.</summary>
    public static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The time after that for handing unfinished tasks back.</summary>
    public static readonly TimeSpan HandoverTimeout = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(500);

    private readonly WakeSignal _changed = new(services.Time);
    private readonly Dictionary<string, (CoordinatorLink Link, Task Run)> _links = [];

    /// <summary>The active campaigns of all engines, as last read.</summary>
    public IReadOnlyList<CampaignRecord> ActiveCampaigns { get; private set; } = [];

    /// <summary>The tasks of each active campaign of this silo's engine, as last read.</summary>
    public IReadOnlyList<TaskProgress> Backlog { get; private set; } = [];

    /// <summary>Reads the active campaigns at once, because one has started or ended.</summary>
    public void NotifyChanged() => _changed.Set();

    /// <summary>Works until shutdown is requested, and then finishes or hands back the running tasks.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await RefreshAsync();
            }
            catch (StoreException e)
            {
                // The store monitor logs the outage, and the known campaigns continue.
                services.Log.LogDebug("the active campaigns were not read: {Problem}", e.Message);
            }
            catch (Exception e)
            {
                services.Log.LogError(e, "the active campaigns were not read");
            }

            await _changed.WaitAsync(RefreshInterval, stop);
        }

        services.Silo.Drain();
        var links = _links.Values.Select(entry => entry.Link).ToList();
        var drained = Task.WhenAll(_links.Values.Select(entry => entry.Run));
        await Task.WhenAny(drained, Task.Delay(DrainTimeout, services.Time, CancellationToken.None));
        links.ForEach(link => link.HandBack());
        await Task.WhenAny(drained, Task.Delay(HandoverTimeout, services.Time, CancellationToken.None));
        links.ForEach(link => link.Dispose());
    }

    private async Task RefreshAsync()
    {
        var silo = services.Silo;
        ActiveCampaigns = await campaigns.ListAsync(isActive: true);
        var active = ActiveCampaigns.Where(record => record.Engine == silo.Engine).ToList();
        plans.Retain(active);
        var wanted = silo.Fence.IsFenced ? [] : active.ToDictionary(record => record.GetCoordinatorKey());
        foreach (var (key, (link, run)) in _links.ToList())
        {
            if (run.IsCompleted || !wanted.ContainsKey(key))
            {
                _links.Remove(key);
                link.Dispose();
            }
        }

        foreach (var (key, record) in wanted)
        {
            if (silo is { Workers: > 0, IsDraining: false } && !_links.ContainsKey(key))
            {
                var link = new CoordinatorLink(record, services);
                _links[key] = (link, link.RunAsync());
            }
        }

        Backlog = await campaigns.GetProgressAsync(active);
    }
}
