using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Gateway;

/// <inheritdoc cref="ICampaignServiceGrain"/>
/// <remarks>
/// Each client is served by the silo that it is connected to, so no other silo can block it. Like the other service
/// grains, it has one activation per silo, because Orleans may deliver the cancellation of a call to any of several.
/// </remarks>
[StatelessWorker(1)]
[Reentrant]
[GrainType("campaign-service")]
internal sealed class CampaignServiceGrain(CampaignService service) : Grain, ICampaignServiceGrain
{
    public Task<SubmitResponse> SubmitAsync(
        CampaignSubmission submission, Caller caller, CancellationToken stop = default) =>
        service.SubmitAsync(submission, caller, stop);

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) => service.WriteTableAsync(chunk, caller);

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        service.ReadTableAsync(hash, offset, campaign, caller);

    public Task<CampaignStatus[]> ListAsync(Caller caller) => service.ListAsync(caller);

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        service.GetStatusAsync(campaign, caller);

    public Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        service.GetSubmissionAsync(campaign, caller);

    public Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller) =>
        service.GetResultsAsync(campaign, shard, from, caller);

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) =>
        service.GetDecisionAsync(campaign, caller);

    public async Task<byte[]> GetDecisionPartAsync(string campaign, int offset, Caller caller) =>
        [.. (await service.GetDecisionAsync(campaign, caller)).Skip(offset).Take(MessageSize.BatchBytes)];

    public Task<byte[]> GetRecordAsync(string campaign, Caller caller) => service.GetRecordAsync(campaign, caller);

    public async Task<byte[]> GetRecordPartAsync(string campaign, int offset, Caller caller) =>
        [.. (await service.GetRecordAsync(campaign, caller)).Skip(offset).Take(MessageSize.BatchBytes)];

    public Task<byte[]> GetMapAsync(string campaign, Caller caller) =>
        service.GetMapAsync(campaign, caller);

    public Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        service.GetLogAsync(campaign, from, caller);

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        service.CancelAsync(campaign, reason, caller);

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) => service.RetryAsync(campaign, caller);

    public Task RemoveAsync(string campaign, Caller caller) => service.RemoveAsync(campaign, caller);

    public Task<ClusterStatus> GetClusterStatusAsync(Caller caller) => service.GetClusterStatusAsync(caller);

    public Task DrainAsync(string silo, Caller caller) => service.DrainAsync(silo, caller);
}
