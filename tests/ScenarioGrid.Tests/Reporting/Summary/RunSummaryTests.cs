using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Tests.Reporting.Summary;

/// <summary>Tests the summary on a campaign whose results are given, so that every figure is known.</summary>
public class RunSummaryTests
{
    private const string Attack = "twap-manipulation";

    private static readonly Dictionary<string, Func<RunOutcome>> Shapes = new()
    {
        ["presets"] = SampleOutcome.WithPresets,
        ["one cell"] = SampleOutcome.NothingSwept,
        ["four axes"] = SampleOutcome.FourAxes,
        ["errors"] = SampleOutcome.Failing,
        ["none passes"] = SampleOutcome.FailingWithoutErrors,
        ["no objectives"] = SampleOutcome.WithoutObjectives,
        ["long names"] = SampleOutcome.LongNames,
        ["hostile names"] = () => SampleOutcome.Hostile("a\nb\t" + new string('x', 300)),
        ["no results"] = () => Create([]),
        ["long stress cases"] = () => SampleOutcome.AddStressCases(SampleOutcome.WithPresets(),
            [.. Enumerable.Range(0, 40).Select(i => (i + string.Concat(Enumerable.Repeat(" a.b 5 %,", 30)), -0.5))]),
    };

    public static TheoryData<string> ShapeNames { get; } = [.. Shapes.Keys];

    [Theory]
    [MemberData(nameof(ShapeNames))]
    public void The_summary_of_any_campaign_meets_the_limits_of_size(string shape) =>
        Summaries.AssertFits(Shapes[shape]());

    [Theory]
    [InlineData(7.99e6, false, 0, RunStatus.Open)]
    [InlineData(3e6, true, 0, RunStatus.Incomplete)]
    [InlineData(9e6, true, 0, RunStatus.Incomplete)]
    [InlineData(3e6, false, 1, RunStatus.Disputed)]
    public void A_run_without_a_firm_status_recommends_nothing(
        double loss, bool isInProgress, long disputed, RunStatus status)
    {
        var outcome = Create([1e6, 2e6, loss]).Reassess(isFinished: !isInProgress, disputed);

        Assert.Equal(status, Summarise(outcome).Status);
        Assert.DoesNotMatch("Recommended|Keep|Change|PASSES|M ✓", outcome.Print());
    }

    [Fact]
    public void The_headline_of_a_conditional_run_gives_the_break_even_value()
    {
        var condition = new PassCondition(new AssumedRange(["pool"], "refillTime", 60, 20, 150), BreakEven: 103);
        var check = new AssumptionCheck(2, Holds: false) { Inputs = 20, Value = 9e6, Condition = condition };
        var row = new CaseCheck(CaseId.Base, PassCheck.Assumptions, CaseOutcome.Conditional);
        var evidence = new DecisionEvidence { AssumptionChecks = [check], Checks = [new(2, row.Check, [row])] };

        var summary = Summarise(Create([1e6, 2e6, 3e6], evidence: evidence));

        Assert.Equal(RunStatus.Open, summary.Status);
        Assert.Matches("below about 100 s.*60 s", Assert.Single(summary.Find("holds-only-while")).Text);
        Assert.Equal(Verdict.Undecided, summary.Reported!.Configuration.Limits[0].Mark);
    }

    [Fact]
    public void An_alternative_to_a_condition_is_marked_if_it_lacks_other_checks()
    {
        var condition = new PassCondition(new AssumedRange(["pool"], "refillTime", 60, 20, 150), BreakEven: 103);
        var conditional = new CaseCheck(CaseId.Base, PassCheck.Assumptions, CaseOutcome.Conditional);
        var holding = new CaseCheck(CaseId.Base, PassCheck.Assumptions, CaseOutcome.Holds);
        var evidence = new DecisionEvidence
        {
            AssumptionChecks = [new(2, Holds: false) { Value = 9e6, Condition = condition }, new(1, Holds: true)],
            Checks = [new(2, conditional.Check, [conditional]), new(1, holding.Check, [holding])],
        };

        var summary = Summarise(Create([1e6, 2e6, 3e6], evidence: evidence));

        var finding = Assert.Single(summary.Find("unconditional-alternative"));
        Assert.Equal((1, "not-checked"), (finding.Cell, finding.Subject));
        Assert.Contains("not fully checked", finding.Text);
    }

    [Theory]
    [InlineData("{twap-manipulation.severity: [1.5]}", "TWAP manipulation 1.5 times as severe")]
    [InlineData("{pool.refillTime: [0s]}", "Pool refill time one block")]
    [InlineData("{vaults.ratioDecay: [4]}", "Concentration of debt near liquidation (vaults) 4")]
    [InlineData("{cases: [{eth.spot: 10 USD, vaults.debt: 1B USD}]}", "ETH spot $10, vaults debt $1B")]
    [InlineData("{vaults.debt: [1B USD]}\nlabels: {vaults.debt: Loans}", "Loans $1B")]
    public void A_stress_case_is_shown_under_a_label_instead_of_its_keys(string uncertainties, string label)
    {
        var outcome = Create([1e6, 2e6, 3e6], uncertainties: $"uncertainties: {uncertainties}");

        Assert.Equal(label, Summarise(outcome).Reported!.Configuration.LimitsByCase[0][1].StressCaseLabel);
        Assert.DoesNotContain(outcome.Campaign.Warnings, warning => warning.Code == "NO_EFFECT");
    }

    [Fact]
    public void A_tactic_that_breaks_the_current_configuration_is_shown_with_its_figures_and_command()
    {
        var tactic = CreateTactic(cell: 2, loss: 24e6, profit: 5e6, Verdict.Fail);
        var griefing = CreateTactic(cell: 0, loss: 12e6, profit: -4e6, Verdict.Pass);
        var evidence = new DecisionEvidence
        {
            AttackCases = [tactic],
            TacticSearches =
            [
                new TacticSearchResult(2, Attack, null, 60) { Best = tactic },
                new TacticSearchResult(0, Attack, null, 70) { CheapestGriefing = griefing },
            ],
        };

        var outcome = Create([1e6, 2e6, 3e6], evidence: evidence);

        var summary = Summarise(outcome);
        var attacks = new EvidenceBlocks(new ReportData(outcome)).Checks()[0];
        Assert.Equal(RunStatus.Fail, summary.Status);
        Assert.Empty(summary.Find("tactics-not-searched"));
        Assert.Equal($"{Attack}|current|base|$40M|$5M|$24M|fail", GetRow(attacks));
        var notes = attacks.Notes.ToDictionary(note => note.Label);
        Assert.Matches("no profitable tactic.*70 trials in the tested scenario", notes["Attack"].Text);
        Assert.Equal(-4e6, Assert.Single(summary.Find("griefing-breaks-limit")).Figures["profit"]);
        Assert.Contains("griefing factor 3)", notes["Griefing"].Text, StringComparison.Ordinal);
        Assert.Contains($"--set {Attack}.targetMultiple=2.3 ", notes["Tactic"].Command, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(60, false)]
    [InlineData(3600, true)]
    public void A_large_rise_in_downtime_that_no_limit_covers_is_a_warning(double seconds, bool isWarning)
    {
        var outcome = Create([1e6, 9e6, 10e6], firstCellDowntime: seconds);

        Assert.Equal(isWarning ? [3600] : [], Summarise(outcome).Find("added-downtime").Select(f => f.Figures["mean"]));
    }

    [Fact]
    public void The_assumptions_list_the_shocks_of_the_base_case()
    {
        var campaign = TestCampaigns.Parse("""
            version: 1
            campaign: shocks
            paths: 8
            scenario:
              horizon: 2d
              tick: 1h
              instances: {eth: {kind: gbm-market}}
              stress:
                - {name: crash, at: 6h, shock: price-jump, market: eth, size: -30 %, recovery: 0s}
                - {at: 1h, jitter: 1h, shock: volatility, market: eth, multiple: 2}
                - {name: unused, at: 9h, severity: 0, shock: price-jump, market: eth, size: +10 %}
            sweep: {volatility.multiple: [2, 3]}
            """);

        Assert.Equal(
            "Price jump (eth) at 6 h: recovery never, size -30 %. Volatility (eth) at 1 h or later: multiple varied.",
            Assert.Single(ShockSummary.GetNotes(campaign)).Text);
    }

    [Fact]
    public void The_shocks_of_different_named_cases_are_listed_apart()
    {
        var notes = ShockSummary.GetNotes(TestCampaigns.Parse(TestCampaigns.ReadCase("summary/endless-cost"))).ToList();

        Assert.Equal(["Case busy", "Case theft"], notes.Select(note => note.Text.Split(':')[0]));
        Assert.Equal([false, true], notes.Select(note => note.Text.Contains("Key compromise")));
    }

    [Fact]
    public void A_passing_current_configuration_is_kept_and_its_untested_tactics_are_named()
    {
        var summary = Summarise(Create([1e6, 2e6, 3e6]));

        var screen = new SummaryScreen(summary);
        Assert.Equal((RunStatus.Pass, "Keep"), (summary.Status, screen.Action));
        Assert.Equal(
            "Bad debt, mean|Security|$3M ✓|$8M|38%|$2.9M to $3.1M|Scenario", GetRow(SummaryTables.Limits(screen)));
        Assert.Single(summary.Find("tactics-not-searched"));
    }

    [Fact]
    public void A_change_shows_both_statuses_both_worst_cases_and_its_cost()
    {
        var evidence = new DecisionEvidence { ChangeCosts = [new ChangeCost(0, "vaults", 30e6, 120e6)] };

        var summary = Summarise(Create([1e6, 2e6, 3e6], stressFactor: 5, evidence));

        var screen = new SummaryScreen(summary);
        Assert.Equal([Verdict.Fail, Verdict.Pass], screen.Badges.Select(badge => badge.Verdict));
        Assert.Equal([new HeadlineValue("Liquidation threshold", "85%", "75%")], screen.Headline);
        Assert.Equal([15e6, 5e6], screen.Rows[0].Readings.Select(reading => reading.Value));
        Assert.Equal(30e6, Assert.Single(summary.Find("change-cost")).Figures["liquidatable"]);
        Assert.Single(summary.Find("narrow-sweep"));
    }

    [Theory]
    [InlineData(24e6, "$2M ✓ $18M ✗; not run $24M ✗")]
    [InlineData(12e6, "$2M ✓ $18M ✗")]
    public void A_tactic_that_only_one_configuration_faced_gets_a_row_of_its_own(double loss, string expected)
    {
        var evidence = new DecisionEvidence { AttackCases = [CreateTactic(cell: 2, loss, profit: 5e6, Verdict.Fail)] };

        var screen = new SummaryScreen(Summarise(Create([1e6, 2e6, 9e6], stressFactor: 2, evidence)));

        var rows = screen.Rows.Where(row => row.Metric.Limit is not null)
            .Select(row => $"{ReadingText.Format(row.Metric, row.Reported).Text} "
                + ReadingText.Format(row.Metric, row.Today!).Text);
        Assert.Equal(expected, string.Join("; ", rows));
    }

    [Theory]
    [InlineData(1.2e6, 1.2e6)]
    [InlineData(0.9e6, 1e6)]
    public void The_table_shows_the_judged_figure_even_if_a_check_hardly_moves_it(double tactic, double judged)
    {
        var evidence = new DecisionEvidence { AttackCases = [CreateTactic(1, tactic, profit: 1, Verdict.Pass)] };
        var summary = Summarise(Create([0.5e6, 1e6, 9e6], evidence: evidence, objective: "maximise"));
        ComparedColumn[] columns = [new(CellRole.TooTight, summary.Configurations[0]), summary.Reported!];

        var row = new SummaryScreen(summary with { Columns = columns }).Rows[0];

        Assert.Equal([0.5e6, judged], row.Readings.Select(reading => reading.Value));
        Assert.Equal(judged / 8e6, row.Reported.Share);
    }

    [Theory]
    [InlineData(1 + 1e-15, false)]
    [InlineData(1.01, true)]
    public void A_stress_case_decides_only_if_it_differs_by_more_than_rounding(double factor, bool decides)
    {
        var summary = Summarise(Create([1e6, 2e6, 3e6], stressFactor: factor));

        Assert.Equal(decides, summary.Scenario.Any(named => named.IsStressCase));
    }

    [Fact]
    public void An_undecided_figure_is_printed_with_its_interval() =>
        Assert.Contains("$7.99M ($7.9M to $8.1M) ?", Create([7.99e6, 9e6, 10e6]).Print());

    [Fact]
    public void An_undecided_estimate_is_not_rounded_onto_the_ends_of_its_interval()
    {
        var limit = Summarise(Create([1e6, 2e6, 3e6])).Limits[0];

        var reading = limit.Read(new Estimate(8.07e6, 7.98e6, 8.09e6, 0.03e6, 64));

        Assert.Equal("$8.07M ($7.9M to $8.1M)", ReadingText.FormatValue(limit, reading));
    }

    [Fact]
    public void A_better_configuration_that_is_undecided_is_named()
    {
        var finding = Assert.Single(Summarise(Create([1e6, 7.99e6, 10e6], objective: "maximise")).Find("passed-over"));

        Assert.Equal((1, "inconclusive"), (finding.Cell, finding.Subject));
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void A_later_loss_within_its_limit_is_not_reported_beside_a_later_breach(bool breaches, int expected)
    {
        var stressed = new CaseId("vaults.debt 200M USD");
        var holds = new CaseCheck(stressed, PassCheck.Horizon, CaseOutcome.Holds) { LaterValues = [new(0, 2e6)] };
        var reason = new Finding(FindingCode.HorizonTooShort, FindingSeverity.Error).With("value", 11e6)
            .With("horizon", 86_400) with { Subject = "vaults.badDebt.mean < 8M USD" };
        var breach = new CaseCheck(CaseId.Base, PassCheck.Horizon, CaseOutcome.NotTested) { Reason = reason };
        var evidence = new DecisionEvidence
        {
            Checks = [breaches
                ? new(0, PassCheck.Losses, [holds, breach]) { Rejection = breach }
                : new(0, PassCheck.Losses, [holds])],
        };

        var summary = Summarise(Create([1e6, 9e6, 10e6], evidence: evidence));

        Assert.Equal(0, summary.Reported!.Configuration.Cell);
        Assert.Equal(expected, summary.Findings.Count(finding => finding.Code == FindingCode.LaterLoss));
    }

    [Fact]
    public void A_cheaper_configuration_that_a_check_rejected_shows_its_reason_and_figure()
    {
        var reason = new Finding(FindingCode.HorizonTooShort, FindingSeverity.Error).With("value", 11e6)
            .With("horizon", 86_400) with { Subject = "vaults.badDebt.mean < 8M USD" };
        var row = new CaseCheck(CaseId.Base, PassCheck.Horizon, CaseOutcome.NotTested) { Reason = reason };
        var evidence = new DecisionEvidence { Checks = [new(0, PassCheck.Losses, [row]) { Rejection = row }] };

        var summary = Summarise(Create([1e6, 2e6, 10e6], evidence: evidence));

        var finding = Assert.Single(summary.Find("passed-over"));
        Assert.Equal((0, "hidden-loss", 11e6), (finding.Cell, finding.Subject, finding.Figures["value"]));
        Assert.Equal(ReadingSource.AfterHorizon, summary.Configurations[0].Limits[0].Source);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void No_configuration_of_a_draft_passes(bool isDraft, int passes)
    {
        var summary = Summarise(Create([1e6, 2e6, 3e6], isDraft: isDraft));

        Assert.Equal(passes, summary.Configurations.Count(c => c.Status == RunStatus.Pass));
        Assert.Equal(passes, new SummaryScreen(summary).Badges.Count(badge => badge.Verdict == Verdict.Pass));
        Assert.Equal(isDraft, new SummaryScreen(summary).Title.Contains("draft"));
    }

    [Fact]
    public void A_campaign_overrides_the_goal_of_a_measure()
    {
        var outcome = Create([1e6, 2e6, 3e6], uncertainties: "goals: {vaults.badDebt: capital-efficiency}");

        Assert.Equal(MeasureGoal.CapitalEfficiency, Summarise(outcome).Limits[0].Goal);
        Assert.ThrowsAny<Exception>(() => Create([], uncertainties: "goals: {vaults.badDebt: safety}"));
    }

    [Theory]
    [InlineData(true, "≥ $2M")]
    [InlineData(false, "$2M ✓")]
    public void A_figure_that_the_horizon_cut_off_is_a_bound_without_a_tick(bool grows, string other)
    {
        var row = new CaseCheck(CaseId.Base, PassCheck.Horizon, CaseOutcome.Holds)
        {
            LaterValues = grows ? [new LaterValue(0, 7e6)] : [],
        };
        var evidence = new DecisionEvidence { Checks = [new(2, row.Check, [row])] };

        var summary = Summarise(Create([1e6, 2e6, 3e6], evidence: evidence));

        string Format(int cell) => ReadingText.Format(summary.Limits[0], summary.Configurations[cell].Limits[0]).Text;
        Assert.Equal((other, grows ? "$7M ✓" : "$3M ✓"), (Format(1), Format(2)));
        Assert.Equal(grows, summary.Configurations[2].Objectives[0].IsPartial);
        Assert.Equal(grows, summary.Losses[0].IsPartial);
        Assert.Equal(grows, summary.Find("figures-cut-off").Count == 1);
    }

    [Fact]
    public void The_largest_remaining_risk_ranks_first()
    {
        var route = LabelledFinding.Caveat(FindingCode.LargestRoute, FindingTopic.StillAtRisk, "").With("takes", 1e6);
        var loss = LabelledFinding.Caveat(FindingCode.UncoveredLoss, FindingTopic.StillAtRisk, "").With("es99", 5e6);

        Assert.Equal((1e6, 5e6), (RiskTemplates.GetAmount(route), RiskTemplates.GetAmount(loss)));
    }

    [Fact]
    public void A_figure_claims_no_more_than_is_known()
    {
        var limit = Summarise(Create([1e6, 2e6, 3e6])).Limits[0];
        var reading = limit.Read(Known(1e6));
        var open = reading with { High = double.PositiveInfinity, Mark = Verdict.Undecided };

        Assert.Equal("minus infinity", limit.Format(double.NegativeInfinity));
        Assert.Equal("$1M (median)", ReadingText.FormatValue(limit, reading with { IsMedian = true }));
        Assert.Equal("$1M (too few paths)", ReadingText.FormatValue(limit, open));
        Assert.Equal("≥ 13%", ReadingText.FormatUse(limit, reading with { IsPartial = true }));
    }

    [Fact]
    public void Of_tied_cases_the_one_that_fails_today_is_shown()
    {
        var screen = new SummaryScreen(Summarise(Create([0, 2e6, 3e6], stressFactor: 5)));

        Assert.Equal("Vaults debt $200M", screen.Rows[0].Case);
        Assert.Equal("Today fails if", screen.Scenario[^1].Label);
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData(", cases: [{eth.spot: 10 USD}]", 1)]
    public void Listed_cases_are_said_to_be_outside_the_combined_case(string listed, int findings)
    {
        var text = $"uncertainties: {{vaults.debt: [1B USD], pool.refillTime: [5m]{listed}}}";

        Assert.Equal(findings, Summarise(Create([1, 2, 3], uncertainties: text)).Find("cases-not-combined").Count);
    }

    [Fact]
    public void A_campaign_names_its_total_cost()
    {
        var outcome = Create([], uncertainties: "costs: {debt: vaults.badDebt}\nlabels: {totalCost: Cost a year}");

        Assert.Equal("Cost a year, mean", Metric.FromObjectives(outcome.Campaign)[0].Label);
    }

    [Fact]
    public void Every_finding_code_has_a_template()
    {
        var data = new ReportData(Create([1e6, 2e6, 3e6]));
        var templates = new FindingTemplates(data, data.Summarise());
        string[] figures = ["cells", "done", "budget", "fineTick", "gain", "duration", "horizon"];
        var blank = new Finding(default, FindingSeverity.Error) { Subject = data.Campaign.Limits[0].Text, Cell = 2 };
        var sample = figures.Aggregate(blank, (finding, figure) => finding.With(figure, 60));

        // The later codes are caveats, whose templates look up their subjects. The tests of each cover them.
        var assessed = Enum.GetValues<FindingCode>().Where(code => code < FindingCode.LowersRisk);

        Assert.All(assessed, code => Assert.NotEmpty(templates.Fill(sample with { Code = code }).Text));
    }

    private static RunSummary Summarise(RunOutcome outcome)
    {
        Summaries.AssertFits(outcome);
        return outcome.Summarise();
    }

    private static string GetRow(TextBlock block, int row = 0) =>
        string.Join('|', block.Tables[0].Rows[row].Values.Select(value => value.Text));

    private static Estimate Known(double value) => new(value, 0.99 * value, 1.01 * value, 0.005 * value, 64);

    private static AttackCaseResult CreateTactic(long cell, double loss, double profit, Verdict verdict) =>
        new(cell, Attack, null, [new InputOverride(Attack, "targetMultiple", 2.3)], [Known(loss), Known(loss)],
            Estimate.Exact(profit, 64), verdict)
        {
            Capital = 40e6,
            VictimLoss = loss,
        };

    /// <summary>Creates a run in which each cell has a given bad debt. Cell 2 is the current one.</summary>
    private static RunOutcome Create(
        double[] losses, double stressFactor = 1, DecisionEvidence? evidence = null,
        string uncertainties = "uncertainties: {vaults.debt: [200M USD]}", string objective = "minimise",
        double firstCellDowntime = 0, bool isDraft = false)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: summary
            draft: {{(isDraft ? "true" : "false")}}
            paths: 64
            scenario:
              horizon: 2h
              tick: 12s
              instances:
                eth: {kind: gbm-market}
                chain: {kind: proof-of-stake-chain}
                pool: {kind: constant-product-venue, market: eth, refillTime: 1m}
                twap: {kind: twap-oracle, venue: pool}
                vaults: {kind: cdp-lending, oracle: twap, router: pool, policy: top-up}
              stress:
                - {attack: twap-manipulation, at: 10m, target: twap, lending: vaults}
            sweep: {vaults.liquidationThreshold: [75 %, 80 %, 85 %]}
            current: {vaults.liquidationThreshold: 85 %}
            {{uncertainties}}
            objectives: {loss: {{objective}} vaults.badDebt.mean}
            limits: [vaults.badDebt.mean < 8M USD]
            """);
        var count = campaign.Measures.Count * campaign.Statistics.Count;
        var badDebt = campaign.IndexOfMeasure("vaults.badDebt");
        Estimate[] Fill(double loss) =>
            [.. Enumerable.Range(0, count).Select(i => Known(i / campaign.Statistics.Count == badDebt ? loss : 0))];
        Estimate[] Stress(double loss, int index) => [Known(stressFactor * loss + index), Known(stressFactor * loss)];
        var results = losses.Select((loss, cell) => new CellResult(cell, Fill(loss), null)
        {
            StressCases = [.. campaign.StressCases.All.Select((_, index) => Stress(loss, index))],
        }).ToList();
        var downtime = campaign.IndexOfMeasure("chain.downtime") * campaign.Statistics.Count;
        results.FirstOrDefault()?.Estimates.AsSpan(downtime, campaign.Statistics.Count).Fill(Known(firstCellDowntime));
        return SampleAssessment.CreateOutcome(campaign, results, evidence);
    }
}
