using Microsoft.AspNetCore.Http;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Renders pages and turns them into HTTP responses.</summary>
internal static class PageResults
{
    /// <summary>The content security policy of the pages. It allows a frame for the report.</summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; frame-src 'self'; img-src data:; "
        + "frame-ancestors 'none'; base-uri 'self'; form-action 'self'";

    /// <summary>Returns a response that contains a page in the shared layout.</summary>
    public static IResult Page<TPage, TView>(this HttpContext http, TView view)
        where TPage : ViewComponent<TView>
        where TView : IPageView => http.Html(http.RenderPage<TPage, TView>(view));

    /// <summary>Returns a redirection to one of the <see cref="PageUrls"/>, within the browser's session.</summary>
    public static IResult Redirect(string url) => Results.LocalRedirect($"~/{url}");

    /// <summary>Returns a response that contains an error page.</summary>
    public static IResult Error(this HttpContext http, ErrorView view) => http.Page<ErrorPage, ErrorView>(view);

    /// <summary>Returns the HTML of a page in the shared layout, with the menu for the caller's role.</summary>
    public static string RenderPage<TPage, TView>(this HttpContext http, TView view)
        where TPage : ViewComponent<TView>
        where TView : IPageView
    {
        var body = ComponentRenderer.CreateFragment<TPage, TView>(view);
        return ComponentRenderer.Render<PageLayout, LayoutView>(new LayoutView(view.Frame, CanSeeCluster(http), body)
        {
            BaseUrl = http.Request.PathBase + "/",
            HasAccess = http.GetTokenId() is not null,
            User = http.GetTokenId() is null or Callers.LocalId ? null : http.Caller().Name,
        });
    }

    /// <summary>Returns a response that contains rendered HTML, and sets the security headers for it.</summary>
    public static IResult Html(this HttpContext http, string html)
    {
        http.Response.Headers.ContentSecurityPolicy = Policy;

        // With "no-referrer", browsers send forms without an origin, and the server would reject them.
        http.Response.Headers["Referrer-Policy"] = "same-origin";
        return Results.Text(html, "text/html; charset=utf-8");
    }

    private static bool CanSeeCluster(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<RunCache>() is { Source.IsCluster: true }
        && http.Caller().Role >= Role.Operator;
}
