using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ScenarioGrid.Models;
using ScenarioGrid.Storage;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The page that plots the configurations of a run, tested in a browser with ten thousand of them.</summary>
[Collection(SmallRun.Collection)]
public class ExploreTests(SmallRun small)
{
    /// <summary>The number of values of each of the two swept parameters.</summary>
    private const int Levels = 100;

    /// <summary>A fixed amount of work, about a fifth of a second on a laptop. Interactions are timed against it, in
    /// turns, so that the speed and the load of the machine cancel out.</summary>
    private const string ReferenceWork = """
        busy(() => {
          let seed = 1;
          Array.from({ length: 300000 }, () => seed = seed * 16807 % 2147483647).sort((a, b) => a - b);
        })
        """;

    /// <summary>User actions, run inside the page. Each returns the time for which it blocked the page.</summary>
    private const string UserActions = """
        const busy = act => { const from = performance.now(); act(); return performance.now() - from; };
        const choose = (key, id) => {
          const select = document.querySelector(`select[data-key="${key}"]`);
          select.value = id;
          return busy(() => select.dispatchEvent(new Event('change')));
        };
        const toggle = where => busy(() => document.querySelector(where + ' input').click());
        """;

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task Axes_prices_and_stress_cases_can_be_changed_and_are_kept_in_the_URL(
        int width, ColorScheme scheme)
    {
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "many", Levels, limit: 36);
        var page = await OpenExplorerAsync(site, "runs/many/frontier", width, scheme);
        var best = page.Locator("#best h2");
        await Expect(best).ToContainTextAsync(" is recommended");

        await page.Locator("select[data-key=x]").SelectOptionAsync("pool.fee");
        await Expect(page).ToHaveURLAsync(new Regex("x=pool.fee"));

        // The lowest fee is best for the first objective, and the highest passing fee for the second.
        var lowestFee = await best.InnerTextAsync();
        await page.Locator("#goal input").FillAsync("1000");
        await page.Locator("#goal input").BlurAsync();
        await Expect(best).Not.ToHaveTextAsync(lowestFee);
        await page.Locator("#goal select").SelectOptionAsync("1");
        await Expect(page).ToHaveURLAsync(new Regex("primary=1"));
        await Expect(page.Locator("#summary")).ToContainTextAsync("Pool fee: 19 bps");

        var bestWithStressCase = await best.InnerTextAsync();
        await page.Locator("#stress-cases input").UncheckAsync();
        await Expect(best).Not.ToHaveTextAsync(bestWithStressCase);
        await Expect(page.Locator("#caution")).ToContainTextAsync("fails 1 of 1 stress cases");

        var point = await page.EvaluateAsync<float[]>("scatterPlot.getPosition(4321)");
        await page.Locator(".plot").ClickAsync(new() { Position = new() { X = point[0], Y = point[1] } });
        var details = page.Locator("#configuration");
        await Expect(details.Locator("h2")).ToContainTextAsync("Configuration ");
        await Expect(page).ToHaveURLAsync(new Regex("cell="));
        await Expect(details).ToContainTextAsync("current");
        var pathUrl = await details.Locator("a").First.EvaluateAsync<string>("link => link.pathname + link.search");
        Assert.StartsWith("/runs/many/replay?cell=", pathUrl, StringComparison.Ordinal);
        await site.AssertHealthyAsync(page, $"explore-{width}-{scheme}");

        // The URL restores the whole selection.
        const string Headings = "#best h2, #configuration h2";
        var reopened = await OpenExplorerAsync(site, page.Url, width, scheme);
        await Expect(reopened.Locator(Headings)).ToHaveTextAsync(await page.Locator(Headings).AllTextContentsAsync());
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task New_results_are_loaded_only_on_request()
    {
        await using var site = await PageSite.StartAsync();
        using var source = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog);
        using var run = RunFolder.Create(
            site.Root, "live", source.Campaign, source.Manifest.BlockPaths, DateTime.UtcNow);
        run.Add([.. source.Results.Take(2)]);
        var page = await OpenExplorerAsync(site, "runs/live/frontier");
        var rows = page.Locator("#list tbody tr");
        var showButton = page.Locator("#new-results button");

        run.Add([.. source.Results.Skip(2)]);
        run.End("completed", 1);

        await Expect(showButton).ToBeVisibleAsync();
        await Expect(rows).ToHaveCountAsync(2);
        await showButton.ClickAsync();
        await Expect(rows).ToHaveCountAsync(source.Results.Count);
        await site.AssertHealthyAsync(page, "explore-live");
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("choose('y', i % 2 ? 'pool.liquidity' : 'pool.volume.mean')")]
    [InlineData("choose('size', i % 2 ? 'pool.fee' : '')")]
    [InlineData("toggle('#scatter .pickers')")]
    public async Task Interactions_stay_fast_with_ten_thousand_configurations(string action)
    {
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "many", Levels, limit: 80);
        var page = await OpenExplorerAsync(site, "runs/many/frontier");

        var medianRatio = await page.EvaluateAsync<double>($$"""
            () => {
              {{UserActions}}
              return [...Array(9).keys()].map(i => {{action}} / {{ReferenceWork}}).sort((a, b) => a - b)[4];
            }
            """);

        Assert.InRange(medianRatio, 0, 1);
    }

    private static async Task<IPage> OpenExplorerAsync(
        PageSite site, string path, int width = 1280, ColorScheme scheme = ColorScheme.Light)
    {
        var page = await site.OpenAsync(path, width, scheme);
        await page.Locator("#explorer[data-ready]").WaitForAsync();
        return page;
    }
}
