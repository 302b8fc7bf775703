using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Analysis.Tactics;

/// <summary>A small market whose oracle can be pushed, and helpers that search tactics against it.</summary>
internal static class TacticCampaigns
{
    /// <summary>The written push is too small to pay. A larger one pays only against the shallow pools.</summary>
    public const string Market = """
        version: 1
        campaign: tactics
        seed: 7
        paths: 32
        scenario:
          horizon: 30m
          tick: 1m
          instances:
            token: {kind: gbm-market, spot: 1 USD}
            pool: {kind: constant-product-venue, market: token, liquidity: 2M USD, arbitrageTiming: next-tick}
            twap: {kind: twap-oracle, venue: pool, window: 2m}
            lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 20M USD, initialUtilisation: 50 %, cohorts: 4,
              policy: top-up}
          stress:
            - {name: pump, at: 10m, attack: twap-manipulation, target: twap, lending: lender, budget: 20M USD,
               collateral: 10M USD, targetMultiple: 1.05, sizing: fixed, holdTime: 0s}
        uncertainties: {}
        objectives:
          lag: minimise twap.lag.mean
        limits:
          - lender.attackBadDebt.p50 < 100k USD
        """;

    public static Campaign Read(params string[] overrides) => ReadText(Market, overrides);

    public static Campaign ReadText(string text, params string[] overrides)
    {
        var problems = new DiagnosticBag();
        var root = (SpecMap)SpecReader.Read("tactics.yaml", Encoding.UTF8.GetBytes(text), problems)!;
        var campaign = CampaignOverrides.Read("tactics.yaml", root, overrides, BuiltInComponents.Catalog, problems);
        Assert.False(problems.HasErrors, problems.ToString());
        return campaign!;
    }

    public static DecisionState Sweep(Campaign campaign) =>
        new(campaign, CellRunner.Run(new ScenarioPlan(campaign)), DecisionEvidence.None);

    /// <summary>Runs the sweep and then the searches, without the other steps of a decision.</summary>
    public static DecisionState RunSearches(
        Campaign campaign, int workers = 2, int rounds = TacticStep.DefaultMaxRounds) =>
        RunSearches(Sweep(campaign), CreateRunner(campaign, workers), rounds);

    public static DecisionState RunSearches(
        DecisionState state, ICaseRunner runner, int rounds = TacticStep.DefaultMaxRounds)
    {
        var step = new TacticStep(rounds);
        while (step.Advance(state, runner) is { } evidence)
        {
            state = state.With(evidence);
        }

        return state;
    }

    public static RunAssessment Assess(DecisionState state, RunAssessor? omitted = null) =>
        AssumedChecks.Assess(state, isFinished: true, disputedCells: 0, omitted);

    public static ICaseRunner CreateRunner(Campaign campaign, int workers = 2) =>
        new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = workers });
}
