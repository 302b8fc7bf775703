using StackExchange.Redis;

namespace ScenarioGrid.Client.Redis;

/// <summary>A one-off test of whether Redis accepts connections and commands.</summary>
public static class RedisProbe
{
    /// <summary>Returns a phrase such as "does not respond", or null if Redis is usable.</summary>
    /// <remarks>
    /// The phrase stays the same for as long as the problem lasts. The probe opens its own connection, because a
    /// connection that reconnects automatically reports the cause of a failure only once.
    /// </remarks>
    public static async Task<string?> FindProblemAsync(ConfigurationOptions options)
    {
        var singleAttempt = options.Clone();
        singleAttempt.AbortOnConnectFail = true;
        singleAttempt.ConnectRetry = 1;
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(singleAttempt);
            await redis.GetDatabase().PingAsync();
            return null;
        }
        catch (Exception e) when (RedisErrors.IsRedisError(e))
        {
            return e switch
            {
                _ when RedisErrors.IsAuthenticationFailure(e) => RedisErrors.AuthenticationFailed,
                _ when IsLoading(e) => "is loading its data",
                RedisServerException => $"returned an error: {e.Message}",
                _ => RedisErrors.DescribeNetworkFault(e) ?? "does not respond",
            };
        }
    }

    private static bool IsLoading(Exception? e) =>
        e is not null && (e.Message.Contains("LOADING", StringComparison.Ordinal) || IsLoading(e.InnerException));
}
