using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;

namespace ScenarioGrid.Web.Security;

/// <summary>
/// Authentication by <c>Authorization: Bearer sg_...</c> or, for pages, by the session cookie
/// (<see cref="LoginSessions"/>).
/// </summary>
public sealed class TokenAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory loggers, UrlEncoder encoder,
    AcceptedTokens access,
    LoginSessions sessions, FailureLimit failures, AuditLog audit)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public const string SchemeName = "token";

    private const string Bearer = "Bearer ";
    private const int MaxTokenLength = 128;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (Request.Headers.Authorization is [{ } header])
        {
            return header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase)
                && header[Bearer.Length..].Trim() is { Length: > 0 and <= MaxTokenLength } token
                && access.Find(token) is { } entry
                    ? Succeed(entry)
                    : AuthenticateResult.Fail("unknown token");
        }

        // The cluster page links to the OpenAPI document. The API itself requires the token.
        var acceptsCookie = !Request.Path.StartsWithSegments("/api") || Request.Path == OpenApi.Path;
        if (!acceptsCookie || Request.Cookies[LoginSessions.CookieName] is not { } cookie)
        {
            return AuthenticateResult.NoResult();
        }

        if (await sessions.ValidateAsync(cookie) is not { } session)
        {
            return AuthenticateResult.Fail("unknown session");
        }

        Context.Features.Set(session);
        return Succeed(session.Token);
    }

    /// <remarks>
    /// Only failures are rate limited. A valid token is accepted even from an address that has exceeded the limit,
    /// because a 256-bit token cannot be guessed and all clients behind a proxy share one address.
    /// </remarks>
    protected override async Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (Context.GetEndpoint()?.Metadata.GetMetadata<BrowserPageMetadata>() is not null)
        {
            if ((await HandleAuthenticateOnceAsync()).Failure is not null
                && failures.RecordFailure(Context.Connection.RemoteIpAddress) is null)
            {
                audit.LogDenial(Context, "unknown or expired token");
            }

            Response.Redirect(Request.PathBase.Value + GetLoginUrl(Request));
            return;
        }

        if (failures.RecordFailure(Context.Connection.RemoteIpAddress) is { } wait)
        {
            await HttpProblem.WriteAsync(Context, GridErrorCode.RateLimited, "too many invalid tokens", wait);
            return;
        }

        var reason = Request.Headers.Authorization.Count == 0 ? "no token" : "unknown or expired token";
        audit.LogDenial(Context, reason);
        Response.Headers.WWWAuthenticate = "Bearer";
        await HttpProblem.WriteAsync(
            Context, GridErrorCode.Unauthenticated, $"{reason}; send Authorization: Bearer sg_...");
    }

    protected override async Task HandleForbiddenAsync(AuthenticationProperties properties)
    {
        audit.LogDenial(Context, "insufficient role");
        await HttpProblem.WriteAsync(
            Context, GridErrorCode.Forbidden, $"the role {Context.Caller().Role} may not {Request.Method} this URL");
    }

    /// <summary>Returns the URL of the login page, which redirects back to the requested page afterwards.</summary>
    private static string GetLoginUrl(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) && request.Path + request.QueryString is not "/" and var next
            ? LoginSessions.LoginPath + QueryString.Create("next", next)
            : LoginSessions.LoginPath;

    private AuthenticateResult Succeed(TokenEntry token) => AuthenticateResult.Success(
        new(Callers.CreatePrincipal(new Caller(token.Name, token.Role), token.Id, Scheme.Name), Scheme.Name));
}
