using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The page that compares two runs.</summary>
[Collection(SmallRun.Collection)]
public class CompareTests
{
    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task Two_runs_are_shown_side_by_side(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "first", 10, limit: 80);
        SyntheticRun.Write(site.Root, "second", 10, limit: 40);
        await using var browser = await Browser.StartAsync();
        await using (var all = await site.OpenAsync(browser, "", width, scheme))
        {
            await site.AssertHealthyAsync(all, $"choose-{width}-{scheme}");
        }

        await using var page = await site.OpenAsync(browser, "compare?a=first&b=second", width, scheme);
        var text = (string)(await page.EvaluateAsync("document.querySelector('main').innerText"))!;

        Assert.Contains("< 80 USD", text, StringComparison.Ordinal);
        Assert.Contains("< 40 USD", text, StringComparison.Ordinal);
        Assert.Equal(2, (int)(await page.EvaluateAsync("document.querySelectorAll('.pair section > p').length"))!);
        await site.AssertHealthyAsync(page, $"compare-{width}-{scheme}");
    }

    [Fact]
    public async Task A_comparison_needs_exactly_two_existing_runs()
    {
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "first", 3, limit: 80);
        SyntheticRun.Write(site.Root, "second", 3, limit: 80);

        Assert.Contains(
            "name=\"run\" value=\"first\"", await site.Client.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.Contains("id=\"campaigns\"",
            await site.Client.GetStringAsync("/compare?run=first&run=second"), StringComparison.Ordinal);
        Assert.Contains(
            "Select two runs", await site.Client.GetStringAsync("/compare?run=first"), StringComparison.Ordinal);
        Assert.Contains("There is no run &#39;third&#39;",
            await site.Client.GetStringAsync("/compare?a=first&b=third"), StringComparison.Ordinal);
    }
}
