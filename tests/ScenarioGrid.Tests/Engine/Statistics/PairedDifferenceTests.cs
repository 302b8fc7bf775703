using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class PairedDifferenceTests
{
    [Fact]
    public void Common_shocks_cancel()
    {
        var shocks = Coverage.Values(1, 1000, u => 100 * u);
        var difference = PairedDifference.Compute([.. shocks.Select((s, i) => s + 1 + i % 2)], shocks);
        Assert.Equal(1.5, difference.Value, 1e-12);
        Assert.InRange(difference.StandardError, 0.0158, 0.0159);
    }

    [Fact]
    public void Equal_infinities_do_not_differ() =>
        Assert.Equal(0, PairedDifference.Compute([1, double.PositiveInfinity], [1, double.PositiveInfinity]).Value);

    [Fact]
    public void Samples_of_different_lengths_are_rejected() =>
        Assert.Throws<ArgumentException>(() => PairedDifference.Compute([1, 2], [1]));
}
