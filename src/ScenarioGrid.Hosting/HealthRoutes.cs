using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting;

/// <summary>The liveness and readiness endpoints.</summary>
/// <remarks>
/// They allow anonymous requests, because probes carry no token. The responses reveal nothing about campaigns.
/// </remarks>
internal static class HealthRoutes
{
    /// <summary>The longest time without a check of the job store for which a silo is still live.</summary>
    public static readonly TimeSpan MaxCheckGap = TimeSpan.FromSeconds(30);

    /// <summary>The longest time without a response from the job store for which a silo is still ready.</summary>
    public static readonly TimeSpan MaxStoreGap = TimeSpan.FromSeconds(10);

    public static void MapHealth(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/health").AllowAnonymous().DisableRateLimiting().WithTags("health");
        group.MapGet("live", CheckLiveness).Produces<HealthDocument>().Produces<HealthDocument>(503).WithName("live")
            .WithSummary("Returns 200 while the silo makes progress. Restart the silo if it does not.");
        group.MapGet("ready", CheckReadiness).Produces<HealthDocument>().Produces<HealthDocument>(503).WithName("ready")
            .WithSummary("Returns 200 while the silo accepts work.");
    }

    /// <remarks>
    /// A stuck worker is replaced after the time slice timeout. A silo that makes no progress for twice as long has
    /// hung.
    /// </remarks>
    private static IResult CheckLiveness(ISiloHealth health, SiloSettings settings) => CreateResponse(
        (health.SinceStoreCheck > MaxCheckGap,
            $"no check of the job store for {health.SinceStoreCheck.TotalSeconds:0} s"),
        (health.SinceProgress > 2 * settings.TimeSliceTimeout,
            $"no time slice finished for {health.SinceProgress.TotalSeconds:0} s"));

    private static IResult CheckReadiness(ISiloHealth health, SiloFence fence) => CreateResponse(
        (fence.IsFenced, "fenced"),
        (health.IsDraining, "draining"),
        (!health.IsWarm, "warming up"),
        (health.SinceStoreResponse > MaxStoreGap, "the job store does not respond"));

    private static IResult CreateResponse(params (bool IsTrue, string Text)[] problems)
    {
        var found = problems.Where(p => p.IsTrue).Select(p => p.Text).ToArray();
        return found.Length == 0
            ? Results.Ok(new HealthDocument("ok", found))
            : Results.Json(new HealthDocument("failing", found), statusCode: StatusCodes.Status503ServiceUnavailable);
    }
}
