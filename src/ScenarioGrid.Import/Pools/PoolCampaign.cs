using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Import.Results;

namespace ScenarioGrid.Import.Pools;

/// <summary>The starter campaign for a pool, which looks for the largest debt that can be liquidated in it.</summary>
internal static class PoolCampaign
{
    /// <summary>The fall of the base token in the crash (assumed).</summary>
    public const double Fall = 0.3;

    /// <summary>The smallest debt that a lender accepts.</summary>
    private const double MinDebt = 1000;

    /// <summary>The debts that are compared, as multiples of the quote reserve.</summary>
    private static readonly double[] DebtMultiples = [0.03, 0.1, 0.3, 1, 3, 10];

    /// <summary>Returns the text of the campaign.</summary>
    /// <param name="kind">The kind of import.</param>
    /// <param name="symbol">The symbol of the base token.</param>
    /// <param name="quoteReserve">The dollar value of the pool's quote tokens.</param>
    /// <param name="price">The dollar price of the base token.</param>
    /// <param name="quotePrice">The dollar price of the quote token if it gets a market, or else null.</param>
    public static string Format(string kind, string symbol, double quoteReserve, double price, double? quotePrice)
    {
        string FormatMarket(string name, double spot) =>
            $"{name}: {{kind: merton-jump-market, spot: {ValueText.Precise(spot)} USD, volatility: 80 %/yr}}";
        var hasQuoteMarket = quotePrice is not null;
        var quoteMarket = quotePrice is { } given ? $"\n    {FormatMarket("quote", given)}" : "";
        var debts = DebtMultiples.Select(multiple => QuantityFormat.Rounded(multiple * quoteReserve, 1))
            .Select(debt => ValueText.Dollars(Math.Max(debt, MinDebt))).Distinct();
        var size = ValueText.Percent(-Fall);
        var quoteSlot = hasQuoteMarket ? ", quoteMarket: quote" : "";
        var correlations = hasQuoteMarket ? "\n  correlations:\n    - {between: [base, quote], correlation: 0.7}" : "";
        return $$"""
            {{StarterText.Header}}
            campaign: {{kind}}
            description: >-
              How much can a lending market lend against {{symbol}} if its liquidators sell only in this pool? The
              lender, its borrowers, the crash and the time that the pool takes to refill are ASSUMED. The answer
              is too high if no other market exists from which arbitrageurs can refill it.
            include: [{{ImportFiles.Instances}}]
            seed: 1
            paths: 256
            scenario:
              horizon: 16h
              tick: 3m
              instances:
                # A market from 'scenariogrid calibrate' can replace each market here. Keep its spot.
                {{FormatMarket("base", price)}}{{quoteMarket}}
                chain: {kind: proof-of-stake-chain}  # Ethereum's blocks and gas prices
                # Arbitrageurs refill the pool from other markets. This time often decides the result.
                pool: {market: base{{quoteSlot}}, chain: chain, refillTime: 5m}
                feed: {kind: push-feed, chain: chain, market: base, heartbeat: 1h, deviation: 0.5 %}
                lending: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, liquidationThreshold: 75 %,
                          liquidationBonus: 7.5 %, policy: passive, cohorts: 16}{{correlations}}
              stress:
                - {name: crash, at: 1h, shock: price-jump, market: base, size: {{size}}, fall: 12h}
                - {name: flight, at: 1h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 2h}
            sweep:
              lending.debt: [{{string.Join(", ", debts)}}]
            uncertainties:
              pool.refillTime: [30m]
            measures:
              lent: lending.debt + lending.liquidated  # the open and the closed debt add up to the initial one
            objectives:
              debt: maximise lent.mean
              loss: {report: lending.badDebt.es95}
              liquidated: {report: lending.liquidated.mean}
            limits:
              - lending.shortfallShare.p95 < 1 %
            """;
    }
}
