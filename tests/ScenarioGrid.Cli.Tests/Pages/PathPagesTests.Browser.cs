using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Tests.Reporting;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class PathPagesTests
{
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task The_timeline_is_shown_and_another_path_can_be_selected(int width, ColorScheme scheme)
    {
        var page = await _site.OpenAsync(Address("replay"), width, scheme);
        var heading = page.Locator("#system h2");
        await Expect(heading).ToContainTextAsync("the worst of 16");
        await Expect(page.Locator(".timeline")).ToContainTextAsync("vaults: bad debt");
        await Expect(page.Locator(".timeline")).ToContainTextAsync("ETH falls by 50 % in 2 hours");
        await Expect(page.Locator("chart-figure svg path").Nth(10)).ToBeAttachedAsync();

        await page.Locator("[data-chart=price-eth] .plot").HoverAsync();
        await Expect(page.Locator("[data-chart=price-eth] .tip")).ToContainTextAsync("Price: $");
        await _site.AssertHealthyAsync(page, $"path-{width}-{scheme}");

        var pathField = page.Locator("input[name=path]");
        await pathField.FillAsync("3");
        await pathField.PressAsync("Enter");
        await Expect(page).ToHaveURLAsync(new Regex(@"/replay\?cell=1&path=3$"));
        await Expect(heading).ToContainTextAsync(new Regex(@"path 3\s*$"));
        await _site.AssertHealthyAsync(page, $"path-other-{width}-{scheme}");
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task The_system_map_replays_a_path(int width, ColorScheme scheme)
    {
        var page = await _site.OpenAsync(Address("replay"), width, scheme);
        await Expect(page.Locator("#edges g").Nth(4)).ToBeAttachedAsync();
        var chain = FindInstance(page, "ethereum");
        await Expect(chain).Not.ToContainClassAsync("closed");

        await SeekAsync(page, 15 * 3600);
        await Expect(chain).ToContainClassAsync("closed");
        await Expect(page).ToHaveURLAsync(new Regex("[?&]at="));

        // The middle of a curve's bounding box is not always on the curve, so the event is sent directly.
        var tooltip = page.Locator("#tip");
        await page.Locator("#edges .hit-area").First.DispatchEventAsync("pointerenter");
        await Expect(tooltip).ToContainTextAsync("reads ");

        await page.Locator("#play").ClickAsync();
        await page.WaitForFunctionAsync("() => document.getElementById('clock').textContent > '0d 16:00'");
        await page.Locator("#play").ClickAsync();

        await Browser.FocusAsync(FindInstance(page, "vaults"));
        await Expect(tooltip).ToContainTextAsync("Mean over all paths: bad debt");
        await _site.AssertHealthyAsync(page, $"map-{width}-{scheme}");
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task The_system_map_groups_400_instances_by_chain_and_shows_a_theft_spreading()
    {
        var file = Path.Combine(_site.Root, "system.yaml");
        await File.WriteAllTextAsync(file, SampleSystem.Write(chains: 12) + "store: []");
        (await ConsoleRun.RunAsync("run", file, "--runs", _site.Root, "--id", "system")).Expect(ExitCode.Ok);

        var page = await _site.OpenAsync("runs/system/replay");
        await Expect(page.Locator(".instance")).ToHaveCountAsync(400);
        await Expect(page.Locator(".chains .chain")).ToHaveCountAsync(12);
        await Expect(page.Locator(".chain[aria-label=chain-7] .instance")).ToHaveCountAsync(33);
        await Expect(page.Locator(".chain-loss")).ToHaveCountAsync(13);
        await Expect(page.Locator(".chain-loss").First).ToContainTextAsync("chain-0 value stolen");
        await Expect(page.Locator("#edges g")).ToHaveCountAsync(13);
        await _site.AssertHealthyAsync(page, "map-400");

        // The oracles are fixed, so no loan is liquidated, and the lenders book their bad debt only at the end.
        var losers = page.Locator(".instance.lost", new() { HasText = "lend-" });
        await SeekAsync(page, 0);
        await Expect(losers).ToHaveCountAsync(0);
        await SeekAsync(page, 3 * 3600);
        await Expect(losers).ToHaveCountAsync(48);

        await Browser.FocusAsync(FindInstance(page, "router-7-1"));
        await Expect(page.Locator("#edges g.near")).ToHaveCountAsync(7);
        await page.Keyboard.PressAsync("Escape");
        await page.SetViewportSizeAsync(420, 900);
        await _site.AssertHealthyAsync(page, "map-400-narrow");
    }

    private static ILocator FindInstance(IPage page, string name) =>
        page.Locator($".instance:has(b:text-is('{name}'))");

    /// <summary>Moves the slider to a time in seconds.</summary>
    private static async Task SeekAsync(IPage page, int seconds)
    {
        var sample = await page.Locator("#map-data").EvaluateAsync<string>(
            "(data, time) => String(JSON.parse(data.textContent).seconds.findIndex(s => s >= time))", seconds);
        await page.Locator("#time").FillAsync(sample);
    }
}
