using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Hosting;

/// <summary>The web server of <c>scenariogrid ui</c>, which listens on the loopback address.</summary>
public static class PageServer
{
    /// <summary>How long Ctrl-C waits for answers that are under way.</summary>
    private static readonly TimeSpan ShutdownTime = TimeSpan.FromSeconds(2);

    /// <summary>A campaign file as a form sends it.</summary>
    private const int BodyBytesMax = 4 * SpecText.MaxBytes;

    /// <summary>A server that is ready to start.</summary>
    /// <param name="board">The runs.</param>
    /// <param name="port">Port on the loopback address; 0 for a free one.</param>
    /// <param name="access">Decides which requests are served.</param>
    public static WebApplication Build(RunCache board, int port, PageAccess access)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = BodyBytesMax;
            kestrel.Listen(IPAddress.Loopback, port);
        });
        builder.Services.AddRouting();
        builder.Services.Configure<HostOptions>(o => o.ShutdownTimeout = ShutdownTime);
        var app = builder.Build();
        app.UseSecurityHeaders();
        app.UseHostCheck(new HttpSettings(IPAddress.Loopback, port, null));
        app.Use(access.InvokeAsync);
        app.UseRouting();
        app.MapPages(board);
        return app;
    }
}
