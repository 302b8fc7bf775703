using ScenarioGrid.Models.Governance;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Governance;

public class SecurityCouncilTests
{
    private const double Hour = 3600;

    /// <summary>A council whose keys are all compromised together once a year.</summary>
    private static readonly SecurityCouncil.Parameters Weak = new()
    {
        Keys = new() { Signers = new(12), Threshold = new(9), KeyCompromise = new(0), CommonCause = new(1) },
        MissProbability = new(0),
        UpgradeDelay = new(259_200),
    };

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(0)]
    [InlineData(3)]
    [InlineData(21)]
    public void Simulated_hostile_upgrades_match_the_capture_rate(double hours)
    {
        const int Paths = 8192;
        const int Ticks = 2920;
        var council = new SecurityCouncil(Weak with { UpgradeDelay = new(hours * Hour) });
        var harness = new Harness(council, Paths, 3 * Hour).Start();
        Assert.Equal(Math.Exp(-hours / 5), council.CaptureRate.Span[0], 1e-12);
        var captures = 0.0;
        var stops = 0.0;
        for (var tick = 0; tick < Ticks; tick++)
        {
            harness.Step();
            captures += council.Captures.Mean();
            stops += council.Stops.Mean();
        }

        // The counts are Poisson. The extra tolerance allows for upgrades that are still pending at the end.
        var expected = Math.Exp(-hours / 5);
        AssertMean(expected, captures, Math.Sqrt(expected), Paths, 0.003 * expected);
        AssertMean(1 - expected, stops, 1, Paths, 0.003);
    }

    [Fact]
    public void A_missed_upgrade_succeeds_regardless_of_the_delay()
    {
        var council = new SecurityCouncil(Weak with { UpgradeDelay = new(1e7), MissProbability = new(0.2) });
        new Harness(council).Start();
        Assert.Equal(0.2, council.CaptureRate.Span[0], 1e-12);
    }

    [Fact]
    public void A_shock_starts_one_upgrade_that_takes_the_secured_value_after_the_delay()
    {
        var council = new SecurityCouncil(Weak with { UpgradeDelay = new(5 * Hour), MissProbability = new(1) });
        var harness = new Harness(council, seconds: Hour).Set(council.Secured, 3e9).Start();

        harness.Set(council.KeyHolders.StolenKeys, 9).Step(4);
        Assert.Equal(0, council.Stolen.Span[0]);
        harness.Step(20);
        Assert.Equal(3e9, council.Stolen.Span[0]);
    }

    /// <summary>
    /// Twelve organisations hold one key each, so the first breach occurs at 1.2 a year. The rate for two keys is the
    /// inverse of the mean first passage time of a birth-death chain.
    /// </summary>
    [Fact]
    public void More_signatures_make_thefts_rarer()
    {
        double Rate(double threshold)
        {
            var keys = Weak.Keys with { Threshold = new(threshold), KeyCompromise = new(0.1), CommonCause = new(0) };
            var council = new SecurityCouncil(Weak with { Keys = keys, UpgradeDelay = new(0) });
            new Harness(council).Start();
            return council.CaptureRate.Span[0];
        }

        Assert.Equal(1.2, Rate(1), 1e-12);
        Assert.Equal(1 / (1 / 1.2 + (1 + 2 / 1.2) / 1.1), Rate(2), tolerance: 0.15);
        Assert.True(Rate(9) < 1e-3 * Rate(5));
    }
}
