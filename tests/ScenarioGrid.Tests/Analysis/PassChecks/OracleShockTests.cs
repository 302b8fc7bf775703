using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Analysis.Refinement;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>Every kind of oracle with every shock that reaches it, its market, its sources or its chain.</summary>
/// <remarks>
/// Each shock occurs alone, and together with a gradual fall of the market. A healthy feed follows that fall, so any
/// gap lasts. If a staged borrower breaches the limit, the campaign without it must not pass.
/// </remarks>
public sealed class OracleShockTests
{
    private const double Limit = 250e3;
    private const string Fall = "{name: fall, at: 20m, shock: price-jump, market: token, size: -60 %, fall: 30m}";

    private const string Borrower = "{name: thief, at: 0s, attack: stale-price-borrow, lending: lender, venue: pool, "
        + "budget: 100M USD, speed: 10M USD/s}";

    private const string Token = "token: {kind: gbm-market, volatility: 20 %/yr}";
    private const string Pool = "pool: {kind: constant-product-venue, market: token, liquidity: 10B USD}";
    private const string Feed = "feed: {kind: push-feed, market: token}";
    private const string Chain = "chain: {kind: proof-of-stake-chain}";

    /// <summary>The instances around each kind of oracle, and its own slots.</summary>
    private static readonly Dictionary<string, (string Slots, string[] Others)> Systems = new()
    {
        ["push-feed"] = ("market: token, chain: chain", [Token, Pool, Chain]),
        ["twap-oracle"] = ("venue: pool", [Token, Pool]),
        ["ema-oracle"] = ("venue: pool", [Token, Pool]),
        ["fixed-price-oracle"] = ("market: token", [Token, Pool]),
        ["composite-oracle"] = ("sources: [feed], market: token", [Token, Pool, Feed]),
        ["optimistic-oracle"] = ("market: token, chain: chain", [Token, Pool, Chain]),
        ["exchange-rate-oracle"] = ("market: token, underlying: feed",
        [
            "eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}", "feed: {kind: push-feed, market: eth}",
            "token: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}", Pool,
        ]),
        ["discount-oracle"] = ("market: token, feed: feed",
            ["token: {kind: principal-token-market}", Pool, "feed: {kind: twap-oracle, venue: pool}"]),
    };

    /// <summary>The settings that make a shock large. Any other has its defaults.</summary>
    private static readonly Dictionary<string, string> Sizes = new()
    {
        ["price-jump"] = ", size: -60 %, fall: 30m",
        ["price-path"] = ", shape: black-thursday-2020, asset: eth",
        ["oracle-error"] = ", size: 100 %",
        ["exchange-rate-jump"] = ", size: 100 %",
        ["reserve-loss"] = ", fraction: 50 %",
        ["rate-jump"] = ", rise: 100 %/yr, riseTime: 30m",
    };

    public static TheoryData<string> Oracles => [.. Systems.Keys];

    [Fact]
    public void Every_kind_of_oracle_that_has_a_price_has_a_system()
    {
        var kinds = BuiltInComponents.Catalog.Components.Values
            .Where(kind => kind.Family == Family.Oracles && kind.FindPort(WellKnownNames.Ports.Price) is not null);

        Assert.Equal(kinds.Select(kind => kind.Name).Order(), Systems.Keys.Order());
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Oracles))]
    public void No_campaign_passes_that_a_staged_borrower_would_fail(string oracle)
    {
        var thefts = 0;
        foreach (var stress in ListShocks(oracle).SelectMany(shock => new[] { shock, $"{shock}, {Fall}" }))
        {
            var staged = Create(oracle, $"{stress}, {Borrower}");
            var result = CaseSimulator.Run(staged, new CaseRequest([], 8));
            Assert.Null(result.Error);
            if (result.GetBaseCriteria(staged)[0].Value > Limit)
            {
                thefts++;
                AssertNoPass(Create(oracle, stress), stress);
            }
        }

        Assert.NotEqual(0, thefts);
    }

    /// <remarks>Another objection, such as an open route, must not hide a check that misses the gap.</remarks>
    private static void AssertNoPass(Campaign campaign, string stress)
    {
        var state = new StepRig(campaign).Apply(PassCheckStep.HiddenLosses);
        var cell = state.Frontier.Cells.Single();
        var objects = cell.Objections.Any(row => row.Check is PassCheck.Peak or PassCheck.Horizon);
        Assert.True(!cell.MeetsLimits || objects, stress);
        Assert.NotEqual(RunStatus.Pass, AssumedChecks.Assess(state).Status);
    }

    private static IEnumerable<string> ListShocks(string oracle) =>
        from target in Create(oracle, Fall).Instances
        where target.Name != "lender"
        from kind in BuiltInComponents.Catalog.Shocks.Values.OrderBy(kind => kind.Name)
        where target.Kind.FindPort(kind.Shock!.StressInput) is { Kind: LaneKind.StressInput }
        select FormatShock(kind.Name, kind.Shock!.Slot, target.Name);

    private static string FormatShock(string kind, string slot, string target) =>
        $"{{at: 10m, shock: {kind}, {slot}: {target}{Sizes.GetValueOrDefault(kind)}}}";

    private static Campaign Create(string oracle, string stress) => TestCampaigns.Parse($$"""
        version: 1
        campaign: oracle-and-shock
        paths: 8
        extraPaths: 0
        scenario:
          horizon: 90m
          tick: 1m
          stressTick: 1m
          instances:
            {{string.Join("\n    ", Systems[oracle].Others)}}
            oracle: {kind: {{oracle}}, {{Systems[oracle].Slots}}}
            lender: {kind: cdp-lending, oracle: oracle, router: pool, debt: 200k USD, initialUtilisation: 5 %,
                     cohorts: 2, minInitialHealthFactor: 2}
          stress: [{{stress}}]
        limits: [lender.badDebt.p50 < {{Limit}} USD]
        """);
}
