namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Resources are upper bounds, and stake can be given in tokens and bought.</summary>
public class AttackResourceScenarioTests
{
    private const string Pool = "pool: {kind: constant-product-venue, market: token, liquidity: 400M USD}";
    private const string Dao = "victim: {kind: token-governance, treasury: 5M USD, guardians: 0, votingDelay: 1h, "
        + "votingPeriod: 2h, timelock: 1h}";

    private const string Stake = "victim: {kind: validator-stake, market: token, initialStake: 3M token, "
        + "unbondingTime: 21d, faultRate: 0 /yr, securedValue: 12M USD}";

    private const string Rollup =
        "chain: {kind: proof-of-stake-chain}, victim: {kind: optimistic-rollup, tvl: 2B USD, chain: chain, window: 5h}";

    private const string Desk = "mined: {kind: proof-of-work-chain, market: token, rentableHash: 2}, "
        + "victim: {kind: exchange-deposits, chain: mined, confirmations: 30 blocks}";

    private const string Votes = "vote-buying, governance: victim, market: token, venue: pool, source: bribed";
    private const string Censorship = "challenge-censorship, target: victim, resourceRatio: none";
    private const string Bribery = "validator-bribery, target: victim";

    [Theory]
    [InlineData($"{Pool}, {Dao}", Votes, "budget: # USD", 1e5)]
    [InlineData($"{Pool}, {Dao}", $"{Votes}, retainedShare: 0", "maxLoss: # USD", 1e5)]
    [InlineData(Rollup, "challenge-censorship, target: victim, budget: 400k USD", "severity: #", 0.25)]
    [InlineData(Rollup, $"{Censorship}, claim: 10M USD", "budget: # USD", 1e5)]
    [InlineData(Rollup, $"{Censorship}, claim: 10k USD", "maxLoss: # USD", 1e5)]
    [InlineData(Desk, "double-spend, target: victim", "budget: # USD", 1e5)]
    [InlineData(Stake, Bribery, "maxLoss: # USD", 1e6)]
    [InlineData(Stake, $"{Bribery}, budget: 5M USD, maxLoss: 1B USD", "ownStake: # token", 1e5)]
    public void More_of_a_resource_never_reduces_the_victims_loss(
        string instances, string attack, string setting, double first)
    {
        var losses = new List<double>();
        foreach (var multiple in (int[])[1, 4, 16, 256])
        {
            var value = FormattableString.Invariant($"{first * multiple}");
            var mean = Run(instances, $"{attack}, {setting.Replace("#", value, StringComparison.Ordinal)}");
            losses.Add(mean("it.victimLoss"));
        }

        Assert.Equal(losses.Order(), losses);
        Assert.True(losses[^1] > losses[0], string.Join(", ", losses));
    }

    /// <summary>A third of the stake is 1M tokens at 10 USD, and the attacker retains 6M USD.</summary>
    [Theory]
    [InlineData("-30 %", 0)]
    [InlineData("-60 %", 1)]
    public void A_fall_of_the_token_makes_bribery_of_a_given_stake_profitable(string fall, double success)
    {
        var mean = Run(
            Stake, Bribery, $"{{at: 2h, shock: price-jump, market: token, size: {fall}, fall: 40m, recovery: 0s}}");
        Assert.Equal(success, mean("it.success"));
    }

    [Fact]
    public void A_given_stake_stays_constant_at_a_constant_price() =>
        Assert.Equal(3e6, Run(Stake, Bribery)("victim.staked"), tolerance: 3);

    /// <summary>The attacker needs 1.5M tokens worth 15M USD, and loses all of them.</summary>
    [Theory]
    [InlineData("400M", 15e6, 15.8e6)]
    [InlineData("40M", 15e6, 17e6)]
    public void Stake_that_is_bought_at_a_venue_is_slashed(string liquidity, double minCost, double maxCost)
    {
        var pool = Pool.Replace("400M", liquidity, StringComparison.Ordinal);
        var mean = Run(
            $"{pool}, {Stake}", $"{Bribery}, source: bought, venue: pool, dailyVolume: 20M token, maxLoss: 1B USD");
        Assert.Equal((1, 12e6), (mean("it.success"), mean("it.victimLoss")));
        Assert.InRange(6e6 - mean("it.profit"), minCost, maxCost);
    }

    private static Func<string, double> Run(string instances, string attack, string shock = "") =>
        CampaignRun.Means($$"""
        version: 1
        campaign: resources
        seed: 1
        paths: 8
        scenario:
          horizon: 24h
          tick: 30m
          stressTick: 30m
          instances: {token: {kind: gbm-market, spot: 10 USD, volatility: 1 %/yr}, {{instances}}}
          stress: [{name: it, at: 1h, attack: {{attack}}}, {{shock}}]
        uncertainties: {}
        objectives:
          loss: minimise it.victimLoss.mean
        """);
}
