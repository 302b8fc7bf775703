using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests of campaigns whose lender reads a book with one pair of assets from files.</summary>
public sealed class PairBookCampaignTests : IDisposable
{
    private const string AssetHeader = "asset,price,threshold,bonus,follows\n";
    private const string Assets = AssetHeader + "ETH,2000,0.8,0.08,ETH\nDAI,1,0,0,USD\n";
    private const string PositionHeader = "account,asset,supplied,borrowed,threshold\n";
    private const string Positions = PositionHeader + "a,ETH,100,0,\na,DAI,0,120000,\nb,ETH,50,0,\nb,DAI,0,30000,\n";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("cdp-lending", "liquidationThreshold", 0.8)]
    [InlineData("cdp-lending", "liquidationBonus", 0.08)]
    [InlineData("cdp-lending", "debt", 150_000)]
    [InlineData("cdp-lending", "initialInsuranceFund", 0)]
    [InlineData("compound-lending", "liquidationFactor", 1 / 1.08)]
    [InlineData("maker-lending", "liquidationRatio", 1.25)]
    [InlineData("maker-lending", "penalty", 0.08)]
    [InlineData("maker-lending", "hole", 1e12)]
    [InlineData("maker-lending", "mintCapacity", 0)]
    [InlineData("liquity-lending", "minimumRatio", 1.25)]
    public void Defaults_follow_the_files(string lender, string parameter, double expected) =>
        Assert.Equal(expected, GetValue(Load(lender), parameter), 1e-12);

    [Theory]
    [InlineData("borrowGap", 0.05)]
    [InlineData("supplyCap", 400_000)]
    [InlineData("borrowCap", 180_000)]
    [InlineData("initialUtilisation", 0.75)]
    [InlineData("reserveFactor", 0.15)]
    public void Limits_and_deposits_in_the_files_become_defaults(string parameter, double expected)
    {
        const string Limits = "asset,price,threshold,bonus,follows,ltv,supplyCap,borrowCap,reserveFactor\n"
            + "ETH,2000,0.8,0.08,ETH,0.75,200,,\nDAI,1,0,0,USD,,,180000,0.15\n";
        var campaign = Load("cdp-lending", Positions + "c,DAI,200000,0,\n", Limits);
        Assert.Equal(expected, GetValue(campaign, parameter), 1e-12);
    }

    [Theory]
    [InlineData("cdp-lending, cohorts: 8", "NO_EFFECT")]
    [InlineData("cdp-lending, bookThreshold: 70 %", "NO_EFFECT")]
    [InlineData("maker-lending, whales: 1", "NO_EFFECT")]
    public void Parameters_of_synthetic_books_are_rejected(string lender, string code) =>
        Assert.Equal(code, GetError(() => Load(lender)).Code);

    [Theory]
    [InlineData("maker-lending", "c,BTC,1,0,\nc,DAI,0,1000,\n")]
    [InlineData("maker-lending", "c,ETH,10,0,0.9\nc,DAI,0,1000,\n")]
    [InlineData("liquity-lending", "c,ETH,100,0,\nc,BTC,0,1,\n")]
    public void Lenders_that_mint_a_coin_reject_other_books(string lender, string rows)
    {
        var error = GetError(() => Load(lender, Positions + rows, Assets + "BTC,30000,0.7,0.05,BTC\n"));
        Assert.Equal("RANGE", error.Code);
    }

    [Theory]
    [InlineData("maker-lending", "ETH,2000,0.8,0.6,ETH\nDAI,1,0,0,USD\n", "RANGE")]
    [InlineData("maker-lending", "ETH,2000,0.8,0.1,ETH\nDAI,0.98,0,0,USD\n", "RANGE")]
    [InlineData("maker-lending", "ETH,2010,0.8,0.1,ETH\nDAI,1,0,0,USD\n", "START")]
    [InlineData("cdp-lending", "ETH,1990,0.8,0.1,ETH\nDAI,1,0,0,USD\n", "START")]
    [InlineData("cdp-lending", "ETH,2000,0.8,0.1,ETH\nDAI,1.1,0,0,EUR\n", "START")]
    public void Assets_that_contradict_the_scenario_are_rejected(string lender, string assets, string code) =>
        Assert.Equal(code, GetError(() => Load(lender, assets: AssetHeader + assets)).Code);

    [Fact]
    public void A_stress_case_that_changes_the_starting_price_is_rejected()
    {
        var error = GetError(() => Load("cdp-lending", sections: "uncertainties: {eth.spot: [1500 USD]}"));
        Assert.Equal("START", error.Code);
        Assert.Contains("eth.spot 1500 USD", error.Message, StringComparison.Ordinal);
    }

    /// <summary>At a threshold of 55 %, only the account that owes 120,000 USD on 100 ETH is liquidatable.</summary>
    [Fact]
    public void Debt_in_another_token_is_valued_at_its_price()
    {
        var campaign = Load(
            "cdp-lending, borrowed: btc, liquidationThreshold: 55 %",
            PositionHeader + "a,ETH,100,0,\na,BTC,0,4,\nb,ETH,50,0,\nb,BTC,0,1,\n",
            AssetHeader + "ETH,2000,0.8,0.08,ETH\nBTC,30000,0.7,0.05,BTC\n");
        Assert.Equal(120_000, CampaignRuns.RunMeans(campaign)("vaults.liquidatableAtStart"), 1e-6);
    }

    /// <summary>A ratio of 200 % puts part of the book at risk at once, and 30 % of the owners do not act.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public void Merged_rows_keep_the_mean_and_variance_of_independent_borrowers()
    {
        var random = new Random(3);
        var rows = Enumerable.Range(0, 2000).Select(account =>
        {
            var debt = 1000 * Math.Exp(2 * random.NextDouble());
            var collateral = debt * (account % 2 == 0 ? 1.5 + 0.2 * random.NextDouble() : 3) / 2000;
            return FormattableString.Invariant($"{account},ETH,{collateral},0,\n{account},DAI,0,{debt},\n");
        });
        var positions = PositionHeader + string.Concat(rows);
        (double Mean, double StdDev) Simulate(string rowCount)
        {
            const string Lender = "maker-lending, liquidationRatio: 2, policy: repay, responsiveShare: 70 %, "
                + "borrowerCash: 100 %, reactionDelay: 0s, keeperLatency: 0s, liquidationsPerBlock: 10000";
            var campaign = Load(Lender, positions, rows: rowCount);
            var liquidated = CampaignRuns.RecordSeries(campaign, ["vaults.liquidated"])[0][0];
            var mean = liquidated.Average();
            return (mean, Math.Sqrt(liquidated.Average(value => (value - mean) * (value - mean))));
        }

        var full = Simulate("all");
        var reduced = Simulate("16");
        Assert.InRange(full.StdDev / full.Mean, 0.04, 0.07);
        Assert.Equal(1, reduced.Mean / full.Mean, 0.015);
        Assert.Equal(1, reduced.StdDev / full.StdDev, 0.15);
    }

    private static Diagnostic GetError(Func<Campaign> load) =>
        Assert.Single(Assert.Throws<CampaignException>(load).Diagnostics);

    private static double GetValue(Campaign campaign, string parameter)
    {
        var lender = campaign.Instances.Single(instance => instance.Name == "vaults");
        return lender.Values[lender.Kind.IndexOf(parameter)];
    }

    private Campaign Load(
        string lender, string positions = Positions, string assets = Assets, string sections = "", string rows = "128")
    {
        var path = Path.Combine(_folder.FullName, "campaign.yaml");
        File.WriteAllText(Path.Combine(_folder.FullName, "positions.csv"), positions);
        File.WriteAllText(Path.Combine(_folder.FullName, "assets.csv"), assets);
        File.WriteAllText(path, $$"""
            version: 1
            campaign: one-pair
            paths: 512
            scenario:
              horizon: 1m
              tick: 1m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD}
                btc: {kind: gbm-market, spot: 30000 USD}
                pool: {kind: constant-product-venue, market: eth}
                feed: {kind: push-feed, market: eth}
                vaults: {positions: {file: positions.csv, assets: assets.csv, rows: {{rows}}},
                         oracle: feed, router: pool, kind: {{lender}}}
            {{sections}}
            """);
        return CampaignLoader.Load(path, BuiltInComponents.Catalog);
    }
}
