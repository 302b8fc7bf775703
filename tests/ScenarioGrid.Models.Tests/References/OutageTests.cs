namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
public class OutageTests
{
    [Fact]
    public void An_outage_of_78_minutes_matches_the_reference_values()
    {
        var outage = new Outage(Arrivals: 40, Capacity: 100, Seconds: 4680);
        ReferenceCases.Check("Q21", outage.Backlog, outage.Drain, outage.Affected, outage.MeanDelay);
    }

    [Fact]
    public void The_mean_delay_is_half_the_outage() =>
        Gen.Select(Gen.Double[0.01, 0.99], Gen.Double[1, 1e5]).Sample((load, seconds) =>
            Assert.Equal(seconds / 2, new Outage(load * 100, Capacity: 100, seconds).MeanDelay, seconds * 1e-12));

    [Fact]
    public void The_backlog_never_drains_at_full_load() =>
        Assert.Equal(double.PositiveInfinity, new Outage(Arrivals: 100, Capacity: 100, Seconds: 1).Drain);
}
