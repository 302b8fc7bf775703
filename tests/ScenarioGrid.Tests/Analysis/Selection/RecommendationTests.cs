using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using static ScenarioGrid.Analysis.Pareto.Direction;

namespace ScenarioGrid.Tests.Analysis.Selection;

public class RecommendationTests
{
    private static readonly Objective[] Objectives =
        [new("robustness", "badDebt.es99", Minimise), new("scalability", "lag.p95", Minimise)];

    private static readonly string[] Parameters = ["window"];

    [Fact]
    public void The_knee_of_the_passing_cells_is_chosen_with_its_reasons()
    {
        var result = Recommendation.Create(Windows(limit: 120), Parameters, Objectives);
        Assert.Equal((2, ChoiceRule.Knee, 4, true),
            (result.Cell.Index, result.Rule, result.Passing, result.Passes));
        Assert.Equal([1, 2, 3, 4], result.Candidates);
        Assert.Equal((5, 4, 4), (result.CellCount, result.EquallyRobustCount, result.FrontierSize));
        Assert.Equal([1, 3], result.Steps.Select(step => step.Neighbour.Index));
        Assert.Null(result.TieBreak);
    }

    [Fact]
    public void Parameter_steps_are_available_as_structured_data()
    {
        var step = Recommendation.Create(Windows(limit: 120), Parameters, Objectives).Steps[^1];
        Assert.Equal(("window", 3), (step.Parameter, step.Neighbour.Index));
        Assert.Equal([Change.Better, Change.Worse], step.Changes.Select(c => c.Change));
        Assert.Equal([-0.15, 1.0], step.Changes.Select(c => c.Relative));
    }

    [Fact]
    public void Runners_up_report_their_changes_and_the_limits_they_fail()
    {
        var result = Recommendation.Create(Windows(limit: 120), Parameters, Objectives);
        Assert.Equal([3, 1, 4], result.RunnersUp.Select(r => r.Cell.Index));
        Assert.Equal([-0.15, 1.0], result.RunnersUp[0].Changes.Select(c => c.Relative));
        Assert.Empty(result.RunnersUp[0].LostLimits);

        var strict = Recommendation.Create(Windows(limit: 37), Parameters, Objectives);
        Assert.Equal((3, ChoiceRule.NearestToIdeal, 2), (strict.Cell.Index, strict.Rule, strict.Passing));
        var failing = RunnerUp.Compare(strict.Steps[0].Neighbour, strict.Cell, Objectives);
        Assert.Equal("badDebt.es99 < 37", Assert.Single(failing.LostLimits).Text);
    }

    [Fact]
    public void If_no_cell_passes_the_one_with_the_smallest_violation_is_reported()
    {
        var result = Recommendation.Create(Windows(limit: 20), Parameters, Objectives);
        Assert.Equal((4, ChoiceRule.LeastViolation, 0, false),
            (result.Cell.Index, result.Rule, result.Passing, result.Passes));
        Assert.Equal([3, 2, 1], result.RunnersUp.Select(r => r.Cell.Index));
    }

    [Fact]
    public void A_dominated_cell_is_not_reported_when_violations_are_equal()
    {
        EvaluatedCell[] cells = [Cell(0, 1, (90, 1), (10, 0.1)), Cell(1, 2, (30, 1), (9, 0.1))];
        var sameViolation = LimitVerdict.Evaluate("drained < 5 %", Normal(0.9, 0.01), Comparison.Less, 0.05);
        var result = Recommendation.Create(
            [.. cells.Select(c => c with { Limits = [sameViolation] })], Parameters, Objectives);
        Assert.Equal((1, false), (result.Cell.Index, result.Passes));
    }

    [Fact]
    public void Passing_more_stress_cases_takes_priority_over_the_balance_of_objectives()
    {
        var cells = Windows(limit: 120);
        StressCaseResult Case(EvaluatedCell cell, bool holds) => new("thinner pools", cell.Objectives, [], holds);
        var result = Recommendation.Create(
            [.. cells.Select(c => c with { StressCases = [Case(c, holds: c.Index >= 3)] })], Parameters, Objectives);
        Assert.Equal([3, 4], result.Candidates);
        Assert.Equal(4, result.Passing);
    }

    [Fact]
    public void Insignificant_differences_count_when_they_recur_across_stress_cases()
    {
        // The fastest cell has more bad debt in every case, but the difference is never significant.
        EvaluatedCell[] cells =
            [Cell(0, 1, (10, 9), (1, 0)), Cell(1, 2, (6, 9), (1.1, 0)), Cell(2, 3, (5, 9), (9, 0))];
        Assert.Equal(0, Recommendation.Create(cells, Parameters, Objectives).Cell.Index);
        StressCaseResult Case(EvaluatedCell cell, string name) => new(name, cell.Objectives, [], true);
        var result = Recommendation.Create(
            [.. cells.Select(c => c with { StressCases = [Case(c, "thinner pools"), Case(c, "harsher shocks")] })],
            Parameters, Objectives);
        Assert.Equal((1, ChoiceRule.LowestNormalisedSum), (result.Cell.Index, result.Rule));
    }

    [Fact]
    public void Normalisation_does_not_exaggerate_a_small_difference_between_two_good_cells()
    {
        // The second cell has half the lag of the first, and little bad debt compared with the third.
        EvaluatedCell[] cells = [Cell(0, 1, (0, 0), (10, 0)), Cell(1, 2, (2, 0), (5, 0)), Cell(2, 3, (20, 0), (6, 0))];
        var result = Recommendation.Create([.. cells.Select(c => c with
        {
            StressCases = [new("thinner pools", c.Objectives, [], true)],
        })], Parameters, Objectives);
        Assert.Equal((1, ChoiceRule.LowestNormalisedSum), (result.Cell.Index, result.Rule));
        Assert.Equal([0, 1], result.Candidates);
    }

    [Fact]
    public void Insignificant_differences_are_classified_as_such()
    {
        EvaluatedCell[] cells =
            [Cell(0, 1, (10, 5), (3, 0.1)), Cell(1, 2, (11, 5), (3, 0.1)), Cell(2, 3, (11, 5), (2, 0.1))];
        var result = Recommendation.Create(cells, Parameters, Objectives);
        Assert.Equal(2, result.Cell.Index);
        Assert.Equal(1, result.FrontierSize);
        Assert.Equal([Change.NotSignificant, Change.Worse], Assert.Single(result.Steps).Changes.Select(c => c.Change));
    }

    [Fact]
    public void Sampling_error_in_an_otherwise_constant_objective_does_not_affect_the_choice()
    {
        // The third objective differs only by sampling error, which is least favourable for the knee.
        double[] sampled = [1.0, 1.1, 1.4, 0.9, 1.0];
        var cells = Windows(limit: 120)
            .Select((c, i) => c with { Objectives = [.. c.Objectives, Normal(sampled[i], 0.3)] }).ToArray();
        var result = Recommendation.Create(
            cells, Parameters, [.. Objectives, new("efficiency", "cost.mean", Minimise)]);
        Assert.Equal((2, ChoiceRule.Knee), (result.Cell.Index, result.Rule));
    }

    [Fact]
    public void Among_cells_that_do_not_differ_significantly_the_best_estimate_is_chosen()
    {
        EvaluatedCell[] cells = [Cell(0, 1, (10, 5), (3, 1)), Cell(1, 2, (9, 5), (3, 1)), Cell(2, 3, (30, 1), (3, 1))];
        var result = Recommendation.Create(
            [.. cells.Select(c => c with { Objectives = [c.Objectives[0]] })], Parameters, [Objectives[0]]);
        Assert.Equal((1, ChoiceRule.NearestToIdeal), (result.Cell.Index, result.Rule));
        Assert.Equal([0, 1], result.Candidates);
        Assert.Empty(result.DiscriminatingObjectives);
    }

    [Fact]
    public void The_order_of_the_cells_does_not_matter() =>
        Gen.Shuffle(Windows(limit: 120)).Sample(cells =>
        {
            var result = Recommendation.Create(cells, Parameters, Objectives);
            Assert.Equal(2, result.Cell.Index);
            Assert.Equal([3, 1, 4], result.RunnersUp.Select(r => r.Cell.Index));
        });

    [Fact]
    public void The_recommended_cell_is_a_candidate_and_passes_if_any_does() =>
        Gen.Select(Gen.Int[0, 30], Gen.Int[0, 30], Gen.Int[0, 4]).Array[1, 30].Sample(raw =>
        {
            EvaluatedCell[] cells =
                [.. raw.Select((r, i) => Cell(i, i % 5, (r.Item1, r.Item3), (r.Item2, r.Item3), 15))];
            var result = Recommendation.Create(cells, Parameters, Objectives);
            Assert.Contains(result.Cell.Index, result.Candidates);
            Assert.Equal(cells.Any(c => c.Passes), result.Passes);
            Assert.Equal(result.Cell.Passes, result.Passes);
            Assert.DoesNotContain(result.Cell, result.RunnersUp.Select(r => r.Cell));
        });

    [Theory]
    [InlineData(double.PositiveInfinity)]
    [InlineData(double.NaN)]
    public void An_objective_without_finite_values_is_ignored(double debt)
    {
        EvaluatedCell[] cells = [Cell(0, 1, (1, 0), (9, 0.1)), Cell(1, 2, (1, 0), (3, 0.1))];
        var result = Recommendation.Create(
            [.. cells.Select(c => c with { Objectives = [Estimate.Unbounded(debt, 1000), c.Objectives[1]] })],
            Parameters, Objectives);
        Assert.Equal((1, true), (result.Cell.Index, result.Passes));
    }

    [Fact]
    public void Without_cells_there_is_no_recommendation() =>
        Assert.Throws<ArgumentException>(() => Recommendation.Create([], Parameters, Objectives));

    /// <summary>
    /// Returns five oracle windows. A longer one has less bad debt and more lag. The limit applies to bad debt.
    /// </summary>
    private static EvaluatedCell[] Windows(double limit) =>
    [
        Cell(0, 1, (200, 1), (5, 0.1), limit), Cell(1, 5, (100, 1), (10, 0.1), limit),
        Cell(2, 15, (40, 1), (20, 0.1), limit), Cell(3, 30, (34, 1), (40, 0.1), limit),
        Cell(4, 60, (30, 1), (80, 0.1), limit),
    ];

    /// <summary>
    /// Creates a cell from its number, its window, and the value and standard error of each objective.
    /// </summary>
    private static EvaluatedCell Cell(
        long index, double window, (double Value, double Error) debt, (double Value, double Error) lag,
        double? limit = null)
    {
        var debtEstimate = Normal(debt.Value, debt.Error);
        var lagEstimate = Normal(lag.Value, lag.Error);
        LimitVerdict[] limits = limit is { } bound
            ? [LimitVerdict.Evaluate($"badDebt.es99 < {bound}", debtEstimate, Comparison.Less, bound)]
            : [];
        return new EvaluatedCell(index, [window], [debtEstimate, lagEstimate], limits);
    }

    private static Estimate Normal(double value, double error) =>
        new(value, value - 1.96 * error, value + 1.96 * error, error, 1000);
}
