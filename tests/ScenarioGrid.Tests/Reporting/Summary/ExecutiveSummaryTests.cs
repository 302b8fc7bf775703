using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Summary;

public class ExecutiveSummaryTests
{
    [Fact]
    public void The_summary_gives_the_settings_the_results_and_the_stress_test()
    {
        var sentences = Summarise(SampleOutcome.TwoAxes());
        Assert.Equal(3, sentences.Count);
        Assert.Matches("^Set the window of vaults to [0-9]+ (minute|hour)s? and the liquidation threshold to [0-9]+ %"
            + "[.]$", sentences[0]);
        Assert.Matches(@"\(ES 99\) of bad debt is [0-9.]+M USD", sentences[1]);
        Assert.All(sentences, s => Assert.DoesNotMatch("E[+-]|badDebt|es99|NaN", s));
    }

    [Fact]
    public void A_failed_stress_case_is_named_with_its_value_and_limit()
    {
        var sentences = Summarise(SampleOutcome.AddStressCases(
            SampleOutcome.TwoAxes(), ("thinner pools", Margin: 0.2), ("richer attackers", Margin: -0.4)));
        Assert.Matches("1 of 2 .*richer attackers.* 3.5M USD.* 2.5M USD", sentences[2]);
    }

    [Fact]
    public void The_stress_cases_are_listed_if_all_pass()
    {
        var sentences = Summarise(SampleOutcome.AddStressCases(
            SampleOutcome.TwoAxes(), ("thinner pools", Margin: 0.2), ("richer attackers", Margin: 0.1)));
        Assert.Matches("2 of 2 .*thinner pools and richer attackers", sentences[2]);
    }

    [Fact]
    public void A_stress_case_with_too_few_paths_gets_a_caveat()
    {
        var outcome = SampleOutcome.AddStressCases(SampleOutcome.TwoAxes(), ("thinner pools", Margin: 0.2));
        var choice = outcome.Frontier.Recommendation!;
        var stressCase = choice.Cell.StressCases[0];
        stressCase =
            stressCase with { Limits = [.. stressCase.Limits.Select(t => t with { Verdict = Verdict.Undecided })] };
        choice = choice with { Cell = choice.Cell with { StressCases = [stressCase] } };

        Assert.Matches("[0-9]+ paths are too few",
            Summarise(outcome with { Frontier = outcome.Frontier with { Recommendation = choice } })[2]);
    }

    [Fact]
    public void The_violated_limit_is_named_if_no_cell_passes()
    {
        var sentences = Summarise(SampleOutcome.Failing());
        Assert.StartsWith("No configuration ", sentences[0], StringComparison.Ordinal);
        Assert.Matches("fails the base case.* above the limit of 1 USD", sentences[2]);
    }

    [Fact]
    public void An_undecided_limit_is_not_described_as_violated()
    {
        var outcome = SampleOutcome.TwoAxes();
        var choice = outcome.Frontier.Recommendation!;
        var undecidedCell = choice.Cell with
        {
            Limits = [choice.Cell.Limits[0] with { Verdict = Verdict.Undecided, Margin = 1 }, choice.Cell.Limits[1]],
        };
        var undecided = choice with { Cell = undecidedCell, Rule = ChoiceRule.LeastViolation };
        var sentences = Summarise(outcome with { Frontier = outcome.Frontier with { Recommendation = undecided } });
        Assert.Contains("95 % confidence", sentences[0], StringComparison.Ordinal);
        Assert.Matches("^More paths .* 0 USD.* 2.5M USD", sentences[2]);

        // An alternative that violates a limit must be marked as such.
        var failingCell = outcome.Frontier.Cells.First(c => c.Limits.Any(t => t.Verdict == Verdict.Fail)).Index;
        Assert.Matches("current configuration, with .*(above|below) the limit", Summarise(outcome with
        {
            Campaign = outcome.Campaign with { Current = failingCell },
            Frontier = outcome.Frontier with { Recommendation = undecided },
        })[1]);
    }

    [Fact]
    public void A_run_in_progress_gives_only_a_provisional_result()
    {
        var inProgress = SampleOutcome.TwoAxes() with { IsInProgress = true };
        Assert.Contains("so far", Summarise(inProgress)[0], StringComparison.Ordinal);
        Assert.StartsWith(
            "? Incomplete: ", VerdictText.GetHeadline(new ReportData(inProgress)), StringComparison.Ordinal);
    }

    [Fact]
    public void The_current_configuration_is_the_first_alternative()
    {
        var outcome = SampleOutcome.TwoAxes();
        var choice = outcome.Frontier.Recommendation!.Cell.Index;
        RunOutcome WithCurrent(long current) => outcome with { Campaign = outcome.Campaign with { Current = current } };
        Assert.Matches(@"^[^;]*?\. In the current configuration, with ", Summarise(WithCurrent(0))[1]);
        Assert.StartsWith("Keep ", Summarise(WithCurrent(choice))[0], StringComparison.Ordinal);
    }

    private static IReadOnlyList<string> Summarise(RunOutcome outcome) =>
        ExecutiveSummary.GetSentences(new ReportData(outcome));
}
