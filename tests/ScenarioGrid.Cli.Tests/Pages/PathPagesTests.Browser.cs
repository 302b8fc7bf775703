using System.Text.RegularExpressions;
using Microsoft.Playwright;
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
        var page = await _site.OpenAsync(Address("path"), width, scheme);
        var heading = page.Locator("#timeline h2");
        await Expect(heading).ToContainTextAsync("the worst of 16");
        await Expect(page.Locator(".timeline")).ToContainTextAsync("vaults: bad debt");
        await Expect(page.Locator(".timeline")).ToContainTextAsync("price jump on eth");
        await Expect(page.Locator("figure svg path").Nth(10)).ToBeAttachedAsync();

        var tableToggle = page.Locator("figure summary");
        await tableToggle.ClickAsync();
        await Expect(page.Locator("figure tbody tr").Nth(50)).ToBeAttachedAsync();
        await tableToggle.ClickAsync();
        await _site.AssertHealthyAsync(page, $"path-{width}-{scheme}");

        var pathField = page.Locator("input[name=path]");
        await pathField.FillAsync("3");
        await pathField.PressAsync("Enter");
        await page.WaitForURLAsync(url => url.EndsWith("/path?cell=0&path=3", StringComparison.Ordinal));
        await Expect(heading).ToContainTextAsync(new Regex(@"path 3\s*$"));
        await _site.AssertHealthyAsync(page, $"path-other-{width}-{scheme}");
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task The_system_map_replays_a_path(int width, ColorScheme scheme)
    {
        var page = await _site.OpenAsync(Address("map"), width, scheme);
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

        await FindInstance(page, "vaults").FocusAsync();
        await Expect(tooltip).ToContainTextAsync("of all losses");
        await _site.AssertHealthyAsync(page, $"map-{width}-{scheme}");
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
