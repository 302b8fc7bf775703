using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Redis;

/// <summary>The test for whether Redis rejects the user name or password.</summary>
/// <remarks>
/// The client often reports only how its last connection closed, so the probe opens a new connection.
/// </remarks>
/// <param name="options">The Redis options.</param>
internal sealed class RedisAuthProbe(ConfigurationOptions options)
{
    /// <summary>
    /// The time to wait for the probe. It is short, because a rejection arrives immediately and the result only
    /// improves an error message.
    /// </summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private Task<string?> _probe = Task.FromResult<string?>(null);

    /// <summary>Returns true if a failure was caused by a rejected user name or password.</summary>
    public async Task<bool> IsAuthenticationFailureAsync(Exception failure)
    {
        if (RedisErrors.IsAuthenticationFailure(failure)
            || failure is TimeoutException or ObjectDisposedException or RedisServerException)
        {
            return RedisErrors.IsAuthenticationFailure(failure);
        }

        Task<string?> probe;
        lock (_lock)
        {
            if (_probe.IsCompleted)
            {
                _probe = RedisProbe.FindProblemAsync(options);
            }

            probe = _probe;
        }

        try
        {
            return await probe.WaitAsync(ProbeTimeout) == RedisErrors.AuthenticationFailed;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }
}
