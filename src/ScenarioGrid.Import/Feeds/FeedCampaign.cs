using ScenarioGrid.Import.Results;

namespace ScenarioGrid.Import.Feeds;

/// <summary>The starter campaign for a feed, which compares deviation thresholds in a fast crash.</summary>
internal static class FeedCampaign
{
    private static readonly double[] DeviationMultiples = [0.25, 0.5, 1, 2];

    public static string Format(string name, double deviation)
    {
        var deviations = DeviationMultiples.Select(multiple => Math.Min(multiple * deviation, 1)).Distinct();
        return $$"""
            {{StarterText.Header}}
            campaign: chainlink
            description: >-
              Does the feed {{name}} stay within 5 % of the market, a usual liquidation bonus, in a crash like that
              of 10 October 2025? A lower deviation threshold reduces the error, but needs more updates. The present
              threshold is ESTIMATED from the history. The crash and the latency are ASSUMED.
            include: [{{ImportFiles.Instances}}]
            seed: 1
            paths: 256
            scenario:
              horizon: 3h
              tick: 12s
              instances:
                chain: {kind: proof-of-stake-chain}  # Ethereum's blocks and gas prices
                feed: {market: market, chain: chain, latency: 40s}
              stress:
                - {name: crash, at: 1h, shock: price-jump, market: market, size: -16 %, fall: 40m}
            sweep:
              feed.deviation: [{{string.Join(", ", deviations.Select(value => ValueText.Percent(value)))}}]
            current: {feed.deviation: {{ValueText.Percent(deviation)}}}
            uncertainties:
              feed.latency: [2m]
            objectives:
              updates: minimise feed.pushes.mean
              error: {report: feed.lag.mean}
            limits:
              - feed.lagMax.p95 < 5 %
            """;
    }
}
