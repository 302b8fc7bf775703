using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Reporting.Findings;

public class TotalLossTests
{
    private const string Text = """
        version: 1
        campaign: exchange
        paths: 16
        scenario:
          horizon: 10m
          tick: 1m
          instances:
            eth: {kind: gbm-market}
            feed: {kind: push-feed, market: eth}
            book: {kind: constant-product-venue, market: eth}
            perps: {kind: perpetual-margin, oracle: feed, router: book, initialBackstop: 4M USD}
        current: {perps.initialBackstop: 4M USD}
        presets: {proposal: {perps.initialBackstop: 2M USD}}
        objectives: {vault: minimise perps.backstopLoss.mean}
        limits: [perps.backstopLoss.p50 < 1M USD]
        """;

    [Theory]
    [InlineData(2e6, true)]
    [InlineData(1.9e6, false)]
    [InlineData(0, false)]
    public void A_post_states_once_that_a_loss_equals_the_vault_of_its_configuration(double loss, bool isTotal)
    {
        var campaign = TestCampaigns.Parse(Text);
        var values = campaign.Measures.Select(m => Estimate.Exact(m.Name == "perps.backstopLoss" ? loss : 0, 16));
        Estimate[] estimates = [.. values.SelectMany(value => campaign.Statistics.Select(_ => value))];
        var outcome = SampleAssessment.CreateOutcome(campaign, [new(0, estimates, null), new(1, estimates, null)]);

        var notes = outcome.Summarise().Find("total-loss");

        Assert.Equal(isTotal ? 1 : 0, notes.Count());
        Assert.All(notes, note => Assert.Equal((1, 2e6), (note.Cell, note.Figures["stake"])));
    }
}
