namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/markets.txt.
/// </summary>
public class FirstPassageTests
{
    [Theory]
    [InlineData("E18", 2000, 1500, 0, 0.8, 7.0 / 365)]
    [InlineData("E19", 100, 75, 0.05, 0.6, 0.25)]
    public void The_barrier_is_hit_with_the_probability_of_the_reflection_principle(
        string row, double spot, double barrier, double drift, double volatility, double years) =>
        ReferenceCases.Check(row, FirstPassage.Below(spot, barrier, drift, volatility, years));

    [Fact]
    public void More_time_and_a_nearer_barrier_never_lower_the_probability() =>
        Gen.Select(Gen.Double[0.1, 0.98], Gen.Double[-1, 1], Gen.Double[0.1, 2], Gen.Double[0.01, 2])
            .Sample((barrier, drift, volatility, years) =>
            {
                var hit = FirstPassage.Below(spot: 1, barrier, drift, volatility, years);
                Assert.InRange(hit, 0, 1 + 1e-12);
                Assert.True(FirstPassage.Below(spot: 1, barrier, drift, volatility, years * 1.1) >= hit - 1e-12);
                Assert.True(FirstPassage.Below(spot: 1, barrier * 1.01, drift, volatility, years) >= hit - 1e-12);
            });

    [Fact]
    public void Less_frequent_monitoring_lowers_the_probability()
    {
        double[] hits = [.. new[] { 0, 1.0 / 8760, 1.0 / 365, 1.0 / 52 }
            .Select(interval => FirstPassage.BelowWatched(100, 75, 0.05, 0.6, 0.25, interval))];

        Assert.Equal(FirstPassage.Below(spot: 100, barrier: 75, drift: 0.05, volatility: 0.6, years: 0.25), hits[0]);
        Assert.Equal(hits.OrderDescending(), hits);
        Assert.Equal(4, hits.Distinct().Count());
    }

    [Fact]
    public void With_a_horizon_of_zero_only_a_barrier_at_the_spot_is_hit()
    {
        Assert.Equal(1, FirstPassage.Below(spot: 100, barrier: 100, drift: 0, volatility: 0.5, years: 0));
        Assert.Equal(0, FirstPassage.Below(spot: 100, barrier: 99, drift: 0, volatility: 0.5, years: 0));
    }
}
