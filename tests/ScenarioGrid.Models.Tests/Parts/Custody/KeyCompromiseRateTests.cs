using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

public class KeyCompromiseRateTests
{
    private static readonly KeyParameters Single = new()
    {
        Signers = new(9), Threshold = new(5), KeyCompromise = new(0.1), KeyRotation = new(4), CommonCause = new(0),
    };

    // XC-6: mean years to compromise from uncompromised keys. The initial state matters less when thefts are rare.
    [Theory]
    [InlineData(5, 2, 4, 24.5, 0.1)]
    [InlineData(9, 5, 4, 52_420.3134921, 0.1)]
    [InlineData(19, 13, 1, 184_319_820.749, 0.25)]
    public void The_rate_is_the_inverse_of_the_mean_time_XC_6(
        int n, int k, double renewed, double years, double tolerance)
    {
        var p = Single with { Signers = new(n), Threshold = new(k), KeyRotation = new(renewed) };
        Assert.InRange(KeyCompromiseRate.TheftsPerYear(p) * years, 1 - tolerance, 1 + tolerance);
    }

    [Fact]
    public void With_one_key_per_organisation_the_rate_is_that_of_the_last_breach_needed()
    {
        // C(n, k-1) p^(k-1) (1-p)^(n-k+1) (n-k+1) breach, p = breach / (breach + renewal).
        var lost = 0.1 / 4.1;
        var four = BinomialTail.AtLeast(9, 4, lost) - BinomialTail.AtLeast(9, 5, lost);
        Reference.AssertClose(four * 5 * 0.1 / BinomialTail.AtMost(9, 4, lost), KeyCompromiseRate.TheftsPerYear(Single),
            1e-10);
    }

    [Fact]
    public void Concentrating_keys_in_one_organisation_raises_the_rate()
    {
        // Ronin: 4 of 9 keys in one place, 5 needed.
        var shared = Single with { LargestOrganisation = new(4), Correlation = new(1) };
        var apart = Single with { LargestOrganisation = new(1) };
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
        var last = new double[Paths];
        var thefts = 0;
        var safeSteps = 0.0;
        for (var step = 0; step < Steps; step++)
        {
            harness.Step();
            for (var path = 0; path < Paths; path++)
            {
                var now = vault.KeyHolders.KeysCompromised.Span[path] >= p.Threshold ? 1 : 0;
                thefts += now > last[path] ? 1 : 0;
                safeSteps += 1 - now;
                last[path] = now;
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
