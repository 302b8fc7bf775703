using System.Net;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The page that replays one path.</summary>
[Collection(SmallRun.Collection)]
[Trait("Run", "Nightly")]
public sealed partial class PathPagesTests : IAsyncLifetime
{
    /// <summary>A name that would run a script if a page failed to encode it.</summary>
    /// <summary>The name of the run's folder. Windows allows no angle brackets in it.</summary>
    private static readonly string Hostile =
        OperatingSystem.IsWindows() ? "x' onerror='pwned()" : "<img src=x onerror=pwned()>";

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
    [Trait("Length", "Long")]
    public async Task The_pages_of_a_run_can_be_requested_in_any_order()
    {
        foreach (var page in new[] { "replay", "report", "replay" })
        {
            using var response = await _site.Client.GetAsync(Address(page));
            Assert.True(response.IsSuccessStatusCode, page);
        }
    }

    [Theory]
    [InlineData("replay?cell=2", "There is no configuration 2. Choose 0 to 1.")]
    [InlineData("replay?case=1", "There is no case 1. Choose 0 to 0.")]
    [InlineData("replay?cell=0&path=16", "There is no path &#39;16&#39;. Choose 0 to 15, worst or median.")]
    [InlineData("replay?path=%3Cimg%3E", "There is no path &#39;&lt;img&gt;&#39;. Choose 0 to 15, worst or median.")]
    public async Task An_unknown_cell_or_path_is_reported_with_the_valid_range(string page, string sentence)
    {
        using var response = await _site.Client.GetAsync(Address(page));
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Contains(sentence, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_stress_case_has_the_losses_of_a_scenario_with_its_values()
    {
        async Task<string> GetLossesAsync(string id, string setting, string query)
        {
            var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml");
            var run = await ConsoleRun.RunAsync("run", file, "--runs", _site.Root, "--id", id, "--set", setting);
            run.Expect(ExitCode.Ok);
            return await ReadLossesAsync($"runs/{id}/replay?cell=1{query}");
        }

        var inCase = await GetLossesAsync("case", "uncertainties={pool.liquidity: [4M USD]}", "&case=1");

        Assert.Equal(await GetLossesAsync("stated", "pool.liquidity=4M USD", ""), inCase);
        Assert.NotEqual(await ReadLossesAsync("runs/case/replay?cell=1"), inCase);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_page_opens_on_the_tightest_case_and_replays_the_combined_case()
    {
        const string Limits = "limits=[vaults.liquidated.mean < 900M USD, vaults.badDebt.mean < 400M USD]";
        const string Cases = "uncertainties={pool.liquidity: [4M USD], price-jump.severity: [1.3]}";
        var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml");
        await ConsoleRun.RunAsync(
            "run", file, "--runs", _site.Root, "--id", "limited", "--set", Limits, "--set", Cases,
            "--set", "vaults.debt=20M USD");

        var page = await _site.Client.GetStringAsync("runs/limited/replay");

        Assert.Matches("<option value=\"[1-3]\" selected", page);
        Assert.Contains("bad debt", await ReadLossesAsync("runs/limited/replay?case=3"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("vaults.liquidated.mean < 9B USD, vaults.badDebt.mean < 1M USD", "vaults.badDebt")]
    [InlineData("vaults.liquidated.mean < 1k USD, vaults.badDebt.mean < 9B USD", "vaults.liquidated")]
    public async Task Paths_are_ranked_by_the_tightest_limit(string limits, string measure)
    {
        var text = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml"));
        var file = Path.Combine(_site.Root, "limited.yaml");
        await File.WriteAllTextAsync(file, $"{text}limits: [{limits}]");

        var trace = await ConsoleRun.RunAsync("trace", file, "--cell", "1", "--instance", "eth", "--ticks", "0..1");

        Assert.Contains(trace.ErrorLines, line => line.Contains($"paths by {measure}:", StringComparison.Ordinal));
    }

    private async Task<string> ReadLossesAsync(string address) =>
        (await _site.Client.GetStringAsync(address)).Split("id=\"totals\">")[1].Split('<')[0];

    private static string Address(string page) => $"runs/{Uri.EscapeDataString(Hostile)}/{page}";
}
