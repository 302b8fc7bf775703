using System.Net;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>What happened on one path of a run, told and on the map of the system, in a browser.</summary>
[Collection(SmallRun.Collection)]
public sealed class PathPagesTests : IAsyncLifetime
{
    /// <summary>A name that would run if a page took it for markup.</summary>
    private const string Hostile = "<img src=x onerror=pwned()>";

    private PageSite _site = null!;

    public async Task InitializeAsync()
    {
        _site = await PageSite.Start();
        var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml");
        (await ConsoleRun.Of("run", file, "--runs", _site.Root, "--id", "crash")).Expect(ExitCode.Ok);
        Directory.Move(Path.Combine(_site.Root, "crash"), Path.Combine(_site.Root, Hostile));
    }

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task All_pages_of_a_run_answer_whichever_comes_first()
    {
        foreach (var page in new[] { "designs", "path", "map", "explore", "report", "designs" })
        {
            using var answer = await _site.Client.GetAsync(Address(page));
            Assert.True(answer.IsSuccessStatusCode, page);
        }
    }

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task A_path_is_told_and_another_one_can_be_chosen(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var browser = await Browser.StartAsync();
        await using var page = await _site.Open(browser, Address("path"), width, scheme);
        await PageSite.Seen(page, "document.querySelectorAll('figure svg path').length > 10");
        Assert.Equal("true true true", (string)(await page.EvaluateAsync("""
            (() => {
              const story = document.querySelector('.story').textContent;
              document.querySelector('figure summary').click();
              return `${story.includes('vaults: bad debt')} ${story.includes('price jump on eth')} `
                + (document.querySelector('h2').textContent.includes('the worst of 16'));
            })()
            """))!);
        await PageSite.Seen(page, "document.querySelectorAll('figure tbody tr').length > 50");
        await page.EvaluateAsync("document.querySelector('figure summary').click()");
        await _site.Sound(page, $"path-{width}-{scheme}");

        // Where the form leads to is the address of the other path.
        var next = (string)(await page.EvaluateAsync("""
            (() => {
              const form = document.querySelector('.chooser');
              form.path.value = '3';
              return `${form.action}?${new URLSearchParams(new FormData(form))}`;
            })()
            """))!;
        Assert.EndsWith("/path?cell=0&path=3", next, StringComparison.Ordinal);
        await using var other = await _site.Open(browser, next, width, scheme);
        Assert.EndsWith("path 3", (string)(await other.EvaluateAsync(
            "document.querySelector('h2').textContent.trim()"))!, StringComparison.Ordinal);
        await _site.Sound(other, $"path-other-{width}-{scheme}");
    }

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task A_path_runs_through_the_map_of_the_system(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var browser = await Browser.StartAsync();
        await using var page = await _site.Open(browser, Address("map"), width, scheme);
        await PageSite.Seen(page, "document.querySelectorAll('#edges g').length > 4");
        const string Chain =
            "[...document.querySelectorAll('.part')].find(p => p.textContent.trim().startsWith('ethereum'))";
        Assert.False((bool)(await page.EvaluateAsync($"{Chain}.classList.contains('closed')"))!);
        await At(page, 15 * 3600);
        Assert.True((bool)(await page.EvaluateAsync($"{Chain}.classList.contains('closed')"))!);
        Assert.Contains("at=", (string)(await page.EvaluateAsync("location.search"))!, StringComparison.Ordinal);

        Assert.Contains("reads ", (string)(await page.EvaluateAsync("""
            document.querySelector('#edges .grip').dispatchEvent(new PointerEvent('pointerenter'));
            document.getElementById('tip').textContent
            """))!, StringComparison.Ordinal);
        await page.EvaluateAsync("document.getElementById('play').click()");
        await PageSite.Seen(page, "document.getElementById('clock').textContent > '0d 16:00'");
        await page.EvaluateAsync("document.getElementById('play').click()");
        Assert.Contains("of all money lost", (string)(await page.EvaluateAsync("""
            [...document.querySelectorAll('.part')].find(p => p.textContent.trim().startsWith('vaults')).focus();
            document.getElementById('tip').textContent
            """))!, StringComparison.Ordinal);
        await _site.Sound(page, $"map-{width}-{scheme}");
    }

    [Theory]
    [InlineData("path?cell=2", "There is no design 2; designs are 0 to 1.")]
    [InlineData("map?cell=0&path=16", "There is no path &#39;16&#39;; paths are 0 to 15, worst or median.")]
    [InlineData("path?path=%3Cimg%3E", "There is no path &#39;&lt;img&gt;&#39;; paths are 0 to 15, worst or median.")]
    public async Task What_is_not_there_is_named(string page, string sentence)
    {
        using var answer = await _site.Client.GetAsync(Address(page));
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Contains(sentence, await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private static string Address(string page) => $"runs/{Uri.EscapeDataString(Hostile)}/{page}";

    /// <summary>Moves the slider to a time in seconds.</summary>
    private static Task At(BrowserPage page, int seconds) => page.EvaluateAsync($$"""
        (() => {
          const data = JSON.parse(document.getElementById('map-data').textContent);
          const slider = document.getElementById('time');
          slider.value = data.seconds.findIndex(s => s >= {{seconds}});
          for (const type of ['input', 'change']) slider.dispatchEvent(new Event(type));
        })()
        """);
}
