using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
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
using ScenarioGrid.Client.Security;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Web.Api;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Hosting;

/// <summary>
/// The HTTP server of a cluster: the API and the pages, with token authentication and request limits.
/// </summary>
/// <remarks>Requires the campaign, registry and monitor services, a <see cref="ComponentCatalog"/> and an
/// <see cref="ILoginStore"/> among the services.</remarks>
public static class HttpApi
{
    private const int MaxConnections = 1000;
    private const int MaxHeaderBytes = 16 * 1024;
    private const double MinBytesPerSecond = 240;

    /// <summary>
    /// The timeout for pages. The first visit to a campaign waits for its report, which reruns some cells.
    /// </summary>
    private static readonly TimeSpan PageTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Configures Kestrel and registers the services of the API and the pages.</summary>
    public static WebApplicationBuilder AddHttpApi(this WebApplicationBuilder builder, HttpSettings http)
    {
        var limits = http.Limits;
        var services = builder.Services;
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => Configure(kestrel, http));
        services.AddSingleton(http);
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<RequestQueue>();
        services.AddSingleton<AuditLog>();
        services.AddSingleton(new StreamLimit(limits.MaxStreams));
        services.AddSingleton(s => new FailureLimit(limits.FailuresPerMinute, s.GetRequiredService<TimeProvider>()));
        services.AddSingleton(CreateAccess);
        services.AddSingleton<LoginSessions>().AddSingleton<LoginSecrets>();
        services.AddRouting().Configure<RouteHandlerOptions>(o => o.ThrowOnBadRequest = true);
        services.ConfigureHttpJsonOptions(o => ApiDocuments.Configure(o.SerializerOptions));
        services.AddAuthentication(TokenAuthentication.SchemeName)
            .AddScheme<AuthenticationSchemeOptions, TokenAuthentication>(TokenAuthentication.SchemeName, null);
        Callers.AddPolicies(services.AddAuthorizationBuilder());
        services.AddRateLimiter(o => RequestLimits.Configure(o, limits));
        services.AddRequestTimeouts(options =>
        {
            options.DefaultPolicy = CreateTimeout(limits.RequestTimeout, GridFault.TimeoutDetail);
            options.AddPolicy(RequestLimits.Binding, CreateTimeout(limits.BindingTimeout, BindingTimeout.Detail));
        });
        services.AddOpenTelemetry().WithMetrics(m => m.AddPrometheusExporter());
        OpenApi.AddDocument(services);
        services.AddSingleton<IRunSource>(s => new ClusterRuns(s.GetRequiredService<ICampaignService>(),
            s.GetRequiredService<ComponentCatalog>(),
            http.LocalName ?? FormattableString.Invariant($"http://{Environment.MachineName}:{http.Port}"),
            s.GetRequiredService<TimeProvider>()));
        services.AddSingleton<RunCache>();
        return builder;
    }

    /// <summary>
    /// Adds the middleware and maps the routes. Host, token, rate limits and role are checked before any route runs.
    /// </summary>
    public static WebApplication UseHttpApi(this WebApplication app)
    {
        app.UseTrustedProxies(app.Services.GetRequiredService<HttpSettings>());
        app.UseSecurityHeaders();
        app.Use(HandleErrors(app.Services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(HttpApi))));
        app.UseHostCheck(app.Services.GetRequiredService<HttpSettings>());
        app.UseSessionPaths();
        app.UseLoginSecrets();
        app.UseRouting();
        app.UseNotFoundPage(
            app.Services.GetRequiredService<RunCache>(), new BrowserPageMetadata(),
            new AuthorizeAttribute(Callers.Viewer));
        app.UseAuthentication();
        app.UseRateLimiter();
        app.UseRequestTimeouts();
        app.UseAuthorization();
        app.UseParameterCheck();
        app.MapCampaigns();
        app.MapResults();
        app.MapTables();
        app.MapEvents();
        app.MapCluster();
        app.MapInstances();
        app.MapMonitors();
        app.MapWhatIfStream(app.Services.GetRequiredService<RunCache>()).ConfigureForSilo();
        app.MapOpenApi(OpenApi.RoutePattern).RequireAuthorization(Callers.Viewer);
        app.MapLogin();
        app.MapGroup("").RequireAuthorization(Callers.Viewer).WithMetadata(new BrowserPageMetadata())
            .ExcludeFromDescription()
            .WithMetadata(new RequestTimeoutPolicy { Timeout = PageTimeout })
            .MapPages(app.Services.GetRequiredService<RunCache>());

        // By default, the exporter responds to every HTTP method.
        app.MapPrometheusScrapingEndpoint(
                "/metrics", meterProvider: null, branch => branch.Use(MetricsFilter.InvokeAsync), optionsName: null)
            .RequireAuthorization(Callers.Viewer)
            .WithMetadata(new HttpMethodMetadata([HttpMethods.Get]));
        return app;
    }

    /// <summary>Returns the URL on which a started host listens, or null if it has no HTTP server.</summary>
    public static string? GetUrl(IHost host) =>
        host.Services.GetService<IServer>()?.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault();

    private static void Configure(KestrelServerOptions kestrel, HttpSettings http)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.MaxRequestBodySize = http.Limits.MaxBodyBytes;
        kestrel.Limits.MaxRequestHeadersTotalSize = MaxHeaderBytes;
        kestrel.Limits.MaxConcurrentConnections = MaxConnections;
        kestrel.Limits.RequestHeadersTimeout = http.Limits.HeaderTimeout;

        // This also limits the wait for the first byte, so that idle connections cannot crowd out health probes.
        kestrel.Limits.KeepAliveTimeout = 2 * http.Limits.HeaderTimeout;
        kestrel.Limits.MinRequestBodyDataRate = new(MinBytesPerSecond, http.Limits.SlowBodyGracePeriod);
        kestrel.Limits.MinResponseDataRate = new(MinBytesPerSecond, http.Limits.SlowBodyGracePeriod);
        kestrel.Listen(http.Address, http.Port, o => o.Protocols = HttpProtocols.Http1);
    }

    private static RequestTimeoutPolicy CreateTimeout(TimeSpan timeout, string detail) => new()
    {
        Timeout = timeout,
        WriteTimeoutResponse = http => HttpProblem.WriteAsync(http, GridErrorCode.Timeout, detail),
    };

    private static AcceptedTokens CreateAccess(IServiceProvider services)
    {
        var log = services.GetRequiredService<ILogger<TokenFile>>();
        var time = services.GetRequiredService<TimeProvider>();
        var files = services.GetRequiredService<HttpSettings>().TokensFiles
            .Select(file => new TokenFile(file, time, problem => log.LogWarning("{Problem}", problem)));
        return new AcceptedTokens([.. files]);
    }

    /// <summary>
    /// Creates the middleware that turns every failure into a problem document without a stack trace.
    /// </summary>
    private static Func<HttpContext, RequestDelegate, Task> HandleErrors(ILogger log) => async (context, next) =>
    {
        try
        {
            await next(context);
            var status = context.Response.StatusCode;
            if (status >= StatusCodes.Status400BadRequest && !context.Response.HasStarted
                && context.Response.ContentType is null)
            {
                await HttpProblem.WriteAsync(
                    context, HttpProblem.GetCode(status), "no route can serve this request");
            }
        }
        catch (Exception e) when (!context.Response.HasStarted && !context.RequestAborted.IsCancellationRequested)
        {
            if (GridFault.From(e).IsInternal)
            {
                log.LogError(e, "{Method} {Path} failed", context.Request.Method, context.Request.Path.Value);
            }

            await HttpProblem.WriteAsync(context, HttpProblem.FromException(e));
        }
    };
}
