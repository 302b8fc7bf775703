using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Cli.Commands.Runs;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Hosting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>A web server with the pages of <c>scenariogrid ui</c>, for tests.</summary>
internal sealed partial class PageSite : IAsyncDisposable
{
    private readonly TempFolder _folder = new();
    private readonly IRunSource _source;
    private readonly RunCache _cache;
    private readonly WebApplication _app;
    private readonly List<IAsyncDisposable> _browsers = [];

    private PageSite(IRunSource? source, string? dataFolder, Action<IServiceCollection>? addServices)
    {
        _source = source ?? UiCommand.OpenFolder(Root, BuiltInComponents.Catalog);
        _cache = new RunCache(_source, TimeProvider.System);
        _app = PageServer.Build(_cache, 0, Access, dataFolder, addServices);
    }

    public string Root => _folder.Path;

    public PageAccess Access { get; } = new(_ => { });

    /// <summary>A client that has logged in. It sends its cookie with every path, as the Python client does.</summary>
    public HttpClient Client { get; } = new(new HttpClientHandler { UseCookies = false });

    /// <summary>Starts the server and logs in.</summary>
    /// <param name="source">The runs to show; by default a temporary folder. The site disposes it.</param>
    /// <param name="dataFolder">A folder that campaigns in the editor may read.</param>
    /// <param name="addServices">Registers further services, such as those of monitors.</param>
    public static async Task<PageSite> StartAsync(
        IRunSource? source = null, string? dataFolder = null, Action<IServiceCollection>? addServices = null)
    {
        var site = new PageSite(source, dataFolder, addServices);
        await site._app.StartAsync();
        site.Client.BaseAddress = new Uri(HttpApi.GetUrl(site._app)!);
        using var browser = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
        using var login = await browser.GetAsync(site.GetLoginUrl(""));
        site.Client.DefaultRequestHeaders.Add("Cookie", login.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        return site;
    }

    /// <summary>Stops the server to simulate an outage.</summary>
    public Task StopAsync() => _app.StopAsync();

    /// <summary>Returns the URL of a page with the current one-time secret.</summary>
    public Uri GetLoginUrl(string path)
    {
        var url = new UriBuilder(new Uri(Client.BaseAddress!, path));
        var separator = url.Query.Length > 0 ? "&" : "";
        url.Query += $"{separator}{PageAccess.Parameter}={Access.Secret}";
        return url.Uri;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var browser in _browsers)
        {
            await browser.DisposeAsync();
        }

        Client.Dispose();
        await _app.DisposeAsync();
        _cache.Dispose();
        await ((_source as IAsyncDisposable)?.DisposeAsync() ?? ValueTask.CompletedTask);
        _folder.Dispose();
    }
}
