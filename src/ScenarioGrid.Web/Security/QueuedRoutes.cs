using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Security;

namespace ScenarioGrid.Web.Security;

/// <summary>The convention of the routes that bind a campaign.</summary>
internal static class QueuedRoutes
{
    /// <summary>Runs a route in the caller's <see cref="RequestQueue"/>. A refused request's body is not read.
    /// </summary>
    /// <remarks>Its computation ends when the client leaves or the request times out.</remarks>
    public static RouteHandlerBuilder RunInQueue(this RouteHandlerBuilder route)
    {
        route.WithRequestTimeout(RequestLimits.Binding);
        return route.AddEndpointFilter(async (call, next) =>
        {
            var http = call.HttpContext;
            var queue = http.RequestServices.GetRequiredService<RequestQueue>();
            return await queue.RunRequestAsync(http.Caller().Name, () => next(call).AsTask(), http.RequestAborted);
        });
    }
}
