using ScenarioGrid.Models.Parts.Custody;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

public class KeyHoldersTests
{
    /// <summary>Keys with no random breaches or rotations.</summary>
    private static readonly KeyParameters Quiet =
        new() { KeyCompromise = new(0), KeyRotation = new(0), CommonCause = new(0), Correlation = new(0) };

    // The reference is the mean number of years until k of n keys are compromised. Both rates are sped up to keep the
    // simulation short.
    [Theory]
    [InlineData(9, 5, 0.1, 0, 10, 7.45634920635)]
    [InlineData(5, 2, 0.1, 4, 100, 24.5)]
    public void The_mean_time_to_compromise_matches_the_birth_death_chain(
        int n, int k, double breachRate, double rotationRate, double speedUp, double years)
    {
        var mean = years / speedUp;
        const int Paths = 1024;
        var step = mean / 8;
        var (keys, harness) = Run(Quiet with
        {
            Signers = new(n), Threshold = new(k), KeyCompromise = new(breachRate * speedUp),
            KeyRotation = new(rotationRate * speedUp),
        }, step * Tick.SecondsPerYear, Paths);
        double sum = 0;
        double squares = 0;
        for (var tick = 0; tick < 100; tick++)
        {
            var before = keys.IsCompromised.Span.ToArray();
            harness.Step();
            for (var path = 0; path < Paths; path++)
            {
                if (keys.IsCompromised.Span[path] > before[path])
                {
                    var time = (tick + 0.5) * step;
                    sum += time;
                    squares += time * time;
                }
            }
        }

        Assert.Equal(1, keys.IsCompromised.Mean());
        AssertMean(mean, sum / Paths, Math.Sqrt(squares / Paths - sum / Paths * (sum / Paths)), Paths, 0.002 * mean);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(50)]
    public void The_annual_compromise_probability_does_not_depend_on_the_tick_length(int ticks)
    {
        // The expected value is 1 - exp(-1 / mean years to compromise), for 2 of 5 keys at these rates.
        var paths = ticks == 1 ? 16_384 : 2048;
        var (keys, harness) = Run(Quiet with
        {
            Signers = new(5), Threshold = new(2), KeyCompromise = new(0.5), KeyRotation = new(20),
        }, Tick.SecondsPerYear / ticks, paths);
        harness.Step(ticks);
        AssertShare(CompromiseTime.AnnualProbability(5, 2, 0.5, 20), keys.IsCompromised.Mean(), paths, 0.002);
    }

    [Theory]
    [InlineData(4)]
    [InlineData(1)]
    public void Keys_of_one_organisation_are_compromised_together(int largest)
    {
        // Five of nine keys are needed. Each organisation is breached within the day with probability 0.2.
        var (keys, harness) = Run(Quiet with
        {
            Signers = new(9), Threshold = new(5), LargestOrganisation = new(largest), Correlation = new(1),
            KeyCompromise = new(-365 * Math.Log(0.8)),
        }, 86_400, 16_384);
        int[] organisations = [largest, .. Enumerable.Repeat(1, 9 - largest)];
        double[] probabilities = [.. organisations.Select(_ => 0.2)];
        harness.Step();
        AssertShare(Quorum.TheftByOrganisation(organisations, probabilities, 5), keys.IsCompromised.Mean(), 16_384);
    }

    [Fact]
    public void Correlation_inside_an_organisation_makes_theft_likelier()
    {
        var previous = 0.0;
        foreach (var correlation in new[] { 0, 0.3, 1 })
        {
            var (keys, harness) = Run(Quiet with
            {
                Signers = new(9), Threshold = new(5), LargestOrganisation = new(3), KeysPerOrganisation = new(3),
                KeyCompromise = new(365 * 0.3), Correlation = new(correlation),
            }, 86_400, 2048);
            harness.Step();
            var probability = keys.IsCompromised.Mean();
            Assert.True(
                probability > previous + 0.005 || correlation == 0, $"{correlation}: {probability} after {previous}");
            previous = probability;
        }
    }

    [Fact]
    public void Inconsistent_parameters_are_reported_by_name()
    {
        Assert.Equal([("threshold", "threshold 9 exceeds signers 7; lower threshold or raise signers")],
            new KeyParameters { Signers = new(7), Threshold = new(9) }.Check());
        var large = Assert.Single(new KeyParameters { LargestOrganisation = new(20) }.Check());
        Assert.Equal("largestOrganisation", large.Parameter);
        var uneven = Assert.Single(new KeyParameters { KeysPerOrganisation = new(2) }.Check());
        Assert.Equal("keysPerOrganisation", uneven.Parameter);
    }

    private static (KeyHolders Keys, Harness Harness) Run(KeyParameters p, double seconds, int paths)
    {
        var vault = new Vault(p);
        return (vault.KeyHolders, new Harness(vault, paths, seconds).Start());
    }

    private sealed class Vault(KeyParameters p) : Component
    {
        public KeyHolders KeyHolders { get; } = new(p);

        protected override void Start(in Tick tick, int i) => KeyHolders.Start(tick, i, 0);

        protected override void Step(in Tick tick, int i) => KeyHolders.Step(tick, i);
    }
}
