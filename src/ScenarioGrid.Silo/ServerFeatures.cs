using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Orleans.Dashboard;
using ScenarioGrid.Hosting;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Silo;

/// <summary>The Orleans dashboard, which only operators may open.</summary>
internal sealed class ServerFeatures : IServerFeatures
{
    /// <summary>
    /// The content security policy. The dashboard needs inline styles for its charts and an icon font.
    /// </summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; font-src 'self'; connect-src 'self'; "
        + "img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'self'";

    public void AddDashboard(ISiloBuilder silo) => silo.AddDashboard();

    public void MapDashboard(IEndpointRouteBuilder app)
    {
        IEndpointConventionBuilder pages = app.MapOrleansDashboard(HttpSettings.DashboardPath)
            .RequireAuthorization(Callers.Operator)
            .WithMetadata(new BrowserPageMetadata()).ExcludeFromDescription();
        pages.Add(endpoint =>
        {
            var next = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = http =>
            {
                http.Response.Headers.ContentSecurityPolicy = Policy;
                return next(http);
            };
        });
    }
}
