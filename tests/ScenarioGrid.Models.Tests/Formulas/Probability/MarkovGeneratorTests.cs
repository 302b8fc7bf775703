using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/markets.txt.
/// </summary>
public class MarkovGeneratorTests
{
    private static readonly Gen<double[]> Rates = Gen.Double[0.01, 2000].Array[9];

    [Fact]
    public void A_two_state_chain_matches_the_closed_form()
    {
        double[] rates = [0, 2, 30, 0];
        var transition = new double[4];
        var share = new double[2];
        MarkovGenerator.Transition(rates, 2, 1.0 / 365, transition);
        MarkovGenerator.Stationary(rates, 2, share);

        ReferenceCases.Check("E12", [.. transition, .. share]);
    }

    [Fact]
    public void Rows_add_up_to_1_and_no_probability_is_negative() =>
        Gen.Select(Rates, Gen.Double[0, 1]).Sample((rates, years) =>
        {
            var p = Transition(rates, years);
            Assert.All(p, x => Assert.InRange(x, 0, 1 + 1e-9));
            for (var row = 0; row < 3; row++)
            {
                Assert.Equal(1, p.Skip(3 * row).Take(3).Sum(), 1e-9);
            }
        });

    [Fact]
    public void Transitions_satisfy_the_Chapman_Kolmogorov_equation() =>
        Gen.Select(Rates, Gen.Double[0, 0.01], Gen.Double[0, 0.01]).Sample((rates, first, second) =>
        {
            var a = Transition(rates, first);
            var b = Transition(rates, second);
            var both = Transition(rates, first + second);
            for (var i = 0; i < 9; i++)
            {
                var product = Enumerable.Range(0, 3).Sum(k => a[i / 3 * 3 + k] * b[k * 3 + i % 3]);
                Assert.Equal(product, both[i], 1e-12);
            }
        });

    [Fact]
    public void The_stationary_distribution_is_the_long_run_limit_and_is_invariant() => Rates.Sample(rates =>
    {
        var share = new double[3];
        MarkovGenerator.Stationary(rates, 3, share);
        var p = Transition(rates, 1000);
        var day = Transition(rates, 1.0 / 365);
        for (var state = 0; state < 3; state++)
        {
            Assert.Equal(share[state], p[state], 1e-7);
            Assert.Equal(share[state], Enumerable.Range(0, 3).Sum(k => share[k] * day[k * 3 + state]), 1e-12);
        }
    });

    [Fact]
    public void A_zero_time_gives_the_identity_matrix() =>
        Assert.Equal([1, 0, 0, 0, 1, 0, 0, 0, 1], Transition([0, 2, 3, 4, 0, 5, 6, 7, 0], 0));

    [Fact]
    public void Invalid_rates_are_rejected()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Transition([0, -1, 0, 0, 0, 0, 0, 0, 0], 1));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => MarkovGenerator.Stationary(new double[400], 20, new double[20]));
        Assert.Throws<ArgumentException>(() => MarkovGenerator.Stationary([0, 1, 0, 0], 2, new double[2]));
    }

    private static double[] Transition(double[] rates, double years)
    {
        var result = new double[9];
        MarkovGenerator.Transition(rates, 3, years, result);
        return result;
    }
}
