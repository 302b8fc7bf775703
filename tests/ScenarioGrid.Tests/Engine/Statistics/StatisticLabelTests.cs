using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class StatisticLabelTests
{
    [Theory]
    [InlineData("es99", "expected shortfall (ES 99) of bad debt")]
    [InlineData("p95", "95th percentile of bad debt")]
    [InlineData("p99.9", "99.9th percentile of bad debt")]
    [InlineData("p1", "1st percentile of bad debt")]
    [InlineData("p11", "11th percentile of bad debt")]
    [InlineData("p50", "median of bad debt")]
    [InlineData("mean", "bad debt on average")]
    [InlineData("prob", "probability of bad debt")]
    public void A_statistic_has_the_expected_display_label(string name, string label) =>
        Assert.Equal(label, StatisticCatalog.Find(name)!.GetLabel("bad debt"));

    [Theory]
    [InlineData("p99", "VaR 99 of bad debt")]
    [InlineData("p75", "75th percentile of bad debt")]
    public void A_tail_quantile_of_a_loss_is_labelled_as_value_at_risk(string name, string label)
    {
        Assert.Equal(label, StatisticCatalog.Find(name)!.GetLossLabel("bad debt"));
        Assert.Equal(name, StatisticCatalog.ParseLabel(label)?.Statistic.Name);
    }

    [Fact]
    public void Every_display_label_parses_back_to_its_statistic() => Assert.All(StatisticCatalog.Names, name =>
    {
        var parsed = StatisticCatalog.ParseLabel(StatisticCatalog.Find(name)!.GetLabel("bad debt"));
        Assert.Equal((name, "bad debt"), (parsed?.Statistic.Name, parsed?.Measure));
    });
}
