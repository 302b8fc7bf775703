using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Client.Remote;

/// <summary>The rule by which calls are retried with exponential backoff while a cluster is unreachable.</summary>
/// <param name="address">The cluster's address, for messages.</param>
/// <param name="retryTimeout">The time for which a call is retried while the cluster does not respond.</param>
/// <param name="time">The clock.</param>
/// <param name="report">Receives a message when a call has been retried for a few seconds.</param>
/// <param name="cancellationToken">Cancels all calls.</param>
public sealed class RetryPolicy(
    string address, TimeSpan retryTimeout, TimeProvider time, Action<string> report,
    CancellationToken cancellationToken)
{
    private static readonly TimeSpan InitialDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(2);

    /// <summary>The time before retries are reported. Failing over to another silo takes less than this.</summary>
    private static readonly TimeSpan ReportAfter = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The longest time for which one call waits for a rate limit. The cluster limits submissions per minute, so the
    /// default allows five such periods.
    /// </summary>
    public TimeSpan MaxRateLimitWait { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>Makes a call that is safe to repeat and has no result.</summary>
    internal Task CallAsync(Func<Task> call) => CallAsync(WithResult(call));

    /// <summary>Removes something. If a retry does not find it, an earlier attempt has removed it.</summary>
    internal Task RemoveAsync(Func<Task> call, GridErrorCode notFoundCode) =>
        CallOnceAsync(WithResult(call), notFoundCode, () => Task.FromResult(true));

    /// <summary>
    /// Makes a call that the cluster rejects if it is repeated. If a retry gets that rejection, an earlier attempt
    /// succeeded and only its response was lost.
    /// </summary>
    /// <param name="call">The call.</param>
    /// <param name="alreadyDoneCode">The error code with which the cluster rejects a repeated call.</param>
    /// <param name="getResult">Returns the result if an earlier attempt succeeded.</param>
    internal Task<T> CallOnceAsync<T>(Func<Task<T>> call, GridErrorCode alreadyDoneCode, Func<Task<T>> getResult)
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

    /// <summary>Makes a call that is safe to repeat, and that the cluster stops if it is cancelled.</summary>
    internal async Task<T> CallAsync<T>(Func<CancellationToken, Task<T>> call, CancellationToken stop)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stop);
        try
        {
            return await CallAsync(() => call(ended.Token));
        }
        finally
        {
            // The token of all calls ends only the wait. The cluster must learn of it before the connection is closed.
            await ended.CancelAsync();
        }
    }

    /// <summary>Makes a call that is safe to repeat.</summary>
    internal async Task<T> CallAsync<T>(Func<Task<T>> call)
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

    private static Func<Task<bool>> WithResult(Func<Task> call) => async () =>
    {
        await call();
        return true;
    };

    private ClusterConnectionException CreateFinalError(LostConnectionException e) => e.IsBusy
        ? new ClusterConnectionException(ConnectionFailure.Busy, $"BUSY: {e.Message}; try again later")
        : new ClusterConnectionException(ConnectionFailure.Unreachable,
            FormattableString.Invariant(
                $"no response from {address} for {retryTimeout.TotalSeconds:0} s: {e.Message}"));
}
