using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Api;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Silo.Tests.Web.Api;

public class CheckRoutesTests
{
    [Fact]
    public async Task A_model_reaches_the_service_with_its_constants_and_the_response_has_its_progress()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        using var response = await client.PostAsync(
            "/api/v1/checks?states=77&set=n%3D7&set=W%3D2", new StringContent("model", Encoding.UTF8));

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        using var document = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        var check = document.RootElement.GetProperty("check");
        Assert.Equal("alice", check.GetProperty("owner").GetString());
        Assert.Equal("running", check.GetProperty("state").GetString());
        Assert.Equal(
            """{"distinct":5,"generated":77,"depth":2,"frontier":3,"bytes":0,"rules":["""
            + """{"name":"n=7","text":"","actions":["","go"],"states":["0","1"]},"""
            + """{"name":"W=2","text":"","actions":["","go"],"states":["0","1"]}],"seconds":0}""",
            check.GetProperty("status").GetRawText());
    }

    [Fact]
    public async Task The_audit_log_records_who_submitted_and_cancelled_a_check()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);

        await client.PostAsync(CheckRoutes.Path, new StringContent("model"));
        await client.PostAsync($"{CheckRoutes.Path}/mine/cancel", null);

        var hash = Convert.ToHexStringLower(SHA256.HashData("model"u8));
        Assert.Contains($"audit: submit check=mine spec={hash} by=alice", server.Log, StringComparison.Ordinal);
        Assert.Contains("audit: cancel check=mine by=alice", server.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Checks_and_campaigns_share_the_rate_limit_on_submissions()
    {
        await using var server = await TestApiServer.StartAsync(new HttpLimits { SubmitsPerMinute = 1 });
        using var client = server.CreateClient(Role.Submitter);

        using var campaign = await client.PostAsync(CampaignRoutes.Path, new StringContent("campaign"));
        using var check = await client.PostAsync(CheckRoutes.Path, new StringContent("model"));
        using var poll = await client.GetAsync($"{CheckRoutes.Path}/mine");

        Assert.Equal(HttpStatusCode.Accepted, campaign.StatusCode);
        Assert.Equal(HttpStatusCode.TooManyRequests, check.StatusCode);
        Assert.Equal(HttpStatusCode.OK, poll.StatusCode);
    }
}
