using System.Text.Json;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Hosting.Tests.Web.Api;
using ScenarioGrid.Web.Http;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

public class OpenApiTests
{
    [Fact]
    public async Task The_document_lists_every_route_with_a_summary_and_its_error_statuses()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        using var document = JsonDocument.Parse(await client.GetStringAsync(OpenApi.Path));
        var listed = document.RootElement.GetProperty("paths").EnumerateObject()
            .SelectMany(p => p.Value.EnumerateObject().Select(v => (Path: p.Name, Verb: v.Name, Operation: v.Value)))
            .ToList();
        var endpoints = server.Services.GetServices<EndpointDataSource>().SelectMany(s => s.Endpoints)
            .OfType<RouteEndpoint>().Where(e => e.Metadata.GetMetadata<IExcludeFromDescriptionMetadata>() is null);
        var routes = endpoints.SelectMany(e => e.Metadata.GetMetadata<HttpMethodMetadata>()!.HttpMethods
            .Select(method => $"{method.ToLowerInvariant()} /{e.RoutePattern.RawText!.Trim('/')}"));
        var mapped = routes.Where(r => !r.EndsWith("/metrics", StringComparison.Ordinal)
            && !r.EndsWith("openapi.json", StringComparison.Ordinal));
        Assert.Equal(
            mapped.Order(StringComparer.Ordinal),
            listed.Select(r => $"{r.Verb} {r.Path}").Order(StringComparer.Ordinal));
        Assert.All(listed, r =>
        {
            Assert.NotEqual("", r.Operation.GetProperty("summary").GetString());
            Assert.NotEqual("", r.Operation.GetProperty("operationId").GetString());
            Assert.True(
                r.Path.StartsWith("/health", StringComparison.Ordinal)
                || r.Operation.GetProperty("responses").TryGetProperty("401", out _),
                r.Path);
        });
        Assert.True(document.RootElement.GetProperty("components").GetProperty("securitySchemes")
            .TryGetProperty("bearer", out _));
    }

    [Fact]
    public async Task The_document_describes_the_layout_of_a_campaign_as_optional()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        using var document = JsonDocument.Parse(await client.GetStringAsync(OpenApi.Path));
        var schemas = document.RootElement.GetProperty("components").GetProperty("schemas");
        var campaign = schemas.GetProperty(nameof(CampaignDocument));
        Assert.True(campaign.GetProperty("properties").TryGetProperty("layout", out _));
        Assert.DoesNotContain("layout", campaign.GetProperty("required").EnumerateArray().Select(p => p.GetString()));
    }

    [Fact]
    public async Task The_document_describes_the_body_and_the_response_of_a_refresh_schedule()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        using var document = JsonDocument.Parse(await client.GetStringAsync(OpenApi.Path));
        var put = document.RootElement.GetProperty("paths").GetProperty("/api/v1/instances/{id}/schedule")
            .GetProperty("put");
        Assert.Matches("intervalSeconds|RefreshSchedule", put.GetProperty("requestBody").GetRawText());
        Assert.Matches("InstanceStatus", put.GetProperty("responses").GetProperty("200").GetRawText());
    }

    [Fact]
    public async Task The_document_describes_the_body_and_parameters_of_a_submission()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        using var document = JsonDocument.Parse(await client.GetStringAsync(OpenApi.Path));
        var post = document.RootElement.GetProperty("paths").GetProperty("/api/v1/campaigns").GetProperty("post");
        Assert.True(post.GetProperty("requestBody").GetProperty("content").TryGetProperty("application/yaml", out _));
        Assert.Equal(
            ["blockPaths", "priority", "id", "partitioned", "followUp", "map"],
            post.GetProperty("parameters").EnumerateArray().Select(p => p.GetProperty("name").GetString()));
    }
}
