using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>A campaign is edited, corrected and run in a browser.</summary>
[Collection(SmallRun.Collection)]
public class EditorPageTests
{
    private const string Editor = "document.querySelector('.CodeMirror').CodeMirror";

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task A_campaign_is_corrected_and_run(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var browser = await Browser.StartAsync();
        await using var site = await PageSite.StartAsync();
        await using var page = await site.OpenAsync(browser, "try?example=oracle-window", width, scheme);
        await PageSite.WaitForAsync(page, "document.getElementById('facts').textContent.includes('configurations')");

        // An unknown kind is marked at its line and disables the run button.
        await page.EvaluateAsync($"{Editor}.setValue({Editor}.getValue().replace('kind: twap-oracle', 'kind: twapp'))");
        await PageSite.WaitForAsync(page,
            "document.querySelector('#problems li') && document.querySelector('.main').disabled");
        Assert.StartsWith("Line 20: there is no kind 'twapp'", (string)(await page.EvaluateAsync(
            "document.querySelector('#problems').textContent"))!, StringComparison.Ordinal);
        await site.AssertHealthyAsync(page, $"try-wrong-{width}-{scheme}");

        // Completion offers the names of kinds.
        await page.EvaluateAsync($$"""
            const editor = {{Editor}}, line = editor.getValue().split('\n').findIndex(l => l.includes('twapp'));
            const end = editor.getLine(line).indexOf('twapp') + 'twap'.length;
            editor.focus();
            editor.replaceRange('', { line, ch: end }, { line, ch: end + 1 });
            editor.setCursor({ line, ch: end });
            editor.showHint();
            """);
        await PageSite.WaitForAsync(page, "document.querySelector('.CodeMirror-hint')?.textContent === 'twap-oracle'");
        await site.AssertHealthyAsync(page, $"try-hint-{width}-{scheme}");
        await page.EvaluateAsync("document.querySelector('.CodeMirror-hint').click()");
        await page.EvaluateAsync($"{Editor}.setValue({Editor}.getValue().replace(/^paths: .*$/m, 'paths: 8'))");
        await PageSite.WaitForAsync(page, "!document.querySelector('.main').disabled");
        await PageSite.NavigateAsync(page, ".main", "location.pathname === '/runs/oracle-window-01'");
    }
}
