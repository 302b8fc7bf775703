using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class PerformanceTests
{
    /// <summary>From 100 to 200 and down to 50: half of the start is lost, and three quarters of the peak.</summary>
    [Fact]
    public void A_fall_counts_from_the_peak_and_a_loss_from_the_start()
    {
        var fund = new Fund();
        _ = new Harness(fund);
        fund.Performance.Start(0);
        foreach (var worth in new double[] { 200, 50 })
        {
            fund.Performance.Follow(0, worth);
        }

        Assert.Equal((0.5, 0.75), (fund.Performance.Lost[0][0], fund.Performance.Drawdown[0][0]));
    }

    private sealed class Fund : Component
    {
        public Performance Performance { get; } = new(100);
    }
}
