using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Tests.Parts.Time;

public class DecayTests
{
    [Fact]
    public void Half_remains_after_one_half_life()
    {
        Assert.Equal(1, Decay.Remaining(-1, 100));
        Assert.Equal(1, Decay.Remaining(0, 100));
        Assert.Equal(0.5, Decay.Remaining(100, 100), 1e-15);
        Assert.Equal(0.125, Decay.Remaining(300, 100), 1e-15);
    }

    [Fact]
    public void A_half_life_of_zero_means_immediate_decay_or_no_decay()
    {
        Assert.Equal((1.0, 0.0), (Decay.Remaining(-1, 0), Decay.Remaining(0, 0)));
        Assert.Equal((1.0, 1.0), (Decay.RemainingOrPermanent(-1, 0), Decay.RemainingOrPermanent(1e9, 0)));
        Assert.Equal(Decay.Remaining(70, 100), Decay.RemainingOrPermanent(70, 100));
    }

    [Fact]
    public void Decay_factors_of_consecutive_periods_multiply() =>
        Gen.Select(Gen.Double[0, 1e5], Gen.Double[0, 1e5], Gen.Double[1e4, 1e6]).Sample((first, then, halfLife) =>
            Assert.Equal(Decay.Remaining(first + then, halfLife),
                Decay.Remaining(first, halfLife) * Decay.Remaining(then, halfLife),
                1e-14));

    [Fact]
    public void A_ramp_is_linear_and_can_have_zero_length()
    {
        Assert.Equal((0.0, 0.25, 1.0, 1.0),
            (Decay.Ramp(0, 100), Decay.Ramp(25, 100), Decay.Ramp(100, 100), Decay.Ramp(1000, 100)));
        Assert.Equal(1, Decay.Ramp(0, 0));
    }

    [Fact]
    public void A_surge_is_log_linear_and_ends_after_its_duration()
    {
        var log = Math.Log(9);

        Assert.Equal(1, Decay.Surge(0, 1, log, 100, 1000));
        Assert.Equal(3, Decay.Surge(50, 1, log, 100, 1000), 1e-14);
        Assert.Equal(81, Decay.Surge(999, 2, log, 100, 1000), 1e-12);
        Assert.Equal(1, Decay.Surge(1000, 2, log, 100, 1000));
        Assert.Equal(1, Decay.Surge(999, 0, log, 100, 1000));
    }

    [Fact]
    public void A_share_is_capped_at_1_and_ends_after_its_duration() =>
        Gen.Select(Gen.Double[0, 2000], Gen.Double[0, 100], Gen.Double[0, 1]).Sample((seconds, severity, share) =>
            Assert.Equal(seconds < 1000 ? Math.Min(1, severity * share) : 0,
                Decay.TemporaryShare(seconds, severity, share, 1000)));
}
