using ScenarioGrid.Models.Lending;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>
/// Tests of Liquity's fees, which rise with redemptions and decay with a half-life of 12 hours. Reference cases are in
/// src/ScenarioGrid.Models/References/lending.txt.
/// </summary>
public class RedemptionFeeTests
{
    [Fact]
    public void A_base_rate_decays_by_whole_minutes() => ReferenceCases.Check("C17",
        Decayed(0.01, seconds: 432), Decayed(0.01, seconds: 1179), Decayed(0.01, seconds: 86_400));

    [Fact]
    public void A_high_base_rate_decays_at_the_same_rate() => ReferenceCases.Check("C18",
        Decayed(0.34539284, seconds: 3547), Decayed(0.34539284, seconds: 100_000));

    [Fact]
    public void A_redemption_raises_the_fee()
    {
        var raised = LiquityLending.RaiseBaseRate(Decayed(0.02, seconds: 720 * 60), share: 0.01, beta: 2);
        ReferenceCases.Check("C19", raised[0], LiquityLending.FeeAt(raised, floor: 0.005, cap: 1)[0]);
    }

    [Fact]
    public void The_decay_does_not_depend_on_the_tick_length() =>
        Gen.Select(Gen.Double[1.0, 1e5], Gen.Double[1.0, 1e5]).Sample((first, second) =>
        {
            var inTwoSteps = LiquityLending.ComputeDecayFactor(first) * LiquityLending.ComputeDecayFactor(second);
            Assert.Equal(LiquityLending.ComputeDecayFactor(first + second), inTwoSteps, 1e-13);
        });

    // Liquity's contracts set a floor of 0.5 % and a cap of 5 %.
    [Theory]
    [InlineData(0, 0.005)]
    [InlineData(0.015, 0.02)]
    [InlineData(0.045, 0.05)]
    [InlineData(0.3, 0.05)]
    public void The_fee_of_a_loan_lies_between_floor_and_ceiling(double baseRate, double fee) =>
        Assert.Equal(fee, LiquityLending.FeeAt(baseRate, floor: 0.005, cap: 0.05)[0], 1e-15);

    [Fact]
    public void The_fee_never_exceeds_one_hundred_percent()
    {
        var raised = LiquityLending.RaiseBaseRate(baseRate: 0.9, share: 1.0, beta: 1);
        Assert.Equal(1, LiquityLending.FeeAt(raised, floor: 0.005, cap: 1)[0]);
    }

    /// <summary>Returns the base rate after a time. The protocol counts only complete minutes.</summary>
    private static double Decayed(double baseRate, double seconds) =>
        baseRate * LiquityLending.ComputeDecayFactor(60 * Math.Floor(seconds / 60));
}
