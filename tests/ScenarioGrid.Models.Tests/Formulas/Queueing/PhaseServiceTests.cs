using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Tests.Formulas.Queueing;

public class PhaseServiceTests
{
    [Fact]
    public void The_mixture_has_the_requested_mean_and_variability() => Gen.Double[0.05, 25].Sample(variability =>
    {
        var service = new PhaseService(variability);
        var p = service.MaxPhasesProbability;
        var minPhases = service.MinPhases;
        var maxPhases = service.MaxPhases;
        Assert.InRange(p, 0, 1);
        var mean = (1 - p) * minPhases + p * maxPhases;
        var variance = p * (1 - p) * (maxPhases - minPhases) * (maxPhases - minPhases);
        Assert.Equal(mean, service.MeanPhases, 1e-12 * mean);
        Assert.Equal(variability, (variance + mean) / (mean * mean), 1e-9 * variability);
    });

    [Fact]
    public void A_variability_of_1_gives_one_exponential_phase()
    {
        var service = new PhaseService(1);
        Assert.Equal((1.0, 1.0), (service.MeanPhases, service.MaxPhases));
    }

    [Fact]
    public void A_variability_below_the_minimum_is_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new PhaseService(0.01));
}
