using ScenarioGrid.Engine.Inputs.DataFormats;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Options;

/// <summary>The first campaign for an options desk, which compares rules for its delta hedge.</summary>
public static class DeskStarter
{
    /// <summary>The delta in dollars, as a share of the equity, above which a desk is not hedged (assumed).</summary>
    private const double MaxOpenDelta = 0.25;

    /// <summary>Returns the reason why the campaign cannot pass if the desk is far from hedged, or null.</summary>
    /// <remarks>Every rule starts with a full hedge, which would hide the desk's directional risk.</remarks>
    /// <param name="book">The desk.</param>
    /// <param name="delta">Its delta in dollars.</param>
    public static string? DescribeMissing(DeskBook book, double delta)
    {
        ArgumentNullException.ThrowIfNull(book);
        return Math.Abs(delta) > MaxOpenDelta * book.Equity
            ? $"The desk has a delta of {Dollars(delta)} on equity of {Dollars(book.Equity)}, but every hedging rule "
                + "starts with a full hedge. The campaign cannot pass until the positions include that hedge. "
                + "'scenariogrid exposure' shows the losses without it."
            : null;
    }

    /// <summary>Returns the text of the campaign.</summary>
    /// <param name="book">The desk, which has one underlying.</param>
    /// <param name="delta">Its delta in dollars.</param>
    /// <param name="positionsName">The name of the file of positions, relative to the campaign.</param>
    /// <param name="quotesName">The name of the file of quotes, relative to the campaign.</param>
    /// <exception cref="ArgumentException">The desk has several underlyings, or no quotes.</exception>
    public static string Create(DeskBook book, double delta, string positionsName, string quotesName)
    {
        ArgumentNullException.ThrowIfNull(book);
        if (book.Markets is not [{ MonthVolatility: { } volatility } market])
        {
            throw new ArgumentException("The desk must have one underlying, with quotes.", nameof(book));
        }

        var asset = book.QuotesNameAssets ? $", asset: {Quote(market.Name)}" : "";
        var quotes = $"{{file: {Quote(quotesName)}{asset}}}";
        var isMajor = market.Name is "BTC" or "ETH";
        var assetClass = isMajor ? "major" : "long-tail";
        var liquidity = isMajor ? "20B USD" : "1B USD";
        var missing = DescribeMissing(book, delta) is null
            ? ""
            : "\nmissing: [the hedge of the desk's present delta]  # Delete this line once it is in place.";
        var scenario = $$"""
            # yaml-language-server: $schema=scenariogrid.schema.json
            # Replace the values that are marked ASSUMED.
            version: 1
            campaign: options-desk
            draft: true  # Delete this line when the values are your own.{{missing}}
            description: >-
              Which delta-hedging rule keeps this {{market.Name}} desk within its limit in a crash and a rally?
              Every rule starts with a full hedge. No option is traded, and the exchange calls no margin.
            paths: 256
            scenario:
              horizon: 2d
              tick: 10m
              instances:
                underlying:
                  kind: gbm-market
                  spot: {{ExactDollars(market.Spot)}}
                  volatility: {{Percent(Math.Round(volatility, 3))}}/yr  # the quote nearest to 30 days and to the money
                  assetClass: {{assetClass}}  # ASSUMED
                venue:
                  kind: constant-product-venue
                  market: underlying
                  liquidity: {{liquidity}}  # ASSUMED: 200 times the -2 % depth of the exchanges where you hedge
                  fee: 5 bps  # ASSUMED: your taker fee
                  liquiditySpeed: 0 /yr
                  refillTime: 1m
                feed: {kind: push-feed, market: underlying}
                surface: {kind: volatility-surface, market: underlying, quotes: {{quotes}}}
                desk:
                  kind: option-vault
                  oracle: feed
                  surface: surface
                  positions: {file: {{Quote(positionsName)}}, quotes: {{quotes}}}
                hedger: {kind: delta-hedger, book: desk, router: venue}

            """;
        return (scenario + Question).ReplaceLineEndings("\n");
    }

    private static string Question => """
          stress:
            # ASSUMED: the size of the crash. 'scenariogrid series prices.csv' prints the worst real falls.
            - {name: crash, at: 3h, shock: price-jump, market: underlying, size: -20 %, fall: 12h, recovery: 0s}
            - {at: 3h, shock: liquidity-flight, venue: venue, fraction: 60 %, halfLife: 10m}
        current:  # ASSUMED: how you hedge today
          hedger.rule: interval
          hedger.interval: 1d
        sweep:
          hedger.rule: [interval, band, optimal]
          hedger.interval: [1h, 4h, 1d]
        uncertainties:  # stress cases, in which the limit must hold too
          crash.size: [20 %]
          surface.fallResponse: [50 /yr]
        labels:
          hedger.rule: Hedging rule
          hedger.interval: Hedging interval
        objectives:
          cost: minimise hedger.tradingCost.mean
          loss: {report: desk.lost.mean}
        limits:
          - desk.lost.p95 < 20 %  # ASSUMED: the share of its equity that the desk may lose

        """;
}
