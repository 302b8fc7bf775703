using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Statistics;
using static ScenarioGrid.Tests.Analysis.Tactics.TacticCampaigns;

namespace ScenarioGrid.Tests.Analysis.Tactics;

public sealed class LosingAttackStepTests
{
    /// <summary>The attacker expects a profit, but its push makes the guard pause the lender before the loan.</summary>
    private const string Guarded = """
        version: 1
        campaign: guarded
        seed: 7
        paths: 32
        scenario:
          horizon: 15m
          tick: 1m
          instances:
            token: {kind: gbm-market, spot: 1 USD}
            pool: {kind: constant-product-venue, market: token, liquidity: 2M USD, arbitrageTiming: next-tick,
                   refillTime: 0s}
            twap: {kind: twap-oracle, venue: pool, window: 2m}
            lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 20M USD, initialUtilisation: 50 %, cohorts: 4,
              policy: top-up}
            guard: {kind: pause-guard, oracle: twap, deviation: 0.05, reaction: 0s, targets: lender}
          stress:
            - {name: pump, at: 2m, attack: twap-manipulation, target: twap, lending: lender, budget: 20M USD,
               collateral: 10M USD, targetMultiple: 2.5, sizing: fixed, holdTime: 1m, fixed: [holdTime]}
        uncertainties: {}
        objectives:
          lag: minimise twap.lag.mean
        limits:
          - guard.pauses.mean < 0.5
          - lender.attackBadDebt.p75 < 100k USD
        """;

    private const string Harmless = "pump.targetMultiple=1.01";

    private const string SecondAttack = """
            - {name: second, at: 8m, attack: twap-manipulation, target: twap, lending: lender, budget: 20M USD,
               collateral: 10M USD, targetMultiple: 1.01, sizing: fixed, holdTime: 1m, fixed: [holdTime, at]}
        uncertainties:
        """;

    /// <summary>The push in the file still raises the alarm, but a smaller one does not, and it pays.</summary>
    private static readonly string[] LenientGuard = ["guard.deviation=0.7", "pool.liquidity=500k USD", "paths=128"];

    [Fact]
    [Trait("Length", "Long")]
    public void A_losing_tactic_in_the_file_gives_the_same_status_as_a_harmless_one()
    {
        var swept = Sweep(ReadText(Guarded));

        var state = Decide(swept);

        Assert.Equal(Verdict.Fail, swept.Frontier.Cells[0].Verdict);
        Assert.Equal(RunStatus.Pass, Assess(state).Status);
        Assert.Equal(RunStatus.Pass, Assess(Decide(Sweep(ReadText(Guarded, Harmless)))).Status);
        Assert.True(Assert.Single(state.Evidence.TacticSearches).TacticsTried > 0);
        Assert.Equal(swept.Frontier.Cells[0].Objectives, state.Frontier.Cells[0].Objectives);
        var finding = Assert.Single(Assess(state).Findings, f => f.Code == FindingCode.LosingTacticExcluded);
        Assert.True(finding.Figures["profit"] < -1e6);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_configuration_still_fails_if_a_tactic_that_avoids_the_guard_pays()
    {
        var state = Decide(Sweep(ReadText(Guarded, LenientGuard)));

        Assert.Single(state.Evidence.ExcludedAttacks);
        Assert.Equal(Verdict.Fail, state.Frontier.Cells[0].AttackVerdict);
        Assert.Equal(RunStatus.Fail, Assess(state).Status);
    }

    [Theory]
    [InlineData("pump.fixed=all")]
    [InlineData("paths=8")]
    [InlineData("pump.rational=false")]
    [InlineData("pump.maxLoss=100M USD")]
    [InlineData("limits=[token.drawdown.mean < 0.001 %]")]
    public void An_attack_stays_unless_it_is_searched_and_surely_loses_too_much_and_causes_the_breach(string change)
    {
        var state = Exclude(Sweep(ReadText(Guarded, change)));

        Assert.Empty(state.Evidence.ExcludedAttacks);
        Assert.Equal(Verdict.Fail, state.Frontier.Cells[0].Verdict);
    }

    [Fact]
    public void Every_candidate_gets_the_verdicts_of_a_harmless_tactic_in_every_case()
    {
        string[] changes =
        [
            "sweep={guard.deviation: [0.05, 0.1]}", "paths=64",
            "uncertainties={pool.liquidity: [1M USD], pump.budget: [30M USD]}",
        ];
        var harmless = Sweep(ReadText(Guarded, [.. changes, Harmless]));

        var state = Exclude(Sweep(ReadText(Guarded, changes)));

        Assert.All(harmless.Frontier.Cells, cell => Assert.True(cell.MeetsLimits));
        Assert.All(state.Frontier.Cells, cell => Assert.True(cell is { MeetsLimits: true, StressCases.Count: 3 }));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void An_excluded_attack_does_not_hide_another_attack_behind_its_pause()
    {
        var text = Guarded.Replace("uncertainties:", SecondAttack, StringComparison.Ordinal);
        var campaign = ReadText(text, [.. LenientGuard, "pump.fixed=[holdTime, targetMultiple]"]);

        var state = Decide(Sweep(campaign));

        var tactic = Assert.Single(state.Evidence.AttackCases, result => result.Verdict == Verdict.Fail);
        Assert.Equal("second", tactic.Attack);
        Assert.Contains("pump.severity=0", AttackReplay.GetArguments(campaign, tactic, state.Evidence.ExcludedAttacks));
    }

    [Fact]
    public void An_attack_stays_if_another_attack_repays_its_loss()
    {
        var campaign = ReadText(Guarded.Replace("uncertainties:", SecondAttack, StringComparison.Ordinal));
        var result = Sweep(campaign).Results[0];
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        result.Estimates[campaign.IndexOfMeasure("second.profit") * campaign.Statistics.Count + mean] =
            Estimate.Exact(100e6, result.Paths);

        var state = Exclude(new DecisionState(campaign, [result], DecisionEvidence.None));

        Assert.Empty(state.Evidence.ExcludedAttacks);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void No_configuration_passes_without_its_attack_unless_other_tactics_were_tried_in_that_case()
    {
        string[] changes = ["sweep={guard.deviation: [0.05, 0.06, 0.07]}", "uncertainties={pump.budget: [30M USD]}"];
        var swept = Sweep(ReadText(Guarded, changes));

        var state = DecisionProcess.Apply(
            DecisionProcess.CreateVerdictSteps(), swept, CreateRunner(swept.Campaign), CancellationToken.None);

        var evidence = state.Evidence;
        var challenged = evidence.TacticSearches.Select(search => (search.Cell, search.StressCase))
            .Concat(evidence.AttackCases.Select(result => (result.Cell, result.StressCase)));
        Assert.All(state.Frontier.Cells, cell => Assert.True(cell.MeetsLimits));
        Assert.Equal(6, evidence.ExcludedAttacks.Count);
        Assert.Empty(evidence.ExcludedAttacks.Select(entry => (entry.Cell, entry.StressCase)).Except(challenged));
    }

    [Fact]
    public void A_limit_on_the_mean_profit_of_the_attacker_does_not_hide_the_exclusion()
    {
        var swept = Sweep(ReadText(Guarded, "limits=[guard.pauses.mean < 0.5, pump.profit.mean < 10k USD]"));

        var state = Exclude(swept);

        Assert.Single(state.Evidence.ExcludedAttacks);
        Assert.True(ExcludingRunner.GetProfit(state.Campaign, state.Results[0], "pump").Value < -1e6);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("pump.maxLoss: [100M USD]", false)]
    [InlineData("pump.rational: [false]", false)]
    [InlineData("pump.maxLoss: [1k USD]", true)]
    public void An_excluded_attack_returns_under_an_assumption_that_makes_its_loss_acceptable(
        string entry, bool holds)
    {
        var swept = Sweep(ReadText(Guarded, $"assumptions={{{entry}}}"));
        var runner = CreateRunner(swept.Campaign);

        var state = DecisionProcess.Apply(
            [new LosingAttackStep(), new AssumptionStep(new())], swept, runner, CancellationToken.None);

        Assert.Equal(holds, Assert.Single(state.Evidence.AssumptionChecks).Holds);
    }

    private static DecisionState Exclude(DecisionState swept) =>
        DecisionProcess.Apply([new LosingAttackStep()], swept, CreateRunner(swept.Campaign), CancellationToken.None);

    private static DecisionState Decide(DecisionState swept) => swept.With(
        DecisionProcess.Run(swept.Campaign, swept.Results, CreateRunner(swept.Campaign), CancellationToken.None));
}
