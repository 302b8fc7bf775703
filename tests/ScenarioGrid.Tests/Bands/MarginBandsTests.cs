using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Bands;

[Trait("Length", "Long")]
public class MarginBandsTests
{
    /// <summary>
    /// The simulated payout is within a factor of three of the 9M USD that dYdX's insurance fund paid. An order book
    /// that is too thin to close positions does not reduce the payout.
    /// </summary>
    /// <remarks>On 64 paths the means of 17M and 19M USD have standard errors of 0.2M.</remarks>
    [Fact]
    public void The_fund_pays_for_positions_that_a_thin_book_cannot_close()
    {
        var data = new ReportData(CampaignRuns.RunAllCells(CampaignRuns.Read("dydx-2023") with { Paths = 64 }));
        double Mean(long cell, string measure) =>
            data.GetEstimate(cell, data.Campaign.IndexOfMeasure(measure), "mean")!.Value.Value;
        Assert.All(data.Cells, cell =>
        {
            Assert.InRange(Mean(cell.Index, "perp.insuranceDraw"), 9e6 / 3, 9e6 * 3);
            Assert.False(cell.MeetsLimits);
        });
        Assert.True(Mean(0, "perp.insuranceDraw") >= Mean(1, "perp.insuranceDraw"));
    }
}
