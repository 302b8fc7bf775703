using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Tests.Commands;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The text into which the page What if writes every change, and its link and download.</summary>
public sealed class WhatIfTextTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("a: 1  # one\nb: 2\n", "{a: 5 %, b: 2}", "a: 5 %  # one\nb: 2\n")]
    [InlineData(
        "a: {x: \"1\"}  # é😀\nb: 2", "{a: {x: 1, y: 'p, q'}, b: 3}", "a: {x: \"1\", y: \"p, q\"}  # é😀\nb: 3")]
    [InlineData("a:\n  x: 1  # c\n# end\n", "{a: {x: 1, y: 2}, b: {}}", "a:\n  x: 1  # c\n  y: 2\nb: {}\n# end\n")]
    [InlineData("a:\n- x: 1\n- 2\nb: 1\n", "{a: [{x: 1, y: 3}, 4, 5], b: 1}", "a:\n- x: 1\n  y: 3\n- 4\n- 5\nb: 1\n")]
    [InlineData("a:\n  x: 1\n  y: 2\n\nb: 1\n", "{a: {y: 2}, b: 1}", "a: {y: 2}\n\nb: 1\n")]
    [InlineData("a: >\n  long\n  text\nb:\n", "{a: short, b: [1]}", "a: short\nb: [1]\n")]
    [InlineData("a: [1, 2,\n  3]  # c\n", "{a: [2]}", "a: [2]  # c\n")]
    public void A_change_rewrites_only_its_own_values(string written, string changed, string expected) =>
        Assert.Equal(expected, YamlPatch.Apply(written, written, changed));

    [Fact]
    public void A_change_keeps_the_names_of_files_and_overrides_an_included_value()
    {
        const string Written = "include: m.yaml\ni:\n  aave: {book: {file: p.csv}}\n";
        const string Bound = "i: {eth: {kind: k, spot: 1}, aave: {book: table}}";
        const string Changed = "i: {eth: {kind: k, spot: 2}, aave: {book: table, fee: 3}}";

        Assert.Equal(
            "include: m.yaml\ni:\n  aave: {book: {file: p.csv}, fee: 3}\n  eth: {spot: 2}\n",
            YamlPatch.Apply(Written, Bound, Changed));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("balance")]
    [InlineData("reserve-fund")]
    [InlineData("perps")]
    public void The_text_of_an_example_takes_a_change_of_each_group_of_inputs(string example)
    {
        var text = Encoding.UTF8.GetString(ExampleCampaigns.Read(example));
        var inputs = new WhatIfInputs(Bind(text));
        var sliding = inputs.All.Where(input => input.Slider is not null && !input.Value.Contains('.'));

        foreach (var input in sliding.DistinctBy(input => input.Group))
        {
            var value = new Regex("[0-9]+").Replace(input.Value, "$0.0", count: 1);
            var changed = inputs.Apply(new Dictionary<string, string> { [input.Name] = value });
            var patched = YamlPatch.Apply(text, text, changed.Text);

            Assert.True(YamlPatch.Matches(Bind(patched).Text, changed.Text, ""), $"{input.Name}:\n{patched}");
            Assert.StartsWith(text.Split('\n')[0], patched, StringComparison.Ordinal);
            Assert.Contains(value, patched, StringComparison.Ordinal);
        }

        Assert.NotEmpty(sliding);
    }

    [Fact]
    public void A_field_has_the_unit_of_the_file()
    {
        var rate = new WhatIfInputs(Bind(BridgeCampaign.Text)).All.Single(input => input.Name == "bridge.bucketRate");

        Assert.Equal(("24M USD/d", "M USD/d"), (rate.Value, rate.Slider!.Suffix));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_download_runs_in_another_folder_with_the_results_of_the_page()
    {
        BookCampaign.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        using var other = new TempFolder();
        using var form = new FormUrlEncodedContent([new("source", "campaign.yaml"), new("change", "WETH.bonus=6%")]);

        using var download = await site.Client.PostAsync("/what-if/download", form);
        await ZipFile.ExtractToDirectoryAsync(await download.Content.ReadAsStreamAsync(), other.Path);
        await ConsoleRun.RunAsync("run", other["campaign.yaml"], "--runs", other["runs"], "--id", "console");
        (await site.Client.PostAsync("/what-if", form)).EnsureSuccessStatusCode();

        var edited = await File.ReadAllTextAsync(other["edited.yaml"]);
        Assert.Matches("(?s)file: positions.csv.*proposal.*6 %", edited);
        Assert.Equal(
            await File.ReadAllTextAsync(Path.Combine(site.Root, "book-01", "campaign.yaml")),
            await File.ReadAllTextAsync(other["runs/console/campaign.yaml"]));
    }

    [Fact]
    public async Task A_link_computes_nothing_from_other_files_or_without_its_text()
    {
        const string Link = "/what-if?source=campaign.yaml&change=WETH.threshold%3D78%25";
        const string Figure = "becomes liquidatable at once";
        BookCampaign.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        var fingerprint = Regex.Match(await site.Client.GetStringAsync(Link), "data-fingerprint=\"(\\w+)").Groups[1];
        var link = $"{Link}&fingerprint={fingerprint}";
        Assert.Contains(Figure, await site.Client.GetStringAsync(link), StringComparison.Ordinal);

        await File.AppendAllTextAsync(_folder["positions.csv"], "new,WETH,9000,0\nnew,USDC,0,5000000\n");

        foreach (var page in new[] { link, $"{Link}&edited=1" })
        {
            var html = await site.Client.GetStringAsync(page);
            Assert.DoesNotContain(Figure, html, StringComparison.Ordinal);
            Assert.Contains("name=\"change\" value=\"WETH.threshold=78%\"", html, StringComparison.Ordinal);
            Assert.Equal(page == link, html.Contains("files have changed", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task A_change_on_Book_joins_the_proposal_of_the_campaign()
    {
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        BookCampaign.Write(_folder);
        await File.AppendAllTextAsync(_folder["campaign.yaml"], "\npresets: {proposal: {aave.liquidationBonus: 7 %}}");

        var page = await site.Client.GetStringAsync("/what-if?source=campaign.yaml&change=WETH.threshold%3D78%25");

        var text = WebUtility.HtmlDecode(Regex.Match(page, "data-changed-text=\"([^\"]*)").Groups[1].Value);
        Assert.Matches("proposal: {aave.liquidationBonus: 7 %, aave.liquidationThreshold: 78 %}", text);
    }

    [Theory]
    [InlineData("0.9", true)]
    [InlineData("", false)]
    public async Task A_threshold_that_reaches_no_position_names_the_cut(string own, bool isIdle)
    {
        await File.WriteAllTextAsync(_folder["assets.csv"], BookCampaign.Assets);
        await File.WriteAllTextAsync(
            _folder["positions.csv"],
            $"account,asset,supplied,borrowed,threshold\na,WETH,1000,0,{own}\na,USDC,0,1000000,\n");
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);

        var page = await site.Client.GetStringAsync("/what-if?source=assets.csv&change=WETH.threshold%3D78%25");

        Assert.Equal(isIdle, page.Contains("set the threshold cut of WETH", StringComparison.Ordinal));
        Assert.Equal(isIdle, !page.Contains("No loan becomes liquidatable", StringComparison.Ordinal));
    }

    private static Campaign Bind(string text)
    {
        var problems = new DiagnosticBag();
        return CampaignFile.Read(text, BuiltInComponents.Catalog, problems) ?? throw new CampaignException(problems);
    }
}
