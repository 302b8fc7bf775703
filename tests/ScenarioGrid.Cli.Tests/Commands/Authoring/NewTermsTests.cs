using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>Changes that create a mode or an asset, replace a price or close a cap.</summary>
/// <remarks>The terms are those of Aave's payload OnBoardPTsrUSDe22Oct2026. The loans are invented.</remarks>
[Trait("Run", "Nightly")]
public sealed class NewTermsTests : IDisposable
{
    private const string ModeTerms = "modes.e48.ltv=91.06% modes.e48.threshold=93.06% modes.e48.bonus=2.68%";
    private const string Members = "modes.e48.collateral.sUSDe=true modes.e48.borrowable.USDe=true";
    private const string Token = "PT.price=0.98 PT.follows=PT PT.ltv=50% PT.threshold=60% PT.bonus=8%";
    private const string Listing = $"{Token} PT.supplyCap=25M PT.oracle=market";

    private readonly TempFolder _folder = new();

    public NewTermsTests()
    {
        File.WriteAllText(_folder["assets.csv"], """
            asset,price,ltv,threshold,bonus,follows,supplied,borrowed,supplyCap,borrowable,oracle
            sUSDe,1.25,0,0.75,0.085,SUSDE,100000000,0,120000000,false,market
            USDe,1,0,0,0,USD,700000000,400000000,,true,
            USDC,1,0,0,0,USD,50000000,10050000,,true,
            MKR,1501.5,0,0.7,0.085,MKR,2000,0,,false,
            """);
        File.WriteAllText(_folder["positions.csv"], """
            account,asset,supplied,borrowed,mode
            a,MKR,1000,0,
            a,USDC,0,1050000,
            b,sUSDe,10000000,0,e2
            b,USDC,0,9000000,e2
            c,MKR,1000,0,
            c,USDe,0,500000,
            """);
        File.WriteAllLines(
            _folder["modes.csv"], ["mode,collateral,borrowable,ltv,threshold,bonus", "e2,sUSDe,USDC,0.9,0.92,0.04"]);
    }

    private string CampaignPath => _folder["campaign.yaml"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("", $"{ModeTerms} {Members}")]
    [InlineData("e48,,,0.9106,0.9306,0.0268", Members)]
    public async Task A_created_mode_has_the_figures_of_one_that_was_listed_without_members(string row, string changes)
    {
        await File.AppendAllTextAsync(_folder["modes.csv"], row);

        var json = await CompareAsync(changes);

        Assert.Equal(20e6 * 1.25 * 0.9, (double)json["current"]!["sUSDe"]!["openCredit"]!, 1e-3);
        Assert.Equal(20e6 * 1.25 * 0.9106, (double)json["proposed"]!["sUSDe"]!["openCredit"]!, 1e-3);
    }

    [Fact]
    public async Task A_created_asset_is_closed_today()
    {
        var json = await CompareAsync($"{Listing} PT.borrowCap=1M PT.kink=45% PT.slope1=4% PT.slope2=300%");

        Assert.Equal(0, (double)json["current"]!["PT"]!["openCredit"]!);
        Assert.Equal(25e6 * 0.98 * 0.5, (double)json["proposed"]!["PT"]!["openCredit"]!, 1e-3);
        var settings = json["changes"]!.AsArray().Select(change => (string?)change!["setting"]);
        Assert.Equal(["assets.PT.supplyCap", "assets.PT.borrowable"], settings);
    }

    [Theory]
    [InlineData($"{ModeTerms} {Members}", "(?s)New mode e48.*93.06 %")]
    [InlineData($"{Listing} {ModeTerms} {Members}", "PT listing .* and new mode e48")]
    [InlineData("MKR.price=1494.95", "(?s)MKR price from .*\\$1.05M.*0.996")]
    public async Task The_summary_names_each_new_mode_listing_and_price_once(string changes, string pattern) =>
        Assert.Matches(pattern, (await RunAsync(changes, "exposure", _folder["positions.csv"])).Out);

    [Fact]
    public async Task A_new_price_has_exact_figures_but_no_campaign()
    {
        var json = await CompareAsync("MKR.price=1494.95");
        var ended = await InitAsync("MKR.price=1494.95");

        Assert.Equal(1_050_000, (double)json["liquidatableAtOnce"]!["debt"]!);
        Assert.Contains("'exposure'", ended.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_closed_cap_admits_nothing() =>
        Assert.Equal(0, (double)(await CompareAsync("modes.e2.debtCap=closed"))["proposed"]!["sUSDe"]!["openCredit"]!);

    [Theory]
    [InlineData("modes.e2.debtCeiling=0", "none.*closed")]
    [InlineData("sUSDe.supplyCap=0", "none.*closed")]
    [InlineData($"{Token} PT.supplyCap=0", "none.*closed")]
    [InlineData("modes.e22.ltv=91%", "unknown mode 'e22'.*threshold, bonus")]
    [InlineData(ModeTerms, "no assets")]
    [InlineData($"{ModeTerms} {Members} modes.e48.liquidationBonus=1%", "twice")]
    [InlineData($"{ModeTerms} modes.e48.collateral.PT=true", "unknown asset 'PT'")]
    [InlineData($"modes.e48.ltv=95% modes.e48.threshold=93% modes.e48.bonus=2% {Members}", "95 % .* 93 %")]
    [InlineData($"modes.e48.ltv=90% modes.e48.threshold=99% modes.e48.bonus=2% {Members}", "below 1")]
    [InlineData(Token, "unknown asset 'PT'.*supplyCap")]
    [InlineData($"{Token} PT.supplyCap=1M PT.oracle=twap", "exchange-rate")]
    [InlineData($"{Listing} PT.kink=45%", "rateSlope, rateSlopeHigh")]
    [InlineData($"{Listing} PT.colour=red", "unknown term")]
    [InlineData("MKR.price=0", "price")]
    [InlineData("modes.e2=1", "unknown term")]
    public async Task An_incomplete_or_ambiguous_change_gets_one_message(string changes, string pattern) =>
        Assert.Matches(pattern, Assert.Single((await RunAsync(changes, "exposure")).Expect(ExitCode.Usage).ErrorLines));

    [Fact]
    public async Task A_book_with_unlisted_modes_cannot_get_another()
    {
        string[] positions = ["account,asset,supplied,borrowed,threshold", "b,sUSDe,1000,0,0.92", "b,USDC,0,900,"];
        await File.WriteAllLinesAsync(_folder["positions.csv"], positions);
        await File.WriteAllTextAsync(_folder["modes.csv"], "mode,collateral,borrowable,ltv,threshold,bonus");

        var ended = await RunAsync($"{ModeTerms} {Members}", "exposure", _folder["positions.csv"]);

        Assert.Contains("file of modes", ended.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_campaign_defines_what_the_files_lack()
    {
        (await InitAsync($"{Listing} {ModeTerms} {Members} modes.e48.collateral.PT=true")).Expect(ExitCode.Ok);

        var campaign = Load();
        var plan = new ScenarioPlan(campaign);
        var current = plan.Cells.Settings(campaign.Current!.Value);
        var books = BookComparison.Find(plan, current, plan.Cells.Settings(campaign.Proposal!.Value)).Single();
        var token = books.Comparison.Current["PT"].Asset;
        Assert.Equal(0, token.SupplyCap);
        Assert.Equal(0.98, token.Price);
        Assert.Equal(OracleType.Market, token.Oracle?.Type);
        Assert.Equal(25e6, books.Comparison.Proposed["PT"].Asset.SupplyCap);
        Assert.Equal(0.9306, Assert.Single(books.Comparison.NewModes).Threshold, 1e-12);
    }

    [Fact]
    public async Task An_existing_campaign_cannot_get_a_new_mode()
    {
        (await InitAsync("sUSDe.supplyCap=130M")).Expect(ExitCode.Ok);
        var lender = Assert.Single(CampaignLender.Find(Load()));
        var proposal = ChangeParser.Parse(lender.Book, $"{ModeTerms} {Members}".Split(' '));
        var problems = new DiagnosticBag();

        Assert.Null(lender.Propose(proposal, problems));
        Assert.Contains("e48", Assert.Single(problems.Sorted()).Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_run_tests_the_terms_and_members_of_a_new_mode_together()
    {
        // The loans that fill the mode owe only one of its two stablecoins.
        var changes = $"{Listing} {ModeTerms} {Members} modes.e48.collateral.PT=true modes.e48.borrowable.USDC=true";
        (await InitAsync(changes)).Expect(ExitCode.Ok);

        var ended = await ConsoleRun.RunAsync(
            ["run", CampaignPath, "--set", "paths=16", "--set", "extraPaths=0", "--runs", _folder["runs"]]);

        Assert.Matches("PROPOSAL FAILS", ended.Expect(ExitCode.LimitViolated).Out);
        var report = Directory.GetFiles(_folder["runs"], "report.json", SearchOption.AllDirectories)[0];
        Assert.DoesNotMatch("(?i)change.?not.?tested", await File.ReadAllTextAsync(report));
    }

    private Campaign Load() => CampaignLoader.Load(CampaignPath, BuiltInComponents.Catalog);

    private async Task<JsonNode> CompareAsync(string changes) => JsonNode.Parse(
        (await RunAsync(changes, "exposure", _folder["positions.csv"], "--json")).Expect(ExitCode.Ok).Out)!;

    private Task<CliResult> InitAsync(string changes) =>
        RunAsync(changes, "init", "aave-v3", "--positions", _folder["positions.csv"], "--dir", _folder.Path);

    private Task<CliResult> RunAsync(string changes, params string[] command) => ConsoleRun.RunAsync(
    [
        .. command, "--assets", _folder["assets.csv"], "--modes", _folder["modes.csv"],
        .. changes.Split(' ').SelectMany(change => new[] { "--change", change }),
    ]);
}
