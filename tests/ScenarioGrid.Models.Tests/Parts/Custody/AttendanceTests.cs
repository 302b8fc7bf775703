using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Kernel.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

public class AttendanceTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public void Enough_signers_are_online_as_often_as_independent_ones_are(int ticks)
    {
        var desk = new Desk(5, 4, new() { Availability = new(0.8) });
        new Harness(desk, 4096, 3600).Start().Step(1 + ticks);
        AssertShare(Quorum.Liveness(5, 4, 0.8), desk.HasQuorum.Mean(), 4096);
    }

    /// <summary>GV-7: 9 of 12 members of a council, each there nine times of ten.</summary>
    [Fact]
    public void A_council_of_twelve_is_there_as_often_as_nine_of_them_are()
    {
        var desk = new Desk(12, 9, new() { Availability = new(0.9) });
        new Harness(desk, 16_384, 3600).Start().Step();
        AssertShare(0.974362529835, desk.HasQuorum.Mean(), 16_384);
    }

    /// <summary>Half of the time online, so it fails as often as it returns, and twice that rate makes its state
    /// forgotten.</summary>
    [Fact]
    public void A_signer_is_out_as_long_as_an_outage_takes()
    {
        var desk = new Desk(1, 1, new() { Availability = new(0.5), OutageTime = new(3600) });
        var harness = new Harness(desk, 16_384, 1800).Start();
        var before = desk.Attendance.SignersOnline.Span.ToArray();
        harness.Step();
        var changed = before.Zip(desk.Attendance.SignersOnline.Span.ToArray()).Count(x => x.First != x.Second);
        AssertShare(0.5 * (1 - Math.Exp(-2 * 1800 / 3600.0)), changed / 16_384.0, 16_384);
    }

    [Fact]
    public void Signing_takes_the_mean_of_the_last_signature_needed()
    {
        // XC-10: the 13th of 19 signatures, mean 30 s.
        var desk = new Desk(19, 13, new() { Availability = new(1) });
        new Harness(desk).Start().Step();
        Assert.Equal(32.9321897143, desk.Attendance.Signing.Span[0], 1e-9);
    }

    private sealed class Desk(double signers, double threshold, AttendanceParameters p) : Component
    {
        public Attendance Attendance { get; } = new(signers, threshold, p);

        public Lane<Fraction> HasQuorum { get; } = Lane.State<Fraction>();

        protected override void Start(in Tick tick, int i) => Attendance.Start(tick, i, 0, 1);

        protected override void Step(in Tick tick, int i)
        {
            Attendance.Step(tick, i);
            HasQuorum[i] = Attendance.HasQuorum(i).AsOne();
        }
    }
}
