using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class ReferencePageTests
{
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task The_reference_is_searched_as_the_user_types(int width, ColorScheme scheme)
    {
        var page = await _site.OpenAsync("reference", width, scheme);
        await _site.AssertHealthyAsync(page, $"reference-{width}-{scheme}");

        await page.Locator("#find input").PressSequentiallyAsync("bad debt");

        await Expect(page).ToHaveURLAsync(new Regex(@"/reference\?text=bad%20debt$"));
        await Expect(page.Locator(".found").First).ToBeVisibleAsync();
        await _site.AssertHealthyAsync(page, $"reference-found-{width}-{scheme}");
        foreach (var name in (string[])["twap-oracle", "black-thursday-2020", "price-jump"])
        {
            var entry = await _site.OpenAsync($"reference/{name}", width, scheme);
            await _site.AssertHealthyAsync(entry, $"reference-{name}-{width}-{scheme}");
        }
    }
}
