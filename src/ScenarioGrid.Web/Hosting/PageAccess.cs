using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Pages;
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
    public const string Parameter = SessionCookie.SecretParameter;

    private const string Cookie = "scenariogrid-ui";
    private const int SecretBytes = 32;

    private readonly string _session = CreateSecret();
    private string _secret = CreateSecret();

    /// <summary>The secret that admits the next browser.</summary>
    public string Secret => Volatile.Read(ref _secret);

    /// <summary>Passes on a request that has the session cookie, redeems a secret, and rejects all others.</summary>
    public Task InvokeAsync(HttpContext http, RequestDelegate next)
    {
        var hasSession = AreEqual(http.Request.Cookies[Cookie], _session);
        if (http.Request.Query[Parameter] is [{ } secret] && (TryRedeem(secret) || hasSession))
        {
            SessionCookie.Start(http, Cookie, _session, lifetime: null);
            SessionCookie.RedirectWithoutSecret(http);
            return Task.CompletedTask;
        }

        if (hasSession)
        {
            http.User = Callers.CreatePrincipal(Caller.Local, Callers.LocalId, Callers.LocalId);
            return next(http);
        }

        // The page that rejects a browser needs its script and its style sheet.
        return PageFiles.All.ContainsKey(http.Request.Path.Value?.TrimStart('/') ?? "")
            ? next(http)
            : http.Reject(
                "Open the URL that 'scenariogrid ui' printed last in its terminal. Each URL works once.",
                StatusCodes.Status403Forbidden).ExecuteAsync(http);
    }

    private static string CreateSecret() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(SecretBytes));

    private static bool AreEqual(string? given, string expected) => given is not null
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(given), Encoding.UTF8.GetBytes(expected));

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
