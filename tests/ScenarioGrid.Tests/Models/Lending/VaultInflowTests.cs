using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>The cash that vaults can move into a market, on the totals of Morpho's wstUSR/USDC.</summary>
/// <remarks>
/// The totals are those of 22 March 2026 at 00:10, after which 6,244,125 USD were borrowed. One vault's flow cap
/// was 14,474,607 in February. Sources: github.com/jenzylove/lifeboat, github.com/290-byte/morpho-risk-case-study.
/// </remarks>
public sealed class VaultInflowTests : IDisposable
{
    private const double Debt = 4052.72;
    private const double Cash = 873.61;
    private const double Cent = 0.01;
    private const string Pair = "oracle: feed, router: pool";
    private const string MultiAsset = "oracles: {USRUSD: feed}, routers: {USRUSD: pool}";

    private const string Attack = """
          stress:
            - {at: 2m, shock: price-jump, market: usr, size: -80 %, fall: 2m, recovery: 0s}
            - {name: thief, at: 6m, attack: stale-price-borrow, lending: lending, venue: pool, budget: 10M USD,
               fixed: all}
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("14474607", "", 14_475_480.61, CreditBound.Cash)]
    [InlineData("14474607", "10000", 10_000 - Debt, CreditBound.BorrowCap)]
    [InlineData("0", "", Cash, CreditBound.Cash)]
    [InlineData("", "", Cash, CreditBound.Cash)]
    public void Inflows_add_to_the_open_credit_and_the_failure_loss_but_not_to_the_utilisation(
        string reallocatable, string borrowCap, double credit, CreditBound bound)
    {
        var reserves = BookReserves.Get(ReadBook(reallocatable, borrowCap));

        var loan = Assert.Single(OpenLoan.Find(reserves, reserves["wstUSR"]));
        Assert.Equal(credit, loan.Value, Cent);
        Assert.Equal(bound, loan.Bound);
        Assert.Equal(Debt + credit, ReserveFigure.FailureLoss.Compute(reserves, reserves["wstUSR"]) ?? 0, Cent);
        Assert.Equal(0.8226651482949782, reserves["USDC"].Utilisation ?? 0, 1e-12);
    }

    [Theory]
    [InlineData("", "", double.PositiveInfinity)]
    [InlineData("", "10000", 10_000 - Debt)]
    [InlineData("0", "", Cash)]
    public void Only_a_stated_inflow_or_a_cap_bounds_a_book_with_unbounded_inflows(
        string reallocatable, string borrowCap, double credit)
    {
        var reserves = BookReserves.Get(ReadBook(reallocatable, borrowCap).WithUnboundedInflows());

        Assert.Equal(credit, ReserveFigure.OpenCredit.Compute(reserves, reserves["wstUSR"]) ?? 0, Cent);
        Assert.Equal(Debt + credit, ReserveFigure.FailureLoss.Compute(reserves, reserves["wstUSR"]) ?? 0, Cent);
    }

    [Theory]
    [InlineData(Pair, "morpho-blue", "", "", Verdict.Fail, true)]
    [InlineData(MultiAsset, "morpho-blue", "", "", Verdict.Fail, true)]
    [InlineData(Pair, "morpho-blue", "14474607", "", Verdict.Fail, false)]
    [InlineData(Pair, "morpho-blue", "50000", "", Verdict.Pass, false)]
    [InlineData(MultiAsset, "morpho-blue", "0", "", Verdict.Pass, false)]
    [InlineData(Pair, "morpho-blue", "", "10000", Verdict.Pass, false)]
    [InlineData(Pair, "aave-3.6", "", "", Verdict.Pass, false)]
    public void An_unstated_inflow_breaches_a_limit_under_Morpho_rules_and_the_memo_asks_for_it(
        string form, string rules, string reallocatable, string borrowCap, Verdict expected, bool asks)
    {
        WriteBook(reallocatable, borrowCap);

        var data = new ReportData(CampaignRuns.RunAllCells(Load($"{form}, rules: {rules}", stress: "")));

        Assert.Equal(expected, data.Cells[0].Limits[0].Verdict);
        Assert.Equal(asks, data.Summarise().Findings.Any(note => note.Advice.Contains("reallocatable")));
    }

    /// <remarks>Every run also checks the conservation of the lender's cash.</remarks>
    [Theory]
    [InlineData(Pair, "0", "", Cash)]
    [InlineData(Pair, "500000", "", 500_000 + Cash)]
    [InlineData(Pair, "500000", "10000", 10_000 - Debt)]
    [InlineData(MultiAsset, "0", "", Cash)]
    [InlineData(MultiAsset, "500000", "", 500_000 + Cash)]
    [InlineData(MultiAsset, "500000", "10000", 10_000 - Debt)]
    public void An_attacker_borrows_the_inflow_once_and_it_becomes_a_deposit(
        string form, string reallocatable, string borrowCap, double expected)
    {
        WriteBook(reallocatable, borrowCap);
        var attackAsset = form == MultiAsset ? ", attackAsset: wstUSR" : "";
        var campaign = Load($"{form}{attackAsset}, rules: morpho-blue", Attack);

        var series = CampaignRuns.RecordSeries(campaign, ["lending.attackBorrowed", "lending.utilisation"]);
        var haircut = CampaignRuns.RunMeans(campaign)("lending.haircut");

        Assert.Equal(expected, series[0].Sum(tick => tick[0]), tolerance: 1.0);
        Assert.Equal(Debt / (Debt + Cash), series[1][0][0], 1e-4);
        Assert.InRange(haircut, 0.1, 0.9);
    }

    private void WriteBook(string reallocatable, string borrowCap)
    {
        File.WriteAllText(Path.Combine(_folder, "assets.csv"), $"""
            asset,price,threshold,bonus,follows,supplied,borrowed,borrowable,reallocatable,borrowCap
            wstUSR,1.133,0.915,0.026167265264238182,USRUSD,4472,0,false,,
            USDC,1,0,0,USD,4926.33,4052.72,true,{reallocatable},{borrowCap}
            """);
        string[] positions = ["account,asset,supplied,borrowed", "a,wstUSR,4472,0", "a,USDC,0,4052.72"];
        File.WriteAllLines(Path.Combine(_folder, "positions.csv"), positions);
    }

    private PositionBook ReadBook(string reallocatable, string borrowCap)
    {
        WriteBook(reallocatable, borrowCap);
        var problems = new DiagnosticBag();
        var book = PositionFiles.Read(
            Path.Combine(_folder, "positions.csv"), Path.Combine(_folder, "assets.csv"), new(), problems);
        Assert.True(book is not null, problems.ToString());
        return book;
    }

    private Campaign Load(string settings, string stress)
    {
        var file = Path.Combine(_folder, "campaign.yaml");
        File.WriteAllText(file, $$"""
            version: 1
            campaign: vault-inflow
            paths: 16
            scenario:
              horizon: 1h
              tick: 1m
              stressTick: 1m
              instances:
                usr: {kind: gbm-market, spot: 1.133 USD, volatility: 5 %/yr}
                pool: {kind: constant-product-venue, market: usr, liquidity: 100M USD}
                feed: {kind: push-feed, market: usr, heartbeat: 24h, deviation: 90 %}
                lending: {kind: cdp-lending, {{settings}},
                          positions: {file: positions.csv, assets: assets.csv}, policy: passive}
            {{stress}}
            objectives:
              haircut: minimise lending.haircut.mean
            limits:
              - lending.openCredit.wstUSR < 100k USD
            """);
        return CampaignLoader.Load(file, BuiltInComponents.Catalog) with { StressCases = StressCaseSet.None };
    }
}
