namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>An attacker bribes block builders to censor disputes of a false price.</summary>
public class DisputeScenarioTests
{
    /// <summary>
    /// If the defender needs only one transaction, the attacker must outbid the defender's whole budget in every block
    /// of the window.
    /// </summary>
    [Fact]
    public void Censorship_is_deterred_once_the_window_has_more_blocks_than_the_prize_can_pay_for()
    {
        const double DefenderBudget = 100_000;
        const double BlockSeconds = 12;
        var prize = Run(window: 7200)("oracle.tvl");
        var breakEvenWindow = prize / DefenderBudget * BlockSeconds;
        Assert.InRange(breakEvenWindow, 1200, 7200);
        var shorter = Run(0.9 * breakEvenWindow);
        var longer = Run(1.15 * breakEvenWindow);
        Assert.Equal((1, 1), (shorter("bribes.attempted"), shorter("oracle.falseAccepted")));
        Assert.Equal((0, 0), (longer("bribes.attempted"), longer("oracle.falseAccepted")));

        // Attackers borrow against the false price, which leaves the lender with bad debt.
        Assert.True(shorter("vaults.badDebt") > 0.2 * prize, $"{shorter("vaults.badDebt")} of {prize}");
        Assert.True(longer("vaults.badDebt") < 1e-3 * prize);
    }

    private static Func<string, double> Run(double window) => CampaignRun.Means(FormattableString.Invariant($$"""
        version: 1
        campaign: disputes
        description: Test.
        seed: 7
        paths: 32
        scenario:
          horizon: 12h
          tick: 2m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 100M USD}
            oracle: {kind: optimistic-oracle, chain: ethereum, market: eth, lenders: vaults, fraudRate: 0 /yr,
                     window: {{window}} s}
            vaults: {kind: cdp-lending, chain: ethereum, oracle: oracle, router: pool, debt: 50M USD, policy: top-up}
          stress:
            - {name: thieves, at: 0s, attack: stale-price-borrow, lending: vaults, venue: pool, chain: ethereum,
               budget: 10M USD, speed: 1M USD/s, buyImpact: 50 %}
            - {name: bribes, at: 1h, attack: challenge-censorship, resourceRatio: none,
               target: oracle, budget: 100M USD, defenderBudget: 100k USD}
        objectives:
          robustness: minimise vaults.badDebt.mean
          efficiency: minimise oracle.lag.mean
        """));
}
