using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class StatisticLabelTests
{
    [Theory]
    [InlineData("es99", "bad debt in the worst 1 % of cases")]
    [InlineData("p95", "bad debt in 19 of 20 cases at most")]
    [InlineData("p99.9", "bad debt in 999 of 1,000 cases at most")]
    [InlineData("p50", "bad debt in the middle case")]
    [InlineData("mean", "bad debt on average")]
    [InlineData("prob", "chance of bad debt")]
    public void A_statistic_has_the_expected_display_label(string name, string label) =>
        Assert.Equal(label, StatisticCatalog.Find(name)!.GetLabel("bad debt"));

    [Fact]
    public void Every_display_label_parses_back_to_its_statistic() => Assert.All(StatisticCatalog.Names, name =>
    {
        var parsed = StatisticCatalog.ParseLabel(StatisticCatalog.Find(name)!.GetLabel("bad debt"));
        Assert.Equal((name, "bad debt"), (parsed?.Statistic.Name, parsed?.Measure));
    });
}
