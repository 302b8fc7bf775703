using ScenarioGrid.Models;
using ScenarioGrid.Storage;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The explorer with ten thousand configurations, in a browser.</summary>
[Collection(SmallRun.Collection)]
public class ExploreTests(SmallRun small)
{
    private const int Levels = 100;

    /// <summary>A fixed amount of work, about a fifth of a second on a laptop. Interactions are timed against it, in
    /// turns, so that the speed and the load of the machine cancel out.</summary>
    private const string ReferenceWork = """
        busy(() => {
          let seed = 1;
          Array.from({ length: 300000 }, () => seed = seed * 16807 % 2147483647).sort((a, b) => a - b);
        })
        """;

    /// <summary>User actions. Each returns the time for which it blocked the page.</summary>
    private const string UserActions = """
        window.busy = act => { const from = performance.now(); act(); return performance.now() - from; };
        window.choose = (key, id) => {
          const select = document.querySelector(`select[data-key="${key}"]`);
          select.value = id;
          return busy(() => select.dispatchEvent(new Event('change')));
        };
        window.weigh = (objective, weight) => {
          const slider = document.querySelectorAll('#weights input')[objective];
          slider.value = weight;
          const time = busy(() => slider.dispatchEvent(new Event('input')));
          slider.dispatchEvent(new Event('change'));
          return time;
        };
        window.toggle = where => busy(() => document.querySelector(where + ' input').click());
        window.best = () => document.querySelector('#best h2').textContent;
        """;

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task Axes_weights_and_stress_cases_can_be_changed_and_are_kept_in_the_URL(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "many", Levels, limit: 80);
        await using var browser = await Browser.StartAsync();
        await using var page = await site.OpenAsync(browser, "runs/many/explore", width, scheme);
        await PageSite.WaitForAsync(page, "document.getElementById('explorer').dataset.ready");
        await page.EvaluateAsync(UserActions);

        Assert.EndsWith(" is recommended", (string)(await page.EvaluateAsync("best()"))!, StringComparison.Ordinal);
        await page.EvaluateAsync("choose('x', 'pool.fee')");
        Assert.Contains("x=pool.fee", (string)(await page.EvaluateAsync("location.search"))!, StringComparison.Ordinal);

        var cheap = (string)(await page.EvaluateAsync("weigh(1, 0), best()"))!;
        var highVolume = (string)(await page.EvaluateAsync("weigh(0, 0), weigh(1, 100), best()"))!;
        Assert.StartsWith("Configuration 0 ", cheap, StringComparison.Ordinal);
        Assert.NotEqual(cheap, highVolume);
        Assert.NotEqual(highVolume, (string)(await page.EvaluateAsync("toggle('#stress-cases'), best()"))!);
        Assert.StartsWith("It fails 1 of 1 stress cases", (string)(await page.EvaluateAsync(
            "document.getElementById('caution').textContent"))!, StringComparison.Ordinal);

        await page.EvaluateAsync("""
            (() => {
              const [plot, [left, top]] = [document.querySelector('.plot'), scatterPlot.getPosition(4321)];
              const box = plot.getBoundingClientRect();
              plot.dispatchEvent(new MouseEvent('click', { clientX: box.left + left, clientY: box.top + top }));
            })()
            """);
        await PageSite.WaitForAsync(page,
            "document.querySelector('#configuration h2')?.textContent.startsWith('Configuration ')"
            + " && location.search.includes('cell=')");
        Assert.Contains("current", (string)(await page.EvaluateAsync(
            "document.getElementById('configuration').textContent"))!, StringComparison.Ordinal);
        Assert.StartsWith("/runs/many/path?cell=", (string)(await page.EvaluateAsync(
            "new URL(document.querySelector('#configuration a').href).pathname + '?' + "
            + "document.querySelector('#configuration a').search.slice(1)"))!, StringComparison.Ordinal);
        await page.EvaluateAsync("scrollTo(0, 0)");
        await site.AssertHealthyAsync(page, $"explore-{width}-{scheme}");

        // The URL restores the whole selection.
        var address = (string)(await page.EvaluateAsync("location.pathname.slice(1) + location.search"))!;
        var headings = (string)(await page.EvaluateAsync(
            "best() + document.querySelector('#configuration h2').textContent"))!;
        await using var again = await site.OpenAsync(browser, address, width, scheme);
        await PageSite.WaitForAsync(again, "document.getElementById('explorer').dataset.ready");
        await again.EvaluateAsync(UserActions);
        Assert.Equal(headings, (string)(await again.EvaluateAsync(
            "best() + document.querySelector('#configuration h2').textContent"))!);
    }

    [SkippableFact]
    public async Task New_results_are_loaded_only_on_request()
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var site = await PageSite.StartAsync();
        using var source = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog);
        using var run = RunFolder.Create(
            site.Root, "live", source.Campaign, source.Manifest.BlockPaths, DateTime.UtcNow);
        run.Add([.. source.Results.Take(2)]);
        await using var browser = await Browser.StartAsync();
        await using var page = await site.OpenAsync(browser, "runs/live/explore", 1280, "light");
        await PageSite.WaitForAsync(page, "document.getElementById('explorer').dataset.ready");
        run.Add([.. source.Results.Skip(2)]);
        run.End("completed", 1);

        await PageSite.WaitForAsync(page, "!document.getElementById('new-results').hidden");
        Assert.Equal(2, (int)(await page.EvaluateAsync("document.querySelectorAll('#list tbody tr').length"))!);
        await page.EvaluateAsync("document.querySelector('#new-results button').click()");
        await PageSite.WaitForAsync(
            page, $"document.querySelectorAll('#list tbody tr').length === {source.Results.Count}");
        await site.AssertHealthyAsync(page, "explore-live");
    }

    [SkippableTheory]
    [InlineData("choose('y', i % 2 ? 'pool.liquidity' : 'pool.volume.mean')")]
    [InlineData("choose('size', i % 2 ? 'pool.fee' : '')")]
    [InlineData("weigh(0, 10 * i)")]
    [InlineData("toggle('#scatter .pickers')")]
    [InlineData("toggle('#stress-cases')")]
    public async Task Interactions_stay_fast_with_ten_thousand_configurations(string act)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "many", Levels, limit: 80);
        await using var browser = await Browser.StartAsync();
        await using var page = await site.OpenAsync(browser, "runs/many/explore", 1280, "light");
        await PageSite.WaitForAsync(page, "document.getElementById('explorer').dataset.ready");
        await page.EvaluateAsync(UserActions);

        var medianRatio = (double)(await page.EvaluateAsync(
            $"[...Array(9).keys()].map(i => ({act}) / {ReferenceWork}).sort((a, b) => a - b)[4] + 0.001"))!;

        Assert.InRange(medianRatio, 0, 1);
    }
}
