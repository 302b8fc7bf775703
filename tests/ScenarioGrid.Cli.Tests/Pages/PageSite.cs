using Microsoft.AspNetCore.Builder;
using ScenarioGrid.Cli.Commands.Runs;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Reporting;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Hosting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The pages of a folder of its own, served to a test.</summary>
internal sealed class PageSite : IAsyncDisposable
{
    private readonly TempFolder _folder = new();
    private readonly IRunSource _source;
    private readonly RunCache _board;
    private readonly WebApplication _app;

    private PageSite(IRunSource? source)
    {
        _source = source ?? UiCommand.OpenFolder(Root, BuiltInComponents.Catalog);
        _board = new RunCache(_source, TimeProvider.System);
        _app = PageServer.Build(_board, 0, Access);
    }

    public string Root => _folder.Path;

    public PageAccess Access { get; } = new(_ => { });

    /// <summary>A client that has logged in.</summary>
    public HttpClient Client { get; } = new();

    /// <summary>Starts it.</summary>
    /// <param name="source">What it shows; a folder of its own when left out. It is disposed with the site.</param>
    public static async Task<PageSite> Start(IRunSource? source = null)
    {
        var site = new PageSite(source);
        await site._app.StartAsync();
        site.Client.BaseAddress = new Uri(HttpApi.Address(site._app)!);
        (await site.Client.GetAsync(site.GetLoginUrl("page.css"))).EnsureSuccessStatusCode();
        return site;
    }

    /// <summary>Ends the server, as a machine does that is lost.</summary>
    public Task Stop() => _app.StopAsync();

    public Task<BrowserPage> Open(Browser browser, string path, int width, string scheme) =>
        BrowserPage.OpenAsync(browser, GetLoginUrl(path), width, scheme);

    /// <summary>Returns the URL of a page with the current one-time secret.</summary>
    public Uri GetLoginUrl(string path)
    {
        var url = new UriBuilder(new Uri(Client.BaseAddress!, path));
        var separator = url.Query.Length > 0 ? "&" : "";
        url.Query += $"{separator}{PageAccess.Parameter}={Access.Secret}";
        return url.Uri;
    }

    /// <summary>Clicks on what leads to another page, and waits for a condition there.</summary>
    public static async Task Follow(BrowserPage page, string link, string condition)
    {
        await page.EvaluateAsync($"document.querySelector('{link}').click()");
        for (var left = 3; ; left--)
        {
            try
            {
                await Seen(page, condition);
                return;
            }
            catch (InvalidOperationException) when (left > 0)
            {
                // The page that was asked is gone; the next one is asked again.
            }
        }
    }

    /// <summary>Waits until a condition holds on a page.</summary>
    public static Task Seen(BrowserPage page, string condition) => page.EvaluateAsync($$"""
        new Promise((done, fail) => {
          const look = () => { if ({{condition}}) done(true); else requestAnimationFrame(look); };
          setTimeout(() => fail(new Error('never seen')), 30000);
          look();
        })
        """);

    /// <summary>Keeps a picture; nothing has complained, nothing was fetched from elsewhere, and nothing is wider than
    /// the page.</summary>
    public async Task Sound(BrowserPage page, string picture)
    {
        await page.ScreenshotAsync(Path.Combine(AppContext.BaseDirectory, "artifacts", picture + ".png"));
        Assert.Empty(page.Complaints);
        Assert.All(page.Requests.Where(r => !r.StartsWith("data:", StringComparison.Ordinal)),
            r => Assert.StartsWith(Client.BaseAddress!.AbsoluteUri, r, StringComparison.Ordinal));
        Assert.Equal("0 true", (string)(await page.EvaluateAsync(
            "`${document.images.length} ${document.documentElement.scrollWidth <= innerWidth}`"))!);
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await _app.DisposeAsync();
        _board.Dispose();
        await ((_source as IAsyncDisposable)?.DisposeAsync() ?? ValueTask.CompletedTask);
        _folder.Dispose();
    }
}
