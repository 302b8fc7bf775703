using System.Net;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Hosting.Tests.Web.Api;

public class CampaignRoutesTests
{
    private const string Campaigns = "/api/v1/campaigns";

    [Fact]
    public async Task A_submission_reaches_the_service_unchanged_and_the_response_has_its_URL()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        using var response = await client.PostAsync(
            $"{Campaigns}?blockPaths=128&priority=high&id=mine&partitioned=true",
            new StringContent("näme: x\n", Encoding.UTF8));
        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.Equal("/api/v1/campaigns/mine", response.Headers.Location!.ToString());
        Assert.Equal(
            """{"schemaVersion":2,"campaign":"mine","isNew":true,"cells":36}""",
            await response.Content.ReadAsStringAsync());
        var (submission, caller) = Assert.Single(server.Service.Submissions);
        Assert.Equal(new("näme: x\n", 128, true, Priority.High, "mine"), submission);
        Assert.Equal(new(FakeCampaignService.Owner, Role.Submitter), caller);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("?priority=urgent", "priority 'urgent'")]
    [InlineData("?priority=1", "priority '1'")]
    [InlineData("?blockPaths=", "blockPaths")]
    [InlineData("?blockPaths=8&blockPaths=16", "blockPaths")]
    [InlineData("?blockPaths=99999999999", "blockPaths")]
    [InlineData("?partitioned", "partitioned")]
    [InlineData("?blockPaths=many", "blockPaths")]
    [InlineData("?partitioned=perhaps", "partitioned")]
    public async Task The_error_for_an_invalid_submission_option_names_the_option(string query, string part)
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        using var response = await client.PostAsync(Campaigns + query, new StringContent("x"));
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var text = await response.Content.ReadAsStringAsync();
        Assert.Contains("\"INVALID\"", text, StringComparison.Ordinal);
        using var problem = JsonDocument.Parse(text);
        Assert.Contains(part, problem.RootElement.GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Empty(server.Service.Submissions);
    }

    [Fact]
    public async Task A_text_that_is_not_UTF_8_is_invalid()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        using var response = await client.PostAsync(Campaigns, new ByteArrayContent([0xff, 0xfe, 0x00]));
        Assert.Equal((HttpStatusCode.BadRequest, "INVALID"),
            (response.StatusCode, await TestApiServer.ReadErrorCodeAsync(response)));
    }

    [Fact]
    public async Task A_campaign_status_survives_a_round_trip_through_JSON()
    {
        await using var server = await TestApiServer.StartAsync();
        server.Service.Done = 7;
        using var client = server.CreateClient(Role.Viewer);
        var text = await client.GetStringAsync($"{Campaigns}/mine");
        Assert.StartsWith(
            """{"schemaVersion":2,"campaign":"mine","owner":"alice","state":"running","cells":36,"done":7,""", text,
            StringComparison.Ordinal);
        var sent = await server.Service.GetStatusAsync("mine", Caller.Local);
        var read = JsonSerializer.Deserialize<CampaignDocument>(text, ApiDocuments.Options)!.ToStatus();
        Assert.Equal(sent.Counts, read.Counts);
        Assert.Equal(sent with { Counts = read.Counts }, read);
    }

    [Fact]
    public async Task The_tasks_of_a_campaign_survive_a_round_trip_through_JSON()
    {
        var sent = await new FakeCampaignService().GetStatusAsync("mine", Caller.Local);
        sent = sent with { Tasks = new(5, 2, "tactics", "s1"), Counts = new() { [CounterNames.Cases] = 9 } };

        var text = JsonSerializer.Serialize(CampaignDocument.From(sent), ApiDocuments.Options);
        var read = JsonSerializer.Deserialize<CampaignDocument>(text, ApiDocuments.Options)!.ToStatus();

        Assert.Contains(
            """{"ready":5,"running":2,"step":"tactics","coordinator":"s1",""", text, StringComparison.Ordinal);
        Assert.Equal("tactics: 2 running, 5 ready, 9 finished after the sweep", read.DescribeTasks());
    }

    [Fact]
    public async Task Lists_logs_and_the_cluster_status_survive_a_round_trip_through_JSON()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Operator);
        var list = await GetJsonAsync<CampaignListDocument>(client, Campaigns);
        Assert.Equal(["mine", "hers"], list.Campaigns.Select(c => c.Campaign));
        var log = (await GetJsonAsync<LogDocument>(client, $"{Campaigns}/mine/log?from=4")).ToPage();
        Assert.Equal((5, new LogLine(1_767_225_600_123, "accepted")), (log.Next, Assert.Single(log.Lines)));
        var sent = await server.Service.GetClusterStatusAsync(Caller.Local);
        var read = (await GetJsonAsync<ClusterDocument>(client, "/api/v1/cluster")).ToStatus();
        Assert.Equal(sent with { Silos = read.Silos, Lost = read.Lost, Left = read.Left }, read);
        Assert.Equal(sent.Lost, read.Lost);
        Assert.Equal(sent.Silos[0] with { Slots = read.Silos[0].Slots }, Assert.Single(read.Silos));
    }

    [Fact]
    public async Task The_campaign_file_is_returned_unchanged_as_YAML()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        using var response = await client.GetAsync($"{Campaigns}/mine/campaign.yaml");
        Assert.Equal("application/yaml", response.Content.Headers.ContentType!.MediaType);
        Assert.Equal(Encoding.UTF8.GetBytes(FakeCampaignService.Text), await response.Content.ReadAsByteArrayAsync());
    }

    [Fact]
    public async Task Cancelling_passes_on_the_reason_and_returns_the_new_state()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        using var response = await client.PostAsync($"{Campaigns}/mine/cancel?reason=too%20late", null);
        Assert.Contains(
            "\"state\":\"cancelled\"", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal("cancel mine: too late", Assert.Single(server.Service.Changes));
        using var tooLong = await client.PostAsync($"{Campaigns}/mine/cancel?reason={new string('x', 501)}", null);
        Assert.Equal(HttpStatusCode.BadRequest, tooLong.StatusCode);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("UNKNOWN_CAMPAIGN", 404)]
    [InlineData("FORBIDDEN", 403)]
    [InlineData("INVALID", 400)]
    [InlineData("CONFLICT", 409)]
    [InlineData("NOT_ENDED", 409)]
    [InlineData("BUSY", 429)]
    [InlineData("STORE_DOWN", 503)]
    [InlineData("STORE_LOST", 410)]
    public async Task An_error_code_maps_to_its_HTTP_status_and_keeps_its_message(string code, int status)
    {
        await using var server = await TestApiServer.StartAsync();
        server.Service.Fault = GridException.FromResponse(code, "what happened");
        using var client = server.CreateClient(Role.Submitter);
        using var response = await client.PostAsync(Campaigns, new StringContent("x"));
        Assert.Equal(status, (int)response.StatusCode);
        Assert.Equal("application/problem+json", response.Content.Headers.ContentType!.MediaType);
        using var problem = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        Assert.Equal(code, problem.RootElement.GetProperty("code").GetString());
        Assert.Equal("what happened", problem.RootElement.GetProperty("detail").GetString());
        Assert.Equal(code == "BUSY", response.Headers.RetryAfter is not null);
    }

    [Fact]
    public async Task An_unexpected_error_is_logged_and_its_details_are_not_sent_to_the_client()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        foreach (var error in new Exception[]
        {
            new InvalidOperationException("secret detail"),
            new GridException(GridErrorCode.Internal, "secret detail at X.cs"),
        })
        {
            server.Service.Fault = error;
            using var response = await client.GetAsync(Campaigns);
            var text = await response.Content.ReadAsStringAsync();
            Assert.Equal(
                (HttpStatusCode.InternalServerError, "INTERNAL"), (response.StatusCode,
                    await TestApiServer.ReadErrorCodeAsync(response)));
            Assert.DoesNotContain("secret", text, StringComparison.Ordinal);
            Assert.DoesNotContain("FakeCampaignService", text, StringComparison.Ordinal);
        }

        Assert.Contains("InvalidOperationException: secret detail", server.Log, StringComparison.Ordinal);
        Assert.Contains("FakeCampaignService", server.Log, StringComparison.Ordinal);
    }

    private static async Task<T> GetJsonAsync<T>(HttpClient client, string path) =>
        JsonSerializer.Deserialize<T>(await client.GetStringAsync(path), ApiDocuments.Options)!;
}
