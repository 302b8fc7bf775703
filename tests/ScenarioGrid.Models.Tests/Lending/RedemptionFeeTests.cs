using ScenarioGrid.Models.Lending;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>Tests of Liquity's fees, which rise with redemptions and decay with a half-life of 12 hours.</summary>
public class RedemptionFeeTests
{
    // C17.
    [Fact]
    public void A_base_rate_decays_by_whole_minutes() => ReferenceCases.Check("C17",
        Decayed(0.01, 432), Decayed(0.01, 1179), Decayed(0.01, 86_400));

    // C18.
    [Fact]
    public void A_high_base_rate_decays_at_the_same_rate() => ReferenceCases.Check("C18",
        Decayed(0.34539284, 3547), Decayed(0.34539284, 100_000));

    // C19.
    [Fact]
    public void A_redemption_raises_the_fee()
    {
        var raised = LiquityLending.RaiseBaseRate(Decayed(0.02, 720 * 60), 0.01, 2);
        ReferenceCases.Check("C19", raised[0], LiquityLending.FeeAt(raised, 0.005, 1)[0]);
    }

    [Fact]
    public void The_decay_does_not_depend_on_the_tick_length() =>
        Gen.Select(Gen.Double[1.0, 1e5], Gen.Double[1.0, 1e5]).Sample((a, b) => Assert.Equal(
            LiquityLending.ComputeDecayFactor(a + b), LiquityLending.ComputeDecayFactor(
                a) * LiquityLending.ComputeDecayFactor(b), 1e-13));

    // BORROWING_FEE_FLOOR .5 %, MAX_BORROWING_FEE 5 %.
    [Theory]
    [InlineData(0, 0.005)]
    [InlineData(0.015, 0.02)]
    [InlineData(0.045, 0.05)]
    [InlineData(0.3, 0.05)]
    public void The_fee_of_a_loan_lies_between_floor_and_ceiling(double baseRate, double fee) =>
        Assert.Equal(fee, LiquityLending.FeeAt(baseRate, 0.005, 0.05)[0], 1e-15);

    [Fact]
    public void The_fee_never_exceeds_one_hundred_percent() =>
        Assert.Equal(1, LiquityLending.FeeAt(LiquityLending.RaiseBaseRate(new(0.9), new(1.0), 1), 0.005, 1)[0]);

    /// <summary>Returns the base rate after a time. The protocol counts only complete minutes.</summary>
    private static double Decayed(double baseRate, double seconds) =>
        baseRate * LiquityLending.ComputeDecayFactor(60 * Math.Floor(seconds / 60));
}
