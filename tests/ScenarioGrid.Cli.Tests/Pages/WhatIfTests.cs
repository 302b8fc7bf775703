using System.Net;
using ScenarioGrid.Cli.Tests.Commands;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The form that assesses a change to a book.</summary>
public sealed partial class WhatIfTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_simulation_starts_from_the_files_of_a_book_and_again_from_its_run()
    {
        ReserveBook.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        async Task<string> SimulateAsync(string book, string change)
        {
            using var form = new FormUrlEncodedContent([new("book", book), new("change", change)]);
            using var response = await site.Client.PostAsync("/what-if", form);
            return response.RequestMessage!.RequestUri!.AbsolutePath;
        }

        Assert.Equal("/what-if", await SimulateAsync("assets.csv", "NEW.supplyCap=none"));
        Assert.Equal("/runs/my-lender-01", await SimulateAsync("assets.csv", "NEW.supplyCap=1000"));
        Assert.Equal("/runs/my-lender-02", await SimulateAsync("run/my-lender-01", "NEW.threshold=80%"));
    }

    [Fact]
    public async Task The_form_opens_on_a_usable_book_and_offers_only_what_can_be_done()
    {
        ReserveBook.Write(_folder);
        await File.WriteAllTextAsync(_folder["campaign.yaml"], "name: no-book");
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        Task<string> GetAsync(string query) => site.Client.GetStringAsync($"/what-if?subject=rsETH&{query}");

        Assert.Matches("(?s)>Simulate<.*rsETH frozen", await GetAsync("term=frozen&state=true"));
        Assert.Matches("(?s)change both.*\"1\">Add another change", await GetAsync("term=ltv&value=0.99"));
        Assert.DoesNotMatch(">Simulate<", await GetAsync("term=supplyCap&value=none"));
    }

    [Fact]
    public async Task The_sample_book_has_the_policy_of_the_tutorial()
    {
        const string Query = "/what-if?book=data/sample-assets.csv&subject=wstETH&term=supplyCap&value=65000";
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);

        Assert.Contains("accepts wstETH=140M", await site.Client.GetStringAsync(Query), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_form_creates_a_mode_and_shows_a_cap_of_zero_as_closed()
    {
        const string Terms = "modes.m.ltv=80%25;modes.m.threshold=85%25;modes.m.bonus=2%25";
        const string Members = "modes.m.collateral.WETH=true;modes.m.borrowable.USDC=true";
        ReserveBook.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);

        var page = await site.Client.GetStringAsync($"/what-if?subject=NEW&term=supplyCap&more={Terms};{Members}");

        Assert.Matches("(?s)>closed</output>.*>Simulate<.*New mode m", page);
    }

    [SkippableFact]
    public async Task The_form_reads_only_listed_files_and_bounded_fields()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix symbolic links");
        ReserveBook.Write(_folder);
        var data = Directory.CreateDirectory(_folder["data"]).FullName;
        File.CreateSymbolicLink(_folder["data/assets.csv"], _folder["assets.csv"]);
        File.Copy(_folder["assets.csv"], _folder["data/own-assets.csv"]);
        await using var site = await PageSite.StartAsync(dataFolder: data);

        foreach (var name in new[] { "own-assets.csv", "assets.csv", "../assets.csv", _folder["assets.csv"] })
        {
            var page = await site.Client.GetStringAsync($"/what-if?book={Uri.EscapeDataString(name)}");
            Assert.Equal(name == "own-assets.csv", page.Contains("rsETH", StringComparison.Ordinal));
        }

        var tooLong = await site.Client.GetAsync($"/what-if?value={new string('1', 1000)}");
        Assert.InRange(tooLong.StatusCode, HttpStatusCode.BadRequest, HttpStatusCode.UnprocessableEntity);
    }
}
