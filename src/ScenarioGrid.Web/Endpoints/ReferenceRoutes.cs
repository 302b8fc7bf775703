using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>What campaigns are made of: a list that is searched, and a page for each entry.</summary>
internal static class ReferenceRoutes
{
    public static void MapReference(this IEndpointRouteBuilder app, ComponentCatalog catalog)
    {
        var index = new Lazy<ReferenceIndex>(() => new ReferenceIndex(catalog));
        app.MapGet(ReferencePage.Address, (HttpContext http, string? text) =>
            http.Page(ReferencePage.Of(index.Value, text ?? "")));
        app.MapGet($"{ReferencePage.Address}/{{name}}", (HttpContext http, string name) =>
        {
            if (new ReferenceEntryPage(index.Value).Of(name, ExampleCampaigns.Using(name)) is { } page)
            {
                return http.Page(page);
            }

            http.Response.StatusCode = StatusCodes.Status404NotFound;
            return http.Page(new ReferenceEntryPage(index.Value).Missing(name));
        });
    }
}
