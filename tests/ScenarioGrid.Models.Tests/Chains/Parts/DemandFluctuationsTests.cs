using ScenarioGrid.Models.Chains.Parts;

namespace ScenarioGrid.Models.Tests.Chains.Parts;

public class DemandFluctuationsTests
{
    private const int Paths = 8192;

    [Theory]
    [InlineData(60)]
    [InlineData(3600)]
    public void A_deviation_halves_after_the_half_life_for_any_tick_length(double seconds)
    {
        var component = new DemandComponent();
        new Harness(component, Paths, seconds).Set(component.DemandFluctuations.LogDemand, 2).Step(
            (int)(3600 / seconds));
        double[] logs = [.. component.DemandFluctuations.LogDemand.Span];
        var deviation = 0.4 * Math.Sqrt(1 - 0.25);
        StandardErrors.AssertMean(1, logs.Average(), deviation, Paths);
        Assert.Equal(deviation, Math.Sqrt(logs.Average(log => (log - 1) * (log - 1))), 0.04 * deviation);
    }

    private sealed class DemandComponent : Component
    {
        public DemandFluctuations DemandFluctuations { get; } = new(halfLife: 3600, deviation: 0.4, draw: 0);

        protected override void BeginTick(in Tick tick) => DemandFluctuations.Begin(tick);

        protected override void Step(in Tick tick, int i) => DemandFluctuations.Step(tick, i);
    }
}
