namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>The effect of chain reorganisations on exchanges and bridges that have already credited deposits.</summary>
public class ReorganisationScenarioTests
{
    [Fact]
    public void A_crash_makes_a_double_spend_profitable()
    {
        var noCrash = Run("bitcoin", "0 %");
        var crash = Run("bitcoin", "-60 %");
        Assert.Equal(0, noCrash("thief.attempted"));
        Assert.True(crash("thief.attempted") > 0.9, $"attempted {crash("thief.attempted")}");
        Assert.True(crash("bitcoin.hashPower") < 0.8 * noCrash("bitcoin.hashPower"));
        Assert.True(crash("desk.expectedLoss") > 10 * noCrash("desk.expectedLoss"));
    }

    [Fact]
    public void A_double_spend_reverts_deposits_that_a_bridge_has_paid_out()
    {
        var baseline = Run("bitcoin", fall: "0 %", confirmations: "1 block");
        var attacked = Run("bitcoin", fall: "0 %", confirmations: "3 blocks", rentableHash: "3");
        Assert.Equal(1, attacked("desk.isExploited"));
        Assert.True(attacked("bridge.reorgLoss") > 0);
        Assert.True(attacked("bridge.backing") < 1);
        Assert.True(baseline("bridge.reorgLoss") <= attacked("bridge.reorgLoss"));
    }

    [Fact]
    public void A_hash_power_double_spend_is_impossible_on_a_proof_of_stake_chain()
    {
        var run = Run("ethereum", "-60 %", "12 blocks");
        Assert.Equal((0, 0), (run("thief.attempted"), run("desk.doubleSpendProbability")));
    }

    private static Func<string, double> Run(
        string chain, string fall, string confirmations = "4 blocks", string rentableHash = "0.1") =>
        CampaignRun.Means($$"""
        version: 1
        campaign: reorganisation
        description: Test.
        seed: 7
        paths: 32
        scenario:
          horizon: 30d
          tick: 1h
          instances:
            btc: {kind: gbm-market, spot: 60000 USD, volatility: 20 %/yr}
            bitcoin: {kind: proof-of-work-chain, market: btc, rentableHash: {{rentableHash}}}
            ethereum: {kind: proof-of-stake-chain}
            desk: {kind: exchange-deposits, chain: {{chain}}, confirmations: {{confirmations}}}
            bridge: {kind: multisig-bridge, chain: bitcoin, confirmations: 2 blocks, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
          stress:
            - {at: 1d, shock: price-jump, market: btc, size: {{fall}}, fall: 1h, recovery: 0s}
            - {name: thief, at: 2d, attack: double-spend, target: desk, budget: 30M USD}
        objectives:
          robustness: minimise desk.stolen.mean
          efficiency: minimise desk.delay.mean
        """);
}
