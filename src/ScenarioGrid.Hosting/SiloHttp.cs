using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Web.Hosting;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting;

/// <summary>The HTTP server of a silo: the API and pages, plus the health checks.</summary>
internal static class SiloHttp
{
    /// <summary>Registers the services of the HTTP server.</summary>
    public static WebApplicationBuilder AddSiloHttp(this WebApplicationBuilder builder, HttpSettings settings)
    {
        builder.Services.AddSingleton<ILoginStore, LoginStore>();
        return builder.AddHttpApi(settings);
    }

    /// <summary>Adds the middleware and maps all endpoints.</summary>
    public static WebApplication UseSiloHttp(this WebApplication app)
    {
        app.UseHttpApi();
        app.MapHealth();
        return app;
    }
}
