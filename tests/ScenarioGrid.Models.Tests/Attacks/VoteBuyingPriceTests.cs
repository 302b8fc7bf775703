using ScenarioGrid.Models.Attacks;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>GV-4: 400,000 tokens at 50 USD (independent script of 40 digits).</summary>
public class VoteBuyingPriceTests
{
    [Fact]
    public void Two_fifths_of_a_pool_cost_two_thirds_more() =>
        Assert.Equal(33_433_634.236, VoteBuying.AtOnce(4e5, 1e6, 5e7, 0.997)[0], 1e-3);

    [Fact]
    public void Two_days_of_the_volume_cost_root_two_deviations_more() =>
        Assert.Equal(21_414_213.5624, VoteBuying.Slowly(4e5, 50, 2, 0.05, 1)[0], 1e-3);

    [Fact]
    public void What_is_paid_in_the_mean_is_the_impact_of_all()
    {
        const int Steps = 100_000;
        var paid = Enumerable.Range(0, Steps)
            .Average(n => Math.Exp(VoteBuying.Lift(2 * (n + 0.5) / Steps, 0.05)[0]));
        Assert.Equal(1 + 0.05 * Math.Sqrt(2), paid, 1e-6);
    }

    [Fact]
    public void More_than_a_pool_has_cannot_be_had() =>
        Assert.Equal(VoteBuying.Never, VoteBuying.AtOnce(1e6, 1e6, 5e7, 1)[0]);
}
