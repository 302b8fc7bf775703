using Microsoft.Playwright;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Tests that <see cref="Browser"/> records the faults whose absence the other tests assert.</summary>
[Trait("Length", "Long")]
public sealed class BrowserTests
{
    [SkippableTheory]
    [InlineData("<script>console.error('logged')</script>", "logged")]
    [InlineData("<script>console.warn('warned')</script>", "warned")]
    [InlineData("<script>throw new Error('thrown')</script>", "thrown")]
    [InlineData("""<meta http-equiv="Content-Security-Policy" content="script-src 'none'"><script>1</script>""",
        "script-src")]
    public async Task An_error_on_a_page_is_recorded(string html, string expected)
    {
        await using var browser = await Browser.StartAsync();
        using var folder = new TempFolder();

        await browser.OpenAsync(WritePage(folder, html));

        Assert.Contains(expected, Assert.Single(browser.Errors), StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task A_request_to_another_origin_is_recorded()
    {
        await using var browser = await Browser.StartAsync();
        using var folder = new TempFolder();
        var url = WritePage(folder, """<img src="http://127.0.0.1:1/pixel.png">""");

        await browser.OpenAsync(url);

        Assert.Equal([url.AbsoluteUri, "http://127.0.0.1:1/pixel.png"], browser.Requests);
    }

    [SkippableFact]
    public async Task A_page_has_the_requested_width_and_colour_scheme()
    {
        await using var browser = await Browser.StartAsync();
        using var folder = new TempFolder();

        var page = await browser.OpenAsync(WritePage(folder, ""), 420, ColorScheme.Dark);

        Assert.Equal(420, await page.EvaluateAsync<int>("innerWidth"));
        Assert.True(await page.EvaluateAsync<bool>("matchMedia('(prefers-color-scheme: dark)').matches"));
    }

    [SkippableFact]
    public async Task A_button_is_clicked_once_and_only_if_nothing_covers_it()
    {
        const string Html = """
            <button onclick="document.title += 'clicked'">Run</button>
            <div style="position: fixed; inset: 0" hidden></div>
            """;
        await using var browser = await Browser.StartAsync();
        using var folder = new TempFolder();
        var page = await browser.OpenAsync(WritePage(folder, Html));
        await Browser.ClickMovingButtonAsync(page, "Run");

        await page.Locator("div").EvaluateAsync("cover => cover.hidden = false");
        page.SetDefaultTimeout(1_000);

        await Assert.ThrowsAsync<TimeoutException>(() => Browser.ClickMovingButtonAsync(page, "Run"));
        page.SetDefaultTimeout(Browser.TimeoutMilliseconds);
        Assert.Equal("clicked", await page.TitleAsync());
    }

    private static Uri WritePage(TempFolder folder, string html)
    {
        var file = Path.Combine(folder.Path, "page.html");
        File.WriteAllText(file, "<!DOCTYPE html>" + html);
        return new Uri(file);
    }
}
