using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Hosting;

/// <summary>Access control for the pages of <c>scenariogrid ui</c>, which act with the rights of the user who started
/// it.</summary>
/// <remarks>
/// Every user of the machine can connect to a loopback port. The printed URL therefore contains a secret, which the
/// first request exchanges for a session cookie. The secret is then replaced, so a URL from the browser's history or
/// the process list is useless.
/// </remarks>
/// <param name="secretReplaced">Called with the next secret after one was used.</param>
public sealed class PageAccess(Action<string> secretReplaced)
{
    /// <summary>The name of the query parameter that carries the secret.</summary>
    public const string Parameter = "secret";

    private const int SecretBytes = 32;

    private readonly string _session = CreateSecret();
    private string _secret = CreateSecret();

    /// <summary>The secret that admits the next browser.</summary>
    public string Secret => Volatile.Read(ref _secret);

    /// <summary>Passes on a request that has the session cookie, redeems a secret, and rejects all others.</summary>
    public Task InvokeAsync(HttpContext http, RequestDelegate next)
    {
        // Browsers do not separate cookies by port, and several servers may run at once.
        var cookie = FormattableString.Invariant($"scenariogrid-ui-{http.Connection.LocalPort}");
        var hasSession = AreEqual(http.Request.Cookies[cookie], _session);
        string? secret = http.Request.Query[Parameter];
        if (secret is not null && (TryRedeem(secret) || hasSession))
        {
            http.Response.Cookies.Append(
                cookie, _session, new CookieOptions { HttpOnly = true, SameSite = SameSiteMode.Lax });
            http.Response.Redirect(GetUrlWithoutSecret(http.Request));
            return Task.CompletedTask;
        }

        if (hasSession)
        {
            http.User = Callers.CreatePrincipal(Caller.Local, Callers.LocalId, Callers.LocalId);
            return next(http);
        }

        http.Response.StatusCode = StatusCodes.Status403Forbidden;
        http.Response.ContentType = "text/plain; charset=utf-8";
        return http.Response.WriteAsync(
            "Open the URL that 'scenariogrid ui' printed last in its terminal. Each URL works once.\n");
    }

    private static string CreateSecret() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(SecretBytes));

    private static bool AreEqual(string? given, string expected) => given is not null
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(given), Encoding.UTF8.GetBytes(expected));

    private static string GetUrlWithoutSecret(HttpRequest request)
    {
        var query = QueryString.Create(request.Query.Where(parameter => parameter.Key != Parameter));
        return UriHelper.BuildAbsolute(request.Scheme, request.Host, request.PathBase, request.Path, query);
    }

    private bool TryRedeem(string given)
    {
        var current = Secret;
        if (!AreEqual(given, current))
        {
            return false;
        }

        var next = CreateSecret();
        if (Interlocked.CompareExchange(ref _secret, next, current) != current)
        {
            return false;
        }

        secretReplaced(next);
        return true;
    }
}
