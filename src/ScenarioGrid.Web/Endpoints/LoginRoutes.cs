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

    public static void MapLogin(this IEndpointRouteBuilder routes)
    {
        var app = routes.MapGroup("").AllowAnonymous().WithMetadata(new BrowserPageMetadata()).ExcludeFromDescription()
            .AddEndpointFilter(PageRoutes.HandleErrorsAsync);
        app.MapGet(Path, (HttpContext http) => http.Page<LoginPage, LoginView>(new LoginView("")));
        app.MapPost(Path, LogInAsync);
        app.MapPost("/logout", (HttpContext http) =>
        {
            SessionCookie.End(http, Cookie);
            return PageResults.Redirect(PageUrls.Login);
        });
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
            && services.GetRequiredService<AcceptedTokens>().Tokens?.FindById(tokenId) is { } token)
        {
            var session = await services.GetRequiredService<LoginSessions>().CreateAsync(token);
            SessionCookie.Start(http, Cookie, session, LoginSessions.Lifetime);
        }

        SessionCookie.RedirectWithoutSecret(http);
    });

    private static async Task<IResult> LogInAsync(
        HttpContext http, AcceptedTokens access, LoginSessions sessions, FailureLimit failures, AuditLog audit)
    {
        var token = (await http.Request.ReadFormAsync(http.RequestAborted))["token"].ToString().Trim();
        if (access.Tokens?.Find(token) is not { } entry)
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

        SessionCookie.Start(http, Cookie, await sessions.CreateAsync(entry), LoginSessions.Lifetime);
        return Results.LocalRedirect(http.Request.Query["next"] is [['/', ..] next]
            && RedirectHttpResult.IsLocalUrl(next) && Ascii.IsValid(next) ? $"~{next}" : "~/");
    }
}
