namespace ScenarioGrid.Client;

/// <summary>
/// An exponential backoff for polling. The delay doubles after each empty poll and resets when results arrive.
/// </summary>
internal sealed class PollingBackoff(TimeSpan maxDelay)
{
    private static readonly TimeSpan MinDelay = TimeSpan.FromMilliseconds(100);

    private TimeSpan _delay = MinDelay;

    /// <summary>Waits until the next poll is due.</summary>
    /// <param name="madeProgress">True if the previous poll returned new data.</param>
    /// <param name="stop">Cancels the wait.</param>
    public Task WaitAsync(bool madeProgress, CancellationToken stop)
    {
        _delay = madeProgress ? MinDelay : TimeSpan.FromTicks(Math.Min(_delay.Ticks * 2, maxDelay.Ticks));
        return Task.Delay(_delay, stop);
    }
}
