using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class DelegateTurnoutTests
{
    private static readonly double[] Shares = [0.3, 0.2, 0.15, 0.1, 0.1, 0.05, 0.05, 0.05];

    /// <summary>
    /// Each delegate votes after two days on average. The expected values were computed independently with 40 digits.
    /// </summary>
    [Theory]
    [InlineData(2, 0.696803169314)]
    [InlineData(3, 0.899605143583)]
    public void The_probability_of_a_majority_matches_the_reference_values(double days, double expected) =>
        Reference.AssertClose(expected, new DelegateTurnout(Shares, 1 - Math.Exp(-days / 2)).AtLeast(0.51), 1e-11);

    [Fact]
    public void The_turnout_probability_matches_an_enumeration_of_all_voter_sets() =>
        Gen.Select(Gen.Double[0, 1], Gen.Double[0, 1]).Sample((probability, share) =>
        {
            var expected = 0.0;
            for (var voters = 0; voters < 256; voters++)
            {
                var votes = 0.0;
                var weight = 1.0;
                for (var j = 0; j < 8; j++)
                {
                    var isVoting = (voters >> j & 1) == 1;
                    votes += isVoting ? Shares[j] : 0;
                    weight *= isVoting ? probability : 1 - probability;
                }

                expected += votes >= share - 1e-9 ? weight : 0;
            }

            Assert.Equal(expected, new DelegateTurnout(Shares, probability).AtLeast(share), 1e-12);
        }, iter: 100);

    [Fact]
    public void A_quantile_is_the_smallest_turnout_that_reaches_the_probability()
    {
        // Turnouts of 0, 40 %, 60 % and 100 % are equally likely.
        var two = new DelegateTurnout([0.6, 0.4], 0.5);
        Assert.Equal((0, 0.4, 0.6, 1), (two.Quantile(0.25), two.Quantile(0.3), two.Quantile(0.75), two.Quantile(0.76)));
        Assert.Equal(1, new DelegateTurnout(Shares, 1).Quantile(0.5));
        Assert.Equal(1, new DelegateTurnout([0.333, 0.333, 0.334], 1).AtLeast(1));
    }
}
