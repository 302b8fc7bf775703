namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A theft by validators reaches all that they secure, and a rollup's theft reaches its token.</summary>
public class CorruptedChainScenarioTests
{
    private const string Sound = "immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr, bugRate: 0 /yr";
    private const string Bribe = "{at: 1h, attack: validator-bribery, target: stake, budget: 10B USD, source: bribed}";
    private const string Bug = "{at: 1h, shock: bug-exploit, target: rollup}";

    private const string System = $$"""
        eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
        l1: {kind: proof-of-stake-chain, stake: stake, market: eth}
        elsewhere: {kind: proof-of-stake-chain}
        stake: {kind: validator-stake, market: eth, initialStake: 1M token, rollup: rollup, restaking: services,
          securedValue: 1B USD, faultRate: 0 /yr, attackRate: 0 /yr}
        services: {kind: restaking-network, stake: stake, value: 50M USD, attackRate: 0 /yr, operatorFaults: 0 /yr}
        rollup: {kind: optimistic-rollup, chain: l1, tvl: 2B USD, {{Sound}}}
        sibling: {kind: optimistic-rollup, chain: l1, tvl: 100M USD, {{Sound}}}
        child: {kind: optimistic-rollup, chain: rollup, tvl: 10M USD, {{Sound}}}
        stranger: {kind: optimistic-rollup, tvl: 2B USD, chain: elsewhere, {{Sound}}}
        bridge: {kind: light-client-bridge, stake: stake, tvl: 30M USD, inflow: 0 USD/s, outflow: 0 USD/s,
          immutable: true, bugRate: 0 /yr}
        token: {kind: peg-market, bridge: rollup, spot: 2000 USD, par: 2000 USD, pegVolatility: 0 %/yr,
          jumpIntensity: 0 /yr, runSpeed: 0 /yr}
        feed: {kind: fixed-price-oracle, market: token, price: 2000 USD}
        pool: {kind: constant-product-venue, market: token}
        lender: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, cohorts: 8}
        """;

    [Theory]
    [InlineData("0 /yr", Bribe)]
    [InlineData("1000 /yr")]
    public void Corrupt_validators_rob_everything_on_their_chain(string attackRate, params string[] shocks)
    {
        var mean = Run(System.Replace("faultRate: 0 /yr, attackRate: 0 /yr", $"attackRate: {attackRate}"), shocks);

        Assert.Equal(1, mean("stake.isCorrupted"));
        AssertNear(2e9, mean("rollup.stolen"));
        AssertNear(100e6, mean("sibling.stolen"));
        AssertNear(10e6, mean("child.stolen"));
        AssertNear(50e6, mean("services.stolen"));
        AssertNear(30e6, mean("bridge.stolen"));
        AssertNear(20e6, mean("lender.badDebt"));
        Assert.Equal(0, mean("stranger.stolen"));
    }

    [Fact]
    public void Honest_validators_rob_nothing()
    {
        var mean = Run(System);

        string[] losses = ["rollup.stolen", "child.stolen", "services.stolen", "bridge.stolen", "lender.badDebt"];
        Assert.All(losses, loss => Assert.Equal(0, mean(loss)));
    }

    [Fact]
    public void A_theft_from_a_rollup_reaches_its_lender_and_its_child_but_not_its_sibling()
    {
        var mean = Run(System, Bug);

        AssertNear(20e6, mean("lender.badDebt"));
        AssertNear(10e6, mean("child.expectedLoss"));
        Assert.Equal(0, mean("sibling.stolen"));
    }

    [Fact]
    public void An_insurer_that_repays_the_rollup_restores_its_token()
    {
        var mean = Run($"{System}\nfund: {{kind: insurance-fund, covered: [rollup], capital: 5B USD}}", Bug);

        AssertNear(2e9, mean("fund.paid"));
        Assert.Equal(0, mean("lender.badDebt"));
    }

    [Fact]
    public void A_rollup_on_another_chain_cannot_be_named_as_secured()
    {
        var error = Record.Exception(() => Run(System.Replace("rollup: rollup", "rollup: stranger")));

        Assert.Contains("'stranger' settles on elsewhere", error?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Withdrawals_of_a_child_wait_in_the_queue_of_its_parent()
    {
        // Twice the capacity makes a queue time of 30 minutes * ln 2, or 1,248 s.
        var congested = Run(System.Replace("tvl: 2B USD", "tvl: 2B USD, demandPerSecond: 14M gas"));

        Assert.Equal(1248, congested("child.withdrawalDelay") - Run(System)("child.withdrawalDelay"), 60.0);
    }

    [Fact]
    public void A_thief_who_empties_a_rollup_keeps_what_it_took()
    {
        const string Instances = """
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
            l1: {kind: proof-of-stake-chain}
            rollup: {kind: optimistic-rollup, chain: l1, fraudRate: 0 /yr, bugRate: 0 /yr, tvl: 60M USD}
            token: {kind: peg-market, underlying: eth, bridge: rollup, spot: 2000 USD, par: 2000 USD, supply: 30k token}
            pool: {kind: constant-product-venue, liquidity: 10M USD, market: token}
            """;

        var mean = InlineScenario.Run("4h", "1m", Instances, "{at: 1h, shock: bug-exploit, target: rollup}",
            "{name: thief, at: 1h, attack: stolen-funds-sale, target: rollup, market: token, venue: pool, "
                + "laundering: 0 %}");

        // The pool holds at most 5M USD of cash.
        Assert.InRange(mean("thief.profit"), 59e6, 66e6);
    }

    private static Func<string, double> Run(string system, params string[] shocks) =>
        InlineScenario.Run("10d", "30m", system, shocks);

    private static void AssertNear(double expected, double actual) => Assert.Equal(expected, actual, 0.02 * expected);
}
