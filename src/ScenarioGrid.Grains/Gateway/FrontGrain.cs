using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Gateway;

/// <inheritdoc cref="IFrontGrain"/>
/// <remarks>A client is answered by the silo that it is connected to: no other silo can hold it up.</remarks>
[StatelessWorker]
[Reentrant]
public sealed class FrontGrain(CampaignFront front) : Grain, IFrontGrain
{
    public Task<SubmitAnswer> Submit(CampaignSubmission submission, Caller caller) => front.Submit(submission, caller);

    public Task<int> WriteTable(TableChunk chunk, Caller caller) => front.WriteTable(chunk, caller);

    public Task<TableChunk> ReadTable(string hash, int offset, string? campaign, Caller caller) =>
        front.ReadTable(hash, offset, campaign, caller);

    public Task<CampaignStatus[]> List(Caller caller) => front.List(caller);

    public Task<CampaignStatus> Status(string campaign, Caller caller) => front.Status(campaign, caller);

    public Task<CampaignSubmission> Submission(string campaign, Caller caller) => front.Submission(campaign, caller);

    public Task<ShardPage> Results(string campaign, int shard, long from, Caller caller) =>
        front.Results(campaign, shard, from, caller);

    public Task<LogPage> Log(string campaign, long from, Caller caller) => front.Log(campaign, from, caller);

    public Task<CampaignStatus> Cancel(string campaign, string reason, Caller caller) =>
        front.Cancel(campaign, reason, caller);

    public Task<CampaignStatus> Retry(string campaign, Caller caller) => front.Retry(campaign, caller);

    public Task Remove(string campaign, Caller caller) => front.Remove(campaign, caller);

    public Task<ClusterStatus> Cluster(Caller caller) => front.Cluster(caller);

    public Task Drain(string silo, Caller caller) => front.Drain(silo, caller);

    public Task<CheckJob> SubmitCheck(CheckQuestion question, Caller caller) => front.SubmitCheck(question, caller);

    public Task<CheckJob> PollCheck(string check, Caller caller) => front.PollCheck(check, caller);

    public Task<CheckJob[]> ListChecks(Caller caller) => front.ListChecks(caller);

    public Task<CheckJob> CancelCheck(string check, string reason, Caller caller) =>
        front.CancelCheck(check, reason, caller);
}
