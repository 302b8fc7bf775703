using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Campaigns whose exchange takes a token as margin.</summary>
public class TokenMarginScenarioTests
{
    private const string Objective = "objectives: {loss: minimise perps.badDebt.mean}";
    private const string Wired = "collateralOracle: spot, collateralRouter: book";
    private const string Posted = Wired + ", collateralShare: 90 %";
    private const string AtTheRate = "collateralOracle: rate, collateralRouter: book, collateralShare: 90 %";
    private const string Crash = "{at: 10m, crisis: october-2025, eth: eth, venues: book}";
    private const string Wick = "{at: 56m, shock: price-jump, market: wbeth, size: -80 %, fall: 10m, recovery: 8m}";
    private const string Slashing = "{at: 10m, shock: reserve-loss, market: wbeth, fraction: 5 %}";

    private const string Borrower = "{at: 1h, attack: stale-price-borrow, lending: perps, venue: book, margin: 0 %, "
        + "budget: 1B USD, speed: 1M USD/s}";

    [Fact]
    public void Margin_that_is_priced_by_its_own_book_is_liquidated_in_a_wick()
    {
        var byBook = CampaignRun.Means(Create(Posted, Wick));
        var byRate = CampaignRun.Means(Create(AtTheRate, Wick));

        // If nine tenths of a margin of 5 % lose 80 %, less than half of the required 3 % remains.
        Assert.True(byBook("perps.liquidated") > 300e6 / 8, $"{byBook("perps.liquidated")}");
        Assert.True(byBook("perps.collateralSold") > 0);
        Assert.Equal(0, byRate("perps.liquidated"));
    }

    [Fact]
    public void Margin_at_the_conversion_rate_is_exposed_to_a_slashing()
    {
        var byBook = CampaignRun.Means(Create(Posted, $"{Slashing}, {Borrower}"));
        var byRate = CampaignRun.Means(Create(AtTheRate, $"{Slashing}, {Borrower}"));

        // Each token that is worth 0.95 withdraws 0.98.
        var withdrawn = byRate("perps.attackBorrowed");
        Assert.True(withdrawn > 1e6, $"{withdrawn}");
        Assert.InRange(byRate("perps.badDebt") / withdrawn, 0.02, 0.04);
        Assert.Equal(0, byBook("perps.attackBorrowed"));
        Assert.InRange(byBook("perps.badDebt"), 0, 1e4);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(Posted, Crash + ", " + Wick, "perps.liquidated.p95 < 60M USD", RunStatus.Fail)]
    [InlineData(AtTheRate, Slashing, "perps.badDebt.p95 < 100k USD", RunStatus.Open)]
    [InlineData(AtTheRate, Wick, "perps.badDebt.p95 < 3M USD", RunStatus.Open)]
    [InlineData(Posted, Slashing, "perps.badDebt.p95 < 30M USD", RunStatus.Pass)]
    public async Task The_gate_refuses_each_index_in_the_crisis_that_harms_it(
        string margin, string stress, string limit, RunStatus expected)
    {
        var campaign = TestCampaigns.Parse(Create(margin, stress, $"limits: [{limit}]", paths: 80));

        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        Assert.Equal(expected, result.Assessment.Status);
    }

    [Fact]
    public void A_token_that_nobody_posts_changes_no_result()
    {
        var without = CampaignRun.Means(Create("initialBackstop: 5M USD", Crash));
        var listed = CampaignRun.Means(Create($"initialBackstop: 5M USD, {Wired}, collateralShare: 0 %", Crash));

        Assert.True(without("perps.liquidated") > 0);
        string[] measures = ["perps.liquidated", "perps.badDebt", "perps.insuranceFund", "perps.backstopProfit"];
        Assert.Equal(measures.Select(without), measures.Select(listed));
    }

    [Fact]
    public void A_higher_haircut_liquidates_the_positions_that_were_opened_under_the_old_one()
    {
        const string Sweep = "sweep: {perps.collateralHaircut: [2 %, 50 %]}\n" + Objective;
        var campaign = TestCampaigns.Parse(Create(Posted, Slashing, Sweep));

        // Nine tenths of a margin of 5 % keep half of their value, which leaves 2.8 % where 3 % are needed.
        Assert.Equal(0, CampaignRun.Means(campaign, cell: 0)("perps.liquidatableAtStart"));
        Assert.Equal(2 * 300e6 / 8, CampaignRun.Means(campaign, cell: 1)("perps.liquidatableAtStart"), 1.0);
    }

    [Theory]
    [InlineData("collateralRouter: router", "initialBackstop: 20M USD")]
    [InlineData("collateralRouter: book", "responsiveShare: 50 %, tradersAdapt: true, withdrawingAccounts: 2")]
    public void Dollars_and_tokens_are_conserved_through_a_crash_a_wick_and_an_attack(string router, string terms)
    {
        const string Error = "{at: 80m, shock: oracle-error, oracle: spot, size: 50 %, for: 10m}";
        var margin = $"collateralOracle: spot, {router}, collateralShare: 90 %, {terms}";

        // The engine checks the conservation in every tick, and a violation is an error of the result.
        var mean = CampaignRun.Means(Create(margin, $"{Crash}, {Wick}, {Error}, {Borrower}"));

        string[] flows = ["perps.collateralSold", "perps.attackBorrowed", "perps.badDebt"];
        Assert.All(flows, flow => Assert.True(mean(flow) > 0, flow));
    }

    [Theory]
    [InlineData("collateralShare: 50 %", Slashing, "collateralOracle: NAME")]
    [InlineData("collateralOracle: spot, collateralShare: 50 %", Slashing, "collateralRouter: NAME")]
    [InlineData(Wired, Slashing, "collateralShare")]
    [InlineData("collateralOracle: spot, collateralRouter: eth-book, collateralShare: 5 %", Slashing, "trades eth")]
    [InlineData("leverageSpread: 1", Borrower, "takes only dollars")]
    public void Token_margin_that_is_stated_in_part_is_rejected(string margin, string stress, string advice)
    {
        var problems = new DiagnosticBag();

        Assert.Null(CampaignFile.Read(Create(margin, stress), BuiltInComponents.Catalog, problems));
        Assert.Contains(problems.Sorted(), problem => problem.Message.Contains(advice, StringComparison.Ordinal));
    }

    /// <summary>Returns Binance in October 2025, whose traders of ether post wBETH. All sizes are assumed.</summary>
    private static string Create(string margin, string stress, string rest = Objective, int paths = 8)
    {
        var haircut = margin.Contains("collateralOracle", StringComparison.Ordinal) ? ", collateralHaircut: 2 %" : "";
        return $$"""
            version: 1
            campaign: wbeth
            paths: {{paths}}
            scenario:
              horizon: 2h
              tick: 2m
              instances:
                eth: {kind: gbm-market, spot: 4000 USD, volatility: 10 %/yr}
                eth-book: {kind: order-book-venue, market: eth}
                eth-feed: {kind: push-feed, market: eth, heartbeat: 10s}
                wbeth: {kind: peg-market, underlying: eth, spot: 4320 USD, par: 4320 USD, supply: 3.2M token,
                  pegReversion: 50k /yr, runSpeed: 0 /yr}
                book: {kind: order-book-venue, market: wbeth}
                router: {kind: optimal-router, venues: [book]}
                spot: {kind: push-feed, market: wbeth, heartbeat: 10s}
                rate: {kind: exchange-rate-oracle, market: wbeth, underlying: eth-feed}
                perps: {kind: perpetual-margin, oracle: eth-feed, router: eth-book, openInterest: 300M USD,
                  cohorts: 8, leverage: 4, {{margin}}{{haircut}}}
              stress: [{{stress}}]
            {{rest}}
            """;
    }
}
