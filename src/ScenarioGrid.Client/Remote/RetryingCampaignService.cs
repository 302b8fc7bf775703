using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Client.Remote;

/// <summary>A decorator that retries calls with exponential backoff while a cluster is unreachable.</summary>
/// <remarks>
/// Every call is safe to repeat, so the loss of a silo or a restart of the job store only causes a delay.
/// </remarks>
/// <param name="inner">The service to call.</param>
/// <param name="address">The cluster's address, for messages.</param>
/// <param name="retryTimeout">The time for which a call is retried while the cluster does not respond.</param>
/// <param name="time">The clock.</param>
/// <param name="report">Receives a message when a call has been retried for a few seconds.</param>
/// <param name="cancellationToken">Cancels all calls.</param>
public sealed class RetryingCampaignService(
    ICampaignService inner, string address, TimeSpan retryTimeout, TimeProvider time, Action<string> report,
    CancellationToken cancellationToken) : ICampaignService
{
    private readonly RetryPolicy _retries = new(address, retryTimeout, time, report, cancellationToken);

    /// <inheritdoc cref="RetryPolicy.MaxRateLimitWait"/>
    public TimeSpan MaxRateLimitWait
    {
        get => _retries.MaxRateLimitWait;
        init => _retries.MaxRateLimitWait = value;
    }

    public Task<SubmitResponse> SubmitAsync(
        CampaignSubmission submission, Caller caller, CancellationToken stop = default) =>
        _retries.CallAsync(token => inner.SubmitAsync(submission, caller, token), stop);

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) =>
        _retries.CallAsync(() => inner.WriteTableAsync(chunk, caller));

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        _retries.CallAsync(() => inner.ReadTableAsync(hash, offset, campaign, caller));

    public Task<CampaignStatus[]> ListAsync(Caller caller) => _retries.CallAsync(() => inner.ListAsync(caller));

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        _retries.CallAsync(() => inner.GetStatusAsync(campaign, caller));

    public Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        _retries.CallAsync(() => inner.GetSubmissionAsync(campaign, caller));

    public Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller) =>
        _retries.CallAsync(() => inner.GetResultsAsync(campaign, shard, from, caller));

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) =>
        _retries.CallAsync(() => inner.GetDecisionAsync(campaign, caller));

    public Task<byte[]> GetRecordAsync(string campaign, Caller caller) =>
        _retries.CallAsync(() => inner.GetRecordAsync(campaign, caller));

    public Task<byte[]> GetMapAsync(string campaign, Caller caller) =>
        _retries.CallAsync(() => inner.GetMapAsync(campaign, caller));

    public Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        _retries.CallAsync(() => inner.GetLogAsync(campaign, from, caller));

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        _retries.CallAsync(() => inner.CancelAsync(campaign, reason, caller));

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) => _retries.CallOnceAsync(
        () => inner.RetryAsync(campaign, caller), GridErrorCode.NotEnded, () => inner.GetStatusAsync(campaign, caller));

    public Task RemoveAsync(string campaign, Caller caller) =>
        _retries.RemoveAsync(() => inner.RemoveAsync(campaign, caller), GridErrorCode.UnknownCampaign);

    public Task<ClusterStatus> GetClusterStatusAsync(Caller caller) =>
        _retries.CallAsync(() => inner.GetClusterStatusAsync(caller));

    public Task DrainAsync(string silo, Caller caller) => _retries.CallAsync(() => inner.DrainAsync(silo, caller));
}
