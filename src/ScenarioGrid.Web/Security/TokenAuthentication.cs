using System.Net;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Http;

namespace ScenarioGrid.Web.Security;

/// <summary>The tokens of this silo; none when everybody on this machine is the operator.</summary>
/// <param name="Tokens">The file, or null.</param>
public sealed record Access(TokenFile? Tokens)
{
    /// <summary>False once the token of a request that goes on has expired or was revoked.</summary>
    public bool StillLetsIn(Caller caller, string tokenId) => Tokens?.StillAccepts(tokenId, caller) ?? true;
}

/// <summary>Authentication by <c>Authorization: Bearer sg_...</c> or, for pages, by the session cookie from
/// <see cref="LoginRoutes"/>.</summary>
public sealed class TokenAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory loggers, UrlEncoder encoder, Access access,
    LoginSessions sessions, FailureLimit failures, AuditLog audit)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public const string SchemeName = "token";

    private const string Bearer = "Bearer ";
    private const int TokenLengthMax = 128;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (access.Tokens is not { } tokens)
        {
            // HTTP listens on loopback then, so the peer is checked only in case that ever fails.
            return Context.Connection.RemoteIpAddress is { } peer && IPAddress.IsLoopback(peer)
                ? Ticket(Caller.Local, Callers.LocalId)
                : AuthenticateResult.NoResult();
        }

        if (Request.Headers.Authorization is [{ } header])
        {
            return header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase)
                && header[Bearer.Length..].Trim() is { Length: > 0 and <= TokenLengthMax } token
                && tokens.Find(token) is { } entry
                    ? Ticket(new(entry.Name, entry.Role), entry.Id)
                    : AuthenticateResult.Fail("no such token");
        }

        // The cluster page links to the OpenAPI document. The API itself requires the token.
        var acceptsCookie = !Request.Path.StartsWithSegments("/api") || Request.Path == OpenApi.Path;
        if (!acceptsCookie || Request.Cookies[LoginRoutes.Cookie] is not { } cookie)
        {
            return AuthenticateResult.NoResult();
        }

        return await sessions.ValidateAsync(cookie) is { } session
            ? Ticket(new(session.Name, session.Role), session.Id)
            : AuthenticateResult.Fail("no such session");
    }

    /// <remarks>Only refusals are counted. A right token is let in from an address that others guess from: guessing 256
    /// bits is hopeless anyway, and behind a proxy everybody has the same address.</remarks>
    protected override async Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (Context.GetEndpoint()?.Metadata.GetMetadata<BrowserPageMetadata>() is not null)
        {
            if ((await HandleAuthenticateOnceAsync()).Failure is not null
                && failures.Count(Context.Connection.RemoteIpAddress) is null)
            {
                audit.Denied(Context, "no such token, or its time is over");
            }

            Response.Redirect(LoginRoutes.Before(Request));
            return;
        }

        if (failures.Count(Context.Connection.RemoteIpAddress) is { } wait)
        {
            await HttpProblem.WriteAsync(Context, GridErrorCode.RateLimited, "too many refused tokens", wait);
            return;
        }

        var reason = Request.Headers.Authorization.Count == 0 ? "no token" : "no such token, or its time is over";
        audit.Denied(Context, reason);
        Response.Headers.WWWAuthenticate = "Bearer";
        await HttpProblem.WriteAsync(
            Context, GridErrorCode.Unauthenticated, $"{reason}; send Authorization: Bearer sg_...");
    }

    protected override async Task HandleForbiddenAsync(AuthenticationProperties properties)
    {
        audit.Denied(Context, "its role may not");
        await HttpProblem.WriteAsync(
            Context, GridErrorCode.Forbidden, $"{Context.Caller().Role} may not {Request.Method} this");
    }

    private AuthenticateResult Ticket(Caller caller, string tokenId) => AuthenticateResult.Success(
        new(Callers.Principal(caller, tokenId, Scheme.Name), Scheme.Name));
}
