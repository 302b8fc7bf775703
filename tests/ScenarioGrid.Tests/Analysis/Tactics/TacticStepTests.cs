using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Bench.Survival;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using static ScenarioGrid.Tests.Analysis.Tactics.TacticCampaigns;

namespace ScenarioGrid.Tests.Analysis.Tactics;

[Trait("Length", "Long")]
public sealed class TacticStepTests
{
    private const string Depths = "sweep={pool.liquidity: [2M USD, 3M USD, 20B USD]}";
    private const string CheapestPool = "objectives={cost: minimise pool.depth.mean}";
    private const string DeepPool = "pool.liquidity=20B USD";

    private static readonly JsonSerializerOptions Json =
        new() { NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals };

    [Fact]
    public void The_choice_is_repeated_until_it_survives_its_own_search_and_an_independent_one()
    {
        var campaign = Read(Depths, CheapestPool);
        var swept = Sweep(campaign);

        var state = RunSearches(swept, CreateRunner(campaign));

        Assert.Equal(0, swept.Frontier.Recommendation!.Cell.Index);
        Assert.All(swept.Frontier.Cells, cell => Assert.True(cell.MeetsLimits));
        Assert.Equal([Verdict.Fail, Verdict.Fail, Verdict.Pass], state.Frontier.Cells.Select(cell => cell.Verdict));
        Assert.Equal(2, state.Frontier.Recommendation!.Cell.Index);
        Assert.Equal([0, 2], state.Evidence.TacticSearches.Select(search => search.Cell));
        Assert.Equal(AttackCaseOrigin.OtherConfiguration, state.Frontier.Cells[1].AttackCases[0].Origin);
        Assert.Equal(swept.Frontier.Cells.Select(c => c.Objectives), state.Frontier.Cells.Select(c => c.Objectives));
        var audit = new TacticAudit(Paths: 32) { Tactics = 200 };
        var independent = Assert.Single(audit.Search(campaign, state.Grid.Settings(2), CreateRunner(campaign)));
        Assert.Equal(Verdict.Pass, independent.Best?.Verdict ?? Verdict.Pass);
        Assert.True(independent.TacticsTried > 2 * state.Evidence.TacticSearches[1].TacticsTried);
    }

    [Fact]
    public void A_tactic_that_breaks_the_current_configuration_fails_the_run_and_is_reported()
    {
        var state = RunSearches(Read("current={twap.window: 2m}"));

        var assessment = Assess(state);
        var best = Assert.Single(state.Evidence.TacticSearches).Best!;
        Assert.Equal(RunStatus.Fail, assessment.Status);
        Assert.Equal(RecommendedAction.None, state.Frontier.Recommendation!.Action);
        Assert.InRange(best.Profit.Value, 1, best.VictimLoss);
        Assert.InRange(best.Capital, 1, 30e6);
        var finding = Assert.Single(assessment.Findings, finding => finding.Code == FindingCode.TacticBreaksLimit);
        Assert.Equal(FindingSeverity.Error, finding.Severity);
        Assert.Equal(best.VictimLoss, finding.Figures["victimLoss"]);
    }

    [Theory]
    [InlineData("sweep={pool.liquidity: [2M USD, 3M USD], twap.window: [1m, 2m]}")]
    [InlineData("current={twap.window: 3m}")]
    public void The_replay_arguments_reproduce_the_attack_bit_for_bit(string cells)
    {
        var state = RunSearches(Read(cells));
        var attack = state.Evidence.AttackCases[^1];

        var arguments = AttackReplay.GetArguments(state.Campaign, attack);

        var overrides = arguments.Chunk(2).Select(pair => pair[0] == "--set" ? pair[1] : $"{pair[0][2..]}={pair[1]}");
        var replay = RunSearches(ReadText(state.Campaign.Text, [.. overrides]));
        var campaign = replay.Campaign;
        var result = Assert.Single(replay.Results);
        Assert.Equal(attack.Profit, result.At(campaign.IndexOfMeasure("pump.profit"), 0, campaign.Statistics.Count));
        Assert.Equal(Verdict.Fail, replay.Frontier.Cells[0].Verdict);
        Assert.Equal(0, Assert.Single(replay.Evidence.TacticSearches).TacticsTried);
    }

    [Theory]
    [InlineData("pump.targetMultiple=0.5")]
    [InlineData("pump.at=29m")]
    public void An_unpinned_tactic_in_the_file_does_not_change_the_status(string tactic)
    {
        Assert.Equal(RunStatus.Fail, Assess(RunSearches(Read(tactic))).Status);
        Assert.Equal(RunStatus.Pass, Assess(RunSearches(Read(tactic, DeepPool))).Status);
    }

    [Fact]
    public void More_resources_never_make_a_configuration_safer()
    {
        string[] budgets = ["1k USD", "20M USD", "50B USD"];

        var verdicts = budgets.Select(budget => RunSearches(Read($"pump.budget={budget}")).Frontier.Cells[0].Verdict);

        Assert.Equal([Verdict.Pass, Verdict.Fail, Verdict.Fail], verdicts);
    }

    [Fact]
    public void A_breach_that_costs_the_attacker_money_breaks_a_configuration_only_for_a_griefer()
    {
        string[] costly = ["pool.liquidity=200M USD", "pump.budget=5B USD", "paths=64"];

        var rational = RunSearches(Read(costly));
        var griefing = rational.Evidence.TacticSearches[0].CheapestGriefing!;
        var maxLoss = FormattableString.Invariant($"pump.maxLoss={-4 * griefing.Profit.Value} USD");
        var griefer = RunSearches(Read([.. costly, maxLoss]));

        Assert.Equal(Verdict.Pass, rational.Frontier.Cells[0].Verdict);
        Assert.True(griefing.Profit.High < 0);
        Assert.True(griefing.VictimLoss > 100e3);
        Assert.Contains(Assess(rational).Findings, finding => finding.Code == FindingCode.GriefingBreaksLimit);
        Assert.Equal(Verdict.Fail, griefer.Frontier.Cells[0].Verdict);
    }

    [Fact]
    public void An_attack_that_occurs_only_in_a_user_defined_stress_case_is_searched_there()
    {
        var state = RunSearches(Read("pump.severity=0", "uncertainties={pump.severity: [1]}"));

        var cell = state.Frontier.Cells[0];
        Assert.NotNull(Assert.Single(state.Evidence.TacticSearches).StressCase);
        Assert.Equal(Verdict.Pass, cell.AttackVerdict);
        Assert.Equal(Verdict.Fail, cell.Verdict);
        Assert.NotNull(Assert.Single(cell.StressCases).Attack);
    }

    [Theory]
    [InlineData("[2M USD, 30B USD]")]
    [InlineData("[30B USD, 2M USD]")]
    public void The_order_of_the_levels_of_an_uncertainty_does_not_hide_a_broken_case(string levels)
    {
        var state = RunSearches(Read(DeepPool, "pump.fixed=[sizing]", $"uncertainties={{pool.liquidity: {levels}}}"));

        Assert.Equal(RunStatus.Fail, Assess(state).Status);
        Assert.Equal("pool.liquidity 2M USD", Assert.Single(state.Frontier.Cells[0].BrokenCases).Name);
    }

    [Fact]
    public void The_combined_case_takes_the_adverse_levels_if_the_written_tactic_is_harmless_at_all_of_them()
    {
        const string Levels = "uncertainties={pool.liquidity: [2M USD, 10B USD], pump.budget: [20M USD, 2k USD]}";

        var cell = RunSearches(Read(DeepPool, "pump.budget=1k USD", Levels, "paths=8")).Frontier.Cells[0];

        Assert.Equal(Verdict.Fail, cell.Verdict);
        Assert.Equal(cell.StressCases[^1], Assert.Single(cell.BrokenCases));
    }

    [Fact]
    public void An_option_is_challenged_even_if_the_budget_allows_no_search()
    {
        var state = RunSearches(Read(Depths, CheapestPool, "current={pool.liquidity: 20B USD}", "paths=8"));

        Assert.Equal([2], state.Evidence.TacticSearches.Select(search => search.Cell));
        Assert.Equal([Verdict.Fail, Verdict.Fail, Verdict.Pass], state.Frontier.Cells.Select(cell => cell.Verdict));
        Assert.Empty(state.Frontier.Recommendation!.Options);
    }

    [Fact]
    public void A_sweep_of_circumstances_is_challenged_beyond_its_first_passing_cell()
    {
        var text = Market.Replace("objectives:\n  lag: minimise twap.lag.mean\n", "", StringComparison.Ordinal);

        var state = RunSearches(ReadText(text, "sweep={pump.budget: [1k USD, 20M USD]}", "paths=8"));

        Assert.Null(state.Frontier.Recommendation);
        Assert.Equal([Verdict.Pass, Verdict.Fail], state.Frontier.Cells.Select(cell => cell.Verdict));
    }

    [Theory]
    [InlineData("1.4 %", Verdict.Fail)]
    [InlineData("1.6 %", Verdict.Undecided)]
    public void A_limit_that_the_market_breaches_in_its_tail_is_not_blamed_on_an_attack(string limit, Verdict verdict)
    {
        string[] pins = ["pump.fixed=[maxWait, repeat, holdTime, sizing, bundled]", "pump.maxLoss=1M USD"];

        var state = RunSearches(Read([DeepPool, $"limits=[token.drawdown.p99 < {limit}]", "paths=256", .. pins]));

        Assert.Equal(verdict, state.Frontier.Cells[0].Limits[0].Verdict);
        Assert.NotEqual(Verdict.Fail, state.Frontier.Cells[0].AttackVerdict);
    }

    [Theory]
    [InlineData("pump.at=29m", FindingCode.AttackExceedsHorizon)]
    [InlineData("pump.at=10m", FindingCode.AttackUnprofitable)]
    public void An_attack_is_not_reported_as_blocked_if_another_tactic_works(string tactic, FindingCode code)
    {
        var swept = Sweep(Read(tactic, "paths=8"));

        var state = RunSearches(swept, CreateRunner(swept.Campaign));

        Assert.Contains(Assess(swept).Findings, finding => finding.Code == code);
        Assert.DoesNotContain(Assess(state).Findings, finding => finding.Code == code);
    }

    [Fact]
    public void Cells_outside_a_refuted_shortlist_do_not_make_the_run_pass()
    {
        var swept = Sweep(Read("sweep={pool.liquidity: [2M USD, 3M USD]}", "paths=8"));
        var shortlist = new DecisionState(swept.Campaign, [swept.Results[0]], DecisionEvidence.None);
        var omitted = RunAssessor.Create(swept.Campaign, swept.Grid);
        omitted.Add(swept.Results[1]);

        var state = RunSearches(shortlist, CreateRunner(swept.Campaign));

        Assert.Equal(RunStatus.Open, Assess(state, omitted).Status);
    }

    [Fact]
    public void A_tactic_that_breaks_a_stress_case_is_also_tried_in_the_base_case()
    {
        var swept = Sweep(Read("current={twap.window: 2m}", "uncertainties={pump.severity: [1.5]}", "paths=8"));
        var missed = new TacticSearchResult(Cell: 0, "pump", StressCase: null, TacticsTried: 60);
        var state = swept.With(new DecisionEvidence { TacticSearches = [missed] });

        state = RunSearches(state, CreateRunner(swept.Campaign));

        Assert.Equal(Verdict.Fail, state.Frontier.Cells[0].AttackVerdict);
        Assert.Equal(RunStatus.Fail, Assess(state).Status);
    }

    [Fact]
    public void The_combined_case_is_also_searched_at_the_levels_that_the_attacker_prefers()
    {
        const string Levels = "uncertainties={pool.liquidity: [2M USD], pump.budget: [20M USD]}";
        var swept = Sweep(Read(DeepPool, "pump.budget=1k USD", Levels, "paths=8"));

        // The written tactic appears to do slightly better with the thin pool, so the sweep combines the deep one.
        var result = swept.Results[0];
        Estimate[] thinPool = [result.StressCases[0][0], Estimate.Exact(-1, 8)];
        result = result with { StressCases = [thinPool, result.StressCases[1], result.StressCases[1]] };
        var state = new DecisionState(swept.Campaign, [result], DecisionEvidence.None);

        var cell = RunSearches(state, CreateRunner(swept.Campaign)).Frontier.Cells[0];

        Assert.Equal(cell.StressCases[^1], Assert.Single(cell.BrokenCases));
    }

    [Theory]
    [InlineData(90e3, Verdict.Pass)]
    [InlineData(98e3, Verdict.Undecided)]
    public void A_tactic_that_is_tested_again_must_pass_with_a_wider_interval(double upperBound, Verdict verdict)
    {
        var campaign = Read("paths=8");
        var attack = campaign.Instances.Index().Single(instance => instance.Item.Kind.IsAttack).Index;
        var target = new AttackTarget(campaign, 0, [], attack, Paths: 8);
        var confirmation = new TacticConfirmation(new TrialRunner(new FixedRunner(campaign, upperBound)));

        var trial = Assert.Single(confirmation.Decide(confirmation.Screen([(target, target.Space.Written)])));

        Assert.Equal(32, trial.Paths);
        Assert.Equal(verdict, trial.Verdict);
    }

    [Fact]
    public void Pinned_tactics_keep_their_values()
    {
        var state = RunSearches(Read("pump.fixed=[at, targetMultiple]"));

        var search = Assert.Single(state.Evidence.TacticSearches);
        Assert.Equal(["at", "targetMultiple"], search.Pinned);
        Assert.DoesNotContain(state.Evidence.AttackCases[0].Tactic, input => search.Pinned.Contains(input.Name));
        Assert.True(state.Frontier.Cells[0].MeetsLimits);
    }

    [Fact]
    public void Configurations_without_a_search_are_undecided_after_the_last_round()
    {
        var state = RunSearches(Read(Depths, CheapestPool), rounds: 1);

        var verdicts = state.Frontier.Cells.Select(cell => cell.Verdict);
        Assert.Equal([Verdict.Fail, Verdict.Fail, Verdict.Undecided], verdicts);
        Assert.Equal(RunStatus.Open, Assess(state).Status);
        Assert.Contains(Assess(state).Findings, finding => finding.Code == FindingCode.TacticRoundsExhausted);
    }

    [Fact]
    public void A_tactic_that_cannot_be_simulated_prevents_a_pass()
    {
        var campaign = Read(DeepPool);
        var runner = new ProxyRunner(CreateRunner(campaign), request =>
            request.Overrides.Any(input => input is { Name: "targetMultiple", Value: > 10 }) ? null : request);

        var state = RunSearches(Sweep(campaign), runner);

        Assert.Equal(RunStatus.Open, Assess(state).Status);
        Assert.True(state.Evidence.TacticSearches[0].TacticsFailed > 0);
        Assert.Contains(Assess(state).Findings, finding => finding.Code == FindingCode.TacticError);
    }

    [Theory]
    [InlineData("pool.liquidity=2M USD", true)]
    [InlineData(DeepPool, false)]
    public void A_found_tactic_that_breaches_a_limit_at_a_shorter_tick_withholds_the_pass(string pool, bool breaches)
    {
        var swept = Sweep(Read(pool, "paths=8"));

        // The run is made to believe that the push is within the limit.
        InputOverride[] push = [new("pump", "targetMultiple", 2)];
        Estimate[] criteria = [Estimate.Exact(0, 8), Estimate.Exact(0, 8)];
        var tactic = new AttackCaseResult(0, "pump", null, push, criteria, Estimate.Exact(1, 8), Verdict.Pass)
        {
            AttemptProbability = 1,
            Settings = swept.Grid.Settings(0),
        };
        var state = swept.With(new DecisionEvidence { AttackCases = [tactic] });

        var evidence = DecisionProcess.CheckTimeStep(state, CreateRunner(state.Campaign));

        var assessment = Assess(state.With(evidence));
        Assert.Equal("pump", evidence.TimeStep!.Tactic!.Attack);
        Assert.Equal(breaches ? RunStatus.Open : RunStatus.Pass, assessment.Status);
        Assert.Equal(breaches, assessment.Findings.Any(finding => finding.Code == FindingCode.TimeStepChangesTactic));
    }

    [Fact]
    public void The_evidence_has_the_same_bits_for_any_number_of_workers()
    {
        var campaign = Read("sweep={pool.liquidity: [2M USD, 3M USD]}", "paths=16");

        var evidence = ((int[])[1, 5]).Select(n => JsonSerializer.Serialize(RunSearches(campaign, n).Evidence, Json));

        Assert.Single(evidence.Distinct());
    }

    [Fact]
    [Trait("Run", "Nightly")]
    public void A_larger_push_than_the_written_one_breaks_a_five_minute_window_on_Black_Thursday()
    {
        var campaign = ReadText(TestCampaigns.ReadCase("attacker-pushes-harder"), "paths=32");
        var swept = Sweep(campaign);

        var state = RunSearches(swept, CreateRunner(campaign));

        Assert.True(swept.Frontier.Cells[0].MeetsLimits);
        Assert.Equal(RecommendedAction.None, state.Frontier.Recommendation!.Action);
        var best = state.Evidence.TacticSearches[0].Best!;
        Assert.Equal(Verdict.Fail, best.Verdict);
        Assert.True(best.Profit.Low > 0);
        Assert.True(best.VictimLoss > 12.5e6, $"the victims lose {best.VictimLoss} USD");
    }

    /// <summary>Estimates every measure as 80,000. The given upper bound applies above 8 paths.</summary>
    private sealed class FixedRunner(Campaign campaign, double upperBound) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) => [.. requests.Select(Create)];

        private CellResult Create(CaseRequest request)
        {
            var estimate = new Estimate(80e3, 70e3, request.Paths > 8 ? upperBound : 120e3, 5e3, request.Paths);
            var isRetest = request.Retest is { Stages: [8, 32], Limits: [_, ..] };
            estimate = isRetest ? estimate.WidenForRepeatedTest() : estimate;
            var count = campaign.Measures.Count * campaign.Statistics.Count;
            return new CellResult(0, [.. Enumerable.Repeat(estimate, count)], Error: null);
        }
    }

    /// <summary>Changes each request before it is simulated. A request that becomes null gives an error.</summary>
    private sealed class ProxyRunner(ICaseRunner inner, Func<CaseRequest, CaseRequest?> change) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) =>
            [.. requests.Select(change).Select(r => r is null ? new CellResult(0, [], "fault") : inner.Run([r])[0])];
    }
}
