using ScenarioGrid.Models;
using ScenarioGrid.Storage;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The explorer with ten thousand designs, in a browser.</summary>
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

    /// <summary>What a reader does: each returns how long the page was busy.</summary>
    private const string Hands = """
        window.busy = act => { const from = performance.now(); act(); return performance.now() - from; };
        window.choose = (key, id) => {
          const select = document.querySelector(`select[data-key="${key}"]`);
          select.value = id;
          return busy(() => select.dispatchEvent(new Event('change')));
        };
        window.weigh = (goal, weight) => {
          const slider = document.querySelectorAll('#weights input')[goal];
          slider.value = weight;
          const time = busy(() => slider.dispatchEvent(new Event('input')));
          slider.dispatchEvent(new Event('change'));
          return time;
        };
        window.tick = where => busy(() => document.querySelector(where + ' input').click());
        window.best = () => document.querySelector('#balance h2').textContent;
        """;

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task Ten_thousand_designs_are_explored(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var site = await PageSite.Start();
        MadeUpRun.Write(site.Root, "many", Levels, limit: 80);
        await using var browser = await Browser.StartAsync();
        await using var page = await site.Open(browser, "runs/many/explore", width, scheme);
        await PageSite.Seen(page, "document.getElementById('explorer').dataset.ready");
        await page.EvaluateAsync(Hands);

        Assert.EndsWith(" is recommended", (string)(await page.EvaluateAsync("best()"))!, StringComparison.Ordinal);
        await page.EvaluateAsync("choose('x', 'pool.fee')");
        Assert.Contains("x=pool.fee", (string)(await page.EvaluateAsync("location.search"))!, StringComparison.Ordinal);

        var cheap = (string)(await page.EvaluateAsync("weigh(1, 0), best()"))!;
        var busy = (string)(await page.EvaluateAsync("weigh(0, 0), weigh(1, 100), best()"))!;
        Assert.StartsWith("Design 0 ", cheap, StringComparison.Ordinal);
        Assert.NotEqual(cheap, busy);
        Assert.NotEqual(busy, (string)(await page.EvaluateAsync("tick('#worlds'), best()"))!);
        Assert.StartsWith("It breaks a limit in 1 of 1 other worlds", (string)(await page.EvaluateAsync(
            "document.getElementById('caution').textContent"))!, StringComparison.Ordinal);

        await page.EvaluateAsync("""
            (() => {
              const [plot, [left, top]] = [document.querySelector('.plot'), designChart.placeOf(4321)];
              const box = plot.getBoundingClientRect();
              plot.dispatchEvent(new MouseEvent('click', { clientX: box.left + left, clientY: box.top + top }));
            })()
            """);
        await PageSite.Seen(page, "document.querySelector('#design h2')?.textContent.startsWith('Design ')"
            + " && location.search.includes('design=')");
        Assert.Contains("today", (string)(await page.EvaluateAsync(
            "document.getElementById('design').textContent"))!, StringComparison.Ordinal);
        Assert.StartsWith("/runs/many/path?cell=", (string)(await page.EvaluateAsync(
            "new URL(document.querySelector('#design a').href).pathname + '?' + "
            + "document.querySelector('#design a').search.slice(1)"))!, StringComparison.Ordinal);
        await page.EvaluateAsync("scrollTo(0, 0)");
        await site.Sound(page, $"explore-{width}-{scheme}");

        // The address brings all of it back.
        var address = (string)(await page.EvaluateAsync("location.pathname.slice(1) + location.search"))!;
        var told = (string)(await page.EvaluateAsync("best() + document.querySelector('#design h2').textContent"))!;
        await using var again = await site.Open(browser, address, width, scheme);
        await PageSite.Seen(again, "document.getElementById('explorer').dataset.ready");
        await again.EvaluateAsync(Hands);
        Assert.Equal(told, (string)(await again.EvaluateAsync(
            "best() + document.querySelector('#design h2').textContent"))!);
    }

    [SkippableFact]
    public async Task New_designs_wait_until_the_reader_wants_them()
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var site = await PageSite.Start();
        using var source = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog);
        using var run = RunFolder.Create(
            site.Root, "live", source.Campaign, source.Manifest.BlockPaths, DateTime.UtcNow);
        run.Add([.. source.Results.Take(2)]);
        await using var browser = await Browser.StartAsync();
        await using var page = await site.Open(browser, "runs/live/explore", 1280, "light");
        await PageSite.Seen(page, "document.getElementById('explorer').dataset.ready");
        run.Add([.. source.Results.Skip(2)]);
        run.End("completed", 1);

        await PageSite.Seen(page, "!document.getElementById('fresh').hidden");
        Assert.Equal(2, (int)(await page.EvaluateAsync("document.querySelectorAll('#list tbody tr').length"))!);
        await page.EvaluateAsync("document.querySelector('#fresh button').click()");
        await PageSite.Seen(
            page, $"document.querySelectorAll('#list tbody tr').length === {source.Results.Count}");
        await site.Sound(page, "explore-live");
    }

    [SkippableTheory]
    [InlineData("choose('y', i % 2 ? 'pool.liquidity' : 'pool.volume.mean')")]
    [InlineData("choose('size', i % 2 ? 'pool.fee' : '')")]
    [InlineData("weigh(0, 10 * i)")]
    [InlineData("tick('#field .pickers')")]
    [InlineData("tick('#worlds')")]
    public async Task Ten_thousand_designs_answer_at_once(string act)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var site = await PageSite.Start();
        MadeUpRun.Write(site.Root, "many", Levels, limit: 80);
        await using var browser = await Browser.StartAsync();
        await using var page = await site.Open(browser, "runs/many/explore", 1280, "light");
        await PageSite.Seen(page, "document.getElementById('explorer').dataset.ready");
        await page.EvaluateAsync(Hands);

        var medianRatio = (double)(await page.EvaluateAsync(
            $"[...Array(9).keys()].map(i => ({act}) / {ReferenceWork}).sort((a, b) => a - b)[4] + 0.001"))!;

        Assert.InRange(medianRatio, 0, 1);
    }
}
