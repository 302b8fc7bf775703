using ScenarioGrid.Reporting.Charts;

namespace ScenarioGrid.Tests.Reporting.Charts;

public class ChartOptionsTests
{
    [Theory]
    [InlineData("v.badDebt.es99", "v.badDebt.es99")]
    [InlineData("venue.effectiveHalfSpreadMediumBook.es99", "venue.effectiveHalfSpreadMediumBook.es99")]
    [InlineData("the-collateral-of-everybody.badDebt.es99", "the-co")]
    public void A_long_instance_name_is_shortened_and_the_measure_is_kept(string name, string beginning)
    {
        var text = ChartOptions.Shorten(name);
        Assert.StartsWith(beginning, text, StringComparison.Ordinal);
        Assert.EndsWith(name[name.IndexOf('.', StringComparison.Ordinal)..], text, StringComparison.Ordinal);
    }
}
