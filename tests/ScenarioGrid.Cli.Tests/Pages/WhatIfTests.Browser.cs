using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ScenarioGrid.Cli.Tests.Commands;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class WhatIfTests
{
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
        await page.GetByText("Add another change").ClickAsync();
        await Expect(page.GetByLabel("rsETH.supplyCap=1200")).ToBeCheckedAsync();
        await page.Locator("#term").SelectOptionAsync("frozen");
        await page.Locator("#state").SelectOptionAsync("true");
        await Expect(page.Locator("#figures")).ToContainTextAsync("rsETH frozen");
        await Expect(value).ToBeHiddenAsync();
        await page.Locator("#term").SelectOptionAsync("supplyCap");
        await Expect(value).ToBeVisibleAsync();
        await site.AssertHealthyAsync(page, "what-if-book");
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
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
        await site.AssertHealthyAsync(page, $"what-if-{width}-{scheme}");

        await page.ReloadAsync();
        await Browser.ClickMovingButtonAsync(page, "Run all checks");
        await Expect(page).ToHaveURLAsync(new Regex("/runs/crash-01$"));
        await page.GetByLabel("Pages of the run").GetByText("What if").ClickAsync();
        await Expect(size).ToHaveAttributeAsync("data-stated", "-1 %");
    }
}
