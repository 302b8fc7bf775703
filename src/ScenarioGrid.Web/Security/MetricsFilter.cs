using System.Text;
using Microsoft.AspNetCore.Http;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The middleware that hides the gauges of other owners' monitors from a caller of <c>/metrics</c>.</summary>
internal static class MetricsFilter
{
    /// <summary>The name of the token that reads all gauges although it has only the viewer role.</summary>
    public const string ScraperName = "prometheus";

    private const string MonitorPrefix = "scenariogrid_monitor_";

    public static async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var caller = context.Caller();
        if (caller.Role == Role.Operator || caller.Name == ScraperName)
        {
            await next(context);
            return;
        }

        // Without these headers, the exporter writes uncompressed text with one sample in each line.
        context.Request.Headers.Remove("Accept");
        context.Request.Headers.Remove("Accept-Encoding");
        var body = context.Response.Body;
        using var buffer = new MemoryStream();
        context.Response.Body = buffer;
        try
        {
            await next(context);
        }
        finally
        {
            context.Response.Body = body;
        }

        // A quote inside the value of a label is escaped, so another label cannot imitate this one.
        var ownLabel = $"owner=\"{caller.Name}\"";
        var visible = Encoding.UTF8.GetString(buffer.ToArray()).Split('\n').Where(line =>
            !line.StartsWith(MonitorPrefix, StringComparison.Ordinal)
            || line.Contains(ownLabel, StringComparison.Ordinal));
        context.Response.ContentLength = null;
        await context.Response.WriteAsync(string.Join('\n', visible), context.RequestAborted);
    }
}
