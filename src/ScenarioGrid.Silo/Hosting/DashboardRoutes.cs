using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Orleans.Dashboard;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Silo.Hosting;

/// <summary>The dashboard that comes with Orleans, for operators.</summary>
internal static class DashboardRoutes
{
    /// <summary>Its diagrams have styles of their own, and its signs are a font.</summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; font-src 'self'; connect-src 'self'; "
        + "img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'self'";

    public static void MapDashboard(this IEndpointRouteBuilder app)
    {
        IEndpointConventionBuilder pages = app.MapOrleansDashboard(HttpSettings.DashboardPath).RequireAuthorization(
            Callers.Operator)
            .WithMetadata(new BrowserPageMetadata()).ExcludeFromDescription();
        pages.Add(endpoint =>
        {
            var answer = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = http =>
            {
                http.Response.Headers.ContentSecurityPolicy = Policy;
                return answer(http);
            };
        });
    }
}
