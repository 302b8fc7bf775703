using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Http;

/// <summary>The OpenAPI document and the helpers with which routes describe themselves.</summary>
internal static class OpenApi
{
    public const string Path = "/api/v1/openapi.json";

    /// <summary>The route that serves the document at <see cref="Path"/>.</summary>
    public const string RoutePattern = "/api/{documentName}/openapi.json";

    private const string Document = "v1";
    private const string Bearer = "bearer";
    private static readonly int[] CommonErrorStatuses = [401, 403, 429, 500, 503, 504];

    /// <summary>Registers the services that generate the document.</summary>
    public static void AddDocument(IServiceCollection services) => services.AddOpenApi(Document, options =>
    {
        // Users generate clients from the document, so its version does not follow the framework's default.
        options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
        options.AddDocumentTransformer(DescribeApiAsync);
    });

    /// <summary>Documents the error statuses of a route, in addition to those that all routes can return.</summary>
    public static RouteHandlerBuilder ProducesErrors(this RouteHandlerBuilder route, params int[] statuses)
    {
        foreach (var status in CommonErrorStatuses.Union(statuses).Order())
        {
            route.Produces<ProblemDocument>(status, "application/problem+json");
        }

        return route;
    }

    /// <summary>Documents that the request body is a campaign file, which the route reads itself.</summary>
    public static void AcceptsYaml(this RouteHandlerBuilder route) =>
        route.AddOpenApiOperationTransformer((operation, _, _) =>
        {
            var text = new OpenApiMediaType { Schema = new OpenApiSchema { Type = JsonSchemaType.String } };
            operation.RequestBody = new OpenApiRequestBody
            {
                Required = true,
                Description = "The campaign file, at most 4 MiB of UTF-8.",
                Content = new Dictionary<string, IOpenApiMediaType> { ["application/yaml"] = text },
            };
            return Task.CompletedTask;
        });

    /// <summary>Documents that the request body is a JSON object, which the route reads itself.</summary>
    public static void AcceptsJson<T>(this RouteHandlerBuilder route) =>
        route.AddOpenApiOperationTransformer(async (operation, context, cancellationToken) =>
        {
            var schema = await context.GetOrCreateSchemaAsync(typeof(T), null, cancellationToken);
            var json = new OpenApiMediaType { Schema = schema };
            operation.RequestBody = new OpenApiRequestBody
            {
                Required = true,
                Description = "At most 4 MiB of UTF-8. Unknown properties are rejected.",
                Content = new Dictionary<string, IOpenApiMediaType> { ["application/json"] = json },
            };
        });

    private static Task DescribeApiAsync(
        OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken cancellationToken)
    {
        document.Info = new() { Title = "ScenarioGrid", Version = "1" };
        document.Servers?.Clear();
        document.Components ??= new();
        document.Components.SecuritySchemes ??= new Dictionary<string, IOpenApiSecurityScheme>();
        document.Components.SecuritySchemes[Bearer] = new OpenApiSecurityScheme
        {
            Type = SecuritySchemeType.Http, Scheme = Bearer, Description = "A token from the silo's tokens file.",
        };
        document.Security = [new() { [new OpenApiSecuritySchemeReference(Bearer, document)] = [] }];
        return Task.CompletedTask;
    }
}
