using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ScenarioGrid.Cli.Tests.Commands;
using ScenarioGrid.Engine.WhatIfs;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class WhatIfTests
{
    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task The_first_visit_estimates_the_sample_book()
    {
        await using var site = await PageSite.StartAsync();

        var page = await site.OpenAsync("what-if?source=data/sample-assets.csv");

        await Expect(page.Locator("#estimates:not([aria-busy])")).ToContainTextAsync("Bad debt");
        await Expect(page.Locator("#error")).ToBeEmptyAsync();
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_change_to_a_book_shows_its_exact_figures()
    {
        ReserveBook.Write(_folder);
        Directory.CreateDirectory(_folder["data"]);
        foreach (var name in new[] { "assets.csv", "positions.csv", "modes.csv" })
        {
            File.Move(_folder[name], _folder[$"data/{name}"]);
        }

        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        var page = await site.OpenAsync("what-if");
        var value = page.Locator("#value");

        await page.Locator("#subject").SelectOptionAsync("rsETH");
        await Expect(page.Locator("#current")).ToHaveTextAsync("1100 rsETH");
        await value.FillAsync("<img>");
        await Expect(page.Locator("#error")).ToContainTextAsync("<img>");
        await value.FillAsync("1200");
        await Expect(page.Locator("#figures")).ToContainTextAsync("360k");
        await Expect(page.GetByText("Withdraw rsETH.supplyCap=1200")).ToBeVisibleAsync();
        await page.Locator("#term").SelectOptionAsync("frozen");
        await page.Locator("#state").SelectOptionAsync("true");
        await Expect(page.Locator("#figures")).ToContainTextAsync("rsETH frozen");
        await Expect(value).ToBeHiddenAsync();
        await page.Locator("#term").SelectOptionAsync("supplyCap");
        await Expect(value).ToHaveValueAsync("1200");
        await site.AssertHealthyAsync(page, "what-if-book");

        await page.SetViewportSizeAsync(360, 740);
        await value.FillAsync("abc");
        await Expect(page.Locator("#error")).ToContainTextAsync("abc");
        await Expect(page.Locator("#error")).ToBeInViewportAsync();
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(360, ColorScheme.Dark)]
    public async Task A_changed_input_updates_the_estimates_and_is_run_with_one_button(int width, ColorScheme scheme)
    {
        await File.WriteAllTextAsync(_folder["campaign.yaml"], Crash);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        var page = await site.OpenAsync("what-if", width, scheme);
        var size = page.Locator("[id='set.price-jump.size']");
        var position = page.Locator("#estimates:not([aria-busy]) .mark").First;
        await Expect(position).ToHaveTextAsync("\u2717");

        await page.Locator("[data-for='set.price-jump.size']").FillAsync("40");
        await Expect(size).ToHaveValueAsync("+40 %");
        await size.FillAsync("-700 %");
        await Expect(page.Locator("#error")).ToContainTextAsync("Price change");
        await Expect(page.Locator("#estimates")).ToBeEmptyAsync();
        await size.FillAsync("-1 %");
        await size.PressAsync("Enter");
        await Expect(position).ToHaveTextAsync("\u2713");
        await Expect(page.Locator("#live-map:not([aria-busy]) td.tested")).ToBeVisibleAsync();
        await Expect(size).ToBeFocusedAsync();
        await Expect(position).ToBeInViewportAsync();
        await site.AssertHealthyAsync(page, $"what-if-{width}-{scheme}");

        await page.ReloadAsync();
        await Browser.ClickMovingButtonAsync(page, "Run all checks");
        await Expect(page).ToHaveURLAsync(new Regex("/runs/crash-01$"));
        await page.GetByLabel("Pages of the run").GetByText("What if").ClickAsync();
        await Expect(size).ToHaveValueAsync("-1 %");
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task Fields_and_the_editor_change_one_text_that_survives_a_reload_and_Back()
    {
        await File.WriteAllTextAsync(_folder["campaign.yaml"], Crash);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        var page = await site.OpenAsync("what-if");
        var size = page.Locator("[id='set.price-jump.size']");
        var position = page.Locator("#estimates:not([aria-busy]) .mark").First;

        await page.GetByLabel("Search the fields").FillAsync("price change");
        await Expect(page.Locator("#input-fields label:visible")).ToHaveCountAsync(1);
        await size.FillAsync("-1 %");
        await Expect(position).ToHaveTextAsync("\u2713");
        await OpenTabAsync(page, "YAML");
        await EditorPageTests.ReplaceAsync(page, "size: -1 %,", "size: -55 %,");
        await Expect(position).ToHaveTextAsync("\u2717");
        await Expect(size).ToHaveValueAsync("-55 %");

        // A text with an error is kept too.
        await EditorPageTests.ReplaceAsync(page, "^paths: 16", "paths: many");
        await Expect(page.Locator("#error")).ToContainTextAsync("NUMBER_FORMAT");
        await page.GetByRole(AriaRole.Link, new() { Name = "Campaigns" }).ClickAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Campaigns");
        await page.GoBackAsync();
        await page.ReloadAsync();
        await Expect(page.Locator("#error")).ToContainTextAsync("NUMBER_FORMAT");
        await page.GetByText("Reset").ClickAsync();
        await EditorPageTests.ReplaceAsync(page, "^paths: many", "paths: 16");
        await Expect(size).ToHaveValueAsync("-55 %");

        var download = await page.RunAndWaitForDownloadAsync(() => Browser.ClickMovingButtonAsync(page, "Download"));
        Assert.Equal(Crash.Replace("-50 %", "-55 %"), await File.ReadAllTextAsync(await download.PathAsync()));
        await Expect(position).ToHaveTextAsync("\u2717");
        await site.AssertHealthyAsync(page, "what-if-restored");

        await site.StopAsync();
        await EditorPageTests.ReplaceAsync(page, "^paths: 16", "paths: [");
        await Expect(page.Locator("#facts")).ToContainTextAsync("not checked");
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_change_to_an_added_book_survives_a_reload_but_not_the_loss_of_its_files()
    {
        BookCampaign.Write(_folder);
        await using var site = await PageSite.StartAsync();
        var page = await site.OpenAsync("what-if?source=example/reserve-fund&tab=yaml");
        var figures = page.Locator("#figures");
        string[] files = [_folder["positions.csv"], _folder["assets.csv"], _folder["campaign.yaml"]];
        await page.GetByLabel("Input files").SetInputFilesAsync(files);
        await Expect(page.Locator("#sources")).ToContainTextAsync("campaign.yaml");
        await EditorPageTests.ReplaceAsync(page, "[^]*", BookCampaign.Text);
        await OpenTabAsync(page, "Inputs");
        await page.Locator("[id='set.price-jump.size']").FillAsync("-30 %");
        await OpenTabAsync(page, "Book");

        // At a threshold of 78 %, the accounts with 627 to 637 WETH become liquidatable.
        await page.Locator("#term").SelectOptionAsync("liquidationThreshold");
        await page.Locator("#value").FillAsync("78 %");
        await Expect(figures).ToContainTextAsync("$3M of debt in 3 accounts");
        await Expect(page).ToHaveURLAsync(new Regex("fingerprint"));
        await page.ReloadAsync();
        await Expect(figures).ToContainTextAsync("$3M of debt in 3 accounts");
        await page.Locator("#value").FillAsync("");
        await Expect(figures).Not.ToContainTextAsync("3 accounts");
        await Expect(page.Locator("[id='set.price-jump.size']")).ToHaveValueAsync("-30 %");
        await site.AssertHealthyAsync(page, "what-if-own-book");

        await site.Client.DeleteAsync("/what-if/files/positions.csv");
        await page.ReloadAsync();
        await Expect(page.Locator("#error")).ToContainTextAsync("'positions.csv' is not among the input files");
        await Expect(figures).ToHaveCountAsync(0);
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_newcomer_describes_a_bridge_on_a_phone_and_starts_one_run_that_is_no_draft()
    {
        await using var site = await PageSite.StartAsync();
        var page = await site.OpenAsync("what-if?source=example/reserve-fund", width: 360);
        ILocator Field(string id) => page.Locator($"[id='{id}']");
        var estimates = page.Locator("#estimates:not([aria-busy])");
        await Field("set.fund.reserve").FillAsync("30M USD");
        await page.GetByText("Open another question").ClickAsync();
        var question = page.GetByText("How much can a bridge lose");

        // Playwright declines the question whether to discard the edit.
        await question.ClickAsync();
        await Expect(Field("set.fund.reserve")).ToHaveValueAsync("30M USD");
        page.Dialog += (_, dialog) => _ = dialog.AcceptAsync();
        await question.ClickAsync();
        await Field("set.bridge.signers").FillAsync("9");
        await Expect(Field("set.bridge.signers")).ToHaveAttributeAsync("aria-invalid", "true");
        await Field("set.bridge.threshold").FillAsync("5");
        await page.GetByLabel("Propose or try: Bridge threshold").ClickAsync();
        await Field("propose.bridge.threshold").FillAsync("7");
        await Expect(estimates).ToContainTextAsync("Proposed");
        await Browser.ClickMovingButtonAsync(page, "The values are my own");
        await Expect(page.Locator("#remedies button")).ToHaveCountAsync(0);
        await site.AssertHealthyAsync(page, "what-if-newcomer");

        await page.GetByText("Run all checks", new() { Exact = true })
            .EvaluateAsync("button => { button.click(); setTimeout(() => button.click(), 20); }");

        await Expect(page).ToHaveURLAsync(new Regex("/runs/bridge-01$"));
        var run = Assert.Single(Directory.GetDirectories(site.Root));
        var campaign = Bind(await File.ReadAllTextAsync(Path.Combine(run, "campaign.yaml")));
        var threshold = new WhatIfInputs(campaign).Find("bridge.threshold")!;
        Assert.Equal(("5", "7", false), (threshold.Value, threshold.Proposed, campaign.IsDraft));
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task An_edit_survives_a_change_of_the_file_and_the_end_of_its_session()
    {
        await File.WriteAllTextAsync(_folder["campaign.yaml"], Crash);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        var page = await site.OpenAsync("what-if");
        var size = page.Locator("[id='set.price-jump.size']");
        await size.FillAsync("-1 %");
        await Expect(page).ToHaveURLAsync(new Regex("edited=1#"));
        var link = page.Url;

        await File.AppendAllTextAsync(_folder["campaign.yaml"], "\nexhaustive: true\n");
        await page.Context.ClearCookiesAsync();
        await page.GotoAsync(site.GetLoginUrl("").AbsoluteUri);
        await page.GotoAsync(link, new() { WaitUntil = WaitUntilState.Commit });

        await Expect(size).ToHaveValueAsync("-1 %");
        await Expect(page.Locator("#estimates:not([aria-busy]) .mark").First).ToHaveTextAsync("\u2713");
    }

    private static async Task OpenTabAsync(IPage page, string name)
    {
        await Expect(page.Locator("#estimates")).Not.ToHaveAttributeAsync("aria-busy", "true");
        await page.GetByLabel("Tabs").GetByText(name).ClickAsync();
    }
}
