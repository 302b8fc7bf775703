using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The page that compares two runs.</summary>
[Collection(SmallRun.Collection)]
public partial class CompareTests
{
    [Fact]
    public async Task A_comparison_needs_exactly_two_existing_runs()
    {
        await using var site = await PageSite.StartAsync();
        SyntheticRun.Write(site.Root, "first", 3, limit: 80);
        SyntheticRun.Write(site.Root, "second", 3, limit: 80);

        Assert.Contains(
            "name=\"run\" value=\"first\"", await site.Client.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.Contains("id=\"campaigns\"",
            await site.Client.GetStringAsync("/compare?run=first&run=second"), StringComparison.Ordinal);
        Assert.Contains(
            "Select two runs", await site.Client.GetStringAsync("/compare?run=first"), StringComparison.Ordinal);
        Assert.Contains("There is no run &#39;third&#39;",
            await site.Client.GetStringAsync("/compare?a=first&b=third"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("balance")]
    [InlineData("reserve-fund")]
    [InlineData("coupled-crisis")]
    public void A_change_of_any_value_of_a_campaign_is_named(string example)
    {
        var text = Encoding.UTF8.GetString(ExampleCampaigns.Read(example));
        var stored = RunSettings.From(CampaignFile.Read(text, BuiltInComponents.Catalog, new DiagnosticBag())!);
        var root = (SpecMap)SpecReader.Read(example, Encoding.UTF8.GetBytes(text), new DiagnosticBag())!;
        var values = ScenarioTree.Descend(root).OfType<SpecScalar>()
            .Where(value => value.Path is not ("campaign" or "description")).ToList();
        var original = new KnownSettings(stored, text);

        Assert.Empty(CampaignComparison.Compare(original, new KnownSettings(stored, CampaignOverrides.ToYaml(root))));
        Assert.True(values.Count > 30);
        Assert.All(values, value =>
        {
            // The stored settings stay, as they do for a key that they lack or a change that they round away.
            var other = new SpecScalar(null, "", "", 1, 1, value.Text + "7", isPlain: false, textColumn: 0);
            var changed = CampaignOverrides.ToYaml(CampaignOverrides.Copy(root, new() { [value.Path] = other }));
            var differences = CampaignComparison.Compare(original, new KnownSettings(stored, changed));

            var key = value.Path.StartsWith("limits", StringComparison.Ordinal)
                ? "limit on"
                : Regex.Replace(value.Path.Split('.')[^1], @"(\[\d+\])+$", "");
            Assert.Contains(differences, d => d.Name.Contains(key, StringComparison.Ordinal) && d.From != d.To);
        });
    }

    [Fact]
    public void A_stated_default_is_no_difference_but_another_table_is()
    {
        static KnownSettings Create(string instance) => new(
            new RunSettings(new Dictionary<string, string> { ["a.fee"] = "30 bps" }, new Dictionary<string, string>()),
            $"scenario: {{instances: {{a: {instance}}}}}");

        Assert.Empty(CampaignComparison.Compare(Create("{book: one}"), Create("{book: one, fee: 0.3 %}")));
        Assert.Equal(
            [new SettingDifference("a.book", "one", "two")],
            CampaignComparison.Compare(Create("{book: one}"), Create("{book: two}")));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_page_and_the_command_compare_the_same_configurations_in_true_words()
    {
        const string Today = "current={bridge.bucketCapacity: 18M USD}";
        await using var site = await PageSite.StartAsync();
        await BridgeCampaign.RunAsync(site.Root, "slow", Today);
        await BridgeCampaign.RunAsync(site.Root, "fast", Today, "bridge.bucketRate=30M USD/d");

        var page = await site.Client.GetStringAsync("/compare?a=slow&b=fast");
        var chosen = await site.Client.GetStringAsync("/compare?a=slow&b=fast&chosen");
        var rows = await CompareAsync(site, "slow", "fast");

        Assert.Contains("setting,bridge.bucketRate,24M USD/d,30M USD/d,,,,", rows);
        Assert.Contains("30M USD/d", page.Split("id=\"limits\"")[0], StringComparison.Ordinal);
        Assert.EndsWith("fail -> fail", FindRow(rows, "judged,bridge.stolen"), StringComparison.Ordinal);
        Assert.Contains("badge fail", page, StringComparison.Ordinal);
        Assert.DoesNotContain("badge fail", chosen, StringComparison.Ordinal);

        // A faster refill lets a thief take a little more on every path, but this limit already admits a busy day.
        Assert.EndsWith(",small", FindRow(rows, "measure,bridge.stolen"), StringComparison.Ordinal);
        Assert.EndsWith(",small", FindRow(rows, "measure,bridge.annualLoss"), StringComparison.Ordinal);
        Assert.EndsWith(",not significant", FindRow(rows, "measure,bridge.delayMax"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_limit_keeps_its_own_verdict_and_a_swept_input_shows_no_default()
    {
        await using var site = await PageSite.StartAsync();
        await BridgeCampaign.RunAsync(site.Root, "swept");
        await BridgeCampaign.RunAsync(
            site.Root, "open", "sweep={}", "labels={}", "bridge.bucketCapacity=12000k USD",
            "limits=[bridge.stolen.p95 in theft < 16M USD]");

        var page = await site.Client.GetStringAsync("/compare?a=swept&b=open");
        var rows = await CompareAsync(site, "swept", "open");

        Assert.EndsWith("pass -> met", FindRow(rows, "judged,bridge.stolen"), StringComparison.Ordinal);
        Assert.DoesNotContain(rows, row => row.StartsWith("setting,bridge.bucketCapacity,", StringComparison.Ordinal));
        Assert.Matches(@"(?s)id=""campaigns"".*>\s*swept\s*</td>\s*<td[^>]*>\s*12M USD", page);
        Assert.Contains("badge undecided", page.Split("id=\"limits\"")[0], StringComparison.Ordinal);
        Assert.DoesNotContain("badge undecided", page.Split("id=\"limits\"")[1], StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_limit_that_fails_only_in_a_stress_case_is_compared_in_that_case()
    {
        const string Sweep = "sweep={bridge.bucketCapacity: [12M USD]}";
        await using var site = await PageSite.StartAsync();
        foreach (var (id, time) in new[] { ("fast", "35m"), ("slow", "3h") })
        {
            var cases = $"uncertainties={{cases: [{{bridge.detectionTime: {time}}}]}}";
            await BridgeCampaign.RunAsync(site.Root, id, Sweep, cases);
        }

        var page = await site.Client.GetStringAsync("/compare?a=fast&b=slow");
        var command = await ConsoleRun.RunAsync("compare", "fast", "slow", "--runs", site.Root, "-o", "csv");

        var rows = command.Expect(ExitCode.Ok).OutLines;
        Assert.Contains("setting,uncertainties.cases[0].bridge.detectionTime,35m,3h,,,,", rows);
        var stolen = rows.Single(row => row.StartsWith("judged,bridge.stolen", StringComparison.Ordinal)).Split(',');
        Assert.InRange(double.Parse(stolen[2]), 12e6, 16e6);
        Assert.InRange(double.Parse(stolen[3]), 16e6, 60e6);
        Assert.EndsWith("-> fail", stolen[^1], StringComparison.Ordinal);
        Assert.Matches(@"(?s)id=""limits"".*<b>\$(1[6-9]|2\d)[.\d]*M</b>\s*<span class=""badge fail", page);
        Assert.DoesNotContain("badge", page.Split("id=\"outcomes\"")[1], StringComparison.Ordinal);
    }

    private static async Task<string[]> CompareAsync(PageSite site, string from, string to) =>
        (await ConsoleRun.RunAsync("compare", from, to, "--runs", site.Root, "-o", "csv")).Expect(ExitCode.Ok).OutLines;

    private static string FindRow(string[] rows, string start) =>
        rows.Single(row => row.StartsWith(start, StringComparison.Ordinal));
}
