using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

public class KeyCompromiseRateTests
{
    private static readonly KeyParameters OneKeyEach = new()
    {
        Signers = new(9), Threshold = new(5), KeyCompromise = new(0.1), KeyRotation = new(4), CommonCause = new(0),
    };

    // The reference is the mean number of years until k of n keys are compromised, starting from none. The initial
    // state matters less when thefts are rare.
    [Theory]
    [InlineData(5, 2, 4, 24.5, 0.1)]
    [InlineData(9, 5, 4, 52_420.3134921, 0.1)]
    [InlineData(19, 13, 1, 184_319_820.749, 0.25)]
    public void The_rate_is_the_inverse_of_the_mean_time_to_compromise(
        int n, int k, double rotationRate, double years, double tolerance)
    {
        var p = OneKeyEach with { Signers = new(n), Threshold = new(k), KeyRotation = new(rotationRate) };
        Assert.InRange(KeyCompromiseRate.TheftsPerYear(p) * years, 1 - tolerance, 1 + tolerance);
    }

    [Fact]
    public void With_one_key_per_organisation_the_rate_is_that_of_the_last_breach_needed()
    {
        // Each key is compromised for a share breach / (breach + rotation) of the time. A theft occurs when exactly
        // four keys are compromised and one of the other five is breached.
        var compromisedShare = 0.1 / 4.1;
        var exactlyFour = BinomialTail.AtLeast(9, 4, compromisedShare) - BinomialTail.AtLeast(9, 5, compromisedShare);
        var expected = exactlyFour * 5 * 0.1 / BinomialTail.AtMost(9, 4, compromisedShare);
        Reference.AssertClose(expected, KeyCompromiseRate.TheftsPerYear(OneKeyEach), 1e-10);
    }

    [Fact]
    public void Concentrating_keys_in_one_organisation_raises_the_rate()
    {
        // Ronin: 4 of 9 keys in one place, 5 needed.
        var shared = OneKeyEach with { LargestOrganisation = new(4), Correlation = new(1) };
        var apart = OneKeyEach with { LargestOrganisation = new(1) };
        Assert.True(KeyCompromiseRate.TheftsPerYear(shared) > 30 * KeyCompromiseRate.TheftsPerYear(apart));
    }

    [Fact]
    public void The_analytical_rate_matches_the_simulation()
    {
        var p = new KeyParameters
        {
            Signers = new(7), Threshold = new(4), LargestOrganisation = new(3), KeysPerOrganisation = new(2),
            Correlation = new(0.5), KeyCompromise = new(1), KeyRotation = new(4), CommonCause = new(0.02),
        };
        const int Paths = 512;
        const int Years = 20;
        const int Steps = 2000;
        var vault = new Vault(p);
        var harness = new Harness(vault, Paths, Years * Tick.SecondsPerYear / Steps).Start();
        var couldSign = new double[Paths];
        var thefts = 0;
        var safeSteps = 0.0;
        for (var step = 0; step < Steps; step++)
        {
            harness.Step();
            for (var path = 0; path < Paths; path++)
            {
                var canSign = vault.KeyHolders.KeysCompromised.Span[path] >= p.Threshold ? 1 : 0;
                thefts += canSign > couldSign[path] ? 1 : 0;
                safeSteps += 1 - canSign;
                couldSign[path] = canSign;
            }
        }

        var expected = KeyCompromiseRate.TheftsPerYear(p) * safeSteps * Years / Steps;
        Assert.Equal(expected, thefts, tolerance: 4 * Math.Sqrt(expected) + 0.03 * expected);
    }

    [Fact]
    public void Thresholds_are_distinguished_even_if_thefts_are_too_rare_to_simulate()
    {
        double Rate(int k) => KeyCompromiseRate.TheftsPerYear(new() { Threshold = new(k), CommonCause = new(0) });
        Assert.True(Rate(9) > 10 * Rate(11) && Rate(11) > 10 * Rate(13) && Rate(13) > 0);
    }

    private sealed class Vault(KeyParameters p) : Component
    {
        public KeyHolders KeyHolders { get; } = new(p);

        protected override void Start(in Tick tick, int i) => KeyHolders.Start(tick, i, draw: 1);

        protected override void Step(in Tick tick, int i) => KeyHolders.Step(tick, i);
    }
}
