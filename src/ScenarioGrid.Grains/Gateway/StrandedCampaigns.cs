using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>The service that submits a campaign again if an upgrade has removed all silos of its engine.</summary>
/// <remarks>
/// The successor starts afresh, so the results of two engines are never mixed. Every silo runs this service. An
/// identical submission returns the same campaign, so a step can be repeated, or taken by several silos at once.
/// </remarks>
internal sealed class StrandedCampaigns(
    ICampaignService service, CampaignRepository campaigns, ClusterView cluster, LocalSilo host, TimeProvider time,
    ILogger<StrandedCampaigns> log, RequestQueue? queue = null) : BackgroundService
{
    /// <summary>The time for which a silo of a campaign's engine may still return, as it does in a rollback.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromMinutes(10);

    /// <summary>The time after which a campaign whose successor finds no room is cancelled without one.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromDays(1);

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(20);

    /// <summary>The campaigns whose delay this silo has already logged.</summary>
    private readonly HashSet<string> _waiting = [];

    /// <summary>The timestamp since which this silo has found no silo of an engine that campaigns need.</summary>
    private Dictionary<string, long> _missingSince = [];

    /// <summary>Replaces the campaigns whose engine has been missing for <see cref="GracePeriod"/>.</summary>
    public async Task CheckAsync()
    {
        var active = await campaigns.ListAsync(isActive: true);
        var missing = active.Select(campaign => campaign.Engine).Except([host.Engine]).ToHashSet();
        if (missing.Count > 0)
        {
            var silos = await cluster.GetAsync(ClusterView.RefreshAge);
            missing.ExceptWith(silos.Select(report => report.Summary.Engine));
        }

        var now = time.GetTimestamp();
        _missingSince = missing.ToDictionary(engine => engine, engine => _missingSince.GetValueOrDefault(engine, now));
        _waiting.IntersectWith(active.Select(campaign => campaign.Id));
        foreach (var campaign in active.Reverse().Where(campaign => missing.Contains(campaign.Engine)))
        {
            var waited = time.GetElapsedTime(_missingSince[campaign.Engine]);
            try
            {
                await (waited >= GracePeriod ? ReplaceAsync(campaign, mayWait: waited < MaxWait) : Task.CompletedTask);
            }
            catch (Exception e) when (e is not StoreException)
            {
                log.LogError(e, "campaign {Campaign} of a replaced engine was not submitted again", campaign.Id);
            }
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await (host.IsDraining || host.Fence.IsFenced ? Task.CompletedTask : CheckAsync());
            }
            catch (StoreException)
            {
                // The store monitor logs the outage.
            }
            catch (Exception e)
            {
                log.LogError(e, "the campaigns of replaced engines were not checked");
            }
        }
    }

    /// <summary>Returns true if this or another silo may accept the same submission later.</summary>
    private static bool IsTemporary(GridException error) => error.Shortage == Shortage.WorkerMemory
        || error.Code is GridErrorCode.Busy or GridErrorCode.Timeout or GridErrorCode.StoreDown
            or GridErrorCode.StoreLost;

    private async Task ReplaceAsync(CampaignRecord stranded, bool mayWait)
    {
        if (await campaigns.FindWithSubmissionAsync(stranded.Id, host.Engine) is not var (current, submission)
            || !current.IsActive || !current.IsSameIncarnation(stranded))
        {
            return;
        }

        // A monitor repeats its own runs.
        var outcome = "its monitor no longer needs it";
        try
        {
            if (!stranded.IsOfMonitor)
            {
                // The campaign was accepted before, so it is loaded without a timeout.
                var owner = new Caller(stranded.Owner, Role.Submitter);
                Task<SubmitResponse> SubmitAsync() => service.SubmitAsync(submission with { Id = null }, owner);
                var successor = await (queue?.RunAsync(owner.Name, SubmitAsync) ?? SubmitAsync());
                outcome = $"it was submitted again for engine {host.Engine} as {successor.Campaign}";
            }
        }
        catch (GridException e) when (mayWait && IsTemporary(e))
        {
            await LogWaitAsync(stranded.Id, $"it cannot be submitted again yet: {e.Message}");
            return;
        }
        catch (GridException e)
        {
            outcome = $"engine {host.Engine} rejects it: {e.Message}";
        }

        var reason = $"no silo runs engine {stranded.Engine} any more, and {outcome}";
        await campaigns.CancelAsync(stranded.Id, reason);
        log.LogWarning("campaign {Campaign} is cancelled: {Reason}", stranded.Id, reason);
    }

    private async Task LogWaitAsync(string id, string line)
    {
        if (_waiting.Add(id))
        {
            log.LogWarning("campaign {Campaign}: {Problem}", id, line);
            await campaigns.UpdateAsync(id, (record, now) =>
                (record, record.IsActive ? [CampaignRepository.CreateLogEffect(id, now, line)] : []));
        }
    }
}
