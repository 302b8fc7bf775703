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

    [Theory]
    [InlineData("p99", true, "VaR 99", true), InlineData("p99", false, "p99", true)]
    [InlineData("p9.5", true, "p9.5", true), InlineData("es97.5", false, "ES 97.5", true)]
    [InlineData("p50", true, "median", false), InlineData("prob", true, "probability", false)]
    public void A_short_label_is_defined_unless_it_is_a_word(string name, bool isLoss, string label, bool isDefined)
    {
        var statistic = StatisticCatalog.Get(name);

        Assert.Equal(label, statistic.GetShortLabel(isLoss));
        Assert.Equal(isDefined ? label : null, statistic.DefineShortLabel(isLoss)?[..label.Length]);
    }

    [Fact]
    public void Every_display_label_parses_back_to_its_statistic() => Assert.All(StatisticCatalog.Names, name =>
    {
        var parsed = StatisticCatalog.ParseLabel(StatisticCatalog.Find(name)!.GetLabel("bad debt"));
        Assert.Equal((name, "bad debt"), (parsed?.Statistic.Name, parsed?.Measure));
    });
}
