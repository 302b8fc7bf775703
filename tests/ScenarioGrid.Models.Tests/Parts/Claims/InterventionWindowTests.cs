using ScenarioGrid.Models.Parts.Claims;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

public class InterventionWindowTests
{
    private const int Paths = 16_384;

    /// <summary>The result holds for any tick length, wherever in a tick the delay expires.</summary>
    [Theory]
    [InlineData(600)]
    [InlineData(3600)]
    [InlineData(100_000)]
    public void The_simulated_success_rate_matches_the_formula(double seconds)
    {
        var action = new HarmfulAction(delay: 10_000, reactionTime: 8000, missProbability: 0.1);
        new Harness(action, Paths, seconds).Start().Step((int)(50_000 / seconds) + 2);
        var expected = InterventionWindow.SuccessProbability(10_000, 8000, 0.1)[0];
        Assert.Equal(0.1 + 0.9 * Math.Exp(-1.25), expected, 1e-12);
        AssertShare(expected, action.Succeeded.Mean(), Paths);
        Assert.Equal(1, action.Succeeded.Mean() + action.Stopped.Mean(), 1e-12);
    }

    /// <summary>A single harmful action that starts in the first tick.</summary>
    private sealed class HarmfulAction(double delay, double reactionTime, double missProbability) : Component
    {
        public InterventionWindow InterventionWindow { get; } = new();

        public Lane<Fraction> Succeeded { get; } = Lane.State<Fraction>();

        public Lane<Fraction> Stopped { get; } = Lane.State<Fraction>();

        protected override void Step(in Tick tick, int i)
        {
            var expires = InterventionWindow.Step(i, tick.Seconds, tick.Seconds, out var stopped);
            Succeeded[i] += expires.ToIndicator();
            Stopped[i] += stopped.ToIndicator();
            if (tick.Index == 0)
            {
                var uniform = tick.Uniform(0, i);
                InterventionWindow.Begin(i, Succeeded[i] <= 0, delay, reactionTime, missProbability, uniform);
            }
        }
    }
}
