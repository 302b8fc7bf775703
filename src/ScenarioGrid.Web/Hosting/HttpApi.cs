using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Timeouts;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Metrics;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Web.Api;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Hosting;

/// <summary>The way in from outside the trust zone: HTTP with tokens, over the same front that clients inside use.
/// </summary>
/// <remarks>Requires an <see cref="ICampaignService"/>, a <see cref="ComponentCatalog"/> and an
/// <see cref="ILoginKeyStore"/> among the services.</remarks>
public static class HttpApi
{
    private const int ConnectionsMax = 1000;
    private const int HeaderBytesMax = 16 * 1024;
    private const double SlowBytesPerSecond = 240;

    /// <summary>The first who looks at a campaign waits for its report, for which cells are run again.</summary>
    private static readonly TimeSpan PageTime = TimeSpan.FromMinutes(5);

    /// <summary>Adds what the way in needs.</summary>
    public static WebApplicationBuilder AddHttpFront(this WebApplicationBuilder builder, HttpSettings http)
    {
        var limits = http.Limits;
        var services = builder.Services;
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => Configure(kestrel, http));
        services.AddSingleton(http);
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton<AuditLog>();
        services.AddSingleton(new StreamLimit(limits.StreamsMax));
        services.AddSingleton(s => new FailureLimit(limits.FailuresPerMinute, s.GetRequiredService<TimeProvider>()));
        services.AddSingleton(AccessOf);
        services.AddSingleton<LoginSessions>();
        services.AddRouting().Configure<RouteHandlerOptions>(o => o.ThrowOnBadRequest = true);
        services.ConfigureHttpJsonOptions(o => ApiDocuments.Configure(o.SerializerOptions));
        services.AddAuthentication(TokenAuthentication.SchemeName)
            .AddScheme<AuthenticationSchemeOptions, TokenAuthentication>(TokenAuthentication.SchemeName, null);
        Callers.AddPolicies(services.AddAuthorizationBuilder());
        services.AddRateLimiter(o => RequestLimits.Configure(o, limits));
        services.AddRequestTimeouts(o => o.DefaultPolicy = new RequestTimeoutPolicy
        {
            Timeout = limits.RequestTime,
            WriteTimeoutResponse = c => HttpProblem.WriteAsync(
                c, GridErrorCode.Timeout, "the grid did not answer in time"),
        });
        services.AddOpenTelemetry().WithMetrics(m => m.AddPrometheusExporter());
        OpenApi.AddDocument(services);
        services.AddSingleton<IRunSource>(s => new ClusterRuns(s.GetRequiredService<ICampaignService>(),
            s.GetRequiredService<ComponentCatalog>(),
            FormattableString.Invariant($"http://{Environment.MachineName}:{http.Port}"),
            s.GetRequiredService<TimeProvider>()));
        services.AddSingleton<RunCache>();
        return builder;
    }

    /// <summary>Puts the way in together: nothing is reached before host, token, limits and role have been checked.
    /// </summary>
    public static WebApplication UseHttpFront(this WebApplication app)
    {
        app.UseTrustedProxies(app.Services.GetRequiredService<HttpSettings>());
        app.UseSecurityHeaders();
        app.Use(Refusals(app.Services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(HttpApi))));
        app.UseHostCheck(app.Services.GetRequiredService<HttpSettings>());
        app.UseRouting();
        app.UseAuthentication();
        app.UseRateLimiter();
        app.UseRequestTimeouts();
        app.UseAuthorization();
        app.MapCampaigns();
        app.MapResults();
        app.MapTables();
        app.MapEvents();
        app.MapCluster();
        app.MapChecks();
        app.MapDocument();
        app.MapLogin();
        app.MapGroup("").RequireAuthorization(Callers.Viewer).WithMetadata(new BrowserPageMetadata())
            .ExcludeFromDescription()
            .WithMetadata(new RequestTimeoutPolicy { Timeout = PageTime })
            .MapPages(app.Services.GetRequiredService<RunCache>());

        // The exporter would answer to every verb.
        app.MapPrometheusScrapingEndpoint("/metrics").RequireAuthorization(Callers.Viewer)
            .WithMetadata(new HttpMethodMetadata([HttpMethods.Get]));
        return app;
    }

    /// <summary>Where HTTP listens, once it does.</summary>
    public static string? Address(IHost host) =>
        host.Services.GetService<IServer>()?.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault();

    private static void Configure(KestrelServerOptions kestrel, HttpSettings http)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.MaxRequestBodySize = http.Limits.BodyBytesMax;
        kestrel.Limits.MaxRequestHeadersTotalSize = HeaderBytesMax;
        kestrel.Limits.MaxConcurrentConnections = ConnectionsMax;
        kestrel.Limits.RequestHeadersTimeout = http.Limits.HeaderTime;

        // Also the time for the first byte: connections that say nothing must not keep probes out.
        kestrel.Limits.KeepAliveTimeout = 2 * http.Limits.HeaderTime;
        kestrel.Limits.MinRequestBodyDataRate = new(SlowBytesPerSecond, http.Limits.SlowBodyTime);
        kestrel.Limits.MinResponseDataRate = new(SlowBytesPerSecond, http.Limits.SlowBodyTime);
        kestrel.Listen(http.Address, http.Port, o => o.Protocols = HttpProtocols.Http1);
    }

    private static Access AccessOf(IServiceProvider services)
    {
        if (services.GetRequiredService<HttpSettings>().TokensFile is not { } file)
        {
            return new(null);
        }

        var log = services.GetRequiredService<ILogger<TokenFile>>();
        return new(new TokenFile(
            file, services.GetRequiredService<TimeProvider>(), problem => log.LogWarning("{Problem}", problem)));
    }

    /// <summary>Answers every failure with a code and a sentence, never with a stack.</summary>
    private static Func<HttpContext, RequestDelegate, Task> Refusals(ILogger log) => async (context, next) =>
    {
        try
        {
            await next(context);
            var status = context.Response.StatusCode;
            if (status >= StatusCodes.Status400BadRequest && !context.Response.HasStarted
                && context.Response.ContentType is null)
            {
                await HttpProblem.WriteAsync(
                    context, HttpProblem.CodeOf(status), "there is nothing here for this request");
            }
        }
        catch (Exception e) when (!context.Response.HasStarted && !context.RequestAborted.IsCancellationRequested)
        {
            var fault = GridFault.Of(e);
            if (fault.IsInternal)
            {
                log.LogError(e, "{Method} {Path}", context.Request.Method, context.Request.Path.Value);
            }

            await HttpProblem.WriteAsync(context, fault.Code, fault.Detail);
        }
    };
}
