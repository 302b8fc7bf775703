using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Models.Lending;

public sealed class MultiAssetCampaignTests : IDisposable
{
    private const string Routers = ", routers: {ETH: eth-pool, STETH: steth-pool}";
    private const string Slots = "oracles: {ETH: eth-feed, STETH: steth-feed}" + Routers;
    private const string Aave = "kind: cdp-lending, " + Slots;
    private const string Pair = "oracle: eth-feed, router: eth-pool, kind: ";

    private const string Assets = """
        asset,price,threshold,bonus,follows
        WETH,2000,0.8,0.05,ETH
        wstETH,2500,0.75,0.07,STETH
        USDC,1,0.8,0.04,USD
        DAI,1,0,0,USD
        """;

    private const string AssetsWithLimits = """
        asset,price,ltv,threshold,bonus,follows
        WETH,2000,0.75,0.8,0.05,ETH
        wstETH,2500,0.7,0.75,0.07,STETH
        DAI,1,0,0,0,USD
        """;

    private const string Crash = "  stress: [{shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}]";

    private const string OnePair = """
        account,asset,supplied,borrowed,threshold,bonus
        long,WETH,500,0,,
        long,DAI,0,640000,,
        """;

    private const string Positions = OnePair + """

        loop,wstETH,4000,0,0.93,0.02
        loop,WETH,0,4500,,
        staker,wstETH,400,0,,
        staker,DAI,0,300000,,
        stable,USDC,1000000,0,,
        stable,DAI,0,750000,,
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-multi-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("kind: cdp-lending, oracles: {ETH: eth-feed}, routers: {ETH: eth-pool}", "MISSING_KEY")]
    [InlineData("kind: cdp-lending, oracles: {ETH: eth-feed, STETH: steth-feed}, routers: {ETH: eth-pool}",
        "MISSING_KEY")]
    [InlineData("kind: cdp-lending, oracles: {ETH: eth-feed, STETH: steth-feed}", "MISSING_KEY")]
    [InlineData("kind: cdp-lending, oracles: {ETH: eth-feed, SETH: steth-feed}, routers: {}", "UNKNOWN_KEY")]
    [InlineData("kind: cdp-lending, oracles: {USD: eth-feed}, routers: {}", "NO_EFFECT")]
    [InlineData("kind: cdp-lending, oracles: {ETH: eth-feed, STETH: x}" + Routers, "UNKNOWN_REF")]
    [InlineData("kind: cdp-lending, oracles: {ETH: steth-feed, STETH: steth-feed}" + Routers, "START")]
    [InlineData("kind: cdp-lending, oracles: {ETH: usdc-feed, STETH: steth-feed}" + Routers, "START")]
    [InlineData(Pair + "cdp-lending", "RANGE")]
    [InlineData("kind: compound-lending, " + Slots, "RANGE")]
    [InlineData(Aave + ", oracle: eth-feed", "UNKNOWN_KEY")]
    [InlineData(Aave + ", borrowed: eth", "UNKNOWN_KEY")]
    [InlineData(Aave + ", liquidationThreshold: 80 %", "NO_EFFECT")]
    [InlineData(Aave + ", attackAsset: USDC", "NO_EFFECT")]
    [InlineData(Aave + ", assets: {DAI: {ltv: 50 %}}", "NO_EFFECT")]
    [InlineData(Aave + ", assets: {WETH: {ltv: 90 %}}", "RANGE")]
    [InlineData(Aave + ", assets: {WETH: {liquidationThreshold: 97 %}}", "RANGE")]
    public void An_invalid_lender_gives_one_error(string lender, string code) =>
        Assert.Equal(code, GetError(() => Load(lender)).Code);

    [Fact]
    public void An_error_about_a_book_is_located_in_the_campaign_file()
    {
        var error = GetError(() => Load(Pair + "cdp-lending"));
        Assert.Equal(("campaign.yaml", 19), (Path.GetFileName(error.File), error.Line));
    }

    [Fact]
    public void A_sweep_cuts_the_threshold_of_e_mode_positions()
    {
        var campaign = Load(Aave, "sweep: {aave.assets.wstETH.thresholdCut: [0 %, 5 %]}");
        double GetLiquidatable(double cut) =>
            CampaignRuns.RunMeans(campaign, ("aave.assets.wstETH.thresholdCut", cut))("aave.liquidatableAtStart");

        Assert.Equal(0, GetLiquidatable(0));
        Assert.Equal(9e6, GetLiquidatable(0.05));
    }

    [Theory]
    [InlineData("wstETH.liquidationThreshold: [70 %, 75 %]", true)]
    [InlineData("wstETH.liquidationBonus: [7 %, 9 %]", true)]
    [InlineData("WETH.liquidationThreshold: [80 %, 85 %]", true)]
    [InlineData("WETH.supplyCap: [1M USD, 9M USD]", false)]
    [InlineData("WETH.liquidationThreshold: [70 %, 80 %]", false)]
    public void A_term_with_a_narrower_effect_than_its_name_gives_a_warning(string axis, bool warns)
    {
        var campaign = Load(Aave + ", assets: {WETH: {cash: 5M USD}}", $"sweep: {{aave.assets.{axis}}}");
        Assert.Equal(warns, campaign.Warnings.Any(warning => warning.Code == "ASSUMPTION"));
    }

    [Fact]
    public void A_key_that_names_an_asset_gives_it_a_price_of_its_own()
    {
        const string Lender = "kind: cdp-lending, policy: passive, "
            + "oracles: {ETH: eth-feed, STETH: steth-feed, USDC: usdc-feed}, "
            + "routers: {ETH: eth-pool, STETH: steth-pool, USDC: usdc-pool}";
        var means = CampaignRuns.RunMeans(
            Load(Lender, "  stress: [{shock: price-jump, market: usdc, size: -8 %, fall: 40m, recovery: 24h}]"));

        Assert.Equal(375_000, means("aave.liquidated.USDC"), 100.0);
        Assert.Equal(0, means("aave.liquidated.ETH"));
    }

    /// <summary>The account is larger than the pool's depth, and the pool refills more slowly than the tick.</summary>
    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    public void Lenders_with_one_pair_and_with_factors_agree_when_a_tick_has_many_rounds(string kind)
    {
        const string Fall = "  stress: [{shock: price-jump, market: eth, size: -45 %, fall: 50m, recovery: 0s}]";
        Func<string, double> Run(string slots) => CampaignRuns.RunMeans(Load(
            $"{slots}{kind}, policy: passive", Fall, OnePair,
            overrides: ["eth-pool.liquidity=1M USD", "eth-pool.refillTime=2m", "scenario.stressTick=1m"]));

        var pair = Run(Pair);
        var factors = Run("oracles: {ETH: eth-feed}, routers: {ETH: eth-pool}, kind: ");

        Assert.True(pair("aave.badDebt") > 1e4);
        Assert.Equal(pair("aave.badDebt"), factors("aave.badDebt"), 0.02 * pair("aave.badDebt"));
        Assert.Equal(pair("aave.liquidated"), factors("aave.liquidated"), 0.02 * pair("aave.liquidated"));
    }

    [Fact]
    public void The_oracle_of_a_factor_can_be_swept_and_referred_to()
    {
        var campaign = Load(Aave + ", policy: passive", """
              stress: [{shock: price-jump, market: aave.routers.STETH.market, size: -5 %, fall: 40m, recovery: 24h}]
            sweep:
              aave.oracles.STETH: [steth-feed, eth-feed]
              aave.oracles.STETH.deviation: [0.5 %]
            """, stakedMarket: "kind: peg-market, underlying: eth, spot: 2500 USD, par: 2500 USD");
        var results = CellRunner.Run(new ScenarioPlan(campaign), [0, 1]).OrderBy(result => result.Cell);
        var liquidated =
            results.Select(r => r.At(campaign.IndexOfMeasure("aave.liquidated"), 0, campaign.Statistics.Count).Value);

        Assert.Equal([true, false], liquidated.Select(amount => amount > 0));
        Assert.True(FeedbackAttribution.HasFeedbackLoop(campaign));
    }

    [Fact]
    public void A_loop_of_a_pegged_token_survives_a_jump_of_the_underlying()
    {
        const string Peg = "kind: peg-market, underlying: eth, par: 2500 USD, spot: 2500 USD";
        const string Rise =
            "  stress: [{at: 10m, shock: price-jump, market: eth, size: +15 %, fall: 40m, recovery: 24h}]";
        var means = CampaignRuns.RunMeans(Load(Aave + ", policy: passive", Rise, stakedMarket: Peg));

        Assert.Equal(0, means("aave.liquidated"));
    }

    [Fact]
    public void An_attack_needs_an_attack_asset_and_then_borrows()
    {
        const string Lender = "kind: cdp-lending, oracles: {ETH: eth-feed, STETH: twap}" + Routers;
        const string Attack = "  stress: [{attack: twap-manipulation, target: twap, lending: aave, budget: 900M USD, "
            + "collateral: 5M USD, targetMultiple: 2, rational: false}]";
        Assert.Equal("MISSING_KEY", GetError(() => Load(Lender, Attack)).Code);

        var means = CampaignRuns.RunMeans(Load(Lender + ", attackAsset: wstETH", Attack));
        Assert.True(means("aave.attackBorrowed") > 0);
    }

    [Theory]
    [InlineData("cdp-lending", "liquidationThreshold: 70 %, liquidationBonus: 9 %, borrowGap: 10 %, supplyCap: 1M USD",
        "thresholdCut: 10 %, liquidationBonus: 9 %, ltv: 60 %, supplyCap: 1M USD")]
    [InlineData("compound-lending", "liquidationThreshold: 70 %, liquidationFactor: 80 %, borrowFactor: 60 %",
        "liquidationThreshold: 70 %, liquidationBonus: 25 %, ltv: 60 %")]
    public void The_terms_of_an_asset_replace_those_of_a_lender_with_one_pair(
        string kind, string direct, string perAsset)
    {
        const string Fall = "  stress: [{shock: price-jump, market: eth, size: -15 %, fall: 40m, recovery: 24h}]";
        var expected = CampaignRuns.RunMeans(Load($"{Pair}{kind}, {direct}", Fall, OnePair));
        var actual = CampaignRuns.RunMeans(Load($"{Pair}{kind}, assets: {{WETH: {{{perAsset}}}}}", Fall, OnePair));

        Assert.True(expected("aave.liquidated") > 0);
        Assert.All(["aave.liquidated", "aave.bonusPaid", "aave.capitalEfficiency", "aave.defended"],
            measure => Assert.Equal(expected(measure), actual(measure), 1e-6));
        Assert.Throws<CampaignException>(
            () => Load($"{Pair}{kind}, {direct}, assets: {{WETH: {{{perAsset}}}}}", "", OnePair));
    }

    [Theory]
    [InlineData("long,USDC,900000,0,0,")]
    [InlineData("long,USDT,900000,0,,")]
    public void A_deposit_that_is_not_collateral_does_not_reduce_bad_debt(string deposit)
    {
        double GetBadDebt(string positions) => CampaignRuns.RunMeans(
            Load(Aave + ", policy: passive", Crash, positions, Assets + "\nUSDT,1,0,0,USD"))("aave.badDebt");

        var expected = GetBadDebt(OnePair);
        Assert.True(expected > 140_000);
        Assert.Equal(expected, GetBadDebt($"{OnePair}\n{deposit}"));
    }

    [Theory]
    [InlineData(null, 0.08, 0)]
    [InlineData(null, 0, 500)]
    [InlineData(0.0, 0.08, 500)]
    public void A_deposit_with_a_threshold_of_0_covers_debt_only_if_it_can_be_seized(
        double? ownThreshold, double bonus, double expected)
    {
        BookAccount account = new("a", [new(0, 900, 0, ownThreshold, null), new(1, 0, 500, null, null)]);
        PositionBook book = new([new("USDT", 1, 0, bonus, "USD"), new("DAI", 1, 0, 0, "USD")], [account]);
        Assert.Equal(expected, book.Evaluate(account, book.GetPrices()).DebtAboveCollateral);
    }

    [Fact]
    public void Merging_keeps_deposits_that_are_not_collateral_apart_from_e_mode_positions()
    {
        var accounts = Enumerable.Range(0, 300)
            .Select(k => $"{k},WETH,500,0,,\n{k},DAI,0,640000,,\n{k},USDC,1000,0,{(k % 2 == 0 ? "0" : "0.9")},");
        var positions = string.Join('\n', accounts.Prepend("account,asset,supplied,borrowed,threshold,bonus"));
        var means = CampaignRuns.RunMeans(Load(Aave + ", policy: passive", "", positions));

        Assert.Equal((300e6 * 0.775 + 150_000 * 0.875) / 300.15e6, means("aave.capitalEfficiency"), 1e-9);
    }

    [Theory]
    [InlineData(Pair + "cdp-lending, liquidationThreshold: 85 %, assets: {WETH: {ltv: 75 %}}")]
    [InlineData(Pair + "cdp-lending, assets: {WETH: {ltv: 75 %, thresholdCut: 3 %}}")]
    public void An_ltv_that_equals_that_of_the_file_applies_when_the_threshold_changes(string lender)
    {
        var means = CampaignRuns.RunMeans(Load(lender, "", OnePair, AssetsWithLimits));
        Assert.Equal(0.75, means("aave.capitalEfficiency"), 1e-9);
    }

    [Theory]
    [InlineData(Aave + ", assets: {WETH: {ltv: 78 %}}", true)]
    [InlineData(Aave + ", assets: {WETH: {ltv: 70 %}}", false)]
    [InlineData(Pair + "compound-lending, assets: {WETH: {ltv: 78 %}}", true)]
    [InlineData(Aave + ", borrowGap: 20 %", true)]
    [InlineData(Aave + ", borrowGap: 20 %, assets: {WETH: {ltv: none}}", false)]
    public void A_raised_ltv_and_an_unused_borrow_gap_give_a_warning(string lender, bool warns)
    {
        var campaign = Load(lender, "", OnePair, AssetsWithLimits);
        Assert.Equal(warns, campaign.Warnings.Any(warning => warning.Code == "ASSUMPTION"));
    }

    [Theory]
    [InlineData(Aave)]
    [InlineData(Pair + "cdp-lending")]
    public void The_pool_holds_all_deposits_even_if_little_is_borrowed(string lender)
    {
        var means = CampaignRuns.RunMeans(Load(lender, "", OnePair + "\nsaver,DAI,640000000,0,,"));
        Assert.Equal(0.001, means("aave.utilisation"), 1e-6);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("\nsaver,USDC,9000000,0,,", true)]
    public void Deposits_that_attackers_cannot_borrow_give_a_warning(string deposit, bool warns)
    {
        var campaign = Load(Aave + ", attackAsset: WETH", "", OnePair + deposit);
        Assert.Equal(warns, campaign.Warnings.Any(warning => warning.Code == "ASSUMPTION"));
    }

    [Fact]
    public void A_small_debt_without_deposits_does_not_hide_the_utilisation_of_the_book()
    {
        var positions = OnePair + "\nlong,USDC,0,1000,,\nsaver,DAI,2563000,0,,";
        Assert.Equal(0.25, CampaignRuns.RunMeans(Load(Aave, "", positions))("aave.utilisation"), 1e-4);
    }

    [Theory]
    [InlineData("initialUtilisation: 50 %")]
    [InlineData("rateKink: 90 %")]
    public void A_value_of_the_lender_that_all_reserves_replace_is_rejected(string replaced)
    {
        const string Reserves = """
            asset,price,threshold,bonus,follows,cash,rateKink,rateSlope,rateSlopeHigh
            WETH,2000,0.8,0.05,ETH,,,,
            wstETH,2500,0.75,0.07,STETH,,,,
            DAI,1,0,0,USD,640000,0.9,0.04,0.6
            """;

        Assert.Equal("NO_EFFECT", GetError(() => Load($"{Aave}, {replaced}", "", OnePair, Reserves)).Code);
        var means = CampaignRuns.RunMeans(Load(Aave,  "", OnePair, Reserves));
        Assert.Equal(0.04 * 0.5 / 0.9, means("aave.reserveRate.DAI"), 1e-6);
    }

    [Fact]
    public void The_rates_of_the_lender_apply_to_a_reserve_that_has_no_debt_yet()
    {
        const string Reserves = """
            asset,price,threshold,bonus,follows,borrowable,rateKink,rateSlope,rateSlopeHigh
            WETH,2000,0.8,0.05,ETH,true,,,
            wstETH,2500,0.75,0.07,STETH,false,,,
            DAI,1,0,0,USD,true,0.9,0.04,0.6
            """;

        var means = CampaignRuns.RunMeans(Load($"{Aave}, rateBase: 3 %/yr", "", OnePair, Reserves));

        Assert.Equal(0.03, means("aave.reserveRate.WETH"), 1e-12);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData]
    [InlineData("lending.depositRunSpeed=100k /yr", "lending.lockInUtilisation=20 %", "lending.depositTurnover=2 /yr")]
    public void The_example_gives_the_same_bits_at_any_block_size(params string[] settings)
    {
        var path = ExampleFiles.Paths["multi-asset-lending"];
        var campaign = CampaignLoader.Load(path, BuiltInComponents.Catalog, ["paths=24", .. settings])
            with { StressCases = StressCaseSet.None };
        string Run(int blockPaths) =>
            $"{CellResult.Hash([.. CellRunner.Run(new ScenarioPlan(campaign, blockPaths), [1])])}";

        Assert.Equal(Run(8), Run(64));
    }

    private static Diagnostic GetError(Func<Campaign> load) =>
        Assert.Single(Assert.Throws<CampaignException>(load).Diagnostics);

    private Campaign Load(
        string lender, string sections = "", string positions = Positions, string assets = Assets,
        string stakedMarket = "kind: gbm-market, spot: 2500 USD, volatility: 1 %/yr", string[]? overrides = null)
    {
        var path = Path.Combine(_folder.FullName, "campaign.yaml");
        File.WriteAllText(Path.Combine(_folder.FullName, "positions.csv"), positions);
        File.WriteAllText(Path.Combine(_folder.FullName, "assets.csv"), assets);
        File.WriteAllText(path, $$"""
            version: 1
            campaign: several-assets
            paths: 8
            scenario:
              horizon: 1h
              tick: 1m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
                steth: { {{stakedMarket}} }
                usdc: {kind: gbm-market, spot: 1 USD, volatility: 1 %/yr}
                eth-pool: {kind: constant-product-venue, market: eth, liquidity: 900M USD}
                steth-pool: {kind: constant-product-venue, market: steth, liquidity: 900M USD,
                             arbitrageTiming: next-tick}
                usdc-pool: {kind: constant-product-venue, market: usdc, liquidity: 900M USD}
                eth-feed: {kind: push-feed, market: eth}
                steth-feed: {kind: push-feed, market: steth}
                usdc-feed: {kind: push-feed, market: usdc}
                twap: {kind: twap-oracle, venue: steth-pool, window: 5m}
                aave: {positions: {file: positions.csv, assets: assets.csv}, {{lender}} }
            {{sections}}
            """);
        return CampaignLoader.Load(path, BuiltInComponents.Catalog, overrides ?? []);
    }
}
