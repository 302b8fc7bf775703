using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;

namespace ScenarioGrid.Web.Security;

/// <summary>
/// The protection against DNS rebinding and cross-site requests, based on the Host and Origin headers.
/// </summary>
/// <remarks>
/// DNS rebinding points an attacker's host name at this machine, so only configured names are accepted. An IP address
/// cannot be rebound. If tokens are configured, any IP address is accepted, because probes and proxies use whichever
/// address they see.
/// </remarks>
internal static class HostCheck
{
    /// <summary>Adds the check for all HTTP methods.</summary>
    public static void UseHostCheck(this WebApplication app, HttpSettings http) => app.Use((context, next) =>
    {
        if (!IsAllowedHost(context.Request.Host, http))
        {
            return HttpProblem.WriteAsync(
                context, GridErrorCode.HostNotAllowed, "unknown host name; add it to the silo's hosts setting");
        }

        var origins = context.Request.Headers.Origin;
        return origins.Count == 0 || (origins.Count == 1 && IsSameOrigin(origins[0], context.Request.Host))
            ? next(context)
            : HttpProblem.WriteAsync(
                context, GridErrorCode.OriginNotAllowed, "requests from pages of another origin are not allowed");
    });

    private static bool IsAllowedHost(HostString host, HttpSettings http)
    {
        var name = host.Host;
        return IPAddress.TryParse(name.Trim('[', ']'), out var address)
            ? http.TokensFiles.Count > 0 || IPAddress.IsLoopback(address)
            : name.Equals("localhost", StringComparison.OrdinalIgnoreCase)
                || http.Hosts.Contains(name, StringComparer.OrdinalIgnoreCase);
    }

    private static bool IsSameOrigin(string? origin, HostString host) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https"
        && uri.Authority.Equals(host.Value, StringComparison.OrdinalIgnoreCase);
}
