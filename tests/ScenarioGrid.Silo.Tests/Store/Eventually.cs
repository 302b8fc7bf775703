namespace ScenarioGrid.Silo.Tests.Store;

/// <summary>Asks what another process decides, for a bounded time.</summary>
internal static class Eventually
{
    /// <summary>At least two minutes. The limit only guards against a hang.</summary>
    private const int Tries = 2_400;

    /// <summary>The first answer that is not null.</summary>
    public static async Task<T> Holds<T>(Func<Task<T?>> ask)
        where T : class
    {
        using var ticks = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var left = Tries; left > 0; left--)
        {
            if (await ask() is { } answer)
            {
                return answer;
            }

            await ticks.WaitForNextTickAsync();
        }

        throw new TimeoutException("what was waited for did not happen");
    }
}
