using ScenarioGrid.Models.Parts.Custody;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

public class SignerAvailabilityTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public void Quorum_availability_matches_the_binomial_distribution(int ticks)
    {
        var committee = new Committee(signers: 5, threshold: 4, new() { Availability = new(0.8) });
        new Harness(committee, paths: 4096, seconds: 3600).Start().Step(1 + ticks);
        AssertShare(Quorum.Liveness(5, 4, 0.8), committee.HasQuorum.Mean(), 4096);
    }

    /// <summary>A 9-of-12 council whose members are each online 90 % of the time.</summary>
    [Fact]
    public void A_nine_of_twelve_council_matches_the_reference_availability()
    {
        var committee = new Committee(signers: 12, threshold: 9, new() { Availability = new(0.9) });
        new Harness(committee, paths: 16_384, seconds: 3600).Start().Step();
        AssertShare(0.974362529835, committee.HasQuorum.Mean(), 16_384);
    }

    /// <summary>
    /// At 50 % availability, the failure and recovery rates are equal. The state decorrelates at twice that rate.
    /// </summary>
    [Fact]
    public void Outages_last_for_the_mean_outage_time()
    {
        var committee = new Committee(
            signers: 1, threshold: 1, new() { Availability = new(0.5), OutageTime = new(3600) });
        var harness = new Harness(committee, paths: 16_384, seconds: 1800).Start();
        var before = committee.SignerAvailability.SignersOnline.Span.ToArray();
        harness.Step();
        var after = committee.SignerAvailability.SignersOnline.Span.ToArray();
        var changed = before.Zip(after).Count(pair => pair.First != pair.Second);
        AssertShare(0.5 * (1 - Math.Exp(-2 * 1800 / 3600.0)), changed / 16_384.0, 16_384);
    }

    [Fact]
    public void The_signing_time_is_the_mean_time_of_the_last_signature_needed()
    {
        // The 13th of 19 signatures, each of which takes 30 s on average.
        var committee = new Committee(signers: 19, threshold: 13, new() { Availability = new(1) });
        new Harness(committee).Start().Step();
        Assert.Equal(32.9321897143, committee.SignerAvailability.TimeToQuorum.Span[0], 1e-9);
    }

    private sealed class Committee(double signers, double threshold, SignerAvailabilityParameters p) : Component
    {
        public SignerAvailability SignerAvailability { get; } = new(signers, threshold, p);

        public FlagLane HasQuorum { get; } = FlagLane.State();

        protected override void Start(in Tick tick, int i) => SignerAvailability.Start(tick, i, 0, 1);

        protected override void Step(in Tick tick, int i)
        {
            SignerAvailability.Step(tick, i);
            HasQuorum[i] = SignerAvailability.HasQuorum(i);
        }
    }
}
