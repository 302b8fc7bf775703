using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The installed Chromium, driven by Playwright. It records the errors and requests of its pages.</summary>
/// <remarks>A test that starts one must be skippable and carry <c>[Trait("Length", "Long")]</c>.</remarks>
internal sealed class Browser : IAsyncDisposable
{
    /// <summary>Guards against a hung browser. It suffices for the largest report on a loaded machine.</summary>
    public const float TimeoutMilliseconds = 120_000;

    private static readonly string? ExecutablePath = FindExecutable();

    /// <summary>
    /// The browsers that no test is using. They are reused, because starting one takes longer than most tests.
    /// Playwright's driver closes them when this process ends.
    /// </summary>
    private static readonly ConcurrentQueue<IBrowser> IdleBrowsers = new();

    private readonly IBrowser _browser;
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly ConcurrentQueue<string> _requests = new();

    private Browser(IBrowser browser) => _browser = browser;

    /// <summary>Uncaught exceptions and console messages, which include content security policy violations.</summary>
    public IReadOnlyCollection<string> Errors => _errors;

    /// <summary>The URL of every request.</summary>
    public IReadOnlyCollection<string> Requests => _requests;

    /// <summary>Returns a headless Chromium without pages, or skips the test if none is installed.</summary>
    public static async Task<Browser> StartAsync()
    {
        Skip.If(ExecutablePath is null, "Chromium is not installed.");
        Assertions.SetDefaultExpectTimeout(TimeoutMilliseconds);
        return new Browser(IdleBrowsers.TryDequeue(out var idle) && idle.IsConnected ? idle : await LaunchAsync());
    }

    /// <summary>Saves a screenshot for manual review if <c>SCENARIOGRID_PICTURES</c> is 1.</summary>
    public static async Task SaveScreenshotAsync(IPage page, string name)
    {
        if (Environment.GetEnvironmentVariable("SCENARIOGRID_PICTURES") == "1")
        {
            // Hiding the caret would inject a style, which the content security policy forbids.
            var file = Path.Combine(AppContext.BaseDirectory, "artifacts", name + ".png");
            await page.ScreenshotAsync(new() { Path = file, FullPage = true, Caret = ScreenshotCaret.Initial });
        }
    }

    /// <summary>Clicks a button that a pending update may move, once it is visible, enabled and not covered.</summary>
    /// <remarks>A mouse click is lost if the button moves between the press and the release.</remarks>
    public static async Task ClickMovingButtonAsync(IPage page, string name)
    {
        var button = page.GetByRole(AriaRole.Button, new() { Name = name });
        await button.ClickAsync(new() { Trial = true });
        await button.DispatchEventAsync("click");
    }

    /// <summary>Focuses an element with the mouse out of the way, because scrolling causes hover events.</summary>
    public static async Task FocusAsync(ILocator element)
    {
        await element.Page.Mouse.MoveAsync(0, 0);
        await element.FocusAsync();
    }

    /// <summary>Opens a page with its own cookies and storage, and waits until it has loaded.</summary>
    public async Task<IPage> OpenAsync(Uri url, int width = 1280, ColorScheme scheme = ColorScheme.Light)
    {
        var page = await _browser.NewPageAsync(new()
        {
            ViewportSize = new() { Width = width, Height = 900 },
            ColorScheme = scheme,
        });
        page.SetDefaultTimeout(TimeoutMilliseconds);
        page.Console += (_, message) => _errors.Enqueue($"{message.Type}: {message.Text}");
        page.PageError += (_, error) => _errors.Enqueue(error);
        page.Request += (_, request) => _requests.Enqueue(request.Url);
        await page.GotoAsync(url.AbsoluteUri);
        return page;
    }

    /// <summary>Opens a page whose context can open more tabs with the same cookies and storage.</summary>
    /// <remarks>It accepts the certificate of a <see cref="TlsProxy"/>.</remarks>
    public async Task<IPage> OpenTabAsync(string url)
    {
        var context = await _browser.NewContextAsync(new() { IgnoreHTTPSErrors = true });
        context.SetDefaultTimeout(TimeoutMilliseconds);
        var page = await context.NewPageAsync();
        await page.GotoAsync(url);
        return page;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var context in _browser.Contexts.ToList())
        {
            await context.CloseAsync();
        }

        IdleBrowsers.Enqueue(_browser);
    }

    private static async Task<IBrowser> LaunchAsync()
    {
        var playwright = await Playwright.CreateAsync();
        try
        {
            return await playwright.Chromium.LaunchAsync(new()
            {
                ExecutablePath = ExecutablePath,
                Args =
                [
                    "--disable-background-networking", "--disable-component-update", "--disable-sync",
                    "--disable-quic", "--disable-gpu",
                ],
            });
        }
        catch
        {
            playwright.Dispose();
            throw;
        }
    }

    private static string? FindExecutable()
    {
        // The headless shell has the same engine, but does not build a browser window for each page.
        string[] names = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "chrome"];
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        return names.SelectMany(name => folders.Select(folder => Path.Combine(folder, name)))
            .Append("/Applications/Google Chrome.app/Contents/MacOS/Google Chrome")
            .FirstOrDefault(File.Exists);
    }
}
