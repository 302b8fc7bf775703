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
    [InlineData("map?case=1", "There is no case 1. Choose 0 to 0.")]
    [InlineData("map?cell=0&path=16", "There is no path &#39;16&#39;. Choose 0 to 15, worst or median.")]
    [InlineData("path?path=%3Cimg%3E", "There is no path &#39;&lt;img&gt;&#39;. Choose 0 to 15, worst or median.")]
    public async Task An_unknown_cell_or_path_is_reported_with_the_valid_range(string page, string sentence)
    {
        using var response = await _site.Client.GetAsync(Address(page));
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Contains(sentence, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stress_case_has_the_losses_of_a_scenario_with_its_values()
    {
        async Task<string> GetLossesAsync(string id, string setting, string query)
        {
            var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml");
            var run = await ConsoleRun.RunAsync("run", file, "--runs", _site.Root, "--id", id, "--set", setting);
            run.Expect(ExitCode.Ok);
            return await ReadLossesAsync($"runs/{id}/map?cell=1{query}");
        }

        var inCase = await GetLossesAsync("case", "uncertainties={pool.liquidity: [4M USD]}", "&case=1");

        Assert.Equal(await GetLossesAsync("stated", "pool.liquidity=4M USD", ""), inCase);
        Assert.NotEqual(await ReadLossesAsync("runs/case/map?cell=1"), inCase);
    }

    private async Task<string> ReadLossesAsync(string address) =>
        (await _site.Client.GetStringAsync(address)).Split("id=\"totals\">")[1].Split('<')[0];

    private static string Address(string page) => $"runs/{Uri.EscapeDataString(Hostile)}/{page}";
}
