using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Monitors;

namespace ScenarioGrid.Grains.Tests.Monitors;

public class ExactVerdictTests
{
    private const string Scenario = """
        version: 1
        campaign: bridge
        paths: 64
        scenario:
          horizon: 1d
          tick: 1h
          instances:
            eth: {kind: gbm-market}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            bridge: {kind: multisig-bridge, chain: ethereum, market: eth, tvl: 60M USD, limit: none}

        """;

    private const string Stress = "uncertainties: {bridge.tvl: [60M USD, 90M USD]}\n";

    // Without an outflow limit, a lost quorum takes all that is locked.
    [Theory]
    [InlineData("limits: [bridge.quorumLoss < 16M USD]", StatusReason.Breach, 60e6)]
    [InlineData("limits: [bridge.quorumLoss < 70M USD]", StatusReason.NotChecked, 60e6)]
    [InlineData(Stress + "limits: [bridge.quorumLoss < 70M USD]", StatusReason.StressCase, 90e6)]
    [InlineData(Stress + "limits: [bridge.quorumLoss < 100M USD]", StatusReason.NotChecked, 60e6)]
    [InlineData("measures: {twice: 2 * bridge.quorumLoss}\nlimits: [twice < 70M USD]", StatusReason.Breach, 120e6)]
    [InlineData("limits: [bridge.downtime.mean < 1d]", StatusReason.NotChecked, null)]
    public void Exact_figures_can_fail_a_campaign_but_cannot_pass_it(string limits, StatusReason reason, double? value)
    {
        var problems = new DiagnosticBag();
        var text = Encoding.UTF8.GetBytes(Scenario + limits);
        var campaign = CampaignFile.Read("c.yaml", text, MonitoringCluster.Catalog, problems);
        Assert.True(campaign is not null, problems.ToString());

        var outcome = ExactVerdict.Judge(campaign);

        Assert.Equal((reason, value), (outcome.Reason, outcome.Limits.SingleOrDefault()?.Value));
    }
}
