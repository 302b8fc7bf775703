namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Three hours or twenty-one: the verifier of a rollup accepted false blocks for a time, with 1.9bn USD in
/// reach, and it was proposed to cut the delay before value leaves to 3 hours, as a council can freeze.</summary>
/// <remarks>Sources: forum.zknation.io, ZIP-2 (2024); thecoinacademy.co on the bug; five hours to answer on a holiday,
/// crypto-economy.com. Odds: own reckoning.</remarks>
public class ExecutionDelayTests
{
    [Trait("Length", "Long")]
    [Theory]
    [InlineData("3h", 0.54881163609402643)]
    [InlineData("21h", 0.014995576820477703)]
    public void A_false_block_gets_through_as_often_as_nobody_freezes_in_time(string delay, double expected)
    {
        const int Paths = 4096;
        var run = Run(delay, "5h", Paths);
        Assert.Equal(expected, run("rollup.fraudOdds"), 1e-9 * expected);
        Assert.Equal(expected, run("rollup.fraudAccepted"), 4 * Math.Sqrt(expected * (1 - expected) / Paths));
        Assert.Equal(1.9e9 * run("rollup.fraudAccepted"), run("rollup.stolen"), 1.0);
    }

    /// <summary>One in a hundred at a mean of 39 minutes, and of 4.6 hours.</summary>
    [Theory]
    [InlineData("3h", 39 * 60)]
    [InlineData("21h", 4.6 * 3600)]
    public void The_council_must_act_this_fast_for_odds_of_one_in_a_hundred(string delay, double seconds)
    {
        double Odds(double share) =>
            Run(delay, FormattableString.Invariant($"{share * seconds} s"), 8)("rollup.fraudOdds");
        Assert.True(Odds(0.99) < 0.01 && Odds(1.01) > 0.01, $"{Odds(0.99)} to {Odds(1.01)}");
    }

    /// <summary>Somebody uses the broken verifier at once.</summary>
    private static Func<string, double> Run(string delay, string reaction, int paths) => CampaignRun.Means($$"""
        version: 1
        campaign: execution-delay
        about: Test.
        seed: 7
        paths: {{paths}}
        scenario:
          horizon: 3d
          tick: 1h
          instances:
            ethereum: {kind: proof-of-stake-chain}
            prover: {kind: prover-fleet, chain: ethereum, breakRate: 0 /yr}
            council: {kind: security-council, reactionTime: {{reaction}}, blindness: 0 %, keyCompromise: 0 /yr,
                      commonCause: 0 /yr}
            rollup: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, tvl: 1900M USD,
                     exitRate: 0 /yr, entryRate: 0 /yr, executionDelay: {{delay}}, falseBlocks: 100000 /yr}
          stress:
            - {at: 12h, shock: cryptanalysis, prover: prover}
        objectives:
          robustness: minimise rollup.stolen.mean
          scalability: minimise rollup.withdrawalDelay.mean
        """);
}
