using System.Collections.Frozen;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The audits that a silo has begun while their sweeps still run. Any thread may use this class.</summary>
/// <remarks>
/// A sweep can last for hours, so these audits have memory of their own, for which no decision waits. A sweep that
/// finds no room there is evaluated after its last result.
/// </remarks>
/// <param name="begin">Creates the audit of a campaign.</param>
/// <param name="maxBytes">The memory for the results that the audits keep.</param>
internal sealed class EarlyAudits(Func<CampaignRecord, Task<SweepAudit>> begin, long maxBytes)
{
    private readonly Lock _lock = new();

    /// <summary>The latest step of each audit, by the key of its coordinator. It gives null if it was given up.
    /// </summary>
    private readonly Dictionary<string, Task<SweepAudit?>> _steps = [];

    private long _bytes;

    /// <summary>Starts to evaluate the first shards of a campaign, unless earlier ones are being evaluated.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="shards">The number of shards from the first whose cells all have a stored result.</param>
    /// <param name="runtime">Runs the evaluation.</param>
    /// <param name="stop">Is cancelled when the coordinator stops, which discards the audit.</param>
    public void Advance(CampaignRecord campaign, int shards, IClusterRuntime runtime, CancellationToken stop)
    {
        var key = campaign.GetCoordinatorKey();
        lock (_lock)
        {
            if (!_steps.TryGetValue(key, out var step))
            {
                _steps[key] = runtime.RunOutsideGrainAsync(() => EvaluateAsync(campaign, audit: null, shards, stop));
                stop.Register(() => DiscardAsync(campaign).Ignore());
            }
            else if (step is { IsCompletedSuccessfully: true, Result: { } audit } && audit.Shards < shards)
            {
                _steps[key] = runtime.RunOutsideGrainAsync(() => EvaluateAsync(campaign, audit, shards, stop));
            }
        }
    }

    /// <summary>Hands over the audit of a campaign, or returns null if there is none.</summary>
    public async Task<SweepAudit?> TakeAsync(CampaignRecord campaign)
    {
        Task<SweepAudit?>? step;
        lock (_lock)
        {
            _steps.Remove(campaign.GetCoordinatorKey(), out step);
        }

        var audit = step is null ? null : await step;
        Interlocked.Add(ref _bytes, -audit?.KeptBytes ?? 0);
        return audit;
    }

    private async Task DiscardAsync(CampaignRecord campaign) => (await TakeAsync(campaign))?.Dispose();

    private async Task<SweepAudit?> EvaluateAsync(
        CampaignRecord campaign, SweepAudit? audit, int shards, CancellationToken stop)
    {
        try
        {
            if (audit is null)
            {
                audit = await begin(campaign);
                if (Interlocked.Add(ref _bytes, audit.KeptBytes) > maxBytes)
                {
                    return GiveUp(audit);
                }
            }

            // The authors are checked at completion, when it is known which silos are faulty.
            await audit.AdvanceAsync(shards, FrozenSet<string>.Empty, stop);
            return audit;
        }
        catch (StoreException)
        {
            return audit;
        }
        catch (Exception)
        {
            // The audit at completion starts from the first shard, and reports the error if it recurs.
            return GiveUp(audit);
        }
    }

    private SweepAudit? GiveUp(SweepAudit? audit)
    {
        Interlocked.Add(ref _bytes, -audit?.KeptBytes ?? 0);
        audit?.Dispose();
        return null;
    }
}
