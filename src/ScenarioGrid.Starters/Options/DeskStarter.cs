using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Kernel.Options;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Options;

/// <summary>The first campaign for an options desk, which compares rules for its delta hedge.</summary>
public static class DeskStarter
{
    /// <summary>The share of its equity that the desk may lose (assumed).</summary>
    private const double MaxLostShare = 0.2;

    private static string MoveSize => Percent(DeskMoves.Size);

    /// <summary>Returns the text of the campaign.</summary>
    /// <param name="files">The desk and its files.</param>
    /// <param name="computeValue">Returns the value of positions in dollars.</param>
    public static string Create(DeskFiles files, Func<DeskHoldings, double> computeValue)
    {
        ArgumentNullException.ThrowIfNull(files);
        var book = files.Book;
        var market = files.Market;
        var volatility = files.Volatility;
        var assetClass = files.IsMajor ? "major" : "long-tail";
        var liquidity = files.IsMajor ? "20B USD" : "1B USD";
        var missing = FormatMissing(book, computeValue);
        var scenario = $$"""
            # yaml-language-server: $schema=scenariogrid.schema.json
            # Replace the values that are marked ASSUMED.
            version: 1
            campaign: options-desk
            draft: true  # Delete this line when the values are your own.{{missing}}
            description: >-
              Which delta-hedging rule keeps this {{market.Name}} desk within its limit in the moves that harm it?
              Every rule starts from the file's positions. No option is traded, and the exchange calls no margin.
            paths: 256
            scenario:
              horizon: {{DeskMoves.HorizonDays}}d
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
                surface: {kind: volatility-surface, market: underlying, quotes: {{files.Quotes}}}
                desk:
                  kind: option-vault
                  oracle: feed
                  surface: surface
                  positions: {{files.Positions}}
                hedger: {kind: delta-hedger, book: desk, router: venue}

            """;
        var moves = new DeskMoves(book.Combine(0), computeValue).Choose();
        var calm = moves.Contains(0) ? FormatCalmShock() : "";
        return (scenario + FormatQuestion(calm, FormatCases(moves))).ReplaceLineEndings("\n");
    }

    /// <summary>Returns a line that prevents a pass if the valuation shows a loss that no case simulates.</summary>
    private static string FormatMissing(DeskBook book, Func<DeskHoldings, double> computeValue)
    {
        bool CanBeRuined(DeskAccount account) =>
            new DeskMoves(account.Holdings[0], computeValue).ComputeWorstLoss() > account.Value;
        var entries = "";
        if (book.Accounts.Count > 1 && book.Accounts.Any(CanBeRuined))
        {
            entries += "\n  - a separate test of each account  # They are pooled, but one can lose all its equity.";
        }

        return entries.Length > 0 ? $"\nmissing:{entries}" : "";
    }

    /// <summary>Returns the shock that lowers realised and implied volatility, which one case switches on.</summary>
    private static string FormatCalmShock() =>
        "\n    # ASSUMED: a calm market has half the volatility, which lowers implied volatility too. It is off here."
        + "\n    - {name: calm, at: 0s, shock: volatility, market: underlying, multiple: 0.5, "
        + $"for: {DeskMoves.HorizonDays}d, severity: 0}}";

    private static string FormatCases(List<double> moves)
    {
        const string Calm = ", calm.severity: 1";
        var cases = moves.Select(move => $"\n    - {{crash.size: {Percent(move)}{(move == 0 ? Calm : "")}}}");
        return moves.Count > 0
            ? $"\n  cases:  # ASSUMED: calmer markets that harm this desk{string.Concat(cases)}"
            : "";
    }

    private static string FormatQuestion(string calm, string cases) => $$"""
          stress:
            # ASSUMED: the size of the crash. 'scenariogrid series prices.csv' prints the worst real falls.
            - {name: crash, at: 3h, shock: price-jump, market: underlying, size: -{{MoveSize}}, fall: 12h}
            - {at: 3h, shock: liquidity-flight, venue: venue, fraction: 60 %, halfLife: 10m}{{calm}}
        current:  # ASSUMED: how you hedge today
          hedger.rule: interval
          hedger.interval: 1d
        sweep:
          hedger.rule: [interval, band, optimal]
          hedger.interval: [1h, 4h, 1d]
        uncertainties:  # stress cases, in which the limit must hold too
          crash.size: [{{MoveSize}}]
          surface.fallResponse: [50 /yr]{{cases}}
        labels:
          hedger.rule: Hedging rule
          hedger.interval: Hedging interval
        objectives:
          cost: minimise hedger.tradingCost.mean
          loss: {report: desk.lost.mean}
        limits:
          - desk.lost.p95 < {{Percent(MaxLostShare)}}  # ASSUMED: the share of its equity that the desk may lose

        """;
}
