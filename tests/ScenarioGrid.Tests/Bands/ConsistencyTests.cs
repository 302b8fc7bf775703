using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Tests.Bands;

/// <summary>Simulations against closed forms, with as many trials as it takes to see a small difference.</summary>
[Trait("Length", "Long")]
public class ConsistencyTests
{
    private const int Trials = 1_000_000;

    /// <summary>A race block by block: while the venue waits for z blocks the attacker mines in secret, then he must
    /// catch up.</summary>
    [Theory]
    [InlineData(0.1, 3)]
    [InlineData(0.3, 6)]
    [InlineData(0.4, 12)]
    public void Who_mines_in_secret_wins_as_often_as_the_closed_form_says(double share, int confirmations)
    {
        var (random, won) = (new Random(1), 0);
        for (var trial = 0; trial < Trials; trial++)
        {
            // He starts with one block in hand; nobody comes back from 60 behind at these shares.
            var (honest, lead) = (0, 1);
            while (honest < confirmations)
            {
                var isHis = random.NextDouble() < share;
                honest += isHis ? 0 : 1;
                lead += isHis ? 1 : -1;
            }

            while (lead is <= 0 and > -60)
            {
                lead += random.NextDouble() < share ? 1 : -1;
            }

            won += lead > 0 ? 1 : 0;
        }

        var expected = BlockRace.Odds(share, confirmations)[0];
        Assert.Equal(expected, won / (double)Trials, 4 * Math.Sqrt(expected * (1 - expected) / Trials));
    }

    /// <summary>What hazards decide does not depend on the tick.</summary>
    [Fact]
    public void Half_the_tick_steals_from_a_bridge_as_often()
    {
        const int Paths = 4096;
        double Drained(string tick)
        {
            var campaign = Band.Read("bridge-threshold", "scenario.tick=" + tick) with { Paths = Paths };
            return Band.Means(campaign, ("bridge.threshold", 7), ("bridge.dailyLimit", 30e6))("bridge.isDrained");
        }

        var (coarse, fine) = (Drained("2h"), Drained("1h"));
        Assert.InRange(coarse, 0.02, 0.98);
        Assert.Equal(coarse, fine, 4 * Math.Sqrt(2 * coarse * (1 - coarse) / Paths));
    }
}
