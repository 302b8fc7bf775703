namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Polling for a condition that depends on another process.</summary>
internal static class Eventually
{
    /// <summary>At least two minutes. The limit only guards against a hang.</summary>
    private const int MaxAttempts = 2_400;

    /// <summary>Calls a function until it returns a value other than null, and returns that value.</summary>
    public static async Task<T> GetAsync<T>(Func<Task<T?>> poll)
        where T : class
    {
        using var ticks = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var left = MaxAttempts; left > 0; left--)
        {
            if (await poll() is { } result)
            {
                return result;
            }

            await ticks.WaitForNextTickAsync();
        }

        throw new TimeoutException("The condition was not met in time.");
    }
}
