using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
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
        app.MapGet(Path, (HttpContext http) => http.Page<LoginPage, LoginView>(
            new LoginView("", http.Request.Cookies.ContainsKey(Cookie))));
        app.MapPost(Path, LogInAsync);
        app.MapPost("/logout", (HttpContext http) =>
        {
            http.Response.Cookies.Delete(Cookie);
            return Results.Redirect(Path);
        });
    }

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

        http.Response.Cookies.Append(Cookie, await sessions.CreateAsync(entry), new CookieOptions
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = BrowserUsesHttps(http.Request),
            MaxAge = LoginSessions.Lifetime,
            IsEssential = true,
        });
        return Results.Redirect(http.Request.Query["next"] is [['/', ..] next]
            && RedirectHttpResult.IsLocalUrl(next) && Ascii.IsValid(next) ? next : "/");
    }

    /// <summary>Returns whether the login form was sent over HTTPS.</summary>
    /// <remarks>The form's origin reveals this even behind a proxy that is not listed as trusted. A client that lies
    /// about its origin only restricts its own cookie.</remarks>
    private static bool BrowserUsesHttps(HttpRequest request) =>
        request.IsHttps || request.Headers.Origin.ToString().StartsWith("https://", StringComparison.OrdinalIgnoreCase);
}
