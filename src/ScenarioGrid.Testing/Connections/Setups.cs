namespace ScenarioGrid.Testing.Connections;

/// <summary>The keys that make a built-in kind act within a short scenario, where its defaults leave it idle.</summary>
internal static class Setups
{
    /// <summary>The value of an optional slot that is filled as if it were required.</summary>
    public const string Auto = "auto";

    /// <summary>The prefix of the entries that define an instance, which a slot can then name.</summary>
    public const string Helper = "@";

    /// <summary>The start of the name of such an instance that uses a consumer, which is idle otherwise.</summary>
    public const string UserOf = "user-of-";

    private const string Lender = "chain: auto, debt: 2B USD, keeperCapital: 100B USD, cohorts: 4";

    private const string HedgedVault = "tenor: 4d, leverage: 2, strikeDistance: 0";

    private const string TokenMargin = "collateralOracle: auto, collateralRouter: auto, collateralShare: 80 %";

    private const string Limiter = "limit: token-bucket, bucketCapacity: 1M USD, bucketRate: 2000 USD/s";

    /// <summary>The kinds that fill a required slot, in order of preference.</summary>
    public static IReadOnlyList<string> PreferredKinds { get; } =
    [
        "gbm-market", "proof-of-stake-chain", "push-feed", "constant-product-venue", "cdp-lending", "multisig-bridge",
    ];

    /// <summary>The defenders of the built-in kinds.</summary>
    public static IReadOnlyList<Defender> Defenders { get; } =
    [
        new("host", "watchers=0", "stolen", ["fraudRate=100000 /yr", "rationality=0"]),
        new("gateway", "keeperCapital=1000 USD", WellKnownNames.Ports.BadDebt, []),
    ];

    /// <summary>The keys of instances, as a campaign file states them.</summary>
    /// <remarks>
    /// "KIND" applies to every instance of the kind, "CONSUMER/KIND" only in the systems of that consumer, and "*/KIND"
    /// only if the instance is not under test. "*.SLOT" applies to the consumer while that slot is tested, and
    /// "CONSUMER.SLOT" to the provider.
    /// </remarks>
    public static IReadOnlyDictionary<string, string> All { get; } = new Dictionary<string, string>
    {
        ["bootstrap-market"] = "series: may-2021",
        ["replay-market"] = "series: may-2021",
        ["gbm-market"] = "volatility: 10 %/yr, assetClass: major",
        ["cdp-lending"] = Lender,
        ["compound-lending"] = Lender,
        ["liquity-lending"] = Lender,
        ["maker-lending"] = Lender,
        ["treasury"] = "ether: 10M USD, ownTokens: 1M USD, saleShare: 50 %, expenses: 100k USD/d, paymentInterval: 1d",
        ["liquidity-rebalancer"] = "venues: [thin-pool, deep-pool], band: 1 %",
        ["option-vault"] = "tenor: 2d, rollTime: 6h, sells: puts, leverage: 8",
        ["delta-hedger/option-vault"] = HedgedVault,
        ["option-hedger/option-vault"] = HedgedVault,
        ["risk-parity-portfolio"] = "venues: [coin-pool], interval: 1d",
        ["outflow-guard"] = "amount: 100k USD",
        ["council-treasury"] = "spending: 1M USD/d",
        ["perpetual-margin"] = "fundingCap: 0 /yr, leverage: 3",
        ["order-flow"] = "volume: 200M USD/d",
        ["balanced-portfolio"] = "targetVolatility: 100 %/yr, leverageLimit: 4",
        ["validator-bribery"] = "budget: 1000B USD, rational: false, source: bought",
        ["validator-bribery/validator-stake"] = "initialStake: 10k tokens",
        ["double-spend"] = "budget: 10B USD, rational: false",
        ["vote-buying"] = "budget: 10B USD, rational: false, source: bought",
        ["twap-manipulation"] = "budget: 10B USD, rational: false",
        ["twap-manipulation/constant-product-venue"] = "liquidity: 10M USD",
        ["stale-price-borrow/push-feed"] = "osmDelay: 1h",
        ["optimistic-oracle"] = "lenders: auto",
        ["venue-route"] = "first: pair, second: coin-pool",
        ["venue-route/concentrated-liquidity-venue"] = "quoteMarket: coin",
        ["venue-route/stableswap-venue"] = "quoteMarket: coin",
        ["stolen-funds-sale/peg-market"] = "bridge: auto",
        ["twap-manipulation/push-feed"] = "venues: auto",
        ["validator-stake/proof-of-stake-chain"] = "stake: auto",
        ["service-level/light-client-bridge"] = Limiter,
        ["service-level/multisig-bridge"] = Limiter,
        ["service-level/optimistic-bridge"] = Limiter,
        ["service-level/optimistic-rollup"] = "exitCapacity: 2000 USD/s",
        ["service-level/validity-rollup"] = "exitCapacity: 2000 USD/s",
        ["*.collateralOracle"] = "collateralRouter: auto, collateralShare: 80 %",
        ["*.collateralRouter"] = "collateralOracle: auto, collateralShare: 80 %",
        ["optimistic-oracle/perpetual-margin"] = TokenMargin,
        ["stale-price-borrow/perpetual-margin"] = TokenMargin,
        ["stolen-funds-sale/perpetual-margin"] = TokenMargin,
        ["twap-manipulation/perpetual-margin"] = TokenMargin,
        ["*.secondHost"] = "host: auto",
        ["venue-route.second"] = "market: coin",
        ["stolen-funds-sale/council-treasury"] = "market: auto",

        // An instance that is not under test must not be the bottleneck.
        ["*/constant-product-venue"] = "liquidity: 100B USD",

        ["@coin"] = "kind: gbm-market, spot: 1 USD, volatility: 1 %/yr, assetClass: major",
        ["@coin-pool"] = "kind: constant-product-venue, market: coin, liquidity: 1B USD",
        ["@thin-pool"] = "kind: constant-product-venue, liquidity: 10M USD, turnover: 100 /yr",
        ["@deep-pool"] = "kind: constant-product-venue, liquidity: 200M USD, turnover: 1 /yr",
        ["@user-of-optimal-router"] = "kind: order-flow",
        ["@user-of-option-market-maker"] = "kind: option-hedger",
        ["@pair"] = "kind: concentrated-liquidity-venue, quoteMarket: coin",
    };
}
