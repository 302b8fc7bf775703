using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Kernel.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

public class ReprieveTests
{
    private const int Paths = 16_384;

    /// <summary>Whatever the tick, and wherever in it the delay ends.</summary>
    [Theory]
    [InlineData(600)]
    [InlineData(3600)]
    [InlineData(100_000)]
    public void A_harm_lands_as_often_as_told(double seconds)
    {
        var harm = new Harm(delay: 10_000, mean: 8000, overlooked: 0.1);
        new Harness(harm, Paths, seconds).Start().Step((int)(50_000 / seconds) + 2);
        var expected = Reprieve.Chance(10_000, 8000, 0.1)[0];
        Assert.Equal(0.1 + 0.9 * Math.Exp(-1.25), expected, 1e-12);
        AssertShare(expected, harm.Landed.Mean(), Paths);
        Assert.Equal(1, harm.Landed.Mean() + harm.Stopped.Mean(), 1e-12);
    }

    /// <summary>One harm, from the first tick on.</summary>
    private sealed class Harm(double delay, double mean, double overlooked) : Component
    {
        public Reprieve Reprieve { get; } = new();

        public Lane<Fraction> Landed { get; } = Lane.State<Fraction>();

        public Lane<Fraction> Stopped { get; } = Lane.State<Fraction>();

        protected override void Step(in Tick tick, int i)
        {
            var lands = Reprieve.Step(i, tick.Seconds, tick.Seconds, out var stopped);
            Landed[i] += lands.AsOne();
            Stopped[i] += stopped.AsOne();
            if (tick.Index == 0)
            {
                Reprieve.Begin(i, Landed[i] <= 0, delay, mean, overlooked, tick.Uniform(0, i));
            }
        }
    }
}
