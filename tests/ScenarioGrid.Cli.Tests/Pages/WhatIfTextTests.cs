using System.IO.Compression;
using System.Net;
using System.Net.ServerSentEvents;
using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Tests.Commands;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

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
    [InlineData("a:\n  x: 1\n  y: 2\n\nb: 1\n", "{a: {y: 2}, b: 1}", "a:\n  y: 2\n\nb: 1\n")]
    [InlineData("a: 1  # kept\nb:  # gone\n  - 1\n# end\n", "{a: 1, c: 3}", "a: 1  # kept\nc: 3\n# end\n")]
    [InlineData("a:\n- x: 1\n  y: 2\n", "{a: [{y: 2}]}", "a:\n- {y: 2}\n")]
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
        var opened = await site.Client.GetStringAsync("/what-if?source=campaign.yaml");
        var fingerprint = Regex.Match(opened, "data-fingerprint=\"(\\w+)").Groups[1];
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

        var text = ReadText(page);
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

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_cut_on_Inputs_and_a_cap_on_Book_combine_in_either_order(bool cutFirst)
    {
        const string Cut = "propose.lending.assets.wstETH.thresholdCut";
        await File.WriteAllTextAsync(
            _folder["assets.csv"], "asset,price,threshold,bonus,follows\nwstETH,2000,0.8,0.07,ETH\nUSDC,1,0,0,USD\n");
        await File.WriteAllTextAsync(_folder["positions.csv"], """
            account,asset,supplied,borrowed,threshold,bonus
            a,wstETH,1000,0,0.9,0.01
            a,USDC,0,1750000,,
            """);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        (string, string)[] edits = [(Cut, "4 %"), ("change", "wstETH.supplyCap=1500")];
        var opened = await site.Client.GetStringAsync("/what-if");

        var first = await PostAsync(site, "live", ("source", "assets.csv"), edits[cutFirst ? 0 : 1]);
        var both = await PostAsync(site, "live", ("text", ReadText(first)), edits[cutFirst ? 1 : 0]);
        var withdrawn = await PostAsync(site, "live", ("text", ReadText(both)), ("change", "wstETH.supplyCap="));

        Assert.Contains("The book today", opened, StringComparison.Ordinal);
        Assert.DoesNotContain("liquidationBonus", opened, StringComparison.Ordinal);
        Assert.Matches("proposal: (?=.*supplyCap: 1500).*thresholdCut: 4 %", ReadText(both));
        Assert.Matches("(?s)\\$1.75M of debt.*\"alert\" data-live></p>", both);
        Assert.Matches("proposal: (?!.*1500).*thresholdCut: 4 %", ReadText(withdrawn));
    }

    [Fact]
    public async Task A_download_is_refused_while_an_edit_is_invalid_and_the_valid_edit_is_kept()
    {
        await using var site = await PageSite.StartAsync();
        (string, string)[] valid = [("text", BridgeCampaign.Text), ("set.bridge.tvl", "400M USD")];

        var refusal = await PostAsync(site, "download", [.. valid, ("set.bridge.outflow", "15 million")]);

        var expected = BridgeCampaign.Text.Replace("60M", "400M", StringComparison.Ordinal);
        Assert.Matches("name=\"set.bridge.outflow\" value=\"15 million\"", refusal);
        Assert.Equal(expected, ReadText(refusal));
        Assert.Equal(expected, await PostAsync(site, "download", valid));
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public async Task The_limit_that_a_run_lacks_is_offered_until_it_is_accepted()
    {
        await using var site = await PageSite.StartAsync();
        await BridgeCampaign.RunAsync(
            site.Root, "open", "limits=[bridge.stolen.p95 in theft < 16M USD, bridge.delayMax.p95 in busy-day < 7h]");
        var page = await site.Client.GetStringAsync("/what-if?source=run/open");
        var limit = WebUtility.HtmlDecode(Regex.Match(page, "Accept the limit (.*?)</button>").Groups[1].Value);

        var accepted = await PostAsync(site, "live", ("source", "run/open"), ("limit", limit));

        Assert.Contains("towards a pass", await site.Client.GetStringAsync("/runs/open"), StringComparison.Ordinal);
        Assert.StartsWith("bridge.annualLoss < ", limit, StringComparison.Ordinal);
        Assert.Equal(limit, Bind(ReadText(accepted)).Limits[^1].Text);
        Assert.DoesNotContain("data-name=\"limit\"", accepted, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_campaign_is_written_for_the_book_in_the_data_folder()
    {
        BookCampaign.Write(_folder);
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);

        Assert.Contains("file: positions.csv", await PostAsync(site, "starter"), StringComparison.Ordinal);
    }

    /// <summary>Posts a form. Of a stream, it returns only the page, and does not wait for the estimates.</summary>
    private static async Task<string> PostAsync(PageSite site, string route, params (string, string)[] fields)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/what-if/{route}");
        request.Content = new FormUrlEncodedContent(fields.ToDictionary()!);
        using var response = await site.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        if (route != "live")
        {
            return await response.Content.ReadAsStringAsync();
        }

        var events = SseParser.Create(await response.Content.ReadAsStreamAsync()).EnumerateAsync();
        return JsonSerializer.Deserialize<string>((await events.FirstAsync()).Data)!;
    }

    private static string ReadText(string page) =>
        WebUtility.HtmlDecode(Regex.Match(page, "(?s)<textarea.*?>(.*)</textarea>").Groups[1].Value)[1..];

    private static Campaign Bind(string text)
    {
        var problems = new DiagnosticBag();
        return CampaignFile.Read(text, BuiltInComponents.Catalog, problems) ?? throw new CampaignException(problems);
    }
}
