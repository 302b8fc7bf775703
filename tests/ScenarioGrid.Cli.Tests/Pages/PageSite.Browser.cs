using Microsoft.Playwright;

namespace ScenarioGrid.Cli.Tests.Pages;

internal sealed partial class PageSite
{
    private Browser? _browser;

    /// <summary>Logs in and opens a page in Chromium, or skips the test if none is installed.</summary>
    public async Task<IPage> OpenAsync(string path, int width = 1280, ColorScheme scheme = ColorScheme.Light)
    {
        if (_browser is null)
        {
            _browser = await Browser.StartAsync();
            _browsers.Add(_browser);
        }

        return await _browser.OpenAsync(GetLoginUrl(path), width, scheme);
    }

    /// <summary>Saves a screenshot, and asserts that there are no errors, external requests or overflow.</summary>
    public async Task AssertHealthyAsync(IPage page, string screenshotName)
    {
        // After a click on a link, the text of the new page can arrive before its styles and scripts.
        await page.WaitForFunctionAsync("() => document.readyState === 'complete'");
        await Browser.SaveScreenshotAsync(page, screenshotName);

        // No page has images, so an image can only come from a name that was not encoded.
        Assert.Equal(0, await page.Locator("img").CountAsync());
        var pageWidth = await page.EvaluateAsync<int>("document.documentElement.scrollWidth");
        Assert.InRange(pageWidth, 0, page.ViewportSize!.Width);
        Assert.Empty(_browser!.Errors);
        var origin = Client.BaseAddress!.AbsoluteUri;
        Assert.All(_browser.Requests, url => Assert.StartsWith(origin, url, StringComparison.Ordinal));
    }
}
