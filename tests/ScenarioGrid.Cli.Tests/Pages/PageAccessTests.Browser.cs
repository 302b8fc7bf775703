using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class PageAccessTests
{
    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_plain_link_leads_into_the_session_of_a_browser_that_has_logged_in()
    {
        var page = await _site.OpenAsync("");
        var session = page.Url;

        await page.GotoAsync(
            $"{_site.Client.BaseAddress}cluster?text=x#end", new() { WaitUntil = WaitUntilState.Commit });

        await Expect(page).ToHaveURLAsync($"{session}cluster?text=x#end");
        await Expect(page.Locator("h1")).ToHaveTextAsync("Cluster");
    }
}
