using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Client;

/// <summary>
/// Asks again while a cluster is not to be reached: every call may be repeated, so the death of a silo or a restart of
/// the store is only a pause. When the answer to a call was lost, being told that there is nothing left to do is the
/// answer.
/// </summary>
/// <param name="front">The way to the cluster.</param>
/// <param name="address">Its address for messages.</param>
/// <param name="patience">How long to ask again.</param>
/// <param name="time">The clock.</param>
/// <param name="say">Receives one line when asking again begins.</param>
/// <param name="stop">Stops.</param>
public sealed class RetryingCampaignService(
    ICampaignService front, string address, TimeSpan patience, TimeProvider time, Action<string> say,
    CancellationToken stop) : ICampaignService
{
    private static readonly TimeSpan PauseLeast = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PauseMost = TimeSpan.FromSeconds(2);

    /// <summary>Asking again is said only when it lasts: a silo's death is over in a moment.</summary>
    private static readonly TimeSpan QuietFor = TimeSpan.FromSeconds(3);

    /// <summary>Longest wait of one call for a rate limit. The default spans five windows of the limit on
    /// submissions.</summary>
    public TimeSpan MaxRateLimitWait { get; init; } = TimeSpan.FromMinutes(5);

    public Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, Caller caller) =>
        AskAsync(() => front.SubmitAsync(submission, caller));

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) =>
        AskAsync(() => front.WriteTableAsync(chunk, caller));

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        AskAsync(() => front.ReadTableAsync(hash, offset, campaign, caller));

    public Task<CampaignStatus[]> ListAsync(Caller caller) => AskAsync(() => front.ListAsync(caller));

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        AskAsync(() => front.GetStatusAsync(campaign, caller));

    public Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        AskAsync(() => front.GetSubmissionAsync(campaign, caller));

    public Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller) =>
        AskAsync(() => front.GetResultsAsync(campaign, shard, from, caller));

    public Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        AskAsync(() => front.GetLogAsync(campaign, from, caller));

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        AskAsync(() => front.CancelAsync(campaign, reason, caller));

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) => OnceAsync(
        () => front.RetryAsync(campaign, caller), GridErrorCode.NotEnded, () => front.GetStatusAsync(campaign, caller));

    public Task RemoveAsync(string campaign, Caller caller) => OnceAsync(
        async () =>
        {
            await front.RemoveAsync(campaign, caller);
            return true;
        }, GridErrorCode.UnknownCampaign, () => Task.FromResult(true));

    public Task<ClusterStatus> GetClusterStatusAsync(Caller caller) =>
        AskAsync(() => front.GetClusterStatusAsync(caller));

    public Task DrainAsync(string silo, Caller caller) => AskAsync(async () =>
    {
        await front.DrainAsync(silo, caller);
        return true;
    });

    public Task<CheckJob> SubmitCheckAsync(CheckRequest request, Caller caller) =>
        AskAsync(() => front.SubmitCheckAsync(request, caller));

    public Task<CheckJob> PollCheckAsync(string check, Caller caller) =>
        AskAsync(() => front.PollCheckAsync(check, caller));

    public Task<CheckJob[]> ListChecksAsync(Caller caller) => AskAsync(() => front.ListChecksAsync(caller));

    public Task<CheckJob> CancelCheckAsync(string check, string reason, Caller caller) =>
        AskAsync(() => front.CancelCheckAsync(check, reason, caller));

    /// <summary>Asks for what can be done only once.</summary>
    /// <param name="ask">The call.</param>
    /// <param name="done">Code of the refusal when it was done before.</param>
    /// <param name="then">The answer when an earlier try did it.</param>
    private Task<T> OnceAsync<T>(Func<Task<T>> ask, GridErrorCode done, Func<Task<T>> then)
    {
        var tries = 0;
        return AskAsync(async () =>
        {
            try
            {
                tries++;
                return await ask();
            }
            catch (GridException e) when (tries > 1 && e.Code == done)
            {
                return await then();
            }
        });
    }

    private async Task<T> AskAsync<T>(Func<Task<T>> ask)
    {
        var callStart = time.GetTimestamp();
        var lastAnswer = callStart;
        var hasReportedSilence = false;
        var hasReportedRateLimit = false;
        for (var pause = PauseLeast; ; pause = TimeSpan.FromTicks(Math.Min(pause.Ticks * 2, PauseMost.Ticks)))
        {
            try
            {
                stop.ThrowIfCancellationRequested();
                return await ask().WaitAsync(stop);
            }
            catch (LostConnectionException e)
            {
                // A rate limit is an answer, so waiting for it does not use up the patience with a silent cluster.
                var wait = e.Wait is { } requested && requested > pause ? requested : pause;
                var elapsed = time.GetElapsedTime(e.IsBusy ? callStart : lastAnswer);
                if (elapsed + wait > (e.IsBusy ? MaxRateLimitWait : patience))
                {
                    throw GaveUp(e);
                }

                if (e.IsBusy && !hasReportedRateLimit && elapsed > QuietFor)
                {
                    hasReportedRateLimit = true;
                    say($"waiting for the rate limit of {address}");
                }

                if (!e.IsBusy && !hasReportedSilence && elapsed > QuietFor)
                {
                    hasReportedSilence = true;
                    say($"no answer from {address} ({e.Message.TrimEnd('.')}); "
                        + $"asking again for {patience.TotalSeconds:0} s");
                }

                await Task.Delay(wait, time, stop);
                if (e.IsBusy)
                {
                    lastAnswer = time.GetTimestamp();
                }
            }
        }
    }

    private ClusterConnectionException GaveUp(LostConnectionException e) => e.IsBusy
        ? new ClusterConnectionException(ConnectionFailure.Busy, $"BUSY: {e.Message}; try later")
        : new ClusterConnectionException(ConnectionFailure.Unreachable,
            FormattableString.Invariant($"no answer from {address} for {patience.TotalSeconds:0} s: {e.Message}"));
}
