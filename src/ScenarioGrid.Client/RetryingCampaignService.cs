using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Client;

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
    private static readonly TimeSpan InitialDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(2);

    /// <summary>The time before retries are reported. Failing over to another silo takes less than this.</summary>
    private static readonly TimeSpan ReportAfter = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The longest time for which one call waits for a rate limit. The cluster limits submissions per minute, so the
    /// default allows five such periods.
    /// </summary>
    public TimeSpan MaxRateLimitWait { get; init; } = TimeSpan.FromMinutes(5);

    public Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, Caller caller) =>
        CallAsync(() => inner.SubmitAsync(submission, caller));

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) =>
        CallAsync(() => inner.WriteTableAsync(chunk, caller));

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        CallAsync(() => inner.ReadTableAsync(hash, offset, campaign, caller));

    public Task<CampaignStatus[]> ListAsync(Caller caller) => CallAsync(() => inner.ListAsync(caller));

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        CallAsync(() => inner.GetStatusAsync(campaign, caller));

    public Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        CallAsync(() => inner.GetSubmissionAsync(campaign, caller));

    public Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller) =>
        CallAsync(() => inner.GetResultsAsync(campaign, shard, from, caller));

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) =>
        CallAsync(() => inner.GetDecisionAsync(campaign, caller));

    public Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        CallAsync(() => inner.GetLogAsync(campaign, from, caller));

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        CallAsync(() => inner.CancelAsync(campaign, reason, caller));

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) => CallOnceAsync(
        () => inner.RetryAsync(campaign, caller), GridErrorCode.NotEnded, () => inner.GetStatusAsync(campaign, caller));

    public Task RemoveAsync(string campaign, Caller caller) => CallOnceAsync(
        async () =>
        {
            await inner.RemoveAsync(campaign, caller);
            return true;
        }, GridErrorCode.UnknownCampaign, () => Task.FromResult(true));

    public Task<ClusterStatus> GetClusterStatusAsync(Caller caller) =>
        CallAsync(() => inner.GetClusterStatusAsync(caller));

    public Task DrainAsync(string silo, Caller caller) => CallAsync(async () =>
    {
        await inner.DrainAsync(silo, caller);
        return true;
    });

    public Task<CheckJob> SubmitCheckAsync(CheckRequest request, Caller caller) =>
        CallAsync(() => inner.SubmitCheckAsync(request, caller));

    public Task<CheckJob> PollCheckAsync(string check, Caller caller) =>
        CallAsync(() => inner.PollCheckAsync(check, caller));

    public Task<CheckJob[]> ListChecksAsync(Caller caller) => CallAsync(() => inner.ListChecksAsync(caller));

    public Task<CheckJob> CancelCheckAsync(string check, string reason, Caller caller) =>
        CallAsync(() => inner.CancelCheckAsync(check, reason, caller));

    /// <summary>
    /// Makes a call that the cluster rejects if it is repeated. If a retry gets that rejection, an earlier attempt
    /// succeeded and only its response was lost.
    /// </summary>
    /// <param name="call">The call.</param>
    /// <param name="alreadyDoneCode">The error code with which the cluster rejects a repeated call.</param>
    /// <param name="getResult">Returns the result if an earlier attempt succeeded.</param>
    private Task<T> CallOnceAsync<T>(Func<Task<T>> call, GridErrorCode alreadyDoneCode, Func<Task<T>> getResult)
    {
        var attempts = 0;
        return CallAsync(async () =>
        {
            try
            {
                attempts++;
                return await call();
            }
            catch (GridException e) when (attempts > 1 && e.Code == alreadyDoneCode)
            {
                return await getResult();
            }
        });
    }

    private async Task<T> CallAsync<T>(Func<Task<T>> call)
    {
        var callStart = time.GetTimestamp();
        var lastResponse = callStart;
        var hasReportedOutage = false;
        var hasReportedRateLimit = false;
        for (var delay = InitialDelay; ; delay = TimeSpan.FromTicks(Math.Min(delay.Ticks * 2, MaxDelay.Ticks)))
        {
            try
            {
                cancellationToken.ThrowIfCancellationRequested();
                return await call().WaitAsync(cancellationToken);
            }
            catch (LostConnectionException e)
            {
                // A rate limit is a response, so waiting for it does not count towards the retry timeout.
                var wait = e.RetryAfter is { } requested && requested > delay ? requested : delay;
                var elapsed = time.GetElapsedTime(e.IsBusy ? callStart : lastResponse);
                if (elapsed + wait > (e.IsBusy ? MaxRateLimitWait : retryTimeout))
                {
                    throw CreateFinalError(e);
                }

                if (e.IsBusy && !hasReportedRateLimit && elapsed > ReportAfter)
                {
                    hasReportedRateLimit = true;
                    report($"waiting for the rate limit of {address}");
                }

                if (!e.IsBusy && !hasReportedOutage && elapsed > ReportAfter)
                {
                    hasReportedOutage = true;
                    report($"no response from {address} ({e.Message.TrimEnd('.')}); "
                        + $"retrying for {retryTimeout.TotalSeconds:0} s");
                }

                await Task.Delay(wait, time, cancellationToken);
                if (e.IsBusy)
                {
                    lastResponse = time.GetTimestamp();
                }
            }
        }
    }

    private ClusterConnectionException CreateFinalError(LostConnectionException e) => e.IsBusy
        ? new ClusterConnectionException(ConnectionFailure.Busy, $"BUSY: {e.Message}; try again later")
        : new ClusterConnectionException(ConnectionFailure.Unreachable,
            FormattableString.Invariant(
                $"no response from {address} for {retryTimeout.TotalSeconds:0} s: {e.Message}"));
}
