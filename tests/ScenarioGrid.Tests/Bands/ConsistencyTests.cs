using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Tests.Bands;

/// <summary>Consistency checks of simulations, with enough trials to detect small differences.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public class ConsistencyTests
{
    private const int Trials = 1_000_000;

    /// <summary>
    /// Simulates a double-spend race block by block. The attacker mines in secret while the exchange waits for its
    /// confirmations, and must then overtake the honest chain.
    /// </summary>
    [Theory]
    [InlineData(0.1, 3)]
    [InlineData(0.3, 6)]
    [InlineData(0.4, 12)]
    public void A_simulated_double_spend_race_matches_the_closed_form(double share, int confirmations)
    {
        var random = new Random(1);
        var won = 0;
        for (var trial = 0; trial < Trials; trial++)
        {
            // The attacker starts with one pre-mined block. Recovery from 60 blocks behind is negligible here.
            var honest = 0;
            var lead = 1;
            while (honest < confirmations)
            {
                var isAttackerBlock = random.NextDouble() < share;
                honest += isAttackerBlock ? 0 : 1;
                lead += isAttackerBlock ? 1 : -1;
            }

            while (lead is <= 0 and > -60)
            {
                lead += random.NextDouble() < share ? 1 : -1;
            }

            won += lead > 0 ? 1 : 0;
        }

        var expected = BlockRace.SuccessProbability(share, confirmations)[0];
        Assert.Equal(expected, won / (double)Trials, 4 * Math.Sqrt(expected * (1 - expected) / Trials));
    }

    /// <summary>Events driven by hazard rates do not depend on the tick length.</summary>
    [Fact]
    public void Halving_the_tick_does_not_change_the_probability_of_a_bridge_theft()
    {
        const int Paths = 4096;
        double TheftProbability(string tick)
        {
            var campaign = TestCampaigns.Parse($$"""
                version: 1
                campaign: theft
                paths: {{Paths}}
                scenario:
                  horizon: 60d
                  tick: {{tick}}
                  instances:
                    bridge: {kind: multisig-bridge, signers: 9, threshold: 3, keyCompromise: 1 /yr}
                objectives:
                  loss: minimise bridge.stolen.mean
                """);
            var getMean = CampaignRuns.RunMeans(campaign);
            return getMean("bridge.isExploited");
        }

        var coarse = TheftProbability("2h");
        var fine = TheftProbability("1h");
        Assert.InRange(coarse, 0.02, 0.98);
        Assert.Equal(coarse, fine, 4 * Math.Sqrt(2 * coarse * (1 - coarse) / Paths));
    }
}
