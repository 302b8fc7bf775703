using System.Net;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Web.Pages.Monitors;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Tests the pages of monitors and registered instances.</summary>
[Trait("Run", "Nightly")]
public sealed partial class MonitorPagesTests : IAsyncLifetime
{
    private readonly FakeMonitors _monitors = new(DateTimeOffset.UtcNow);
    private readonly FakeRegistry _registry = new(DateTimeOffset.UtcNow);
    private PageSite _site = null!;

    public async Task InitializeAsync() => _site = await PageSite.StartAsync(addServices: services => services
        .AddSingleton<IMonitorService>(_monitors)
        .AddSingleton<IRegistryService>(_registry));

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task A_server_without_monitoring_explains_how_to_add_a_monitor()
    {
        await using var site = await PageSite.StartAsync();

        Assert.Contains("monitor add", await site.Client.GetStringAsync("/monitors"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, (await site.Client.GetAsync("/monitors/lender")).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await site.Client.GetAsync("/instances/aave")).StatusCode);
    }

    [Fact]
    public async Task The_page_of_a_bridge_lists_its_routes() => Assert.Matches(
        "(?s)wormhole: upgrade.*>\\$300M<.*>unknown<", await _site.Client.GetStringAsync("/instances/local:wormhole"));

    [Theory]
    [InlineData("2.5m", ">\\$2.5M<")]
    [InlineData("1,000", ">\\$(1k|1,000)<")]
    [InlineData("$250,000", ">\\$250k<")]
    [InlineData("much", "is not an amount.*>\\$1M<")]
    public async Task The_page_of_a_router_has_its_venues_and_its_limit_whatever_the_sale(string sale, string expected)
    {
        _registry.HasRouter = true;

        var page = await _site.Client.GetStringAsync($"/instances/local:router?sale={Uri.EscapeDataString(sale)}");

        Assert.Matches($"(?s)Sellers receive.*instances/local%3Aweth-usdc.*Slippage limit.*5 %.*{expected}", page);
        Assert.Matches("(?s)marginal price.*>average slippage<", page);
    }

    [Theory]
    [InlineData("/monitors", 200)]
    [InlineData("/monitors/lender", 200)]
    [InlineData("/monitors/lender?before=2", 200)]
    [InlineData("/monitors/lender?before=1", 200)]
    [InlineData("/monitors/governor", 200)]
    [InlineData("/monitors/<img src=x>", 404)]
    [InlineData("/instances/local:aave", 200)]
    [InlineData("/instances/local:aave?to=1", 200)]
    [InlineData("/instances/local:aave?from=999", 404)]
    [InlineData("/instances/local:safe", 200)]
    [InlineData("/instances/local:wormhole", 200)]
    [InlineData("/instances/local:weth-usdc", 200)]
    public async Task A_page_encodes_untrusted_text_and_has_a_content_security_policy(string path, int status)
    {
        using var response = await _site.Client.GetAsync(path);

        Assert.Equal(status, (int)response.StatusCode);
        Assert.DoesNotContain("<img", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Contains("default-src 'none'", response.Headers.GetValues("Content-Security-Policy").Single(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stale_monitor_shows_no_pass_although_its_latest_evaluation_passed()
    {
        var html = await _site.Client.GetStringAsync("/monitors/pool");

        Assert.Contains("not current", html, StringComparison.Ordinal);
        Assert.DoesNotContain("pass", html, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("run-01", "runs/run-01")]
    [InlineData("run-02", "runs/run-02%40local")]
    [InlineData("removed", null)]
    public void A_run_is_linked_if_the_user_can_open_it(string run, string? expected)
    {
        var status = _monitors.Statuses[0];
        var runs = new HashSet<string> { "run-01", "run-02", "run-02@local" };

        var view = new MonitorView(status, new MonitorHistoryPage([], null), true, runs, status.Since);

        Assert.Equal(expected, view.FindRunUrl(run));
    }
}
