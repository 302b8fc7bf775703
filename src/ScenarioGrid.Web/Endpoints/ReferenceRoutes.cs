using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Routes of the reference: a searchable list and one page per entry.</summary>
internal static class ReferenceRoutes
{
    public static void MapReference(this IEndpointRouteBuilder app, ComponentCatalog catalog)
    {
        var index = new Lazy<ReferenceIndex>(() => new ReferenceIndex(catalog));
        app.MapGet(PageUrls.Reference, (HttpContext http, string? text) =>
            http.Page<ReferencePage, ReferenceView>(new ReferenceView(index.Value, text ?? "")));
        app.MapGet($"{PageUrls.Reference}/{{name}}", (HttpContext http, string name) =>
            GetEntry(http, index.Value, name));
    }

    private static IResult GetEntry(HttpContext http, ReferenceIndex index, string name)
    {
        if (index.Glossary.Find(name) is { } entry)
        {
            var view = new ReferenceEntryView(index, entry, ExampleCampaigns.FindByUsage(name));
            return http.Page<ReferenceEntryPage, ReferenceEntryView>(view);
        }

        http.Response.StatusCode = StatusCodes.Status404NotFound;
        return http.Error(new ErrorView(ReferenceView.SharedFrame, index.Glossary.DescribeUnknownName(name))
        {
            Back = new LinkView("All entries", PageUrls.Reference),
        });
    }
}
