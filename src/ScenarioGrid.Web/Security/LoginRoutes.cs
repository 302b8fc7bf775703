using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Web.Security;

/// <summary>The login for browsers, which exchanges a token for a session cookie (<see cref="LoginSessions"/>).
/// </summary>
/// <remarks>Scripts cannot read the cookie. A request from another site carries it only when the user follows a link,
/// which changes nothing.</remarks>
internal static class LoginRoutes
{
    public const string Path = "/login";

    /// <summary>Name of the cookie.</summary>
    public const string Cookie = "scenariogrid-session";

    /// <summary>Where somebody logs in who asked for a page, to get there afterwards.</summary>
    public static string Before(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) && request.GetEncodedPathAndQuery() is not "/" and var next
            ? Path + QueryString.Create("next", next) : Path;

    public static void MapLogin(this IEndpointRouteBuilder routes)
    {
        var app = routes.MapGroup("").AllowAnonymous().WithMetadata(new BrowserPageMetadata()).ExcludeFromDescription()
            .AddEndpointFilter(PageRoutes.SayAsync);
        app.MapGet(Path, (HttpContext http) => http.Page(
            LoginPage.Of("", http.Request.Cookies.ContainsKey(Cookie))));
        app.MapPost(Path, async (
            HttpContext http, Access access, LoginSessions sessions, FailureLimit failures, AuditLog audit) =>
        {
            var token = (await http.Request.ReadFormAsync(http.RequestAborted))["token"].ToString().Trim();
            if (access.Tokens?.Find(token) is not { } entry)
            {
                if (failures.Count(http.Connection.RemoteIpAddress) is not null)
                {
                    http.Response.StatusCode = StatusCodes.Status429TooManyRequests;
                    return http.Page(LoginPage.Of("Too many wrong tokens came from here; wait a minute."));
                }

                audit.Denied(http, "no such token");
                return http.Page(LoginPage.Of("There is no such token, or its time is over."));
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
        });
        app.MapPost("/logout", (HttpContext http) =>
        {
            http.Response.Cookies.Delete(Cookie);
            return Results.Redirect(Path);
        });
    }

    /// <summary>Returns whether the login form was sent over HTTPS.</summary>
    /// <remarks>The form's origin reveals this even behind a proxy that is not listed as trusted. A client that lies
    /// about its origin only restricts its own cookie.</remarks>
    private static bool BrowserUsesHttps(HttpRequest request) =>
        request.IsHttps || request.Headers.Origin.ToString().StartsWith("https://", StringComparison.OrdinalIgnoreCase);
}
