using System.Net;
using System.Text;
using ScenarioGrid.Cli.Tests.Commands;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The page on which a campaign or a book is changed, estimated and started.</summary>
[Trait("Run", "Nightly")]
public sealed partial class WhatIfTests : IDisposable
{
    private static readonly string Crash =
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Campaigns", "crash.yaml"))
        + "limits: [vaults.badDebt.p50 < 5M USD]";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Shocks_markets_oracles_limits_and_the_horizon_change_the_scenario()
    {
        var values = new Dictionary<string, string>
        {
            ["vaults.liquidationThreshold"] = "75 %",
            ["price-jump.size"] = "-20 %",
            ["pool.liquidity"] = "10M USD",
            ["feed.kind"] = "twap-oracle",
            ["vaults.badDebt.p50 <"] = "1M USD",
            ["scenario.horizon"] = "9d",
        };
        var edits = values.Select(entry => new WhatIfEdit(EditKind.Today, entry.Key, entry.Value));

        var campaign = Bind(WhatIfEditor.Apply(new WhatIfInputs(Bind(Crash)), edits));

        Assert.Null(campaign.Proposal);
        Assert.Equal((1e6, 9 * 86_400), (Assert.Single(campaign.Limits).Limit, campaign.Grid.Horizon));
        Assert.All(values, entry => Assert.Equal(entry.Value, new WhatIfInputs(campaign).Find(entry.Key)!.Value));
    }

    [Theory]
    [InlineData("70,000", "70000")]
    [InlineData("wstETH.supplyCap=1,250,000.5", "wstETH.supplyCap=1250000.5")]
    [InlineData("$1.2M", "1.2M USD")]
    [InlineData("\u221230 %", "-30 %")]
    [InlineData("0,125", "0,125")]
    [InlineData("7,5 %", "7,5 %")]
    public void A_number_is_read_as_reports_print_it_but_a_decimal_comma_is_not_dropped(string typed, string read) =>
        Assert.Equal(read, WhatIfChoice.ToFileSyntax(typed));

    [Fact]
    public void The_slider_of_a_price_change_covers_falls_and_rises_that_are_possible()
    {
        var slider = new WhatIfInputs(Bind(Crash)).All.Single(input => input.Name == "price-jump.size").Slider!;

        Assert.InRange(slider.Min, -99, -50);
        Assert.InRange(slider.Max, 50, 300);
        Assert.Equal((1, " %"), (slider.Step, slider.Suffix));
    }

    [Theory]
    [InlineData(1_043_000, 271_000, 1_961_000, "$1M", "$270k to $1.97M")]
    [InlineData(1_843_000, 271_000, 4_561_000, "$1.8M", "$270k to $4.6M")]
    [InlineData(1_143_000, 637_000, double.PositiveInfinity, "$1.1M", "at least $630k")]
    public void An_interval_is_rounded_outwards_but_not_onto_its_limit(
        double value, double low, double high, string shown, string interval)
    {
        var limit = Metric.FromLimits(Bind(Crash.Replace("< 5M", "< 2M", StringComparison.Ordinal)))[0];

        var reading = limit.Read(new Estimate(value, low, high, 1, 100));

        Assert.Equal((shown, interval), (limit.Format(reading.Value), limit.FormatInterval(reading)));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("-20 %", "event: page.*event: estimates.*event: map.*event: end")]
    [InlineData("-700 %", "event: page[^\\n]*\\n[^\\n]*-700[^\\n]*\\n\\nevent: end")]
    public async Task Only_valid_values_are_simulated(string size, string events)
    {
        await using var site = await PageSite.StartAsync();
        using var form = new FormUrlEncodedContent([new("text", Crash), new("set.price-jump.size", size)]);

        using var response = await site.Client.PostAsync("/what-if/live", form);

        Assert.Matches($"(?s)^{events}", await response.Content.ReadAsStringAsync());
        Assert.Empty(Directory.GetDirectories(site.Root));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("", true)]
    [InlineData("WETH.supplyCap=1000", false)]
    public async Task A_loss_that_no_cap_bounds_is_explained_until_a_cap_is_set(string change, bool isExplained)
    {
        await File.AppendAllTextAsync(BookCampaign.Write(_folder), "\nlimits: [aave.failureLoss.WETH < 400M USD]");
        await File.AppendAllTextAsync(_folder["positions.csv"], "whale,USDC,700000000,0\n");
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        using var form = new FormUrlEncodedContent([new("source", "campaign.yaml"), new("more", change)]);

        using var response = await site.Client.PostAsync("/what-if/live", form);

        var events = await response.Content.ReadAsStringAsync();
        Assert.Contains("event: estimates", events, StringComparison.Ordinal);
        Assert.Equal(isExplained, events.Contains("failure-loss", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_choice_is_disabled_exactly_if_it_would_leave_a_stated_parameter_without_effect()
    {
        var inputs = new WhatIfInputs(Bind(Encoding.UTF8.GetString(ExampleCampaigns.Read("options"))));
        var model = inputs.All.Single(input => input.Name == "exchange.marginModel");
        await using var site = await PageSite.StartAsync();

        var page = await site.Client.GetStringAsync("/what-if?source=example/options");

        Assert.Contains("<option disabled>isolated", page, StringComparison.Ordinal);
        Assert.All(model.Choices, choice =>
        {
            var error = Record.Exception(
                () => Bind(WhatIfEditor.Apply(inputs, [new(EditKind.Today, model.Name, choice)])));
            Assert.Equal(error is not null, model.Conflicts.ContainsKey(choice));
        });
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_run_starts_from_the_files_of_a_book_and_again_from_its_run()
    {
        ReserveBook.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        async Task<string> RunAsync(string source, string change)
        {
            using var form = new FormUrlEncodedContent([new("source", source), new("change", change)]);
            using var response = await site.Client.PostAsync("/what-if", form);
            return response.RequestMessage!.RequestUri!.AbsolutePath;
        }

        Assert.Equal("/what-if", await RunAsync("assets.csv", "NEW.supplyCap=none"));
        Assert.Equal("/runs/my-lender-01", await RunAsync("assets.csv", "NEW.supplyCap=1000"));
        Assert.Equal("/runs/my-lender-02", await RunAsync("run/my-lender-01", "NEW.threshold=80%"));
    }

    [Fact]
    public async Task The_page_opens_on_the_users_book_and_reports_what_cannot_be_done()
    {
        ReserveBook.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        Task<string> GetAsync(string query) => site.Client.GetStringAsync($"/what-if?subject=rsETH&{query}");

        Assert.Matches("(?s)rsETH frozen.*\"alert\" data-live></p>", await GetAsync("term=frozen&state=true"));
        Assert.Matches("change both", await GetAsync("term=ltv&value=0.99"));
        Assert.Matches("cannot be simulated", await GetAsync("term=supplyCap&value=none"));
    }

    [Fact]
    public async Task The_sample_book_has_the_policy_of_the_tutorial()
    {
        const string Query = "/what-if?source=data/sample-assets.csv&subject=wstETH&term=supplyCap&value=65000";
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);

        Assert.Contains("value=\"140M USD\"", await site.Client.GetStringAsync(Query), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_form_creates_a_mode_and_shows_a_cap_of_zero_as_closed()
    {
        const string Terms = "modes.m.ltv=80%25;modes.m.threshold=85%25;modes.m.bonus=2%25";
        const string Members = "modes.m.collateral.WETH=true;modes.m.borrowable.USDC=true";
        ReserveBook.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);

        var page = await site.Client.GetStringAsync($"/what-if?subject=NEW&term=supplyCap&more={Terms};{Members}");

        Assert.Matches("(?s)>closed</output>.*New mode m.*\"alert\" data-live></p>", page);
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
            using var response = await site.Client.GetAsync($"/what-if?source={Uri.EscapeDataString(name)}");
            var page = await response.Content.ReadAsStringAsync();
            Assert.Equal(name == "own-assets.csv", page.Contains("rsETH", StringComparison.Ordinal));
        }

        var tooLong = await site.Client.GetAsync($"/what-if?value={new string('1', 1000)}");
        Assert.InRange(tooLong.StatusCode, HttpStatusCode.BadRequest, HttpStatusCode.UnprocessableEntity);
    }

    private static Campaign Bind(string text)
    {
        var problems = new DiagnosticBag();
        return CampaignFile.Read("campaign", Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, problems)
            ?? throw new CampaignException(problems);
    }
}
