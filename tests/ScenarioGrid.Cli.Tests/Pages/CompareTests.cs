using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Two runs side by side.</summary>
[Collection(SmallRun.Collection)]
public class CompareTests
{
    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task Two_runs_are_seen_together(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var site = await PageSite.Start();
        MadeUpRun.Write(site.Root, "first", 10, limit: 80);
        MadeUpRun.Write(site.Root, "second", 10, limit: 40);
        await using var browser = await Browser.StartAsync();
        await using (var all = await site.Open(browser, "", width, scheme))
        {
            await site.Sound(all, $"choose-{width}-{scheme}");
        }

        await using var page = await site.Open(browser, "compare?a=first&b=second", width, scheme);
        var text = (string)(await page.EvaluateAsync("document.querySelector('main').innerText"))!;

        Assert.Contains("< 80 USD", text, StringComparison.Ordinal);
        Assert.Contains("< 40 USD", text, StringComparison.Ordinal);
        Assert.Equal(2, (int)(await page.EvaluateAsync("document.querySelectorAll('.pair section > p').length"))!);
        await site.Sound(page, $"compare-{width}-{scheme}");
    }

    [Fact]
    public async Task Ticked_runs_are_compared_and_only_two()
    {
        await using var site = await PageSite.Start();
        MadeUpRun.Write(site.Root, "first", 3, limit: 80);
        MadeUpRun.Write(site.Root, "second", 3, limit: 80);

        Assert.Contains(
            "name=\"run\" value=\"first\"", await site.Client.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.Contains("What the campaigns say differently",
            await site.Client.GetStringAsync("/compare?run=first&run=second"), StringComparison.Ordinal);
        Assert.Contains(
            "Tick two runs", await site.Client.GetStringAsync("/compare?run=first"), StringComparison.Ordinal);
        Assert.Contains("There is no run &#39;third&#39;",
            await site.Client.GetStringAsync("/compare?a=first&b=third"), StringComparison.Ordinal);
    }
}
