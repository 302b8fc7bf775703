using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public partial class CompareTests
{
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task Two_runs_are_shown_side_by_side(int width, ColorScheme scheme)
    {
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "first", 10, limit: 80);
        SyntheticRun.Write(site.Root, "second", 10, limit: 40);
        var runList = await site.OpenAsync("", width, scheme);
        await site.AssertHealthyAsync(runList, $"choose-{width}-{scheme}");

        var page = await site.OpenAsync("compare?a=first&b=second", width, scheme);

        await Expect(page.Locator("main")).ToContainTextAsync("< $80", new() { UseInnerText = true });
        await Expect(page.Locator("main")).ToContainTextAsync("< $40", new() { UseInnerText = true });
        await Expect(page.Locator(".pair section > p")).ToHaveCountAsync(2);
        await site.AssertHealthyAsync(page, $"compare-{width}-{scheme}");
    }
}
