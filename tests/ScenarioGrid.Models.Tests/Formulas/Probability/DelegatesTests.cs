using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class DelegatesTests
{
    private static readonly double[] Shares = [0.3, 0.2, 0.15, 0.1, 0.1, 0.05, 0.05, 0.05];

    /// <summary>GV-6: each votes after two days in the mean (independent script of 40 digits).</summary>
    [Theory]
    [InlineData(2, 0.696803169314)]
    [InlineData(3, 0.899605143583)]
    public void Three_days_bring_a_majority_in_nine_cases_of_ten(double days, double expected) =>
        Reference.AssertClose(expected, new Delegates(Shares, 1 - Math.Exp(-days / 2)).AtLeast(0.51), 1e-11);

    [Fact]
    public void Odds_are_those_of_all_who_may_vote() => Gen.Select(Gen.Double[0, 1], Gen.Double[0, 1]).Sample(
        (chance, share) =>
        {
            var expected = 0.0;
            for (var who = 0; who < 256; who++)
            {
                var (votes, odds) = (0.0, 1.0);
                for (var j = 0; j < 8; j++)
                {
                    var does = (who >> j & 1) == 1;
                    votes += does ? Shares[j] : 0;
                    odds *= does ? chance : 1 - chance;
                }

                expected += votes >= share - 1e-9 ? odds : 0;
            }

            Assert.Equal(expected, new Delegates(Shares, chance).AtLeast(share), 1e-12);
        }, iter: 100);

    [Fact]
    public void A_quantile_is_the_least_share_with_these_odds()
    {
        // 0 in a quarter of cases, 40 % and 60 % in as many each, and all.
        var two = new Delegates([0.6, 0.4], 0.5);
        Assert.Equal((0, 0.4, 0.6, 1), (two.Quantile(0.25), two.Quantile(0.3), two.Quantile(0.75), two.Quantile(0.76)));
        Assert.Equal(1, new Delegates(Shares, 1).Quantile(0.5));
        Assert.Equal(1, new Delegates([0.333, 0.333, 0.334], 1).AtLeast(1));
    }
}
