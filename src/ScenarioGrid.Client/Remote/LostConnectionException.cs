namespace ScenarioGrid.Client.Remote;

/// <summary>A transient failure to reach a cluster. Retrying the call may succeed.</summary>
/// <param name="message">A short description of the failure.</param>
/// <param name="isBusy">True if the cluster responded, but rejected the call because of a rate limit.</param>
/// <param name="wait">The delay that the cluster requested before the next attempt, if any.</param>
public sealed class LostConnectionException(string message, bool isBusy = false, TimeSpan? wait = null)
    : Exception(message)
{
    /// <summary>True if the cluster responded, but rejected the call because of a rate limit.</summary>
    public bool IsBusy { get; } = isBusy;

    /// <summary>The delay that the cluster requested before the next attempt, or null.</summary>
    public TimeSpan? RetryAfter { get; } = wait;
}
