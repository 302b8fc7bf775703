using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>The errors and warnings about parameters that differ from the rules that a campaign names.</summary>
public sealed class LendingRulesCampaignTests : IDisposable
{
    private const string Pair = "oracle: feed, router: pool, ";
    private const string Files = "positions: {file: positions.csv, assets: assets.csv}, ";
    private const string Several = Files + "oracles: {ETH: feed}, routers: {ETH: pool}, ";
    private const string Morpho = "rules: morpho-blue";

    private const string Assets = """
        asset,price,threshold,bonus,follows,cash,protocolFee
        WETH,2000,0.86,0.0438,ETH,,
        USDC,1,0,0,USD,3000000,
        """;

    private const string Positions = """
        account,asset,supplied,borrowed
        long,WETH,1000,0
        long,USDC,0,1000000
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-rules-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(Pair + Morpho + ", liquidationBonus: 5 %", "")]
    [InlineData(Pair + Morpho + ", protocolFee: 10 %", "")]
    [InlineData(Pair + Morpho + ", closeFactor: 50 %", "")]
    [InlineData(Pair + Morpho + ", borrowGap: 2 %", "")]
    [InlineData(Pair + Morpho + ", sentinelGrace: 1h", "")]
    [InlineData(Pair + Morpho + ", collateralCash: 1M USD", "")]
    [InlineData(Pair + Morpho + ", keeperStrategy: two-step", "")]
    [InlineData(Pair + Morpho + ", initialInsuranceFund: 1M USD", "")]
    [InlineData(Pair + Morpho, "sweep: {lender.closeFactor: [50 %, 100 %]}")]
    [InlineData(Pair + Morpho, "uncertainties: {lender.pauseGrace: [1h]}")]
    [InlineData(Pair + "rules: compound-v2, closeFactorFull: 100 %", "")]
    [InlineData(Pair + "rules: compound-v2, toxicStop: dynamic-bonus", "")]
    [InlineData(Pair + "rules: compound-v2, borrowGap: 2 %", "")]
    [InlineData(Several + "rules: compound-v2, assets: {WETH: {ltv: 80 %}}", "")]
    [InlineData(Pair + "rules: aave-3.0, pauseGrace: 1h", "")]
    [InlineData(Pair + Files + Morpho + ", assets: {WETH: {liquidationBonus: 6 %}}", "")]
    [InlineData(Several + Morpho + ", assets: {WETH: {ltv: 80 %}}", "")]
    [InlineData(Several + Morpho + ", assets: {WETH: {cash: 0 USD}}", "")]
    [InlineData(Several + "collateralCash: 1M USD", "")]
    [InlineData(Several + "pairChoice: pro-rata", "")]
    [InlineData(Several + "protocolFee: 5 %, assets: {WETH: {protocolFee: 20 %}}", "")]
    public void A_value_that_the_rules_replace_is_rejected(string lender, string sections)
    {
        var errors = Assert.Throws<CampaignException>(() => Load(lender, sections)).Diagnostics;
        Assert.Equal("NO_EFFECT", Assert.Single(errors).Code);
    }

    [Theory]
    [InlineData(Pair + Morpho + ", closeFactor: 100 %, protocolFee: 0 %, initialInsuranceFund: 0 USD", "")]
    [InlineData(Pair + Morpho + ", liquidationThreshold: 86 %, liquidationBonus: 4.38 %", "")]
    [InlineData(Pair + Morpho + ", borrowersAdapt: true", "sweep: {lender.liquidationThreshold: [77 %, 96.5 %]}")]
    [InlineData(Pair + Files + Morpho + ", borrowersAdapt: true", "sweep: {lender.liquidationThreshold: [96.5 %]}")]
    [InlineData(Several + Morpho + ", borrowersAdapt: true, assets: {WETH: {liquidationThreshold: 96.5 %}}", "")]
    [InlineData(Pair + "closeFactor: 40 %", "")]
    [InlineData(Pair + "rules: compound-v2, closeFactor: 40 %", "")]
    public void Values_that_agree_with_the_rules_cause_no_warning(string lender, string sections) =>
        Assert.Empty(GetWarningCodes(Load(lender, sections)));

    [Theory]
    [InlineData(Pair + "pauseGrace: 1h", "sweep: {lender.rules: [aave-3.0, aave-3.6, morpho-blue]}", "NO_EFFECT")]
    [InlineData(Pair + "rules: aave-3.6, closeFactor: 40 %", "", "ASSUMPTION")]
    [InlineData(Pair + "rules: aave-3.0, maxPriceAge: 2d", "", "ASSUMPTION")]
    public void A_value_that_some_contracts_lack_causes_a_warning(string lender, string sections, string code) =>
        Assert.Equal([code], GetWarningCodes(Load(lender, sections)));

    [Theory]
    [InlineData("0.0438,ETH,,", "0.05,ETH,,")]
    [InlineData("ETH,,", "ETH,,0.1")]
    public void Terms_in_the_files_that_Morpho_replaces_cause_a_warning(string cells, string changed)
    {
        var assets = Assets.Replace(cells, changed, StringComparison.Ordinal);
        Assert.Equal(["ASSUMPTION"], GetWarningCodes(Load(Several + Morpho, assets: assets)));
    }

    [Fact]
    public void An_account_with_two_debts_is_rejected_under_Morpho()
    {
        var positions = Positions.Replace("WETH,1000,0", "WETH,1000,10", StringComparison.Ordinal);
        var errors = Assert.Throws<CampaignException>(() => Load(Several + Morpho, positions: positions)).Diagnostics;
        Assert.Equal("RANGE", Assert.Single(errors).Code);
    }

    [Theory]
    [InlineData("ETH,,", 1)]
    [InlineData("ETH,50,", 0)]
    public void Estimated_cash_of_a_collateral_that_is_lent_out_causes_a_warning(string cells, int warnings)
    {
        var assets = Assets.Replace("ETH,,", cells, StringComparison.Ordinal);
        var positions = Positions + "\nloop,WETH,9000,7000";
        Assert.Equal(warnings, GetWarningCodes(Load(Several + "rules: aave-3.6", "", positions, assets)).Length);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("sweep: {lender.rules: [aave-3.6, morpho-blue]}", true)]
    public void A_default_that_the_rules_replace_is_not_an_input(string sections, bool isInput)
    {
        var inputs = new CampaignInputs(Load(Pair + Morpho, sections));
        Assert.Equal(isInput, inputs.Find("lender", "safetyShare") is not null);
    }

    [Fact]
    public void The_cash_in_the_file_of_assets_gives_the_utilisation() =>
        Assert.Equal(0.25, new CampaignInputs(Load(Several + Morpho)).Find("lender", "initialUtilisation")!.Value);

    private static string[] GetWarningCodes(Campaign campaign) =>
        [.. campaign.Warnings.Where(w => w.Message.StartsWith("lender", StringComparison.Ordinal)).Select(w => w.Code)];

    private Campaign Load(string lender, string sections = "", string positions = Positions, string assets = Assets)
    {
        var path = Path.Combine(_folder.FullName, "campaign.yaml");
        File.WriteAllText(Path.Combine(_folder.FullName, "positions.csv"), positions);
        File.WriteAllText(Path.Combine(_folder.FullName, "assets.csv"), assets);
        File.WriteAllText(path, $$"""
            version: 1
            campaign: rules
            paths: 8
            scenario:
              horizon: 1h
              tick: 1m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD}
                pool: {kind: constant-product-venue, market: eth}
                feed: {kind: push-feed, market: eth}
                lender: {kind: cdp-lending, {{lender}} }
            {{sections}}
            """);
        return CampaignLoader.Load(path, BuiltInComponents.Catalog, []);
    }
}
