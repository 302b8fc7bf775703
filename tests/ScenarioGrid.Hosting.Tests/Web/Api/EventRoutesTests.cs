using System.Net.ServerSentEvents;
using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Hosting.Tests.Web.Api;

public class EventRoutesTests
{
    private const string Events = "/api/v1/campaigns/mine/events";

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_stream_reports_each_change_and_ends_with_the_final_state()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        var states = new List<(string Type, CampaignState State, long Done)>();
        await foreach (var item in ReadEventsAsync(client))
        {
            var status = JsonSerializer.Deserialize<CampaignDocument>(item.Data, ApiDocuments.Options)!;
            states.Add((item.EventType, status.State, status.Done));
            var isFirst = states.Count == 1;
            server.Service.Done = isFirst ? 18 : 36;
            server.Service.State = isFirst ? CampaignState.Running : CampaignState.Completed;
        }

        Assert.Equal(
            [
                ("status", CampaignState.Running, 0), ("status", CampaignState.Running, 18),
                ("status", CampaignState.Completed, 36),
            ],
            states);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_store_outage_is_reported_once_and_the_stream_continues_afterwards()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        var types = new List<string>();
        await foreach (var item in ReadEventsAsync(client))
        {
            types.Add(item.EventType);
            server.Service.Fault = types.Count == 1 ? new StoreException("Redis does not respond") : null;
            server.Service.State = types.Count == 1 ? CampaignState.Running : CampaignState.Completed;
        }

        Assert.Equal(["status", "problem", "status"], types);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_stream_ends_when_its_campaign_is_removed()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        var last = "";
        await foreach (var item in ReadEventsAsync(client))
        {
            last = item.Data;
            server.Service.Fault = new GridException(GridErrorCode.UnknownCampaign, "gone");
        }

        Assert.Contains("UNKNOWN_CAMPAIGN", last, StringComparison.Ordinal);
    }

    /// <summary>The three cases are a deleted token, an expired token and a changed role.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("alice viewer .*", "")]
    [InlineData("(alice viewer .* )20", "${1}19")]
    [InlineData("alice viewer", "alice submitter")]
    public async Task The_stream_ends_when_its_token_becomes_invalid(string line, string changed)
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        var items = new List<SseItem<string>>();
        await ReadAllAsync().WaitAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(["status", "problem"], items.Select(i => i.EventType));
        Assert.Contains("UNAUTHENTICATED", items[1].Data, StringComparison.Ordinal);

        async Task ReadAllAsync()
        {
            await foreach (var item in ReadEventsAsync(client))
            {
                items.Add(item);
                server.EditTokens(text => Regex.Replace(text, line, changed));
            }
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_token_may_have_4_open_streams_at_a_time()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        var open = new List<HttpResponseMessage>();
        for (var i = 0; i < 4; i++)
        {
            open.Add(await client.GetAsync(Events, HttpCompletionOption.ResponseHeadersRead));
            Assert.Equal("text/event-stream", open[i].Content.Headers.ContentType!.MediaType);
            Assert.Equal(["no"], open[i].Headers.GetValues("X-Accel-Buffering"));
        }

        using var fifth = await client.GetAsync(Events, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(429, (int)fifth.StatusCode);
        using var other = server.CreateClient(Role.Operator);
        using var others = await other.GetAsync(Events, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(200, (int)others.StatusCode);

        // Completing the campaign closes the four streams.
        server.Service.State = CampaignState.Completed;
        await Task.WhenAll(open.Select(o => o.Content.ReadAsStringAsync()));
        server.Service.State = CampaignState.Running;
        using var next = await client.GetAsync(Events, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(200, (int)next.StatusCode);
        open.ForEach(o => o.Dispose());
    }

    [Fact]
    public async Task An_open_stream_does_not_delay_shutdown()
    {
        var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        using var response = await client.GetAsync(Events, HttpCompletionOption.ResponseHeadersRead);
        await server.StopAsync().WaitAsync(TimeSpan.FromSeconds(15));
        var text = await response.Content.ReadAsStringAsync();
        Assert.Contains("event: status", text, StringComparison.Ordinal);
        await server.DisposeAsync();
    }

    private static async IAsyncEnumerable<SseItem<string>> ReadEventsAsync(HttpClient client)
    {
        using var response = await client.GetAsync(Events, HttpCompletionOption.ResponseHeadersRead);
        await foreach (var item in SseParser.Create(await response.Content.ReadAsStreamAsync()).EnumerateAsync())
        {
            yield return item;
        }
    }
}
