using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.HttpOverrides;

namespace ScenarioGrid.Web.Security;

/// <summary>Support for reverse proxies that terminate TLS in front of a silo.</summary>
internal static class TrustedProxies
{
    /// <summary>Takes the client's address and scheme from <c>X-Forwarded-For</c> and <c>X-Forwarded-Proto</c>, but
    /// only on connections from <see cref="HttpSettings.TrustedProxies"/>.</summary>
    public static void UseTrustedProxies(this WebApplication app, HttpSettings http)
    {
        // With an empty list, the middleware would trust every client.
        if (http.TrustedProxies.Count == 0)
        {
            return;
        }

        var options = new ForwardedHeadersOptions
        {
            ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto,

            // Follow a chain of proxies up to the first address that is not trusted.
            ForwardLimit = null,
        };
        options.KnownProxies.Clear();
        options.KnownIPNetworks.Clear();
        foreach (var network in http.TrustedProxies)
        {
            options.KnownIPNetworks.Add(network);
        }

        app.UseForwardedHeaders(options);
    }
}
