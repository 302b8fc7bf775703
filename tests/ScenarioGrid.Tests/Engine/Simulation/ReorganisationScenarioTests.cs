namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A chain that undoes blocks, and who had relied on them.</summary>
public class ReorganisationScenarioTests
{
    [Fact]
    public void A_crash_makes_a_double_spend_pay_that_did_not()
    {
        var (calm, crash) = (Run("bitcoin", "0 %"), Run("bitcoin", "-60 %"));
        Assert.Equal(0, calm("thief.engaged"));
        Assert.True(crash("thief.engaged") > 0.9, $"engaged {crash("thief.engaged")}");
        Assert.True(crash("bitcoin.hashPower") < 0.8 * calm("bitcoin.hashPower"));
        Assert.True(crash("desk.expectedLoss") > 10 * calm("desk.expectedLoss"));
    }

    [Fact]
    public void A_double_spend_undoes_deposits_that_a_bridge_has_paid_out()
    {
        var (quiet, robbed) = (Run("bitcoin", "0 %", "1 block"), Run("bitcoin", "0 %", "3 blocks", "3"));
        Assert.Equal(1, robbed("desk.isRobbed"));
        Assert.True(robbed("bridge.undone") > 0);
        Assert.True(robbed("bridge.backing") < 1);
        Assert.True(quiet("bridge.undone") <= robbed("bridge.undone"));
    }

    [Fact]
    public void Nobody_outvotes_a_chain_of_stake()
    {
        var run = Run("ethereum", "-60 %", "12 blocks");
        Assert.Equal((0, 0), (run("thief.engaged"), run("desk.odds")));
    }

    private static Func<string, double> Run(
        string chain, string fall, string confirmations = "4 blocks", string rivals = "0.1") => CampaignRun.Means($$"""
        version: 1
        campaign: reorganisation
        about: Test.
        seed: 7
        paths: 32
        scenario:
          horizon: 30d
          tick: 1h
          instances:
            btc: {kind: gbm-market, spot: 60000 USD, volatility: 20 %/yr}
            bitcoin: {kind: proof-of-work-chain, market: btc, rentableHash: {{rivals}}}
            ethereum: {kind: proof-of-stake-chain}
            desk: {kind: deposit-desk, chain: {{chain}}, confirmations: {{confirmations}}}
            bridge: {kind: multisig-bridge, chain: bitcoin, confirmations: 2 blocks}
          stress:
            - {at: 1d, shock: price-jump, market: btc, size: {{fall}}, fall: 1h, recovery: 0s}
            - {name: thief, at: 2d, attack: double-spend, target: desk, budget: 30M USD}
        objectives:
          robustness: minimise desk.stolen.mean
          efficiency: minimise desk.delay.mean
        """);
}
