using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Summary;

public class ExecutiveSummaryTests
{
    [Fact]
    public void They_say_what_to_set_what_it_means_and_what_breaks_it()
    {
        var sentences = Of(SampleOutcome.TwoAxes());
        Assert.Equal(3, sentences.Count);
        Assert.Matches("^Set the window of vaults to [0-9]+ (minute|hour)s? and the liquidation threshold to [0-9]+ %"
            + "[.]$", sentences[0]);
        Assert.Matches("^Bad debt in the worst 1 % of cases is then [0-9.]+M USD, lag in 19 of 20 cases at most [^;]+; "
            + "with the (window|liquidation threshold) at ", sentences[1]);
        Assert.Equal("It was tried in no worse world.", sentences[2]);
        Assert.All(sentences, s => Assert.DoesNotMatch("E[+-]|badDebt|es99|NaN", s));
    }

    [Fact]
    public void What_breaks_it_is_named_with_its_number_and_its_limit()
    {
        var sentences = Of(SampleOutcome.In(
            SampleOutcome.TwoAxes(), ("thinner pools", 0.2), ("richer attackers", -0.4)));
        Assert.StartsWith("It breaks with richer attackers: bad debt in 99 of 100 cases at most is 3.5M USD, and the "
            + "limit is 2.5M USD; it holds in 1 of 2 worse worlds", sentences[2], StringComparison.Ordinal);
    }

    [Fact]
    public void Where_nothing_broke_it_they_say_what_was_tried()
    {
        var sentences = Of(SampleOutcome.In(
            SampleOutcome.TwoAxes(), ("thinner pools", 0.2), ("richer attackers", 0.1)));
        Assert.Equal("None of 2 worse worlds broke it: thinner pools and richer attackers.", sentences[2]);
    }

    [Fact]
    public void A_world_with_too_few_paths_is_not_passed_off_as_proven()
    {
        var outcome = SampleOutcome.In(SampleOutcome.TwoAxes(), ("thinner pools", 0.2));
        var choice = outcome.Frontier.Recommendation!;
        var world = choice.Cell.StressCases[0];
        world = world with { Limits = [.. world.Limits.Select(t => t with { Verdict = Verdict.Undecided })] };
        choice = choice with { Cell = choice.Cell with { StressCases = [world] } };

        Assert.Matches("In 1 of these worlds, [0-9]+ paths are too few to prove that it holds",
            Of(outcome with { Frontier = outcome.Frontier with { Recommendation = choice } })[2]);
    }

    [Fact]
    public void Where_nothing_passes_the_limit_that_breaks_is_named()
    {
        var sentences = Of(SampleOutcome.Failing());
        Assert.StartsWith("No setting tried keeps both limits; the nearest has the window of vaults at ", sentences[0],
            StringComparison.Ordinal);
        Assert.StartsWith("It breaks in the scenario as written: bad debt in 99 of 100 cases at most is ", sentences[2],
            StringComparison.Ordinal);
    }

    [Fact]
    public void Too_few_paths_are_no_breach()
    {
        var outcome = SampleOutcome.TwoAxes();
        var choice = outcome.Frontier.Recommendation!;
        var open = choice.Cell with
        {
            Limits = [choice.Cell.Limits[0] with { Verdict = Verdict.Undecided, Margin = 1 },
                choice.Cell.Limits[1]],
        };
        var undecided = choice with { Cell = open, Rule = ChoiceRule.LeastViolation };
        var sentences = Of(outcome with { Frontier = outcome.Frontier with { Recommendation = undecided } });
        Assert.StartsWith("No setting is sure to keep both limits yet; the likeliest has ", sentences[0],
            StringComparison.Ordinal);
        Assert.Equal("More paths would tell: bad debt in 99 of 100 cases at most is 0 USD, but not surely within the "
            + "limit of 2.5M USD.", sentences[2]);

        // What is offered beside it and breaks a limit is not offered in silence.
        var broken = outcome.Frontier.Cells.First(c => c.Limits.Any(t => t.Verdict == Verdict.Fail)).Index;
        Assert.Matches("; today, with .*and the limit is ", Of(outcome with
        {
            Campaign = outcome.Campaign with { Current = broken },
            Frontier = outcome.Frontier with { Recommendation = undecided },
        })[1]);
    }

    [Fact]
    public void While_results_come_nothing_is_told_to_be_set()
    {
        var growing = SampleOutcome.TwoAxes() with { IsGrowing = true };
        Assert.StartsWith("So far the best has the window of vaults at ", Of(growing)[0], StringComparison.Ordinal);
        Assert.StartsWith("? Incomplete: ", VerdictText.Line(new ReportData(growing)), StringComparison.Ordinal);
    }

    [Fact]
    public void The_settings_of_today_are_the_first_alternative()
    {
        var outcome = SampleOutcome.TwoAxes();
        var choice = outcome.Frontier.Recommendation!.Cell.Index;
        RunOutcome With(long current) => outcome with { Campaign = outcome.Campaign with { Current = current } };
        Assert.Contains("; today, with the ", Of(With(0))[1], StringComparison.Ordinal);
        Assert.StartsWith("Keep the window of vaults at ", Of(With(choice))[0], StringComparison.Ordinal);
    }

    private static IReadOnlyList<string> Of(RunOutcome outcome) => ExecutiveSummary.Of(new ReportData(outcome));
}
