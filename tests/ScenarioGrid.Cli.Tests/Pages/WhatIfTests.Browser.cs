using Microsoft.Playwright;
using ScenarioGrid.Cli.Tests.Commands;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

public sealed partial class WhatIfTests
{
    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_change_shows_its_figures_and_is_simulated_with_one_button()
    {
        ReserveBook.Write(_folder);
        Directory.CreateDirectory(_folder["data"]);
        foreach (var name in new[] { "assets.csv", "positions.csv", "modes.csv" })
        {
            File.Move(_folder[name], _folder[$"data/{name}"]);
        }

        BookCampaign.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        var page = await site.OpenAsync("what-if");
        var value = page.Locator("#value");

        await page.Locator("#book").SelectOptionAsync("data/assets.csv");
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
        await Expect(page.Locator("#figures:not([aria-busy])")).ToContainTextAsync("rsETH frozen");
        await Expect(value).ToBeHiddenAsync();
        await page.Locator("#term").SelectOptionAsync("supplyCap");
        await Expect(value).ToBeVisibleAsync();
        await site.AssertHealthyAsync(page, "what-if");

        await page.GetByLabel("rsETH.supplyCap=1200").ClickAsync();
        await page.Locator("#book").SelectOptionAsync("campaign.yaml");
        await Expect(page.Locator("#current")).ToHaveTextAsync("none");
        await page.Locator("#term").SelectOptionAsync("liquidationBonus");
        await value.FillAsync("6 %");
        await page.GetByRole(AriaRole.Button, new() { Name = "Simulate" }).ClickAsync();
        await page.WaitForURLAsync("**/runs/book-01");
        await Expect(page.FrameLocator("iframe").Locator("#input-data"))
            .ToContainTextAsync("200M USD", new() { Timeout = 120_000 });

        await page.GetByLabel("Pages of the run").GetByText("What if").ClickAsync();
        await Expect(page.Locator("#book")).ToHaveValueAsync("run/book-01");
    }
}
