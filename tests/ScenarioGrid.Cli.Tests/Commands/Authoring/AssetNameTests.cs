using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Formats;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>Names and descriptions keep their spelling from a book through <c>init</c> to a report.</summary>
public sealed class AssetNameTests : IDisposable
{
    private const string Tether = "USD\u20ae0";

    private readonly TempFolder _folder = new();

    private string Campaign => _folder["out/campaign.yaml"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(Tether, "USD")]
    [InlineData("USDC.e", "USD")]
    [InlineData("USD0++", "USD0++")]
    [InlineData("Wrapped \"Gold\"", "Wrapped \"Gold\"")]
    public async Task A_proposal_for_an_asset_is_reported_under_its_name(string name, string follows)
    {
        await InitAsync([(name, follows)], "--change", $"{name}.ltv=75%");

        var run = await ConsoleRun.RunAsync("run", Campaign, "--set", "paths=16", "--id", "r", "--runs", _folder.Path);

        Assert.True(File.Exists(_folder["r/report.json"]), run.Error);
        Assert.Contains($"{name} LTV", run.Out, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"usd0pp falls|USD_0|USDC_e|USD0__|Wrapped__|\\u", run.Out);
        Assert.DoesNotContain(@"\u", await File.ReadAllTextAsync(Campaign), StringComparison.Ordinal);
        var post = await File.ReadAllTextAsync(_folder["r/summary.md"]);
        Assert.Contains($"Loss rate ({name})", post, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Factors_with_similar_or_reserved_names_get_instances_of_their_own()
    {
        string[] names = [Tether, "USDT0", "USD0", "USD0++", "USD0PP", "\u91d1", "\u9280", "CHAIN", new('X', 128)];

        await InitAsync([.. names.Select(name => (name, name))]);

        (await ConsoleRun.RunAsync("validate", Campaign)).Expect(ExitCode.Ok);
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public async Task Every_random_name_that_a_book_accepts_gives_a_valid_campaign()
    {
        var names = Gen.String[Gen.Char["aZ09 .-+_/:#,'\"\\{}[]()&!|%@\u20ae"], 1, 8].Select(text => $"t{text}x");
        var random = new PCG(stream: 1, seed: 116);
        for (var sample = 0; sample < 40; sample++)
        {
            var name = names.Generate(random, null, out _);
            var factor = SafeName.IsFactor(name) ? name : "LP";

            await InitAsync([(name, factor)], "--change", $"{name}.ltv=75%", "--accept", $"{name}=5M");

            var result = await ConsoleRun.RunAsync("validate", Campaign, "--set", "paths=16");
            Assert.True(result.Exit == ExitCode.Ok, $"{name}: {result.Error}");
            Directory.Delete(_folder["out"], recursive: true);
        }
    }

    [Fact]
    public async Task A_changed_market_of_an_exchange_keeps_its_name()
    {
        const string Market = "xyz:GOLD.1";
        await File.WriteAllLinesAsync(_folder["p.csv"],
        [
            "account,market,size,entryPrice,markPrice,accountValue",
            $"a,{Market},100,2000,2000,40000", $"b,{Market},-100,2000,2000,40000",
        ]);
        await File.WriteAllTextAsync(_folder["m.csv"], $"market,initialMargin,maintenanceMargin\n{Market},0.1,0.05");
        string[] files = ["--positions", _folder["p.csv"], "--assets", _folder["m.csv"], "--dir", _folder["out"]];
        string[] options = ["--change", $"{Market}.initialMargin=20%", "--depth", $"{Market}=1M"];

        var result = await ConsoleRun.RunAsync(["init", "perps", .. files, .. options]);

        result.Expect(ExitCode.Ok);
        Assert.Contains($"{Market} initial margin", await File.ReadAllTextAsync(Campaign), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sum_can_name_an_asset_that_ends_in_plus_signs()
    {
        await InitAsync([("USD0++", "USD"), ("USD+", "USD")]);
        await File.AppendAllTextAsync(
            Campaign, "\nmeasures: {both: lending.failureLoss.USD0++ + lending.failureLoss.USD+}\n");

        (await ConsoleRun.RunAsync("validate", Campaign)).Expect(ExitCode.Ok);
    }

    [Fact]
    public async Task A_look_alike_character_in_a_key_is_named()
    {
        await InitAsync([("USDC.e", "USD")]);
        await File.AppendAllTextAsync(Campaign, "\nextr\u0430Paths: 0\n");

        var result = (await ConsoleRun.RunAsync("validate", Campaign)).Expect(ExitCode.Usage);

        Assert.Contains("U+0430", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_suggested_option_is_quoted_for_the_shell()
    {
        var result = await InitAsync([("Gold $1", "Gold $1")]);

        Assert.Contains("--accept 'Gold $1=", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("- a crash", @"\- a crash")]
    [InlineData("+ a rally", @"\+ a rally")]
    [InlineData("2024. A review", @"2024\. A review")]
    [InlineData("1) one", @"1\) one")]
    [InlineData("---", @"\---")]
    [InlineData("# <b>", @"\# &lt;b&gt;")]
    [InlineData("2.5 times - or more", "2.5 times - or more")]
    public void A_description_stays_a_paragraph_in_the_post(string description, string expected) =>
        Assert.Equal(expected, MarkdownReport.FormatParagraph(description));

    /// <summary>Writes a book in which each asset backs a loan, and creates its starter.</summary>
    private async Task<CliResult> InitAsync((string Name, string Follows)[] tokens, params string[] options)
    {
        static string Row(params object[] cells) => CsvReport.FormatRow(cells);
        var assets = tokens.Select(token => Row(token.Name, 1, 0.78, 0.05, token.Follows, 0.7, 2e6, 1e5, "market"));
        var loans = tokens.Select((token, id) => $"{Row(id, token.Name, 1e6, 0)}\n{id},WETH,0,300");
        await File.WriteAllLinesAsync(_folder["assets.csv"],
        [
            "asset,price,threshold,bonus,follows,ltv,supplyCap,cash,oracle", "WETH,2000,0.83,0.05,ETH,0.8,2000,100,",
            .. assets,
        ]);
        await File.WriteAllLinesAsync(_folder["positions.csv"], ["account,asset,supplied,borrowed", .. loans]);
        string[] files = ["--positions", _folder["positions.csv"], "--assets", _folder["assets.csv"]];
        var result = await ConsoleRun.RunAsync(["init", "aave-v3", .. files, "--dir", _folder["out"], .. options]);
        return result.Expect(ExitCode.Ok);
    }
}
