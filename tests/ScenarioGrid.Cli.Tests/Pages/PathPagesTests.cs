using System.Net;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The timeline and the system map of one path, in a browser.</summary>
[Collection(SmallRun.Collection)]
public sealed partial class PathPagesTests : IAsyncLifetime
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
}
