using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Web.Security;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The pages of real silos that <c>cluster up</c> started, and that need a token.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class LocalClusterTests : IAsyncLifetime
{
    private readonly TempFolder _folder = new();

    private ClusterFolder Files => new(_folder[".scenariogrid"]);

    private ClusterState State => ClusterState.Read(Files.Path)!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await RunAsync("cluster", "down");
        _folder.Dispose();
    }

    [SkippableFact]
    public async Task A_what_if_keeps_its_text_through_the_login_and_its_replay_names_the_cluster()
    {
        await using var browser = await Browser.StartAsync();
        (await RunAsync("cluster", "up", "--silos", "1")).Expect(ExitCode.Ok);
        var page = await browser.OpenAsync(new Uri(State.Urls[0], "what-if?tab=yaml"));
        await LogInAsync(page);
        await Expect(page.Locator("#facts")).ToContainTextAsync("configurations");
        await EditorPageTests.ReplaceAsync(page, "[^]*", await File.ReadAllTextAsync(SmallRun.File));
        await Expect(page.Locator("#estimates:not([aria-busy])")).ToContainTextAsync("olume");

        var link = new Uri(page.Url);
        await page.Context.ClearCookiesAsync();
        await EditorPageTests.ReplaceAsync(page, "^seed: 7", "seed: 8");
        await Expect(page.Locator("#facts")).ToContainTextAsync("the session has ended");
        page = await browser.OpenAsync(link);
        await LogInAsync(page);

        await Expect(page.Locator("#estimates:not([aria-busy])")).ToContainTextAsync("olume");
        await Browser.ClickMovingButtonAsync(page, "Run all checks");
        await Expect(page.Locator("main .badge")).ToHaveTextAsync("completed");
        await page.GetByLabel("Pages of the run").GetByText("Replay").ClickAsync();
        await Expect(page.Locator("#reproduce pre")).ToContainTextAsync("trace small-01 --cluster local --cell");
        await Expect(page.Locator("nav .user")).ToContainTextAsync("Log out");
    }

    [SkippableFact]
    public async Task Behind_a_TLS_proxy_an_operator_estimates_a_bridge_and_a_viewer_can_only_edit_its_link()
    {
        await using var browser = await Browser.StartAsync();
        (await RunAsync("cluster", "up", "--silos", "1")).Expect(ExitCode.Ok);
        var (viewer, line) = TokenFile.CreateToken("bob", Role.Viewer, DateTimeOffset.UtcNow.AddDays(1));
        await File.AppendAllLinesAsync(Files.AcceptedTokensFile, [line]);
        using var proxy = new TlsProxy(State.Urls[0]);
        var page = await browser.OpenTabAsync($"{proxy.Address}what-if?source=example/bridge&secret=used");
        await page.SetViewportSizeAsync(360, 800);
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("has been used");
        await LogInAsync(page);

        await page.Locator("[id='set.bridge.signers']").FillAsync("9");
        await page.Locator("[id='set.bridge.threshold']").FillAsync("5");
        await Expect(page.Locator("#estimates:not([aria-busy])")).ToContainTextAsync("Annual loss");
        await Expect(page).ToHaveURLAsync(new Regex("^https:.*edited=1#"));
        await Expect(page.GetByText("Log out")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Browser.SaveScreenshotAsync(page, "what-if-proxy");

        page = await browser.OpenTabAsync(page.Url);
        await page.GetByLabel("Token").FillAsync(viewer);
        await page.GetByLabel("Token").PressAsync("Enter");
        await Expect(page.Locator("[id='set.bridge.threshold']")).ToHaveValueAsync("5");
        await Expect(page.Locator("#error")).ToContainTextAsync("read-only");
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Run all checks" })).ToHaveCountAsync(0);
    }

    [SkippableFact]
    public async Task Logging_out_ends_the_sessions_of_earlier_pages_and_of_other_tabs()
    {
        await using var browser = await Browser.StartAsync();
        (await RunAsync("cluster", "up", "--silos", "1")).Expect(ExitCode.Ok);
        var (viewer, line) = TokenFile.CreateToken("bob", Role.Viewer, DateTimeOffset.UtcNow.AddDays(1));
        await File.AppendAllLinesAsync(Files.AcceptedTokensFile, [line]);
        var first = await browser.OpenTabAsync(await CreateLinkAsync());
        await first.GotoAsync(await CreateLinkAsync());
        var second = await first.Context.NewPageAsync();
        await second.GotoAsync(await CreateLinkAsync());

        await first.GetByText("Log out").ClickAsync();

        await Expect(first.GetByLabel("Token")).ToBeVisibleAsync();
        for (var step = 0; step < 2; step++)
        {
            await first.GoBackAsync();
            await Expect(first.GetByLabel("Token")).ToBeVisibleAsync();
        }

        await first.GetByLabel("Token").FillAsync(viewer);
        await first.GetByLabel("Token").PressAsync("Enter");
        await Expect(first.Locator("nav .user")).ToContainTextAsync("bob");
        await second.Locator("nav a").First.ClickAsync();
        await Expect(second.Locator("nav .user")).ToContainTextAsync("bob");
        await first.GotoAsync(State.Urls[0].AbsoluteUri);
        await Expect(first.Locator("nav .user")).ToContainTextAsync("bob");
    }

    [SkippableFact]
    public async Task A_killed_silo_is_shown_and_restarted_with_the_options_of_the_first_start()
    {
        await using var browser = await Browser.StartAsync();
        SecretFile.Write(_folder["connections.yaml"], "endpoints: {node: \"http://127.0.0.1:1\"}\n");
        (await RunAsync("cluster", "up", "--silos", "2", "--connections-file", "connections.yaml")).Expect(ExitCode.Ok);
        var page = await browser.OpenAsync(new Uri(State.Urls[0], "cluster"));
        await LogInAsync(page);
        await Expect(page.Locator(".tile b").First).ToHaveTextAsync("2 of 2");
        var killed = State.Silos[1];

        killed.Process.Kill();

        await Expect(page.Locator("#lost tbody tr")).ToContainTextAsync([$"silo-2 (127.0.0.1:{killed.SiloPort}@"]);
        await Browser.SaveScreenshotAsync(page, "cluster-lost");
        var status = await RunAsync("cluster", "status");
        Assert.Contains("was lost at", status.Error, StringComparison.Ordinal);
        var advice = Regex.Match(status.Error, "restart it with: scenariogrid (.*)").Groups[1].Value;
        (await RunAsync(advice.Split(' '))).Expect(ExitCode.Ok);
        Assert.Equal(killed.Http, State.Urls[1]);

        // Silos that leave are not lost.
        (await RunAsync("cluster", "down")).Expect(ExitCode.Ok);
        (await RunAsync("cluster", "up", "--silos", "1")).Expect(ExitCode.Ok);
        Assert.EndsWith("connections.yaml", State.ConnectionsFile, StringComparison.Ordinal);
        Assert.Single((await RunAsync("cluster", "status")).ErrorLines, line => line.Contains("was lost at"));
        var restarted = await browser.OpenAsync(new Uri(State.Urls[0], "cluster"));
        await LogInAsync(restarted);
        await Expect(restarted.Locator("#left tbody tr")).ToHaveCountAsync(2);
    }

    [SkippableFact]
    public async Task A_monitor_names_the_case_of_each_limit_and_its_instance_has_labels()
    {
        const string Instance = "scenario: {instances: {bridge: {kind: multisig-bridge, tvl: 60M USD}}}";
        const string Campaign = """
            version: 1
            campaign: watched
            paths: 16
            scenario:
              horizon: 2h
              instances: {bridge: {from: bridge}}
              stress:
                - {name: keys, at: 1h, shock: key-compromise, target: bridge}
                - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 2, for: 30m}
              cases: {theft: [keys], busy-day: [rush]}
            limits: [bridge.stolen.mean in theft < 1M USD, bridge.delayMax.mean in busy-day < 7h]
            """;
        await using var browser = await Browser.StartAsync();
        (await RunAsync("cluster", "up", "--silos", "1")).Expect(ExitCode.Ok);
        foreach (var value in new[] { "60M", "70M" })
        {
            await File.WriteAllTextAsync(_folder["bridge.yaml"], Instance.Replace("60M", value));
            (await RunAsync("instance", "push", "bridge", "bridge.yaml", "--time", "now")).Expect(ExitCode.Ok);
        }

        await File.WriteAllTextAsync(_folder["campaign.yaml"], Campaign);
        (await RunAsync("monitor", "add", "campaign.yaml")).Expect(ExitCode.Ok);
        var page = await browser.OpenAsync(new Uri(State.Urls[0], "monitors/watched"));
        await LogInAsync(page);

        await Expect(page.Locator("#limits tbody td:last-child")).ToHaveTextAsync(["theft", "busy-day"]);
        await page.GetByRole(AriaRole.Link, new() { Name = "bridge", Exact = true }).ClickAsync();
        await Expect(page.Locator("#differences")).ToContainTextAsync("Value locked");
    }

    private async Task<string> CreateLinkAsync()
    {
        var up = (await RunAsync("cluster", "up")).Expect(ExitCode.Ok);
        return Regex.Match(up.Error, @"in a browser: (\S+)").Groups[1].Value;
    }

    private async Task LogInAsync(IPage page)
    {
        await page.GetByLabel("Token").FillAsync(SecretFile.Read(Files.TokenFile)!);
        await page.GetByLabel("Token").PressAsync("Enter");
    }

    private async Task<CliResult> RunAsync(params string[] args)
    {
        using var child = CliProcess.StartIn(_folder.Path, args);
        return await child.WaitForExitAsync();
    }
}
