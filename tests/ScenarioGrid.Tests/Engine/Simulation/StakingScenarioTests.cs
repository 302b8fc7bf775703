namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>The interaction of a proof-of-stake chain, its validators and the price of the staked token.</summary>
public class StakingScenarioTests
{
    [Fact]
    public void A_price_crash_reduces_the_stake_that_secures_the_chain()
    {
        var baseline = Run("0 %");
        var crash = Run("-60 %");
        Assert.True(crash("validators.cost") < 0.4 * baseline("validators.cost"));
        Assert.True(crash("validators.staked") < 0.9 * baseline("validators.staked"));
        Assert.True(crash("validators.expectedLoss") > 10 * baseline("validators.expectedLoss"));

        // Exiting validators sell their tokens, so the final price is lower than without exits.
        Assert.True(crash("token.price") < 0.95 * Run("-60 %", flight: "0 /yr")("token.price"));
    }

    [Fact]
    public void Offline_validators_delay_everything_that_waits_for_finality()
    {
        var baseline = Run("0 %");
        var stalled = Run(fall: "0 %", offline: "60 %");
        Assert.Equal(960, baseline("chain.finalityDelay"), 1);
        Assert.True(stalled("chain.finalityDelay") > 960 + 10 * 3600);
        Assert.True(stalled("bridge.delayMax") > baseline("bridge.delayMax") + 10 * 3600);
        Assert.Equal(0.4, stalled("validators.participation"), 0.01);
    }

    [Fact]
    public void A_long_outage_burns_stake_and_lowers_the_cost_of_an_attack()
    {
        var baseline = CampaignRun.Means(TestCampaigns.ReadCase("inactivity-leak"), cell: 0);
        var outage = CampaignRun.Means(TestCampaigns.ReadCase("inactivity-leak"), cell: 1);
        Assert.Equal(0, baseline("stake.leaked"));
        Assert.Equal(0.4, outage("stake.leaked") / (80 * baseline("stake.staked")), 0.01);
        Assert.Equal(0.6, outage("stake.staked") / baseline("stake.staked"), 0.02);
        Assert.Equal(0.6, outage("stake.cost") / baseline("stake.cost"), 0.02);
    }

    /// <summary>
    /// Finality needs two thirds of the stake. The chain's own participation is 99 %, so even 33 % offline stops it.
    /// Finality returns when the inactivity leak has shrunk the offline stake by the factor r = 0.485 * (1 -
    /// offlineShare) / offlineShare. This takes sqrt(-2^25 * ln(r)) epochs of 384 s.
    /// </summary>
    [Theory]
    [InlineData(0.33, 3.2)]
    [InlineData(0.6, 27.4)]
    public void The_inactivity_leak_restores_finality_during_an_outage(double offlineShare, double stalledDays)
    {
        var text = TestCampaigns.ReadCase("inactivity-leak")
            .Replace("share: 60 %", FormattableString.Invariant($"share: {offlineShare}"), StringComparison.Ordinal);

        var outage = CampaignRun.Means(text, cell: 1);

        Assert.Equal(stalledDays, outage("chain.finalityDelay") / 86_400, 0.2);
        Assert.True(outage("stake.leaked") > 0);
    }

    private static Func<string, double> Run(string fall, string offline = "0 %", string flight = "4 /yr") =>
        CampaignRun.Means($$"""
        version: 1
        campaign: stake
        description: Test.
        seed: 7
        paths: 32
        scenario:
          horizon: 30d
          tick: 2h
          instances:
            token: {kind: gbm-market, spot: 2500 USD, volatility: 20 %/yr}
            chain: {kind: proof-of-stake-chain, market: token, stake: validators}
            bridge: {kind: multisig-bridge, chain: chain, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
            validators: {kind: validator-stake, market: token, restaking: services, exitLimit: 0.1 /d,
                         unbondingTime: 3d, exitSensitivity: {{flight}}}
            services: {kind: restaking-network, stake: validators}
          stress:
            - {at: 1d, shock: price-jump, market: token, size: {{fall}}, fall: 1h, recovery: 0s}
            - {at: 5d, shock: validators-offline, stake: validators, share: {{offline}}, for: 12h}
        objectives:
          robustness: minimise validators.expectedLoss.mean
          efficiency: minimise validators.exitDelay.mean
        """);
}
