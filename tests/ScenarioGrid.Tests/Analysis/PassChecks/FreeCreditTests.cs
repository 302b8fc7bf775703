using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Analysis.Refinement;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>
/// A lender has 10M USD of cash and an LTV of 75 %. If its oracle reads 100 while the token costs 50, a loan of 75
/// needs collateral for 50, so anyone can take a third of the cash.
/// </summary>
public sealed class FreeCreditTests
{
    private const string Fall = "{at: 1h, shock: price-jump, market: tok, size: -50 %}";
    private const string Error = "{at: 1h, shock: oracle-error, oracle: feed, size: 100 %, for: 1h}";
    private const string Borrower = "attack: stale-price-borrow, lending: lender, venue: pool";
    private const string Ample = "budget: 1B USD, speed: 100M USD/s";
    private const double Third = 10e6 / 3;

    private static readonly ComponentCatalog Catalog = new(BuiltInComponents.Assembly, typeof(FrozenOracle).Assembly);

    [Theory]
    [InlineData("12s", Fall, "", 0)]
    [InlineData("1h", Fall, "", 0)]
    [InlineData("12s", Error, "", Third)]
    [InlineData("1h", Error, "", Third)]
    [InlineData("12s", "{at: 1h, shock: oracle-error, oracle: feed, size: 100 %, for: 12s}", "", Third)]
    [InlineData("12s", "{at: 50m, shock: pause, target: feed, for: 13m}, " + Fall, "", 0)]
    [InlineData("12s", "{at: 50m, shock: pause, target: feed, for: 17m}, " + Fall, "", Third)]
    [InlineData("1h", "{at: 1h, shock: pause, target: feed, for: 1h}, " + Fall, "", Third)]
    [InlineData("1h", Fall, "feed.minAnswer=90 USD", 10e6 * (1 - 50 / 67.5))]
    [InlineData("1h", Error + ", {at: 1h, shock: pause, target: lender, for: 1h}", "", 0)]
    public void An_error_counts_at_once_and_a_lag_after_five_minutes(
        string tick, string stress, string setting, double takes)
    {
        var campaign = Load(stress, $"scenario.tick={tick}", $"scenario.stressTick={tick}", setting);

        Assert.Equal(takes, Measure(campaign), tolerance: 0.002 * takes);
    }

    [Theory]
    [InlineData("push-feed", Error)]
    [InlineData("fixed-price-oracle", Fall)]
    [InlineData("frozen-oracle", Fall)]
    public void The_finding_names_the_oracle_and_offers_an_attack_that_takes_as_much(string kind, string stress)
    {
        var oracle = $"scenario.instances.feed={{kind: {kind}, market: tok}}";

        var finding = Assert.Single(Assess(Load(stress, oracle)).Findings, f => f.Code == FindingCode.FreeCredit);

        Assert.Equal(("lender", "feed"), (finding.Gap!.Victim, finding.Gap.Oracle));
        Assert.Equal(2, finding.Figures["ratio"], tolerance: 0.01);
        Assert.Equal(3600, finding.Figures["time"], tolerance: 60);
        Assert.Equal(Third, finding.Figures["takes"], tolerance: 1e4);
        var staged = Load($"{stress}, {finding.Gap.Attack}", oracle, "paths=8");
        var loss = CaseSimulator.Run(staged, new CaseRequest([], 8)).GetBaseCriteria(staged)[^1].Value;
        Assert.InRange(loss, 0.95 * Third, 1.15 * Third);
    }

    [Theory]
    [InlineData("at: 1h, " + Ample, 0)]
    [InlineData("at: 1h, budget: 1k USD, speed: 1 USD/s", 0)]
    [InlineData("at: 1h", Third)]
    [InlineData("at: 90m, " + Ample, Third)]
    [InlineData("at: 0s, for: 30m, " + Ample, Third)]
    [InlineData("at: 1h, severity: 0, " + Ample, Third)]
    public void An_attack_covers_only_its_own_time_and_only_with_stated_resources(string attack, double takes)
    {
        var measured = Measure(Load($"{Error}, {{{Borrower}, {attack}}}"));

        Assert.Equal(takes, measured, tolerance: 0.05 * takes);
    }

    [Theory]
    [InlineData("thin", Third)]
    [InlineData("both", 0)]
    public void An_attack_covers_the_credit_only_if_it_has_the_lenders_venues(string venue, double takes)
    {
        var campaign = Load(
            $"{Error}, {{attack: stale-price-borrow, lending: lender, venue: {venue}, at: 1h, {Ample}}}",
            "scenario.instances.thin={kind: constant-product-venue, market: tok, liquidity: 20k USD}",
            "scenario.instances.both={kind: optimal-router, venues: [thin, pool]}");

        Assert.Equal(takes, Measure(campaign), tolerance: 0.05 * takes);
    }

    [Theory]
    [InlineData("lender.badDebt.p95 < 3.7M USD", true)]
    [InlineData("lender.badDebt.p95 < 3.6M USD", false)] // The collateral of 6.67M repays only 6.35M after the bonus.
    [InlineData("lender.badDebt.p95 < 500k USD, lender.failureLoss.TOK < 20M USD", true)]
    [InlineData("lender.peakBadDebt.p95 < 500k USD", false)]
    [InlineData("lender.shortfallShare.p95 < 10 %", false)]
    [InlineData("lender.uninsuredLoss.p95 < 500k USD", false)]
    [InlineData("lender.badDebtRealised.p95 < 500k USD", false)]
    [InlineData("lender.liquidated.p95 < 500k USD", false)]
    public void Only_a_limit_that_accepts_the_credit_passes(string limits, bool passes)
    {
        var assessment = Assess(Load(Error, $"limits=[{limits}]", "scenario.tick=10m", "scenario.stressTick=10m"));

        Assert.Equal(passes, assessment.Status == RunStatus.Pass);
        Assert.Equal(!passes, assessment.Findings.Any(finding => finding.Code == FindingCode.FreeCredit));
    }

    [Fact]
    public void The_measured_peak_has_only_the_simulated_loans()
    {
        var campaign = Load(Error, "limits=[lender.peakBadDebt.p95 < 500k USD]");

        Assert.Equal(0, CaseSimulator.Run(campaign, new CaseRequest([], 8)).GetBaseCriteria(campaign)[^1].Value);
    }

    /// <remarks>100M USD of BBB can be borrowed against AAA at an LTV of 95 %.</remarks>
    [Theory]
    [InlineData("fa, size: 25 %", "", 100e6 * (1 - 1 / (0.95 * 1.25)))]
    [InlineData("fb, size: -20 %", "", 100e6 * (1 - 0.8 / 0.95))]
    [InlineData("fa, size: 5 %", "", 0)]
    [InlineData("fb, size: 25 %", "", 0)]
    [InlineData("fa, size: 25 %", "lending.assets.AAA.supplyCap=15000", 10e6 * (0.95 * 1.25 - 1))]
    [InlineData("fa, size: 25 %", "limits=[lending.badDebt.p95 < 1 USD, lending.failureLoss.AAA < 1B USD]", 0)]
    public void A_debt_that_is_priced_too_low_counts_like_collateral_that_is_priced_too_high(
        string error, string setting, double takes)
    {
        string[] overrides =
        [
            $"scenario.stress=[{{at: 1h, shock: oracle-error, for: 5m, oracle: {error}}}]", "aaa.volatility=0 %/yr",
            "bbb.volatility=0 %/yr", "scenario.horizon=2h", "lending.fillSupplyCap=false", setting,
        ];

        Assert.Equal(takes, Measure(LoadCase("two-bands", overrides)), tolerance: 0.005 * takes);
    }

    /// <remarks>
    /// Longs of 100M USD show a false gain of 20M, and must keep 5 % of 120M. They are far from liquidation.
    /// </remarks>
    [Theory]
    [InlineData("20 %", 14e6)]
    [InlineData("4 %", 0)]
    public void Accounts_can_withdraw_the_false_gains_beyond_their_initial_margin(string error, double takes)
    {
        const string Kind = "perpetual-margin, router: pool, openInterest: 100M USD, leverage: 1, leverageSpread: 0";

        Assert.Equal(takes, Measure(LoadExchange(Kind, error)), tolerance: 0.01 * takes);
    }

    /// <remarks>A short of 30M USD that opens at 125 and closes at 100 gains a fifth.</remarks>
    [Theory]
    [InlineData("25 %", 6e6)]
    [InlineData("1 %", 0)]
    public void A_pool_pays_for_a_position_that_opens_at_a_wrong_price(string error, double takes)
    {
        const string Exchange = "pool-perpetuals, openInterestCap: 30M USD, tradeFee: 0 %, informedVolume: 0 USD/s";

        Assert.Equal(takes, Measure(LoadExchange(Exchange, error)), tolerance: 0.01 * takes);
    }

    [Theory]
    [InlineData("100 %", true)]
    [InlineData("0.5 %", false)]
    public void Option_accounts_can_withdraw_the_gains_of_a_large_error(string error, bool hasGains)
    {
        const string Exchange = "portfolio-margin, router: pool, surface: surface";

        Assert.Equal(hasGains, Measure(LoadExchange(Exchange, error)) > 0);
    }

    [Fact]
    public void A_lender_that_no_thief_can_pledge_to_is_open()
    {
        var campaign = TestCampaigns.Parse("""
            version: 1
            campaign: no-pledge
            paths: 80
            scenario:
              horizon: 1h
              instances:
                bridge: {kind: multisig-bridge}
                token: {kind: peg-market, bridge: bridge}
                lender: {kind: silent-lender, oracle: token}
              stress:
                - {at: 10m, shock: key-compromise, target: bridge}
            limits: [lender.badDebt.p95 < 1M USD]
            """, Catalog);

        Assert.Equal("lender.attackCollateral", Assert.Single(MissingPorts.Find(campaign)).Name);
    }

    [Fact]
    public void A_lender_that_reports_no_free_credit_is_open()
    {
        var assessment = Assess(Load(Error, "scenario.instances.lender={kind: silent-lender, oracle: feed}"));

        Assert.Equal(RunStatus.Open, assessment.Status);
        Assert.Equal("lender.creditRecord", assessment.Findings.Single(f => f.Code == FindingCode.PortMissing).Subject);
    }

    private static Campaign Load(string stress, params string[] overrides) =>
        LoadCase("free-credit", [$"scenario.stress=[{stress}]", .. overrides]);

    private static Campaign LoadCase(string name, string[] overrides) => CampaignLoader.Load(
        Path.Combine(Corpus.Root, "tests", "cases", name, "campaign.yaml"), Catalog,
        [.. overrides.Where(setting => setting.Length > 0)]);

    private static Campaign LoadExchange(string exchange, string error) => TestCampaigns.Parse($$"""
        version: 1
        campaign: false-gains
        paths: 80
        scenario:
          horizon: 30m
          tick: 1m
          instances:
            tok: {kind: gbm-market, volatility: 1 %/yr}
            pool: {kind: constant-product-venue, market: tok, liquidity: 10B USD}
            feed: {kind: push-feed, market: tok}
            surface: {kind: volatility-surface, market: tok}
            exchange: {oracle: feed, kind: {{exchange}}}
          stress:
            - {at: 10m, shock: oracle-error, oracle: feed, size: {{error}}, for: 1m}
        limits: [exchange.badDebt.p95 < 1M USD]
        """);

    private static RunAssessment Assess(Campaign campaign) =>
        AssumedChecks.Assess(new StepRig(campaign).Apply(PassCheckStep.HiddenLosses));

    /// <summary>Returns the largest free credit that counts on the first paths.</summary>
    private static double Measure(Campaign campaign)
    {
        var result = CaseSimulator.Run(campaign, CreditReport.CreateRequest(new CaseRequest([], 8), 8));
        Assert.Null(result.Error);
        return CreditReport.Read(campaign, result).Single()[CreditFact.Loss].Max();
    }
}

/// <summary>An oracle that keeps its market's first price.</summary>
[Component("frozen-oracle", Family.Oracles)]
public sealed class FrozenOracle : Component
{
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    public Lane<UsdPerToken> Price { get; } = Lane.Output<UsdPerToken>();

    public Lane<Number> Error { get; } = Lane.Output<Number>();

    public Lane<Second> Age { get; } = Lane.Output<Second>();

    public FlagLane IsValid { get; } = FlagLane.Output(true);

    protected override void Start(in Tick tick, int i) => Price[i] = MarketPrice[i];
}

/// <summary>A lender that reads an oracle, and never reports a loss.</summary>
[Component("silent-lender", Family.Lending)]
public sealed class SilentLender : Component
{
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    [Loss] [Cumulative] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);
}
