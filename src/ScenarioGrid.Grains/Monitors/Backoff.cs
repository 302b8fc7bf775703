using System.Security.Cryptography;
using System.Text;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The delays between repeated attempts.</summary>
internal static class Backoff
{
    private const int MaxDoublings = 16;

    /// <summary>Returns a delay that doubles with each failure after the first, up to a maximum.</summary>
    public static TimeSpan GetDelay(int failures, TimeSpan first, TimeSpan max)
    {
        var delay = first * (1 << Math.Clamp(failures - 1, 0, MaxDoublings));
        return delay < max ? delay : max;
    }

    /// <summary>Shortens a delay by up to a half, so that senders with different keys do not retry together.</summary>
    public static TimeSpan AddJitter(TimeSpan delay, string key) =>
        delay * (1 - SHA256.HashData(Encoding.UTF8.GetBytes(key))[0] / (2.0 * byte.MaxValue));

    /// <summary>Returns the time until the next poll of a run: a tenth of its age, from 0.1 s to 5 s.</summary>
    public static TimeSpan GetPollDelay(TimeSpan age) =>
        TimeSpan.FromSeconds(Math.Clamp(age.TotalSeconds / 10, 0.1, 5));
}
