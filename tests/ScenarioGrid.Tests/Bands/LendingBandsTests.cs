namespace ScenarioGrid.Tests.Bands;

/// <summary>Comparison of lenders with the published figures for a day of large liquidations.</summary>
[Trait("Length", "Long")]
public class LendingBandsTests
{
    /// <summary>
    /// A lender's typical annual income per dollar of debt: an interest rate of 4 %, of which it keeps 10 % as
    /// reserves. A loss that a lender earns back in a year is not systemic.
    /// </summary>
    private const double ReserveIncome = 0.04 * 0.1;

    /// <summary>
    /// On 19 May 2021, 377M USD of collateral (1 to 5 % of the total) was sold, and no lender had significant bad debt.
    /// The lowest health factor is calibrated to Maker's sales of 60M USD. The test checks that the total of all three
    /// lenders is in the published range.
    /// </summary>
    [Fact]
    public void The_May_2021_crash_liquidates_a_few_percent_of_collateral_without_significant_bad_debt()
    {
        var campaign = CampaignRuns.Read("may-2021");
        string[] lenders = ["aave", "compound", "maker"];
        string[] ports = [.. lenders.Select(l => l + ".collateralValue"), .. lenders.Select(l => l + ".debt")];
        var start = CampaignRuns.RecordSeries(campaign, ports).Select(series => series[0].Average()).ToArray();
        var collateral = start[..lenders.Length].Sum();
        Assert.InRange(collateral, 20e9, 23e9);
        var mean = CampaignRuns.RunMeans(campaign);
        var makerSales = mean("maker.recovered");
        Assert.InRange(makerSales, 54e6, 66e6);
        var aaveSales = mean("aave.liquidated") + mean("aave.bonusPaid");
        var compoundSales =
            mean("compound.liquidated") + mean("compound.bonusPaid") + mean("compound.credited");
        Assert.InRange((aaveSales + compoundSales + makerSales) / collateral, 0.01, 0.05);
        for (var lender = 0; lender < lenders.Length; lender++)
        {
            Assert.InRange(mean(lenders[lender] + ".badDebt") / start[lenders.Length + lender], 0, ReserveIncome);
        }
    }
}
