namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Effects that could make a TWAP oracle look safer than it is.</summary>
public class OracleChoiceScenarioTests
{
    /// <summary>
    /// Borrowing the lender's 21M USD requires about 14M USD of collateral when the price is doubled.
    /// </summary>
    [Fact]
    public void An_attacker_with_more_collateral_than_a_loan_needs_keeps_the_rest()
    {
        static double BadDebt(string collateral) => CampaignRun.Means($$"""
            version: 1
            campaign: rich-attacker
            paths: 16
            scenario:
              horizon: 2h
              tick: 2m
              instances:
                eth: {kind: gbm-market, spot: 3000 USD, volatility: 1 %/yr}
                l1: {kind: proof-of-stake-chain, market: eth}
                pool: {kind: constant-product-venue, chain: l1, market: eth, liquidity: 2M USD,
                       arbitrageTiming: next-tick}
                deep: {kind: constant-product-venue, chain: l1, market: eth}
                twap: {kind: twap-oracle, venue: pool, window: 10m}
                vaults: {kind: cdp-lending, chain: l1, oracle: twap, router: deep, debt: 50M USD, policy: top-up}
              stress:
                - {at: 1h, attack: twap-manipulation, target: twap, lending: vaults, chain: l1, budget: 120M USD,
                   fixed: all,
                   collateral: {{collateral}}, targetMultiple: 2, holdTime: 0s}
            objectives: {safety: minimise vaults.badDebt.mean}
            """)("vaults.attackBadDebt");

        var enough = BadDebt("30M USD");
        var more = BadDebt("300M USD");
        Assert.InRange(BadDebt("12M USD"), 5e6, enough);
        Assert.Equal(enough, more, 1.0);
    }

    [Fact]
    public void A_congested_sequencer_delays_arbitrage_and_increases_the_TWAP_lag()
    {
        static double Lag(int demand) => CampaignRun.Means($$"""
            version: 1
            campaign: full-sequencer
            paths: 16
            scenario:
              horizon: 4h
              tick: 2m
              instances:
                eth: {kind: gbm-market, spot: 3000 USD}
                l1: {kind: proof-of-stake-chain, market: eth}
                arb: {kind: optimistic-rollup, chain: l1, window: 1h, airgap: 3.5d}
                pool: {kind: constant-product-venue, chain: arb, market: eth}
                twap: {kind: twap-oracle, venue: pool, window: 10m}
              stress:
                - {at: 10m, shock: gas-demand, chain: arb, multiple: {{demand}}, for: 4h}
                - {at: 2h, shock: price-jump, market: eth, size: -30 %, fall: 1h, recovery: 24h}
            objectives: {speed: minimise twap.lag.mean}
            """)("twap.lag");

        var normalLag = Lag(1);
        var congestedLag = Lag(20);
        Assert.True(congestedLag > 2 * normalLag, $"{normalLag} and {congestedLag}");
    }
}
