using Microsoft.Playwright;
using ScenarioGrid.Client.Contracts;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class ClusterPageTests
{
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task The_page_updates_and_keeps_the_focus(int width, ColorScheme scheme)
    {
        var page = await _site.OpenAsync("cluster", width, scheme);
        var siloCount = page.Locator(".tile b").First;
        var campaignLink = page.GetByRole(AriaRole.Link, new() { Name = "small-01" });
        await Expect(siloCount).ToHaveTextAsync("1 of 2");
        await campaignLink.FocusAsync();

        await _service.DrainAsync("b", Caller.Local);

        await Expect(siloCount).ToHaveTextAsync("1 of 1");
        await Expect(campaignLink).ToBeFocusedAsync();
        await _site.AssertHealthyAsync(page, $"cluster-{width}-{scheme}");

        // Playwright declines the question whether to cancel.
        await campaignLink.ClickAsync();
        await page.GetByText("Cancel run").ClickAsync();
        Assert.DoesNotContain(nameof(ICampaignService.CancelAsync), _service.Calls);
        await page.GoBackAsync();
        await Expect(siloCount).ToBeVisibleAsync();

        // When the server stops responding, the page no longer counts any silo as working.
        await _site.StopAsync();
        await Expect(page.Locator("#offline")).ToBeVisibleAsync();
        await Expect(siloCount).ToBeHiddenAsync();
    }
}
