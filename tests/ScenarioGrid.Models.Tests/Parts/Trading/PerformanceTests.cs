using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class PerformanceTests
{
    /// <summary>
    /// The value goes from 100 to 200 and then to 50, which is a loss of 50 % and a drawdown of 75 %.
    /// </summary>
    [Fact]
    public void Drawdown_is_measured_from_the_peak_and_loss_from_the_initial_value()
    {
        var fund = new Fund();
        _ = new Harness(fund);
        fund.Performance.Start(0, 100);
        foreach (var netAssetValue in new double[] { 200, 50 })
        {
            fund.Performance.Update(0, netAssetValue);
        }

        Assert.Equal((0.5, 0.75), (fund.Performance.Lost[0][0], fund.Performance.Drawdown[0][0]));
    }

    private sealed class Fund : Component
    {
        public Performance Performance { get; } = new();
    }
}
