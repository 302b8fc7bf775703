using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;

namespace ScenarioGrid.Web.Security;

/// <summary>The cookie with a random id of the browser, by which one logout finds all its sessions.</summary>
/// <remarks>Unlike the <see cref="SessionCookie"/>, it reaches every path and port of the host. It opens nothing.
/// A logout keeps it, because the browser's sessions with other clusters on that host have the same id.</remarks>
internal static class BrowserCookie
{
    private const string Name = "scenariogrid-browser";
    private const int IdLength = 32;

    /// <summary>Returns the id that a request carries, or null.</summary>
    public static string? Read(HttpContext http) =>
        http.Request.Cookies[Name] is { Length: IdLength } id && id.All(char.IsAsciiHexDigitLower) ? id : null;

    /// <summary>Returns the browser's id or a new one, and makes the cookie last as long as a new session.</summary>
    public static string Renew(HttpContext http)
    {
        var id = Read(http) ?? RandomNumberGenerator.GetHexString(IdLength, lowercase: true);
        http.Response.Cookies.Append(Name, id, SessionCookie.CreateOptions(http.Request, "/", LoginSessions.Lifetime));
        return id;
    }
}
