using System.Text;
using Microsoft.Playwright;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Records;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class RunPagesTests
{
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task The_page_of_a_run_updates_until_it_completes(int width, ColorScheme scheme)
    {
        using var source = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog);
        using var run = RunFolder.Create(
            _site.Root, "live", source.Campaign, source.Manifest.BlockPaths, DateTime.UtcNow);
        Directory.CreateDirectory(Path.Combine(_site.Root, "<img src=x onerror=pwned()>"));
        run.Add([.. source.Read().Take(2)]);
        var runList = await _site.OpenAsync("", width, scheme);
        await Expect(runList.Locator("tr", new() { HasText = "live" })).ToContainTextAsync("2 of ");
        await _site.AssertHealthyAsync(runList, $"all-{width}-{scheme}");

        var page = await _site.OpenAsync("runs/live", width, scheme);
        var firstVersion = await page.Locator("iframe").GetAttributeAsync("data-version");
        run.Add([.. source.Read().Skip(2)]);
        File.Copy(Path.Combine(small.Run, "decision.bin"), Path.Combine(run.FullPath, "decision.bin"));
        run.End("completed", 1);

        await Expect(page.Locator("main")).ToContainTextAsync("completed");
        await Expect(page.Locator("iframe")).Not.ToHaveAttributeAsync("data-version", firstVersion!);
        await Expect(page.FrameLocator("iframe").Locator("#first-screen")).ToBeVisibleAsync();
        await _site.AssertHealthyAsync(page, $"run-{width}-{scheme}");

        await Expect(page.Locator("#print-advice")).ToBeHiddenAsync();
        await page.EmulateMediaAsync(new() { Media = Media.Print });
        await Expect(page.Locator("#print-advice")).ToBeVisibleAsync();
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_stored_page_of_another_person_runs_without_the_session()
    {
        const string Page = """
            <p id="reached"></p><script>
            const tryIt = async (name, act) => { try { await act(); return name; } catch { return ''; } };
            Promise.all([tryIt('parent', () => parent.document.body), tryIt('cookie', () => document.cookie),
              tryIt('request', () => fetch('../..', { mode: 'no-cors' }))])
              .then(names => reached.textContent = `reached [${names.join('')}]`);
            </script>
            """;
        var run = new RunCopy(small, _site.Root);
        FolderRecord.Open(run.Folder, BuiltInComponents.Catalog)
            .Amend(RecordFile.From(RunLayout.Page, Encoding.UTF8.GetBytes(Page)));

        // Its own address leads to the page of the run, whose frame it cannot leave.
        var page = await _site.OpenAsync("runs/done/report");

        await Expect(page.FrameLocator("iframe").Locator("#reached")).ToHaveTextAsync("reached []");
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_new_version_of_a_report_keeps_the_position_of_its_reader()
    {
        using var source = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog);
        using var run = RunFolder.Create(
            _site.Root, "live", source.Campaign, source.Manifest.BlockPaths, DateTime.UtcNow);
        run.Add([.. source.Read().Take(2)]);
        var page = await _site.OpenAsync("runs/live");
        var fold = page.FrameLocator("iframe").Locator("#inputs > .fold");
        await fold.Locator("> summary").ClickAsync();
        var firstVersion = await page.Locator("iframe").GetAttributeAsync("data-version");

        run.End("interrupted", 1);
        run.Dispose();

        await Expect(page.Locator("iframe")).Not.ToHaveAttributeAsync("data-version", firstVersion!);
        await Expect(fold).ToHaveAttributeAsync("open", "");
        await Expect(fold).ToBeInViewportAsync();
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_report_that_changes_before_it_has_arrived_is_requested_again()
    {
        using var source = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog);
        using var run = RunFolder.Create(
            _site.Root, "live", source.Campaign, source.Manifest.BlockPaths, DateTime.UtcNow);
        var page = await _site.OpenAsync("runs/live");

        // The first request for the report is never answered.
        var requested = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await page.RouteAsync(
            "**/report", route => requested.TrySetResult() ? Task.CompletedTask : route.ContinueAsync());
        run.Add([.. source.Read().Take(2)]);
        await requested.Task.WaitAsync(TimeSpan.FromMilliseconds(Browser.TimeoutMilliseconds));

        run.Add([.. source.Read().Skip(2)]);
        File.Copy(Path.Combine(small.Run, "decision.bin"), Path.Combine(run.FullPath, "decision.bin"));
        run.End("completed", 1);

        await Expect(page.FrameLocator("iframe").Locator("#first-screen")).ToBeVisibleAsync();
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task The_list_keeps_its_selection_on_updates_and_warns_when_offline()
    {
        Copy("second");
        var page = await _site.OpenAsync("");
        await page.GetByLabel("Compare second").CheckAsync();

        Copy("first");
        await Expect(page.GetByLabel("Compare first")).ToBeVisibleAsync();
        await _site.StopAsync();
        await Expect(page.Locator("#offline")).ToBeVisibleAsync();

        await Expect(page.GetByLabel("Compare second")).ToBeCheckedAsync();
        await Expect(page.GetByLabel("Compare first")).Not.ToBeCheckedAsync();
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task Ctrl_C_stops_the_server()
    {
        using var child = CliProcess.Start("ui", "--port", "0", "--runs", _site.Root);
        await child.WaitForMessageAsync("Ctrl-C");
        child.Signal("INT");

        Assert.Matches(@"^http://127\.0\.0\.1:\d+/\?secret=[\w-]{43}\n$",
            (await child.WaitForExitAsync()).Expect(ExitCode.Ok).Out);
    }
}
