using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Kernel.Options;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Options;

/// <summary>The first campaign for an options desk, which compares rules for its delta hedge.</summary>
public static class DeskStarter
{
    /// <summary>The share of its equity that the desk may lose (assumed).</summary>
    private const double MaxLostShare = 0.2;

    private static string Horizon => FormattableString.Invariant($"{DeskMoves.HorizonDays}d");

    private static string MoveSize => Percent(DeskMoves.Size);

    /// <summary>Returns the text of the campaign.</summary>
    /// <param name="files">The desk and its files.</param>
    /// <param name="computeValue">Returns the value of positions in dollars.</param>
    public static string Create(DeskFiles files, Func<DeskHoldings, double> computeValue)
    {
        ArgumentNullException.ThrowIfNull(files);
        var description = $"Which delta-hedging rule keeps this {files.Market.Name} desk within its limit in the moves "
            + "that harm it? Every rule starts from the file's positions. No option is traded, and the exchange calls "
            + "no margin.";
        var writer = new CampaignWriter("options-desk", description) { Horizon = Horizon, Tick = "10m" };
        bool CanBeRuined(DeskAccount account) =>
            new DeskMoves(account.Holdings[0], computeValue).ComputeWorstLoss() > account.Value;
        if (files.Book.Accounts.Count > 1 && files.Book.Accounts.Any(CanBeRuined))
        {
            // The valuation shows a loss that no case simulates.
            writer.Missing.Add(new MissingFact(
                "a separate test of each account", "They are pooled, but one can lose all its equity."));
        }

        writer.Instances.Add(FormatInstances(files));
        AddStress(writer, new DeskMoves(files.Book.Combine(0), computeValue).Choose());
        AddQuestion(writer);
        return writer.Format();
    }

    private static string FormatInstances(DeskFiles files)
    {
        var volatility = Percent(Math.Round(files.Volatility, 3));
        var assetClass = files.IsMajor ? "major" : "long-tail";
        var liquidity = files.IsMajor ? "20B USD" : "1B USD";
        return $$"""
            underlying:
              kind: gbm-market
              spot: {{ExactDollars(files.Market.Spot)}}
              volatility: {{volatility}}/yr  # the quote nearest to 30 days and to the money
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
    }

    private static void AddStress(CampaignWriter writer, List<double> moves)
    {
        writer.Stress.Add($$"""
            # ASSUMED: the size of the crash. 'scenariogrid series prices.csv' prints the worst real falls.
            - {name: crash, at: 3h, shock: price-jump, market: underlying, size: -{{MoveSize}}, fall: 12h}
            - {at: 3h, shock: liquidity-flight, venue: venue, fraction: 60 %, halfLife: 10m}
            """);
        if (moves.Contains(0))
        {
            writer.Stress.Add($$"""
                # ASSUMED: a calm market has half the volatility, which lowers implied volatility too. It is off here.
                - {name: calm, at: 0s, shock: volatility, market: underlying, multiple: 0.5,
                   for: {{Horizon}}, severity: 0}
                """);
        }

        const string Calm = ", calm.severity: 1";
        writer.Uncertainties.AddRange([$"crash.size: [{MoveSize}]", "surface.fallResponse: [50 /yr]"]);
        writer.StressCases.AddRange(moves.Count > 0 ? ["# calmer markets that harm this desk"] : []);
        writer.StressCases.AddRange(
            moves.Select(move => $"- {{crash.size: {Percent(move)}{(move == 0 ? Calm : "")}}}"));
    }

    private static void AddQuestion(CampaignWriter writer)
    {
        writer.Configurations.Add("""
            current:  # ASSUMED: how you hedge today
              hedger.rule: interval
              hedger.interval: 1d
            sweep:
              hedger.rule: [interval, band, optimal]
              hedger.interval: [1h, 4h, 1d]
            """);
        writer.Labels.AddRange(["hedger.rule: Hedging rule", "hedger.interval: Hedging interval"]);
        writer.Objectives.AddRange(["cost: minimise hedger.tradingCost.mean", "loss: {report: desk.lost.mean}"]);
        writer.Limits.Add(new StarterLimit(
            "desk.lost.p95", $"< {Percent(MaxLostShare)}", "ASSUMED: the share of its equity that the desk may lose"));
    }
}
