using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>The service that submits a campaign again if an upgrade has removed all silos of its engine.</summary>
/// <remarks>
/// The successor starts from nothing, so the results of two engines are never mixed. Every silo runs this service. An
/// identical submission returns the same campaign, so a step can be repeated, or taken by several silos at once.
/// </remarks>
internal sealed class StrandedCampaigns(
    ICampaignService service, CampaignRepository campaigns, ClusterView cluster, LocalSilo host, TimeProvider time,
    ILogger<StrandedCampaigns> log) : BackgroundService
{
    /// <summary>The time for which a silo of a campaign's engine may still return, as it does in a rollback.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(20);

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
        foreach (var campaign in active.Reverse())
        {
            if (_missingSince.TryGetValue(campaign.Engine, out var since) && time.GetElapsedTime(since) >= GracePeriod)
            {
                await ReplaceAsync(campaign);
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
            catch (Exception e) when (e is StoreException or GridException { Code: GridErrorCode.StoreDown })
            {
                // The store monitor logs the outage.
            }
            catch (Exception e)
            {
                log.LogError(e, "the campaigns of replaced engines were not checked");
            }
        }
    }

    private async Task ReplaceAsync(CampaignRecord stranded)
    {
        if (await campaigns.FindWithSubmissionAsync(stranded.Id, host.Engine) is not var (current, submission)
            || !current.IsActive || !current.IsSameIncarnation(stranded))
        {
            return;
        }

        string outcome;
        try
        {
            var owner = new Caller(stranded.Owner, Role.Submitter);
            var successor = await service.SubmitAsync(submission with { Id = null }, owner);
            outcome = $"it was submitted again for engine {host.Engine} as {successor.Campaign}";
        }
        catch (GridException e) when (e.Code == GridErrorCode.Busy)
        {
            log.LogDebug("campaign {Campaign} waits to be submitted again: {Problem}", stranded.Id, e.Message);
            return;
        }
        catch (GridException e) when (e.Code is not (GridErrorCode.StoreDown or GridErrorCode.StoreLost))
        {
            outcome = $"engine {host.Engine} rejects it: {e.Message}";
        }

        var reason = $"no silo runs engine {stranded.Engine} any more, and {outcome}";
        await campaigns.CancelAsync(stranded.Id, reason);
        log.LogWarning("campaign {Campaign} is cancelled: {Reason}", stranded.Id, reason);
    }
}
