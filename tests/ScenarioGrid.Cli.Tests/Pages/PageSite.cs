using Microsoft.AspNetCore.Builder;
using ScenarioGrid.Cli.Commands.Runs;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Reporting;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Hosting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>A web server with the pages, for tests.</summary>
internal sealed class PageSite : IAsyncDisposable
{
    private readonly TempFolder _folder = new();
    private readonly IRunSource _source;
    private readonly RunCache _cache;
    private readonly WebApplication _app;

    private PageSite(IRunSource? source)
    {
        _source = source ?? UiCommand.OpenFolder(Root, BuiltInComponents.Catalog);
        _cache = new RunCache(_source, TimeProvider.System);
        _app = PageServer.Build(_cache, 0, Access);
    }

    public string Root => _folder.Path;

    public PageAccess Access { get; } = new(_ => { });

    /// <summary>A client that has logged in.</summary>
    public HttpClient Client { get; } = new();

    /// <summary>Starts the server and logs in.</summary>
    /// <param name="source">The runs to show; by default a temporary folder. The site disposes it.</param>
    public static async Task<PageSite> StartAsync(IRunSource? source = null)
    {
        var site = new PageSite(source);
        await site._app.StartAsync();
        site.Client.BaseAddress = new Uri(HttpApi.GetUrl(site._app)!);
        (await site.Client.GetAsync(site.GetLoginUrl("page.css"))).EnsureSuccessStatusCode();
        return site;
    }

    /// <summary>Stops the server to simulate an outage.</summary>
    public Task StopAsync() => _app.StopAsync();

    public Task<BrowserPage> OpenAsync(Browser browser, string path, int width, string scheme) =>
        BrowserPage.OpenAsync(browser, GetLoginUrl(path), width, scheme);

    /// <summary>Returns the URL of a page with the current one-time secret.</summary>
    public Uri GetLoginUrl(string path)
    {
        var url = new UriBuilder(new Uri(Client.BaseAddress!, path));
        var separator = url.Query.Length > 0 ? "&" : "";
        url.Query += $"{separator}{PageAccess.Parameter}={Access.Secret}";
        return url.Uri;
    }

    /// <summary>Clicks a link or button that loads another page, and waits for a condition there.</summary>
    public static async Task NavigateAsync(BrowserPage page, string link, string condition)
    {
        await page.EvaluateAsync($"document.querySelector('{link}').click()");
        for (var retries = 3; ; retries--)
        {
            try
            {
                await WaitForAsync(page, condition);
                return;
            }
            catch (InvalidOperationException) when (retries > 0)
            {
                // The navigation destroyed the old page, so the condition is evaluated again on the new one.
            }
        }
    }

    /// <summary>Waits until a condition holds on a page.</summary>
    public static Task WaitForAsync(BrowserPage page, string condition) => page.EvaluateAsync($$"""
        new Promise((done, fail) => {
          const check = () => { if ({{condition}}) done(true); else requestAnimationFrame(check); };
          setTimeout(() => fail(new Error('the condition was not met within 30 s')), 30000);
          check();
        })
        """);

    /// <summary>Saves a screenshot, and asserts that there are no errors, external requests or overflow.</summary>
    public async Task AssertHealthyAsync(BrowserPage page, string screenshot)
    {
        await page.ScreenshotAsync(Path.Combine(AppContext.BaseDirectory, "artifacts", screenshot + ".png"));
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
        _cache.Dispose();
        await ((_source as IAsyncDisposable)?.DisposeAsync() ?? ValueTask.CompletedTask);
        _folder.Dispose();
    }
}
