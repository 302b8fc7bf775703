using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Perpetuals;

/// <summary>The mark price and the order book that an exchange is assumed to have for a price factor.</summary>
internal static class ExchangeInstances
{
    /// <summary>The volatility of a market other than Bitcoin and Ether (assumed).</summary>
    public const string LongTailVolatility = "150 %/yr";

    /// <summary>The depth at 2 % as a share of a factor's larger side.</summary>
    private const double DepthShare = 0.05;

    private const double MinDepth = 10_000;

    /// <summary>Returns the definition of the feed of a mark price.</summary>
    public static string FormatFeed(string market) =>
        $"{{kind: push-feed, market: {market}, heartbeat: 3s, latency: 1s}}  # ASSUMED";

    /// <summary>Returns the definition of an order book.</summary>
    /// <param name="links">Its slots, such as "market: eth".</param>
    /// <param name="interest">The positions that are closed in it.</param>
    /// <param name="depth">The depth that the user gives, or null.</param>
    /// <param name="price">The price of the token.</param>
    public static string FormatBook(string links, OpenInterest interest, StarterDepth? depth, double price)
    {
        var venue = $"{{kind: aggregator-venue, {links},";
        var assumed = Dollars(Math.Max(DepthShare * interest.LargerSide, MinDepth));
        var source = DepthShare * interest.LargerSide < MinDepth
            ? "a guess"
            : $"{Percent(DepthShare)} of the open interest";
        return depth is not null
            ? $"{venue} {depth.Format(price)}}}"
            : $"{venue} depthAt2Percent: {assumed}}}  # ASSUMED: {source}";
    }
}
