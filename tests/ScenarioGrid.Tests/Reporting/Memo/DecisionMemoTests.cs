using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.DecisionCharts;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.MemoParts;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Memo;

/// <summary>Tests the memo on a campaign whose results are given, so that every figure is known.</summary>
public class DecisionMemoTests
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
    public void The_memo_of_any_campaign_meets_the_limits_of_size(string shape) =>
        MemoLimits.AssertMet(Shapes[shape]());

    [Fact]
    public void A_passing_current_configuration_is_kept_and_shown_with_its_interval()
    {
        var memo = CreateMemo(Create([1e6, 2e6, 3e6]));

        Assert.Equal((RunStatus.Pass, "No change required"), (memo.Status, memo.Title));
        Assert.Equal("Liquidation threshold|85 %|keep", GetRow(memo.Parameters));
        Assert.Equal("Bad debt, mean|3M USD|2.97M to 3.03M USD|3M USD|< 8M USD|pass", GetRow(memo.Impact));
        Assert.Equal("Liquidation threshold 75 %|1M USD|+2M USD|open (holds so far)", GetRow(memo.Options));
    }

    [Fact]
    public void A_change_shows_both_base_cases_and_both_worst_stress_cases_instead_of_their_mean()
    {
        var evidence = new DecisionEvidence { ChangeCosts = [new ChangeCost(0, "vaults", 30e6, 120e6)] };

        var memo = CreateMemo(Create([1e6, 2e6, 3e6], stressFactor: 5, evidence));

        Assert.Equal((RunStatus.Fail, "Change liquidation threshold from 85 % to 75 %"), (memo.Status, memo.Title));
        Assert.Equal(
            "Bad debt, mean|3M USD|1M USD|-2M USD|15M \u2192 5M USD|< 8M USD|fail (stress) \u2192 pass",
            GetRow(memo.Impact));
        Assert.Contains("at least 14M USD", memo.Screen.Scenario, StringComparison.Ordinal);
        Assert.Contains("30M USD (25 %)", memo.Parameters.Notes[0].Text, StringComparison.Ordinal);
        Assert.Contains(memo.Caveats, note => note.Text.StartsWith("A better", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(7.99e6, false, 0, RunStatus.Undecided)]
    [InlineData(3e6, true, 0, RunStatus.Incomplete)]
    [InlineData(9e6, true, 0, RunStatus.Incomplete)]
    [InlineData(3e6, false, 1, RunStatus.Disputed)]
    public void A_run_without_a_firm_status_recommends_nothing(
        double loss, bool isInProgress, long disputed, RunStatus status)
    {
        var memo = CreateMemo(Create([1e6, 2e6, loss]).Reassess(isFinished: !isInProgress, disputed));

        Assert.Equal(status, memo.Status);
        Assert.DoesNotMatch("Recommended|keep|No change|: Change", string.Join('\n', MemoLimits.GetSummary(memo)));
    }

    [Fact]
    public void The_headline_of_a_conditional_run_gives_the_break_even_value()
    {
        var condition = new PassCondition(new AssumedRange(["pool"], "refillTime", 60, 20, 150), BreakEven: 103);
        var check = new AssumptionCheck(2, Holds: false) { Inputs = 20, Value = 9e6, Condition = condition };
        var row = new CaseCheck(CaseId.Base, PassCheck.Assumptions, CaseOutcome.Conditional);
        var evidence = new DecisionEvidence { AssumptionChecks = [check], Checks = [new(2, row.Check, [row])] };

        var memo = CreateMemo(Create([1e6, 2e6, 3e6], evidence: evidence));

        Assert.Equal(RunStatus.Conditional, memo.Status);
        Assert.Matches("pool refill time is below about 100 s.*60 s", memo.Title);
        Assert.StartsWith("Pool refill time|pool.refillTime|60 s", GetRow(memo.Assumptions), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{twap-manipulation.severity: [1.5]}", "TWAP manipulation 1.5 times as severe")]
    [InlineData("{pool.refillTime: [0s]}", "Pool refill time one block")]
    [InlineData("{vaults.ratioDecay: [4]}", "Concentration of debt near liquidation (vaults) 4")]
    [InlineData("{cases: [{eth.spot: 10 USD, vaults.debt: 1B USD}]}", "ETH spot 10 USD, vaults debt 1B USD")]
    [InlineData("{vaults.debt: [1B USD]}\nlabels: {vaults.debt: Loans}", "Loans 1B USD")]
    public void A_stress_case_is_shown_under_a_label_instead_of_its_keys(string uncertainties, string label)
    {
        var outcome = Create([1e6, 2e6, 3e6], uncertainties: $"uncertainties: {uncertainties}");

        Assert.Equal(label, CreateMemo(outcome).Failures.Tables[0].Rows[0].Values[0].Text);
        Assert.DoesNotContain(outcome.Campaign.Warnings, warning => warning.Code == "NO_EFFECT");
    }

    [Theory]
    [InlineData(2, "3M USD")]
    [InlineData(5, "15M USD")]
    public void The_chart_shows_the_worst_case_only_if_a_stress_case_decides(double stressFactor, string current)
    {
        var picture = DecisionChart.Create(new ReportData(Create([1e6, 2e6, 3e6], stressFactor)));

        Assert.Contains($"85 %, current, {current}", picture.Description, StringComparison.Ordinal);
    }

    [Fact]
    public void The_chart_does_not_show_a_pass_for_a_tactic_whose_limit_fails_anyway()
    {
        var tactic = CreateTactic(cell: 2, loss: 24e6, profit: 5e6, Verdict.Pass);
        var outcome = Create([1e6, 2e6, 24e6], evidence: new DecisionEvidence { AttackCases = [tactic] });

        var picture = StressCaseChart.Create(new ChartContext(new ReportData(outcome)));

        Assert.Contains("best tactic, current, 24M USD, fail", picture.Description, StringComparison.Ordinal);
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

        var memo = CreateMemo(Create([1e6, 2e6, 3e6], evidence: evidence));

        Assert.Equal(RunStatus.Fail, memo.Status);
        Assert.DoesNotContain(memo.Caveats, note => note.Text.Contains("Another tactic", StringComparison.Ordinal));
        Assert.Equal($"{Attack}|current|base|40M USD|5M USD|24M USD|fail", GetRow(memo.Failures));
        Assert.Matches(@"best attack\|24M USD\|.*fail \u2192 pass$", GetRow(memo.Impact, 1));
        var notes = memo.Failures.Notes.ToDictionary(note => note.Label);
        Assert.Matches("no profitable tactic.*70 trials in the tested scenario", notes["Attack"].Text);
        Assert.Contains(memo.Caveats, note => note.Text.Contains("accepts a loss of 4M", StringComparison.Ordinal));
        Assert.Contains("griefing factor 3)", notes["Griefing"].Text, StringComparison.Ordinal);
        Assert.Contains($"--set {Attack}.targetMultiple=2.3 ", notes["Tactic"].Command, StringComparison.Ordinal);
        Assert.EndsWith("|open (holds so far)", GetRow(memo.Options), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(24e6, true)]
    [InlineData(12e6, false)]
    public void A_tactic_against_a_failing_configuration_has_a_row_if_it_is_the_worst_case(double loss, bool isShown)
    {
        var tactic = CreateTactic(cell: 2, loss, profit: 5e6, Verdict.Fail);
        var evidence = new DecisionEvidence { AttackCases = [tactic] };

        var memo = CreateMemo(Create([1e6, 2e6, 9e6], stressFactor: 2, evidence: evidence));

        var rows = Enumerable.Range(0, memo.Impact.Tables[0].Rows.Count).Select(row => GetRow(memo.Impact, row));
        Assert.Equal(isShown, rows.Any(row => row.Contains("best attack", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_pass_names_its_stress_cases_and_warns_if_no_tactic_was_searched()
    {
        var memo = CreateMemo(Create([1e6, 2e6, 3e6], stressFactor: 2));

        Assert.Equal("Vaults debt 200M USD|100M USD|Bad debt, mean|6M USD, pass|< 8M USD", GetRow(memo.Failures));
        Assert.Contains(memo.Caveats, note => note.Text.Contains("Another tactic", StringComparison.Ordinal));
    }

    [Fact]
    public void An_undecided_alternative_to_a_failing_configuration_is_shown_with_its_interval()
    {
        var memo = CreateMemo(Create([7.99e6, 9e6, 10e6]));

        Assert.Equal((RunStatus.Fail, "No configuration is shown to pass yet"), (memo.Status, memo.Title));
        Assert.EndsWith("Closest: 7.91M to 8.07M USD.", memo.Impact.Notes[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_better_option_that_is_undecided_is_a_warning()
    {
        var outcome = Create([1e6, 7.99e6, 10e6], objective: "maximise");

        Assert.Contains(
            "An option with a gain of +6.99M USD is undecided, and would be recommended if it passed. "
            + "More paths may decide it.",
            CreateMemo(outcome).Caveats.Select(note => note.Text));
    }

    [Theory]
    [InlineData(60, false)]
    [InlineData(3600, true)]
    public void A_large_rise_in_downtime_that_no_limit_covers_is_a_warning(double seconds, bool isWarning)
    {
        var outcome = Create([1e6, 9e6, 10e6], firstCellDowntime: seconds);

        var warnings = CreateMemo(outcome).Caveats.Select(note => note.Text).ToList();

        const string Expected = "The change raises the mean of chain.downtime from 0 s to 1 h in the tested scenario.";
        Assert.Equal(isWarning, warnings.Any(warning => warning.Contains("downtime", StringComparison.Ordinal)));
        Assert.Equal(isWarning, warnings.Any(warning => warning.StartsWith(Expected, StringComparison.Ordinal)));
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
    public void The_summary_counts_the_parameters_that_do_not_fit()
    {
        var memo = CreateMemo(Create([1e6, 2e6, 3e6]));
        var table = memo.Parameters.Tables[0];
        var longTable = table with { Rows = [.. Enumerable.Repeat(table.Rows[0], 50)] };
        var parameters = memo.Parameters with { Tables = [longTable] };
        var crowded = memo with { Parameters = parameters, Screen = FirstScreen.Empty };

        var lines = MemoLimits.GetSummary(crowded);

        int Count(string start) => lines.Count(line => line.StartsWith(start, StringComparison.Ordinal));
        Assert.Equal(ConsoleMemo.MaxLines, lines.Length);
        Assert.Equal(1, Count($"({50 - Count("Liquidation threshold  ")} more rows"));
        Assert.True(new ConsoleMemo(crowded, "run").LayOutDetails().Count > 50);
    }

    [Theory]
    [InlineData(5, 10, 3)]
    [InlineData(10, 15, 2)]
    [InlineData(80, 80, 1)]
    public void A_headline_has_at_most_50_words_and_the_appendix_has_the_rest(int title, int sentence, int kept)
    {
        static string Repeat(string word, int count) => string.Join('\n', Enumerable.Repeat(word, count));
        string[] verdict = [Repeat("b", sentence), Repeat("c", sentence), Repeat("d", sentence)];
        var whole = CreateMemo(Create([1e6, 2e6, 3e6])) with { Title = Repeat("a", title), Verdict = [.. verdict] };

        foreach (var status in Enum.GetValues<RunStatus>())
        {
            var memo = (whole with { Status = status }).FitHeadline();

            Assert.InRange(MemoLimits.CountHeadlineWords(memo), 1, 50);
            Assert.Equal(kept, memo.Verdict.Count);
            var headline = memo.Verdict.Select(note => note.Text);
            Assert.Empty(verdict.Append(whole.Title).Except([memo.Title, .. headline, .. memo.Appendix]));
        }
    }

    [Fact]
    public void Caveats_on_the_verdict_precede_those_on_the_choice_and_the_rest_are_in_the_appendix()
    {
        var memo = CreateMemo(Create([1e6, 9e6, 10e6], firstCellDowntime: 3600));

        Assert.Equal(3, memo.Caveats.Count);
        Assert.Matches("Another tactic.*downtime", string.Concat(memo.Caveats));
        Assert.Matches("A better.*Not tested.*Validation", string.Concat(memo.Appendix));
    }

    [Theory]
    [InlineData(false, "pass")]
    [InlineData(true, "open (draft)")]
    public void No_option_of_a_draft_passes(bool isDraft, string ofCurrent)
    {
        var outcome = Create([1e6, 2e6, 3e6], isDraft: isDraft);

        var verdicts = CreateMemo(outcome).Screen.Options!.Rows.Select(row => row.Verdict).ToList();
        var captions = DecisionChart.Create(new ReportData(outcome)).Shapes.OfType<Caption>();

        Assert.Equal(["open (holds so far)", "open (holds so far)", ofCurrent], verdicts.Select(v => v.Text));
        var passes = captions.Count(caption => caption.Text.StartsWith("pass", StringComparison.Ordinal));
        Assert.Equal(isDraft ? 0 : 1, passes);
        Assert.Equal(passes, verdicts.Count(verdict => verdict.Verdict == Verdict.Pass));
    }

    [Fact]
    public void Only_the_tested_square_is_outlined_whatever_the_text_of_a_value()
    {
        Assert.Equal("pass", MemoView.GetStyle(new MemoValue("[name]", Verdict.Pass)));
        Assert.Equal("pass tested", MemoView.GetStyle(new MemoValue("1M", Verdict.Pass) { IsTested = true }));
    }

    [Fact]
    public void The_key_figures_do_not_mistake_a_token_for_dollars()
    {
        var data = new ReportData(Create([1e6, 2e6, 3e6]));
        MemoRow[] rows =
        [
            new(["Usage", "90 %", "50 %"]),
            new(["Room", "1 crvUSD", "9 crvUSD"]),
            new(["Credit", "1 USD", new MemoValue("9 USD") { IsExactAmount = true }]),
        ];
        var table = new MemoTable([new("Asset"), new("Current", true), new("Proposed", true)], rows);
        var memo = DecisionMemo.Create(data) with { ExactFigures = [new MemoBlock("exact", "", [table], [])] };

        var figures = KeyFigureList.Create(new MemoContext(data, null), memo, deciding: null);

        Assert.Equal(["Usage (Asset)", "Credit (Asset)"], figures.Take(2).Select(figure => figure.Label));
    }

    private static DecisionMemo CreateMemo(RunOutcome outcome)
    {
        MemoLimits.AssertMet(outcome);
        return DecisionMemo.Create(new ReportData(outcome));
    }

    private static string GetRow(MemoBlock block, int row = 0) =>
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
            campaign: memo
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
