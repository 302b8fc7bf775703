using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>
/// The login for browsers, which exchanges a token for a session cookie (<see cref="LoginSessions"/>).
/// </summary>
/// <remarks>Scripts cannot read the cookie. A request from another site carries it only when the user follows a link,
/// which changes nothing.</remarks>
internal static class LoginRoutes
{
    private const string Path = LoginSessions.LoginPath;
    private const string Cookie = LoginSessions.CookieName;
    private const string UsedParameter = "used";

    private const string UsedLink =
        "This link has been used or has expired. Each link logs in one browser. Get a new link, or enter a token.";

    public static void MapLogin(this IEndpointRouteBuilder routes)
    {
        var app = routes.MapGroup("").AllowAnonymous().WithMetadata(new BrowserPageMetadata()).ExcludeFromDescription()
            .AddEndpointFilter(PageRoutes.HandleErrorsAsync);
        app.MapGet(Path, (HttpContext http) =>
            http.Page<LoginPage, LoginView>(new(http.Request.Query.ContainsKey(UsedParameter) ? UsedLink : "")));
        app.MapPost(Path, LogInAsync);
        app.MapPost("/logout", LogOutAsync);
        routes.MapPost("/api/v1/login-secrets", (HttpContext http, LoginSecrets secrets) =>
                new LoginSecretDocument(secrets.Create(http.GetTokenId()!)))
            .RequireAuthorization(Callers.Viewer).WithTags("login").ProducesErrors().WithName("createLoginSecret")
            .WithSummary("Returns a secret that logs in one browser within a day, as ?secret= of a page of this silo.");
    }

    /// <summary>Adds the middleware that exchanges the one-time secret of a link for a session.</summary>
    public static void UseLoginSecrets(this WebApplication app) => app.Use(async (http, next) =>
    {
        if (!HttpMethods.IsGet(http.Request.Method)
            || http.Request.Query[SessionCookie.SecretParameter] is not [{ } secret])
        {
            await next(http);
            return;
        }

        var services = http.RequestServices;
        if (services.GetRequiredService<LoginSecrets>().Redeem(secret) is { } tokenId
            && services.GetRequiredService<AcceptedTokens>().FindById(tokenId) is { } token)
        {
            await StartSessionAsync(http, services.GetRequiredService<LoginSessions>(), token);
        }
        else if (!http.Request.Cookies.ContainsKey(Cookie))
        {
            var login = QueryString.Create("next", SessionCookie.GetPageWithoutSecret(http.Request));
            http.Response.Redirect($"{http.Request.PathBase}{Path}{login.Add(UsedParameter, "1")}");
            return;
        }

        SessionCookie.RedirectWithoutSecret(http);
    });

    private static async Task<IResult> LogInAsync(
        HttpContext http, AcceptedTokens access, LoginSessions sessions, FailureLimit failures, AuditLog audit)
    {
        var token = (await http.Request.ReadFormAsync(http.RequestAborted))["token"].ToString().Trim();
        if (access.Find(token) is not { } entry)
        {
            if (failures.RecordFailure(http.Connection.RemoteIpAddress) is not null)
            {
                http.Response.StatusCode = StatusCodes.Status429TooManyRequests;
                return http.Page<LoginPage, LoginView>(
                    new LoginView("Too many invalid tokens were sent from this address. Wait a minute."));
            }

            audit.LogDenial(http, "unknown or expired token");
            return http.Page<LoginPage, LoginView>(new LoginView("The token is unknown or has expired."));
        }

        await StartSessionAsync(http, sessions, entry);
        return Results.LocalRedirect(http.Request.Query["next"] is [['/', ..] next]
            && RedirectHttpResult.IsLocalUrl(next) && Ascii.IsValid(next) ? $"~{next}" : "~/");
    }

    /// <summary>Ends all sessions of the browser, even if that of this page has already ended.</summary>
    private static async Task<IResult> LogOutAsync(HttpContext http, LoginSessions sessions, FailureLimit failures)
    {
        var session = http.Features.Get<LoginSession>();
        if (session is null && failures.RecordFailure(http.Connection.RemoteIpAddress) is not null)
        {
            throw new GridException(GridErrorCode.RateLimited, "too many requests had no session; wait a minute");
        }

        SessionCookie.End(http, Cookie);

        // The two differ if a cookie was deleted or replaced after the login.
        foreach (var browser in new[] { session?.Browser, BrowserCookie.Read(http) }.OfType<string>().Distinct())
        {
            await sessions.EndAsync(browser, session?.Token.Id);
        }

        return PageResults.Redirect(PageUrls.Login);
    }

    private static async Task StartSessionAsync(HttpContext http, LoginSessions sessions, TokenEntry token)
    {
        var session = await sessions.CreateAsync(token, BrowserCookie.Renew(http));
        SessionCookie.Start(http, Cookie, session, LoginSessions.Lifetime);
    }
}
