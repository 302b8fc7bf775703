namespace ScenarioGrid.Client;

/// <summary>
/// An exponential backoff for polling. The delay doubles after each empty poll and resets when results arrive.
/// </summary>
/// <remarks>It stays within a small share of the time waited, so the end of a short campaign is seen soon.</remarks>
internal sealed class PollingBackoff(TimeSpan maxDelay)
{
    private const double MaxShareOfWait = 0.05;

    private static readonly TimeSpan MinDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>The delay that is reached however short the wait, because a token's requests are limited.</summary>
    private static readonly TimeSpan IdleDelay = TimeSpan.FromMilliseconds(250);

    private TimeSpan _delay = MinDelay;
    private TimeSpan _waited;

    /// <summary>Waits until the next poll is due.</summary>
    /// <param name="madeProgress">True if the previous poll returned new data.</param>
    /// <param name="stop">Cancels the wait.</param>
    public Task WaitAsync(bool madeProgress, CancellationToken stop)
    {
        var longest = Math.Min(maxDelay.Ticks, Math.Max(IdleDelay.Ticks, (_waited * MaxShareOfWait).Ticks));
        _delay = madeProgress ? MinDelay : TimeSpan.FromTicks(Math.Min(_delay.Ticks * 2, longest));
        _waited += _delay;
        return Task.Delay(_delay, stop);
    }
}
