using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.RateLimiting;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;

namespace ScenarioGrid.Web.Security;

/// <summary>The per-token rate limits of one silo.</summary>
/// <remarks>
/// The limits keep a silo responsive. Each silo counts separately, because a shared count would cost one store
/// operation per request. Cluster-wide quotas (<c>AdmissionLimits</c>) are checked when work is submitted.
/// </remarks>
internal static class RequestLimits
{
    /// <summary>The policy for the routes that start work, such as campaigns and refreshes.</summary>
    public const string Submit = "submit";

    /// <summary>The timeout policy for the routes that bind a campaign.</summary>
    public const string Binding = "binding";

    private const int Segments = 6;
    private static readonly TimeSpan DefaultWait = TimeSpan.FromSeconds(1);

    /// <summary>Configures the rate limiter.</summary>
    public static void Configure(RateLimiterOptions options, HttpLimits limits)
    {
        options.GlobalLimiter = PartitionedRateLimiter.Create<HttpContext, string>(context =>
            context.GetTokenId() is { } key
                ? RateLimitPartition.GetTokenBucketLimiter(key, _ => RequestOptions(limits)) : NoLimit());
        options.AddPolicy(Submit, context =>
            context.GetTokenId() is { } key
                ? RateLimitPartition.GetSlidingWindowLimiter(key, _ => SubmitOptions(limits)) : NoLimit());
        options.OnRejected = async (rejected, _) =>
        {
            var wait = rejected.Lease.TryGetMetadata(MetadataName.RetryAfter, out var after) ? after : DefaultWait;
            await HttpProblem.WriteAsync(
                rejected.HttpContext, GridErrorCode.RateLimited, "this token has exceeded its request rate", wait);
        };
    }

    private static RateLimitPartition<string> NoLimit() => RateLimitPartition.GetNoLimiter("");

    private static TokenBucketRateLimiterOptions RequestOptions(HttpLimits limits) => new()
    {
        TokenLimit = 2 * limits.RequestsPerSecond,
        TokensPerPeriod = limits.RequestsPerSecond,
        ReplenishmentPeriod = TimeSpan.FromSeconds(1),
        QueueLimit = 0,
    };

    private static SlidingWindowRateLimiterOptions SubmitOptions(HttpLimits limits) => new()
    {
        PermitLimit = limits.SubmitsPerMinute,
        Window = TimeSpan.FromMinutes(1),
        SegmentsPerWindow = Segments,
        QueueLimit = 0,
    };
}
