using System.Net;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ScenarioGrid.Web.Security;

/// <summary>The cookie of a browser's session, which on loopback is valid only below a random path.</summary>
/// <remarks>
/// Browsers send a cookie to every port of a host, and any user of the machine can open a loopback port. Such a server
/// cannot guess the path, so it never receives the cookie. The pages remember the path in local storage, which is
/// separate for each port, and a plain link finds its way into the session through it (<c>session.js</c>).
/// </remarks>
internal static class SessionCookie
{
    /// <summary>The query parameter that carries a one-time secret.</summary>
    public const string SecretParameter = "secret";

    private const string Prefix = "/s/";
    private const int RandomLength = 32;

    /// <summary>Moves the path of a session, if a request has one, into its path base.</summary>
    public static void UseSessionPaths(this WebApplication app) => app.Use((http, next) =>
    {
        var path = http.Request.Path.Value ?? "";
        var end = Prefix.Length + RandomLength;
        if (path.StartsWith(Prefix, StringComparison.Ordinal) && path.Length > end && path[end] == '/'
            && path[Prefix.Length..end].All(char.IsAsciiHexDigitLower))
        {
            http.Request.PathBase = new PathString(path[..end]);
            http.Request.Path = new PathString(path[end..]);
        }

        return next(http);
    });

    /// <summary>Sets the cookie of a new session, and makes its path the path base of the request.</summary>
    public static void Start(HttpContext http, string name, string value, TimeSpan? lifetime)
    {
        var request = http.Request;
        request.PathBase = IsLoopback(request.Host.Host)
            ? Prefix + RandomNumberGenerator.GetHexString(RandomLength, lowercase: true)
            : PathString.Empty;
        http.Response.Cookies.Append(name, value, CreateOptions(request, request.PathBase + "/", lifetime));
    }

    /// <summary>Returns the options of a cookie that scripts cannot read.</summary>
    public static CookieOptions CreateOptions(HttpRequest request, string path, TimeSpan? lifetime) => new()
    {
        Path = path,
        HttpOnly = true,
        SameSite = SameSiteMode.Lax,
        Secure = BrowserUsesHttps(request),
        MaxAge = lifetime,
        IsEssential = true,
    };

    /// <summary>Removes the cookie of the request's session from the browser.</summary>
    public static void End(HttpContext http, string name) =>
        http.Response.Cookies.Delete(name, new CookieOptions { Path = http.Request.PathBase + "/" });

    /// <summary>Redirects to the requested page without its one-time secret.</summary>
    public static void RedirectWithoutSecret(HttpContext http) =>
        http.Response.Redirect(http.Request.PathBase.ToUriComponent() + GetPageWithoutSecret(http.Request));

    /// <summary>Returns the path and the query of a request, without the session's path and the secret.</summary>
    public static string GetPageWithoutSecret(HttpRequest request)
    {
        var query = QueryString.Create(request.Query.Where(parameter => parameter.Key != SecretParameter));

        // A URL that starts with two slashes would name another host.
        return new PathString("/" + request.Path.Value?.TrimStart('/', '\\')) + query;
    }

    private static bool IsLoopback(string host) => IPAddress.TryParse(host.Trim('[', ']'), out var address)
        ? IPAddress.IsLoopback(address)
        : host.Equals("localhost", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns whether the request was sent over HTTPS.</summary>
    /// <remarks>A form's origin reveals this even behind a proxy that is not listed as trusted. A client that lies
    /// about its origin only restricts its own cookie.</remarks>
    private static bool BrowserUsesHttps(HttpRequest request) =>
        request.IsHttps || request.Headers.Origin.ToString().StartsWith("https://", StringComparison.OrdinalIgnoreCase);
}
