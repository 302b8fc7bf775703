namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// A comparison of execution delays of 3 and 21 hours. A rollup's verifier once had a bug that accepted invalid blocks,
/// with 1.9bn USD at risk. A proposal suggested cutting the delay to 3 hours, because a security council can freeze the
/// rollup.
/// </summary>
/// <remarks>
/// Sources: forum.zknation.io, ZIP-2 (2024); thecoinacademy.co on the bug; crypto-economy.com for a response time of
/// five hours on a holiday. The probabilities were computed independently.
/// </remarks>
public class ExecutionDelayTests
{
    [Trait("Length", "Long")]
    [Theory]
    [InlineData("3h", 0.54881163609402643)]
    [InlineData("21h", 0.014995576820477703)]
    public void An_invalid_block_executes_whenever_the_council_does_not_freeze_in_time(string delay, double expected)
    {
        const int Paths = 4096;
        var run = Run(delay, "5h", Paths);
        Assert.Equal(expected, run("rollup.fraudProbability"), 1e-9 * expected);
        Assert.Equal(expected, run("rollup.fraudAccepted"), 4 * Math.Sqrt(expected * (1 - expected) / Paths));
        Assert.Equal(1.9e9 * run("rollup.fraudAccepted"), run("rollup.stolen"), 1.0);
    }

    /// <summary>The fraud probability is 1 % at mean reaction times of 39 minutes and 4.6 hours respectively.</summary>
    [Theory]
    [InlineData("3h", 39 * 60)]
    [InlineData("21h", 4.6 * 3600)]
    public void The_fraud_probability_crosses_one_percent_at_the_critical_reaction_time(string delay, double seconds)
    {
        double FraudProbability(double share) =>
            Run(delay, FormattableString.Invariant($"{share * seconds} s"), 8)("rollup.fraudProbability");
        Assert.True(FraudProbability(0.99) < 0.01, $"{FraudProbability(0.99)} with a faster reaction");
        Assert.True(FraudProbability(1.01) > 0.01, $"{FraudProbability(1.01)} with a slower reaction");
    }

    /// <summary>Runs a scenario in which an attacker exploits the broken verifier immediately.</summary>
    private static Func<string, double> Run(string delay, string reaction, int paths) => CampaignRun.Means($$"""
        version: 1
        campaign: execution-delay
        description: Test.
        seed: 7
        paths: {{paths}}
        scenario:
          horizon: 3d
          tick: 1h
          instances:
            ethereum: {kind: proof-of-stake-chain}
            prover: {kind: prover-fleet, chain: ethereum, breakRate: 0 /yr}
            council: {kind: security-council, reactionTime: {{reaction}}, missProbability: 0 %, keyCompromise: 0 /yr,
                      commonCause: 0 /yr}
            rollup: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, tvl: 1900M USD,
                     exitRate: 0 /yr, entryRate: 0 /yr, executionDelay: {{delay}}, fraudulentBlockRate: 100000 /yr}
          stress:
            - {at: 12h, shock: cryptanalysis, prover: prover}
        objectives:
          robustness: minimise rollup.stolen.mean
          scalability: minimise rollup.withdrawalDelay.mean
        """);
}
