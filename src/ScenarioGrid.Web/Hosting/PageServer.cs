using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Hosting;

/// <summary>The web server of <c>scenariogrid ui</c>, which listens on the loopback address.</summary>
public static class PageServer
{
    /// <summary>The time for which Ctrl-C waits for requests in progress.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The size limit of a request. It bounds the campaigns that the editor accepts.</summary>
    private const int MaxBodyBytes = 1 << 20;

    /// <summary>Builds the server without starting it.</summary>
    /// <param name="runs">The runs to show.</param>
    /// <param name="port">The port on the loopback address, or 0 to choose a free one.</param>
    /// <param name="access">Decides which requests are served.</param>
    /// <param name="dataFolder">A folder whose files campaigns in the editor may read, or null.</param>
    /// <param name="addServices">Registers the services of registered instances and monitors, or is null.</param>
    public static WebApplication Build(
        RunCache runs, int port, PageAccess access, string? dataFolder = null,
        Action<IServiceCollection>? addServices = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = MaxBodyBytes;
            kestrel.Listen(IPAddress.Loopback, port);
        });
        builder.Services.AddRouting();
        builder.Services.AddSingleton(_ => new EditorFiles(runs.Source.Catalog, dataFolder));
        builder.Services.Configure<HostOptions>(o => o.ShutdownTimeout = ShutdownTimeout);
        builder.Services.AddSingleton<RequestQueue>();
        addServices?.Invoke(builder.Services);
        var app = builder.Build();
        app.UseSecurityHeaders();
        app.UseHostCheck(new HttpSettings(IPAddress.Loopback, port, null));
        app.UseSessionPaths();
        app.Use(access.InvokeAsync);
        app.UseRouting();
        app.UseNotFoundPage(runs);
        app.UseParameterCheck();
        app.MapPages(runs);
        app.MapWhatIfStream(runs);
        return app;
    }
}
