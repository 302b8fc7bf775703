namespace ScenarioGrid.Tests.Bands;

/// <summary>Replays of a token falling below the minimum price that its feed can report.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public class StalePriceBandsTests
{
    private const double LoanToValue = 0.55;

    /// <summary>
    /// On 12 May 2022, the LUNA feed had a floor of 0.107 USD. A lender whose supply cap equals its cash at that price
    /// loses its cash times the loan-to-value ratio. Without the floor, it loses almost nothing.
    /// </summary>
    [Fact]
    public void The_lender_loses_its_cash_only_if_the_feed_has_a_floor()
    {
        var campaign = CampaignRuns.Read("luna-2022");
        var cash = CampaignRuns.RecordSeries(
            campaign with { Paths = 8 }, ["venus.cash"], ("feed.minAnswer", 0.107))[0][0][0];
        var withFloor = CampaignRuns.RunMeans(campaign, ("feed.minAnswer", 0.107));
        Assert.InRange(withFloor("venus.badDebt") / (LoanToValue * cash), 0.9, 1.1);
        Assert.True(withFloor("thieves.profit") > 0);
        var withoutFloor = CampaignRuns.RunMeans(campaign, ("feed.minAnswer", 0));
        Assert.InRange(withoutFloor("venus.badDebt") / (LoanToValue * cash), 0, 0.01);
        Assert.Equal(0, withoutFloor("thieves.attempted"));
    }

    [Fact]
    public void Without_a_supply_cap_all_of_the_cash_is_lost()
    {
        var campaign = CampaignRuns.Read("luna-2022", "venus.supplyCap=none");
        var cash = CampaignRuns.RecordSeries(
            campaign with { Paths = 8 }, ["venus.cash"], ("feed.minAnswer", 0.107))[0][0][0];
        Assert.InRange(CampaignRuns.RunMeans(campaign, ("feed.minAnswer", 0.107))("venus.badDebt") / cash, 0.9, 1.1);
    }
}
