using System.Net;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The timeline and the system map of one path, in a browser.</summary>
[Collection(SmallRun.Collection)]
public sealed class PathPagesTests : IAsyncLifetime
{
    /// <summary>A name that would run a script if a page failed to encode it.</summary>
    private const string Hostile = "<img src=x onerror=pwned()>";

    private PageSite _site = null!;

    public async Task InitializeAsync()
    {
        _site = await PageSite.StartAsync();
        var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml");
        (await ConsoleRun.RunAsync("run", file, "--runs", _site.Root, "--id", "crash")).Expect(ExitCode.Ok);
        Directory.Move(Path.Combine(_site.Root, "crash"), Path.Combine(_site.Root, Hostile));
    }

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task The_pages_of_a_run_can_be_requested_in_any_order()
    {
        foreach (var page in new[] { "configurations", "path", "map", "explore", "report", "configurations" })
        {
            using var response = await _site.Client.GetAsync(Address(page));
            Assert.True(response.IsSuccessStatusCode, page);
        }
    }

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task The_timeline_is_shown_and_another_path_can_be_selected(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var browser = await Browser.StartAsync();
        await using var page = await _site.OpenAsync(browser, Address("path"), width, scheme);
        await PageSite.WaitForAsync(page, "document.querySelectorAll('figure svg path').length > 10");
        Assert.Equal("true true true", (string)(await page.EvaluateAsync("""
            (() => {
              const timeline = document.querySelector('.timeline').textContent;
              document.querySelector('figure summary').click();
              return `${timeline.includes('vaults: bad debt')} ${timeline.includes('price jump on eth')} `
                + (document.querySelector('h2').textContent.includes('the worst of 16'));
            })()
            """))!);
        await PageSite.WaitForAsync(page, "document.querySelectorAll('figure tbody tr').length > 50");
        await page.EvaluateAsync("document.querySelector('figure summary').click()");
        await _site.AssertHealthyAsync(page, $"path-{width}-{scheme}");

        // The form submits to the URL of the other path.
        var next = (string)(await page.EvaluateAsync("""
            (() => {
              const form = document.querySelector('.chooser');
              form.path.value = '3';
              return `${form.action}?${new URLSearchParams(new FormData(form))}`;
            })()
            """))!;
        Assert.EndsWith("/path?cell=0&path=3", next, StringComparison.Ordinal);
        await using var other = await _site.OpenAsync(browser, next, width, scheme);
        Assert.EndsWith("path 3", (string)(await other.EvaluateAsync(
            "document.querySelector('h2').textContent.trim()"))!, StringComparison.Ordinal);
        await _site.AssertHealthyAsync(other, $"path-other-{width}-{scheme}");
    }

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task The_system_map_replays_a_path(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var browser = await Browser.StartAsync();
        await using var page = await _site.OpenAsync(browser, Address("map"), width, scheme);
        await PageSite.WaitForAsync(page, "document.querySelectorAll('#edges g').length > 4");
        const string Chain =
            "[...document.querySelectorAll('.instance')].find(p => p.textContent.trim().startsWith('ethereum'))";
        Assert.False((bool)(await page.EvaluateAsync($"{Chain}.classList.contains('closed')"))!);
        await SeekAsync(page, 15 * 3600);
        Assert.True((bool)(await page.EvaluateAsync($"{Chain}.classList.contains('closed')"))!);
        Assert.Contains("at=", (string)(await page.EvaluateAsync("location.search"))!, StringComparison.Ordinal);

        Assert.Contains("reads ", (string)(await page.EvaluateAsync("""
            document.querySelector('#edges .hit-area').dispatchEvent(new PointerEvent('pointerenter'));
            document.getElementById('tip').textContent
            """))!, StringComparison.Ordinal);
        await page.EvaluateAsync("document.getElementById('play').click()");
        await PageSite.WaitForAsync(page, "document.getElementById('clock').textContent > '0d 16:00'");
        await page.EvaluateAsync("document.getElementById('play').click()");
        Assert.Contains("of all losses", (string)(await page.EvaluateAsync("""
            [...document.querySelectorAll('.instance')].find(p => p.textContent.trim().startsWith('vaults')).focus();
            document.getElementById('tip').textContent
            """))!, StringComparison.Ordinal);
        await _site.AssertHealthyAsync(page, $"map-{width}-{scheme}");
    }

    [Theory]
    [InlineData("path?cell=2", "There is no configuration 2. Choose 0 to 1.")]
    [InlineData("map?cell=0&path=16", "There is no path &#39;16&#39;. Choose 0 to 15, worst or median.")]
    [InlineData("path?path=%3Cimg%3E", "There is no path &#39;&lt;img&gt;&#39;. Choose 0 to 15, worst or median.")]
    public async Task An_unknown_cell_or_path_is_reported_with_the_valid_range(string page, string sentence)
    {
        using var response = await _site.Client.GetAsync(Address(page));
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Contains(sentence, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private static string Address(string page) => $"runs/{Uri.EscapeDataString(Hostile)}/{page}";

    /// <summary>Moves the slider to a time in seconds.</summary>
    private static Task SeekAsync(BrowserPage page, int seconds) => page.EvaluateAsync($$"""
        (() => {
          const data = JSON.parse(document.getElementById('map-data').textContent);
          const slider = document.getElementById('time');
          slider.value = data.seconds.findIndex(s => s >= {{seconds}});
          for (const type of ['input', 'change']) slider.dispatchEvent(new Event(type));
        })()
        """);
}
