using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ScenarioGrid.Web.Security;

/// <summary>The security headers of every response.</summary>
internal static class SecurityHeaders
{
    /// <summary>The names and values of the headers.</summary>
    public static IReadOnlyList<(string Name, string Value)> All { get; } =
    [
        ("Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; "
            + "frame-ancestors 'none'; base-uri 'none'; form-action 'self'"),
        ("X-Content-Type-Options", "nosniff"),
        ("Referrer-Policy", "no-referrer"),
        ("Cross-Origin-Opener-Policy", "same-origin"),
        ("Cross-Origin-Resource-Policy", "same-origin"),
        ("Cache-Control", "no-store"),
    ];

    /// <summary>Adds the headers to every response, including error responses.</summary>
    public static void UseSecurityHeaders(this WebApplication app) => app.Use((context, next) =>
    {
        foreach (var (name, value) in All)
        {
            context.Response.Headers[name] = value;
        }

        context.Response.OnStarting(DisableProxyBufferAsync, context.Response);
        return next(context);
    });

    /// <summary>Marks an event stream. By default, nginx would hold its events back until the stream ends.</summary>
    private static Task DisableProxyBufferAsync(object state)
    {
        var response = (HttpResponse)state;
        if (response.ContentType?.StartsWith("text/event-stream", StringComparison.Ordinal) == true)
        {
            response.Headers["X-Accel-Buffering"] = "no";
        }

        return Task.CompletedTask;
    }
}
