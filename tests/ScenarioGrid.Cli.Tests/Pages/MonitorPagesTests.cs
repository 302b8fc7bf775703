using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Web.Pages.Monitors;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Tests the pages of monitors and registered instances.</summary>
public sealed class MonitorPagesTests : IAsyncLifetime
{
    private readonly FakeMonitors _monitors = new(DateTimeOffset.UtcNow);
    private PageSite _site = null!;

    public async Task InitializeAsync() => _site = await PageSite.StartAsync(addServices: services => services
        .AddSingleton<IMonitorService>(_monitors)
        .AddSingleton<IRegistryService>(new FakeRegistry(DateTimeOffset.UtcNow)));

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task A_server_without_monitoring_explains_how_to_add_a_monitor()
    {
        await using var site = await PageSite.StartAsync();

        Assert.Contains("monitor add", await site.Client.GetStringAsync("/monitors"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, (await site.Client.GetAsync("/monitors/lender")).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await site.Client.GetAsync("/instances/aave")).StatusCode);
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
    [InlineData("run-01", "/runs/run-01")]
    [InlineData("run-02", "/runs/run-02%40local")]
    [InlineData("removed", null)]
    public void A_run_is_linked_if_the_user_can_open_it(string run, string? expected)
    {
        var status = _monitors.Statuses[0];
        var runs = new HashSet<string> { "run-01", "run-02", "run-02@local" };

        var view = new MonitorView(status, new MonitorHistoryPage([], null), true, runs, status.Since);

        Assert.Equal(expected, view.FindRunUrl(run));
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(1280, ColorScheme.Dark)]
    [InlineData(380, ColorScheme.Light)]
    public async Task The_list_leads_to_a_monitor_and_to_the_differences_in_its_data(int width, ColorScheme scheme)
    {
        var page = await _site.OpenAsync("monitors", width, scheme);
        await Expect(page.Locator("#monitors td .badge")).ToHaveTextAsync(["fail", "stale", "pending", "pass"]);
        await _site.AssertHealthyAsync(page, $"monitors-{width}-{scheme}");

        await page.Locator("#monitors a").First.ClickAsync();
        await Expect(page.Locator("#status h2")).ToHaveTextAsync("Fail");
        await Expect(page.Locator(".limit-chart")).ToHaveCountAsync(3);
        await Expect(page.Locator(".limit-chart").First.Locator(".gap")).ToHaveCountAsync(2);
        await Expect(page.Locator("#alerts .badge").First).ToHaveTextAsync("not delivered");
        await _site.AssertHealthyAsync(page, $"monitor-{width}-{scheme}");

        await page.Locator("#status .pages a").ClickAsync();
        await Expect(page.Locator("#differences li")).ToContainTextAsync("from 47M USD to 48M USD");
        await page.GetByRole(AriaRole.Link, new() { Name = "Older snapshots" }).ClickAsync();
        await page.WaitForURLAsync("**/*before=21*");
        await page.SelectOptionAsync("[name=from]", "2");
        await page.GetByRole(AriaRole.Button, new() { Name = "Compare" }).ClickAsync();
        await Expect(page.Locator("#differences li")).ToContainTextAsync("from 2M USD to 48M USD");
        await _site.AssertHealthyAsync(page, $"instance-{width}-{scheme}");
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task An_open_page_drops_its_pass_while_the_store_is_unavailable()
    {
        var page = await _site.OpenAsync("monitors/bridge");
        await Expect(page.Locator("#status h2")).ToHaveTextAsync("Pass");

        _monitors.IsDown = true;
        await RefreshAsync(page);
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("unknown");
        await Expect(page.Locator(".pass")).ToHaveCountAsync(0);

        _monitors.IsDown = false;
        await RefreshAsync(page);
        await Expect(page.Locator("#status h2")).ToHaveTextAsync("Pass");
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task An_update_keeps_the_definition_unfolded()
    {
        var page = await _site.OpenAsync("instances/local:aave");
        await page.Locator("summary").ClickAsync();

        _monitors.Statuses[2] = _monitors.Statuses[2] with { State = MonitorState.Paused };
        await RefreshAsync(page);

        await Expect(page.Locator("#status .pages .badge")).ToHaveTextAsync("paused");
        Assert.True(await page.Locator("details pre").IsVisibleAsync());
    }

    /// <summary>Makes a page request an update without waiting for its timer.</summary>
    private static async Task RefreshAsync(IPage page) =>
        await page.EvaluateAsync("document.dispatchEvent(new Event('visibilitychange'))");
}
