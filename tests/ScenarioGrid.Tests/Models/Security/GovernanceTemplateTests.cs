using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>The governance template, filled in for BonkDAO, which lost 19.3M USD in its own token.</summary>
/// <remarks>
/// The quorum, the votes and the amounts are from rekt.news. One token stands for a million BONK, and its price is the
/// loss divided by the 4.426M tokens taken. The liquidity, the volume and 100k USD of other assets are assumed.
/// </remarks>
public class GovernanceTemplateTests
{
    private static readonly string Template =
        File.ReadAllText(Path.Combine(Corpus.Root, "examples", "templates", "governance.yaml"));

    private static readonly string[] Bonk =
    [
        "spot: 4.36 USD", "liquidity: 100M USD", "treasury: 19.4M USD", "honestVotes: 711 tokens", "votingDelay: 1h",
        "votingPeriod: 6d", "guardians: 0", "budget: 20M USD", "dailyVolume: 10M tokens", "retainedShare: 100 %",
        "dao.quorum: 880k tokens", "dao.timelock: 0s",
    ];

    [Fact]
    public void The_template_asks_for_the_own_token() => Assert.Matches("treasury:.* with .*own token", Template);

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("retainedShare: 100 %")]
    [InlineData("retainedShare: 10 %")]
    public void BonkDAO_fails_even_if_its_token_sells_badly(string share)
    {
        var campaign = Fill(share);

        Assert.False(Passes(campaign));
        Assert.Equal(19.4e6, CampaignRun.Means(campaign)("dao.stolen"), tolerance: 1.0);
    }

    [Fact]
    public void BonkDAO_meets_the_limit_with_a_timelock_and_a_veto() =>
        Assert.True(Passes(Fill("guardians: 8", "dao.timelock: 7d")));

    [Fact]
    public void Leaving_out_the_own_token_would_hide_the_theft() => Assert.True(Passes(Fill("treasury: 100k USD")));

    [Fact]
    public void The_capital_is_within_a_fifth_of_what_the_real_attacker_spent()
    {
        var plan = new ScenarioPlan(Fill());
        var routes = new ExactAnalysis(plan, plan.Cells.Settings(0)).GetRoutes("dao");

        RouteScenario.AssertClose(4.4e6, routes.Single(route => route.Name == "bought votes").Capital, 0.2);
    }

    private static bool Passes(Campaign campaign) =>
        new ReportData(CampaignRuns.RunAllCells(campaign)).Cells[0].MeetsLimits;

    /// <summary>Replaces values that the template marks, and sweeps only the current configuration.</summary>
    private static Campaign Fill(params string[] changes)
    {
        // The 711 votes against the attack are not the turnout of a useful proposal, so only capture is limited.
        var text = Regex.Replace(Template, @"  - dao\.(quorumProbability|decisionTime).*\n", "");
        foreach (var entry in Bonk.Concat(changes))
        {
            var parts = entry.Split(": ");
            var marked = $"{parts[0]}: [^#\n]*# REPLACE";
            Assert.Matches(marked, text);
            text = Regex.Replace(text, marked, $"{entry} # REPLACE");
            text = Regex.Replace(text, $@"{parts[0]}: \[.*\]", $"{parts[0]}: [{parts[1]}]");
        }

        return TestCampaigns.Parse(text);
    }
}
