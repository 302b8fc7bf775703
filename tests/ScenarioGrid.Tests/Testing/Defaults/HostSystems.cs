using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Tests.Testing.Defaults;

/// <summary>Systems for the kinds that the relations omit, or use in only one mode. Each has a victim of a crash.
/// </summary>
internal static class HostSystems
{
    private const string Market = "eth: {kind: gbm-market, volatility: 30 %/yr, assetClass: major}";
    private const string Feed = "feed: {kind: push-feed, market: eth}";
    private const string Pool = "pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD}";
    private const string OtherPool = "other: {kind: constant-product-venue, market: eth}";
    private const string Surface = "surface: {kind: volatility-surface, market: eth}";
    private const string Vault = "victim: {kind: option-vault, oracle: feed, surface: surface, sells: puts}";
    private const string Fund = "victim: {kind: risk-parity-portfolio, venues: [other], value: 1M USD}";
    private const string Desk = "desk: {kind: option-market-maker, market: eth, surface: surface}";
    private const string Hedger = "hedger: {kind: option-hedger, book: victim, desk: desk, router: other}";
    private const string Staked = "staked: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}";
    private const string Principal = "eth: {kind: principal-token-market}";

    private const string Loans =
        "kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, borrowCap: 62M USD, policy: passive, cohorts: 8";

    /// <summary>The instances that each kind adds to a lender's system, or replaces in it.</summary>
    private static readonly Dictionary<string, string[]> Changes = new()
    {
        ["bates-market"] = ["eth: {kind: bates-market}"],
        ["bootstrap-market"] = ["eth: {kind: bootstrap-market, series: may-2021}"],
        ["heston-market"] = ["eth: {kind: heston-market}"],
        ["kou-jump-market"] = ["eth: {kind: kou-jump-market}"],
        ["merton-jump-market"] = ["eth: {kind: merton-jump-market}"],
        ["peg-market"] = ["eth: {kind: peg-market}"],
        ["principal-token-market"] = [Principal],
        ["regime-market"] = ["eth: {kind: regime-market}"],
        ["replay-market"] = ["eth: {kind: replay-market, series: may-2021}"],
        ["composite-oracle"] =
        [
            "first: {kind: push-feed, market: eth}", "second: {kind: push-feed, market: eth}",
            "feed: {kind: composite-oracle, sources: [first, second], market: eth}",
        ],
        ["discount-oracle"] =
        [
            Principal, "first: {kind: push-feed, market: eth}",
            "feed: {kind: discount-oracle, market: eth, feed: first}",
        ],
        ["rule"] = ["breaker: {kind: rule, every: 1h, drives: {pool.halted: eth.price < 1 USD}}"],
        ["ema-oracle"] = ["feed: {kind: ema-oracle, venue: pool}"],
        ["exchange-rate-oracle"] =
        [
            Staked, "first: {kind: push-feed, market: eth}",
            "feed: {kind: exchange-rate-oracle, market: staked, underlying: first}",
            "pool: {kind: constant-product-venue, market: staked, liquidity: 20M USD}",
        ],
        ["fixed-price-oracle"] = ["feed: {kind: fixed-price-oracle, market: eth, price: 2000 USD}"],
        ["concentrated-liquidity-venue"] = ["pool: {kind: concentrated-liquidity-venue, market: eth}"],
        ["hybrid-venue"] = ["pool: {kind: hybrid-venue, market: eth, liquidity: 100k USD}"],
        ["order-book-venue"] = ["pool: {kind: order-book-venue, market: eth, liquidity: 100k USD}"],
        ["principal-token-venue"] = [Principal, "pool: {kind: principal-token-venue, market: eth}"],
        ["stableswap-venue"] = ["eth: {kind: peg-market}", "pool: {kind: stableswap-venue, market: eth}"],
        ["weighted-venue"] = ["pool: {kind: weighted-venue, market: eth, liquidity: 20M USD}"],
        ["venue-route"] =
        [
            Staked, OtherPool, "first: {kind: stableswap-venue, market: staked, quoteMarket: eth}",
            "pool: {kind: venue-route, market: staked, first: first, second: other}",
        ],
        ["liquidity-rebalancer"] = [OtherPool, "mover: {kind: liquidity-rebalancer, venues: [pool, other]}"],
        ["order-flow"] =
            ["exit: {kind: optimal-router, venues: [pool]}", "traders: {kind: order-flow, market: eth, router: exit}"],
        ["sharded-chain"] = ["chain: {kind: sharded-chain}", $"victim: {{{Loans}, chain: chain}}"],
        ["outflow-guard"] =
        [
            "bridge: {kind: multisig-bridge}",
            "guard: {kind: outflow-guard, watched: bridge, targets: [victim], amount: 25M USD}",
        ],
        ["pause-guard"] = ["guard: {kind: pause-guard, market: eth, targets: [victim]}"],
        ["risk-steward"] = ["steward: {kind: risk-steward, lenders: [victim], venue: pool}"],
        ["service-level"] = ["service: {kind: service-level, parts: [feed, pool]}"],
        ["on-chain-pricer"] = ["chain: {kind: proof-of-stake-chain}", "pricer: {kind: on-chain-pricer, chain: chain}"],
        ["perpetual-margin"] =
            ["victim: {kind: perpetual-margin, oracle: feed, router: pool, openInterest: 50M USD, cohorts: 8}"],
        ["risk-parity-portfolio"] = [Fund, "eth: {kind: gbm-market}", OtherPool],
        ["delta-hedger"] = [Surface, Vault, OtherPool, "hedger: {kind: delta-hedger, book: victim, router: other}"],
        ["option-hedger"] = [Surface, Vault, OtherPool, Desk, Hedger],
        ["option-market-maker"] = [Surface, Vault, OtherPool, Desk, Hedger],
    };

    public static IEnumerable<string> Kinds => Changes.Keys;

    public static Campaign Load(string kind)
    {
        string[] candidates = [.. Changes[kind], Market, Feed, Pool, $"victim: {{{Loans}}}"];
        var instances = candidates.DistinctBy(instance => instance.Split(':')[0]);
        var isFund = candidates.Intersect([Vault, Fund]).Any();
        var limit = isFund ? "victim.lost.p50 < 5 %" : "victim.badDebt.p50 < 600k USD";
        return TestCampaigns.Parse($$"""
            version: 1
            campaign: {{kind}}
            paths: 16
            scenario:
              horizon: 2h
              tick: 1m
              stressTick: 1m
              instances: { {{string.Join(", ", instances)}} }
              stress: [{at: 4m, shock: price-jump, market: eth, size: -35 %, fall: 1h}]
            limits: [{{limit}}]
            """);
    }
}
