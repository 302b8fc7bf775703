using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Store;

/// <summary>Tells whether Redis refuses the user or password. The client often names only how its last connection
/// ended, so a new one is tried.</summary>
/// <param name="options">Where Redis is.</param>
public sealed class RedisAuthProbe(ConfigurationOptions options)
{
    /// <summary>A refusal comes at once, and nobody waits long for what only explains a failure.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private Task<string?> _asked = Task.FromResult<string?>(null);

    /// <summary>Whether a failure comes from a refusal.</summary>
    public async Task<bool> IsClosedAsync(Exception failure)
    {
        if (RedisFault.IsRefusal(failure)
            || failure is TimeoutException or ObjectDisposedException or RedisServerException)
        {
            return RedisFault.IsRefusal(failure);
        }

        Task<string?> asked;
        lock (_lock)
        {
            asked = _asked = _asked.IsCompleted ? RedisStartupWait.ProblemAsync(options) : _asked;
        }

        return await Task.WhenAny(asked, Task.Delay(Patience)) == asked && await asked == RedisFault.Refused;
    }
}
