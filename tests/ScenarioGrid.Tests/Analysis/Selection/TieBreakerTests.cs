using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Selection;

public class TieBreakerTests
{
    private static readonly Objective[] Objectives =
        [new("robustness", "badDebt.es99", Direction.Minimise), new("efficiency", "useful.mean", Direction.Maximise)
            { UpperBound = 1 }];

    private static readonly EvaluatedCell Best = Cell(1, debt: 100, useful: 0.4);

    [Theory]
    [InlineData(104, 0.6, 1, TieBreakCriterion.MaterialGain)]
    [InlineData(108, 0.6, 1, null)]
    [InlineData(108, 0.6, 20, TieBreakCriterion.MaterialGain)]
    [InlineData(118, 0.6, 20, null)]
    [InlineData(100, 0.415, 0, null)]
    [InlineData(60, 0.37, 1, null)]
    public void A_negligible_loss_is_accepted_for_a_material_gain(
        double debt, double useful, double error, TieBreakCriterion? expectedReason) =>
        Check(Cell(2, debt, useful, error), null, expectedReason);

    [Fact]
    public void Headroom_takes_priority_over_keeping_the_current_settings()
    {
        var further = Cell(2, 101, 0.4, limit: 400);
        Check(further, null, TieBreakCriterion.Headroom);
        Check(further, Best, TieBreakCriterion.Headroom);
        var alike = Cell(2, 101, 0.4);
        Check(alike, alike, TieBreakCriterion.FewerChanges);
        Check(alike, Best, null);
    }

    [Fact]
    public void A_tie_goes_to_the_cell_with_more_passing_neighbours()
    {
        Check(Cell(2, 101, 0.4), null, TieBreakCriterion.PassingNeighbours, passingAround: 1);
        Check(Cell(2, 104.9, 0.4, error: 0.1), null, null, passingAround: 1);
    }

    [Fact]
    public void An_objective_without_data_does_not_block_a_better_cell()
    {
        EvaluatedCell Without(EvaluatedCell cell) =>
            cell with { Objectives = [cell.Objectives[0], Estimate.Unbounded(double.NaN, 1)] };
        var best = Without(Best);
        var other = Without(Cell(2, 50, 0));
        Assert.Equal(other, TieBreaker.Choose(best, [best, other], Objectives, null, _ => 0).Cell);
    }

    private static void Check(
        EvaluatedCell other, EvaluatedCell? current, TieBreakCriterion? expectedReason, int passingAround = 0)
    {
        var (cell, reason) = TieBreaker.Choose(Best, [Best, other], Objectives, current?.Settings,
            c => c == other ? passingAround : 0);
        Assert.Equal(expectedReason is null ? Best : other, cell);
        Assert.Equal(expectedReason is { } criterion ? new TieBreak(Best.Index, criterion) : null, reason);
    }

    private static EvaluatedCell Cell(long index, double debt, double useful, double error = 1, double limit = 200)
    {
        var estimate = new Estimate(debt, debt - 1.96 * error, debt + 1.96 * error, error, 1000);
        return new EvaluatedCell(index, [index], [estimate, new Estimate(useful, useful, useful, 0, 1000)],
            [LimitVerdict.Evaluate("badDebt.es99 < limit", estimate, Comparison.Less, limit)]);
    }
}
