using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>The model-check operations of <see cref="CampaignService"/>, which has already verified the caller's
/// role.</summary>
/// <param name="store">The store.</param>
/// <param name="campaigns">The stored campaigns, whose quota the checks share.</param>
/// <param name="grains">The grain factory.</param>
/// <param name="log">The silo's log.</param>
/// <param name="engine">The cluster version of this silo.</param>
internal sealed class CheckService(
    IJobStore store, CampaignRepository campaigns, IGrainFactory grains, ILogger log, string engine)
{
    private readonly CheckRepository _checks = new(store, campaigns);

    /// <inheritdoc cref="ICampaignService.SubmitCheckAsync"/>
    public async Task<CheckJob> SubmitAsync(CheckRequest request, Caller caller)
    {
        var record = await _checks.AcceptAsync(request, caller.Name, engine);
        log.LogInformation("model check {Check} of {Owner}: accepted", record.Job.Id, caller.Name);
        return await WithProgressAsync(record);
    }

    /// <inheritdoc cref="ICampaignService.PollCheckAsync"/>
    public async Task<CheckJob> PollAsync(string id, Caller caller)
    {
        var record = await FindAsync(id, caller);
        if (record.IsRunning)
        {
            await _checks.TouchAsync(id);
            return await WithProgressAsync(record);
        }

        return record.Job.State == CheckState.Completed
            ? record.Job with { Status = await _checks.ReadResultAsync(id) ?? throw Unknown(id) }
            : record.Job;
    }

    /// <inheritdoc cref="ICampaignService.ListChecksAsync"/>
    public async Task<CheckJob[]> ListAsync(Caller caller) =>
        [.. (await CheckRepository.ListAsync(store)).Select(record => record.Job).Where(job => MaySee(job, caller))];

    /// <inheritdoc cref="ICampaignService.CancelCheckAsync"/>
    public async Task<CheckJob> CancelAsync(string id, string reason, Caller caller)
    {
        var record = await FindAsync(id, caller);
        await _checks.EndAsync(record, record.Job with { State = CheckState.Cancelled, Reason = reason });
        log.LogInformation("model check {Check} cancelled by {Caller}: {Reason}", id, caller.Name, reason);
        return (await FindAsync(id, caller)).Job;
    }

    private static bool MaySee(CheckJob job, Caller caller) => caller.Role == Role.Operator || job.Owner == caller.Name;

    private static GridException Unknown(string id) =>
        new(GridErrorCode.UnknownCheck, $"there is no model check '{id}'");

    private async Task<CheckRecord> FindAsync(string id, Caller caller)
    {
        var record = await _checks.FindAsync(id);
        return record is not null && MaySee(record.Job, caller) ? record : throw Unknown(id);
    }

    /// <summary>Gets the progress of a running check from its grain, which starts the check if necessary.</summary>
    private async Task<CheckJob> WithProgressAsync(CheckRecord record)
    {
        try
        {
            var grain = grains.GetGrain<ICheckGrain>(record.Attempt.ToString("N"));
            return record.Job with { Status = await grain.Poll(record.Job.Id) };
        }
        catch (Exception e) when (e is OrleansException or TimeoutException)
        {
            throw new GridException(
                GridErrorCode.StoreDown, "the silo that coordinates the check does not respond");
        }
    }
}
