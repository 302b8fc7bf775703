using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ScenarioGrid.Client.Monitoring;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class MonitorPagesTests
{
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
        await Expect(page.Locator("[data-chart=limit] svg")).ToHaveCountAsync(3);
        await Expect(page.Locator("[data-chart=status] svg")).ToContainTextAsync("stale");
        await Expect(page.Locator("#alerts .badge").First).ToHaveTextAsync("not delivered");
        await _site.AssertHealthyAsync(page, $"monitor-{width}-{scheme}");

        await page.Locator("#status .pages a").ClickAsync();
        await Expect(page.Locator("#differences li")).ToContainTextAsync("from 47M USD to 48M USD");
        await page.GetByRole(AriaRole.Link, new() { Name = "Older snapshots" }).ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex("before=21"));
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
        await Expect(page.Locator("chart-figure:not(:has(svg))")).ToHaveCountAsync(0);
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

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_new_snapshot_keeps_the_chosen_versions()
    {
        var page = await _site.OpenAsync("instances/local:aave");
        await page.SelectOptionAsync("[name=from]", "100");
        _registry.Versions++;

        await RefreshAsync(page);

        await Expect(page.Locator("[name=to] option").First).ToHaveAttributeAsync("value", "121");
        await Expect(page.Locator("[name=from]")).ToHaveValueAsync("100");
        await Expect(page.Locator("[name=to]")).ToHaveValueAsync("120");
    }

    /// <summary>Makes a page request an update without waiting for its timer.</summary>
    private static async Task RefreshAsync(IPage page) =>
        await page.EvaluateAsync("document.dispatchEvent(new Event('visibilitychange'))");
}
