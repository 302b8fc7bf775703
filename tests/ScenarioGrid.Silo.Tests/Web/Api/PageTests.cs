using System.Net;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Silo.Tests.Web.Api;

/// <summary>The pages of a silo, which ask people for a token.</summary>
public sealed class PageTests : IAsyncLifetime
{
    private TestFront _front = null!;

    public async Task InitializeAsync() => _front = await TestFront.Start();

    public async Task DisposeAsync() => await _front.DisposeAsync();

    [Fact]
    public async Task Who_has_no_token_is_asked_for_it()
    {
        using var nobody = Browser();

        var refused = await nobody.GetAsync("/");
        Assert.Equal((HttpStatusCode.Redirect, "/login"), (refused.StatusCode, refused.Headers.Location!.ToString()));
        Assert.Contains("type=\"password\"", await nobody.GetStringAsync("/login"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await nobody.GetAsync("/page.css")).StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, (await nobody.GetAsync("/api/v1/campaigns")).StatusCode);
        Assert.Contains("no such token", await LogIn(nobody, "sg_wrong"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Redirect, (await nobody.GetAsync("/")).StatusCode);
    }

    [Fact]
    public async Task A_link_that_was_sent_leads_to_its_page_after_the_login()
    {
        const string Link = "/runs/mine/explore?x=pool.fee&design=3";
        using var reader = Browser();
        var login = (await reader.GetAsync(Link)).Headers.Location!.OriginalString;

        var answer = await Post(reader, login, ("token", _front.Tokens[Role.Viewer]));

        Assert.Equal(Link, answer.Headers.Location!.OriginalString);
    }

    [Theory]
    [InlineData("https://evil.example")]
    [InlineData("//evil.example")]
    [InlineData("/%5Cevil.example")]
    [InlineData("/%09/evil.example")]
    [InlineData("/%C3%A4")]
    public async Task The_login_leads_to_no_other_site(string next)
    {
        using var reader = Browser();

        var answer = await Post(reader, $"/login?next={next}", ("token", _front.Tokens[Role.Viewer]));

        Assert.Equal("/", answer.Headers.Location!.OriginalString);
    }

    [Fact]
    public async Task A_viewer_looks_and_changes_nothing()
    {
        using var viewer = Browser();
        await LogIn(viewer, _front.Tokens[Role.Viewer]);

        Assert.Contains("href=\"/runs/mine\"", await viewer.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.DoesNotContain(">Run</button>", await viewer.GetStringAsync("/try"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, (await Post(viewer, "/runs/mine/cancel")).StatusCode);
        Assert.Contains("may only look", await Text(await Post(viewer, "/try", ("text", "a: b"))),
            StringComparison.Ordinal);
        Assert.Empty(_front.Front.Changes);
        Assert.Empty(_front.Front.Submissions);
    }

    [Fact]
    public async Task A_submitter_begins_and_ends_campaigns()
    {
        using var submitter = Browser();
        await LogIn(submitter, _front.Tokens[Role.Submitter]);

        var begun = await Post(submitter, "/try", ("text", "campaign: x\r\n"));
        Assert.Equal("/runs/new", begun.Headers.Location!.ToString());
        Assert.Equal("campaign: x\n", Assert.Single(_front.Front.Submissions).Submission.Text);
        Assert.Equal("/runs/mine", (await Post(submitter, "/runs/mine/cancel")).Headers.Location!.ToString());
        Assert.Single(_front.Front.Changes);
        Assert.Contains("submit campaign=new spec=", _front.Log, StringComparison.Ordinal);
        Assert.Contains("cancel campaign=mine by=alice", _front.Log, StringComparison.Ordinal);
        Assert.DoesNotContain(_front.Tokens[Role.Submitter], _front.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_an_operator_sees_the_cluster()
    {
        using var viewer = Browser();
        await LogIn(viewer, _front.Tokens[Role.Viewer]);
        var refused = await viewer.GetAsync("/cluster");

        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        Assert.Contains("Only an operator sees the cluster", await Text(refused), StringComparison.Ordinal);
        Assert.DoesNotContain("href=\"/cluster\"", await viewer.GetStringAsync("/"), StringComparison.Ordinal);

        using var @operator = Browser();
        await LogIn(@operator, _front.Tokens[Role.Operator]);
        var page = await @operator.GetStringAsync("/cluster");

        Assert.Contains("href=\"/cluster\"", await @operator.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.Contains("<b>1 of 1</b><span>silos work</span>", page, StringComparison.Ordinal);
        Assert.Contains("<b>31</b><span>cells wait for their result</span>", page, StringComparison.Ordinal);
        Assert.Contains("href=\"/runs/hers\"", page, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await @operator.GetAsync(OpenApi.Path)).StatusCode);
        Assert.Contains($"href=\"{OpenApi.Path}\"", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_of_another_site_cannot_use_the_cookie()
    {
        using var submitter = Browser();
        await LogIn(submitter, _front.Tokens[Role.Submitter]);
        using var foreign = new HttpRequestMessage(HttpMethod.Post, "/runs/mine/cancel");
        foreign.Headers.Add("Origin", "https://evil.example");

        Assert.Equal(HttpStatusCode.Forbidden, (await submitter.SendAsync(foreign)).StatusCode);
        Assert.Empty(_front.Front.Changes);
    }

    /// <summary>A client that keeps cookies and follows nothing by itself.</summary>
    private HttpClient Browser() => new(new HttpClientHandler { AllowAutoRedirect = false })
    {
        BaseAddress = _front.Address,
    };

    private static async Task<string> LogIn(HttpClient client, string token) =>
        await Text(await Post(client, "/login", ("token", token)));

    private static Task<HttpResponseMessage> Post(
        HttpClient client, string path, params (string Name, string Value)[] fields) =>
        client.PostAsync(path, new FormUrlEncodedContent(fields.ToDictionary(f => f.Name, f => f.Value)));

    private static Task<string> Text(HttpResponseMessage answer) => answer.Content.ReadAsStringAsync();
}
