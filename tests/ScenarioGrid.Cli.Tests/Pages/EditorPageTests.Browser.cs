using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ScenarioGrid.Cli.Tests.Commands;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>A campaign is edited, corrected and run in a browser.</summary>
[Collection(SmallRun.Collection)]
[Trait("Run", "Nightly")]
public class EditorPageTests
{
    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task A_campaign_is_corrected_and_run(int width, ColorScheme scheme)
    {
        await using var site = await PageSite.StartAsync();
        var page = await site.OpenAsync("what-if?source=example/oracle-window&tab=yaml", width, scheme);
        await Expect(page.Locator("#facts")).ToContainTextAsync("configurations");
        await ReplaceAsync(page, "^paths: .*$", "paths: 8");

        // An unknown kind is marked at its line, and beside the run button.
        var line = await ReplaceAsync(page, "kind: twap-oracle", "kind: twapp");
        await Expect(page.Locator("#problems li").First).ToContainTextAsync(new Regex($"^Line {line}: .*'twapp'"));
        await Expect(page.Locator("#error")).ToContainTextAsync("twapp");
        await site.AssertHealthyAsync(page, $"editor-wrong-{width}-{scheme}");

        // Completion offers the names of kinds.
        await page.Keyboard.PressAsync("Backspace");
        await page.Keyboard.PressAsync("Control+Space");
        var completion = page.Locator(".CodeMirror-hint").First;
        await Expect(completion).ToHaveTextAsync("twap-oracle");
        await site.AssertHealthyAsync(page, $"editor-hint-{width}-{scheme}");
        await completion.ClickAsync();

        await Browser.ClickMovingButtonAsync(page, "Run all checks");
        await Expect(page).ToHaveURLAsync(new Regex("/runs/oracle-window-01$"));
        await Expect(page.GetByLabel("Pages of the run")).ToBeVisibleAsync();
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task Position_files_are_added_corrected_and_run()
    {
        using var folder = new TempFolder();
        BookCampaign.Write(folder);
        await File.AppendAllTextAsync(folder["positions.csv"], "late,<img>,1,0\n");
        await using var site = await PageSite.StartAsync();
        var page = await site.OpenAsync("what-if?tab=yaml", width: 420);
        var problems = page.Locator("#problems");
        var picker = page.GetByLabel("Input files");

        await ReplaceAsync(page, "[^]*", BookCampaign.Text);
        await Expect(problems).ToContainTextAsync("Line 18: 'positions.csv' is not among the input files");
        await picker.SetInputFilesAsync([folder["positions.csv"], folder["assets.csv"], folder["campaign.yaml"]]);
        await Expect(problems).ToContainTextAsync("positions.csv:403: unknown asset '<img>'");
        await page.GetByLabel("Remove campaign.yaml").ClickAsync();
        await Expect(page.Locator("#files li")).ToHaveCountAsync(2);

        BookCampaign.Write(folder);
        await picker.SetInputFilesAsync(folder["positions.csv"]);
        await Expect(page.Locator("#inputs")).ToContainTextAsync("200M USD");
        await page.GetByText("Write a campaign for my book").ClickAsync();
        await Expect(page.Locator("#facts")).ToContainTextAsync("3 configurations \u00d7 256 paths");
        await site.AssertHealthyAsync(page, "editor-files");

        await ReplaceAsync(page, "[^]*", BookCampaign.Text);
        await Browser.ClickMovingButtonAsync(page, "Run all checks");
        await Expect(page).ToHaveURLAsync(new Regex("/runs/book-01$"));
        await Expect(page.FrameLocator("iframe").Locator("#inputs")).ToContainTextAsync("200M USD");
    }

    /// <summary>Replaces the first match in the editor, and leaves the cursor after the new text.</summary>
    /// <returns>The number of the edited line, counted from 1.</returns>
    internal static Task<int> ReplaceAsync(IPage page, string pattern, string text) =>
        page.Locator(".CodeMirror").EvaluateAsync<int>(
            """
            ({ CodeMirror: editor }, [pattern, text]) => {
              const match = new RegExp(pattern, 'm').exec(editor.getValue());
              editor.focus();
              editor.setSelection(editor.posFromIndex(match.index), editor.posFromIndex(match.index + match[0].length));
              editor.replaceSelection(text);
              return editor.getCursor().line + 1;
            }
            """,
            new[] { pattern, text });
}
