using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Gateway;

/// <inheritdoc cref="IFrontGrain"/>
/// <remarks>Each client is served by the silo that it is connected to, so no other silo can block it.</remarks>
[StatelessWorker]
[Reentrant]
[GrainType("front")]
public sealed class FrontGrain(CampaignFront service) : Grain, IFrontGrain
{
    public Task<SubmitAnswer> Submit(CampaignSubmission submission, Caller caller) =>
        service.Submit(submission, caller);

    public Task<int> WriteTable(TableChunk chunk, Caller caller) => service.WriteTable(chunk, caller);

    public Task<TableChunk> ReadTable(string hash, int offset, string? campaign, Caller caller) =>
        service.ReadTable(hash, offset, campaign, caller);

    public Task<CampaignStatus[]> List(Caller caller) => service.List(caller);

    public Task<CampaignStatus> Status(string campaign, Caller caller) => service.Status(campaign, caller);

    public Task<CampaignSubmission> Submission(string campaign, Caller caller) => service.Submission(campaign, caller);

    public Task<ShardPage> Results(string campaign, int shard, long from, Caller caller) =>
        service.Results(campaign, shard, from, caller);

    public Task<LogPage> Log(string campaign, long from, Caller caller) => service.Log(campaign, from, caller);

    public Task<CampaignStatus> Cancel(string campaign, string reason, Caller caller) =>
        service.Cancel(campaign, reason, caller);

    public Task<CampaignStatus> Retry(string campaign, Caller caller) => service.Retry(campaign, caller);

    public Task Remove(string campaign, Caller caller) => service.Remove(campaign, caller);

    public Task<ClusterStatus> Cluster(Caller caller) => service.Cluster(caller);

    public Task Drain(string silo, Caller caller) => service.Drain(silo, caller);

    public Task<CheckJob> SubmitCheck(CheckQuestion request, Caller caller) => service.SubmitCheck(request, caller);

    public Task<CheckJob> PollCheck(string check, Caller caller) => service.PollCheck(check, caller);

    public Task<CheckJob[]> ListChecks(Caller caller) => service.ListChecks(caller);

    public Task<CheckJob> CancelCheck(string check, string reason, Caller caller) =>
        service.CancelCheck(check, reason, caller);
}
