namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// A contract like Hyperliquid's SOL on 10 October 2025, where the backstop took over about 171M USD and 276M USD was
/// deleveraged. The open interest, the leverage and the vault are assumed, so these tests show what decides the result.
/// </summary>
public class DeleveragingScenarioTests
{
    [Fact]
    public void A_vault_that_can_hold_all_liquidated_positions_bears_the_loss_and_prevents_deleveraging()
    {
        var run = Run("initialBackstop: 60M USD");

        Assert.Equal(0, run("perps.adlNotional"));
        Assert.InRange(run("perps.backstopTakeovers"), 0.8 * run("perps.liquidated"), 5 * 60e6);
        Assert.InRange(run("perps.backstopLoss"), 5e6, 0.31 * run("perps.backstopTakeovers"));
    }

    [Theory]
    [InlineData("initialBackstop: 6M USD")]
    [InlineData("initialBackstop: 60M USD, leverage: 5")]
    public void A_smaller_vault_or_more_leverage_leads_to_deleveraging(string settings)
    {
        var run = Run(settings);

        Assert.InRange(run("perps.adlNotional"), 0.25 * run("perps.liquidated"), 1e9);
    }

    private static Func<string, double> Run(string settings) => CampaignRun.Means($$"""
        version: 1
        campaign: adl
        description: Test.
        seed: 20251010
        paths: 8
        scenario:
          horizon: 1h
          tick: 30s
          instances:
            sol: {kind: merton-jump-market, spot: 220 USD, volatility: 90 %/yr}
            book: {kind: order-book-venue, market: sol}
            feed: {kind: push-feed, market: sol, heartbeat: 3s, latency: 1s}
            perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 1B USD, marginMode: cross,
                    initialMargin: 5 %, maintenanceFraction: 50 %, closePerBlock: 20 %, liquidationFee: 0 %,
                    {{settings}}, initialInsuranceFund: 0 USD}
          stress:
            - {at: 5m, crisis: october-2025, sol: sol, venues: book}
        """);
}
