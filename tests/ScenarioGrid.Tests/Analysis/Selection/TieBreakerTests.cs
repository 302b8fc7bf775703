using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Selection;

public class TieBreakerTests
{
    private static readonly Objective[] Objectives =
    [
        new("robustness", "badDebt.es99", Direction.Minimise),
        new("efficiency", "useful.mean", Direction.Maximise) { UpperBound = 1 },
    ];

    private static readonly EvaluatedCell Best = Cell(1, debt: 100, efficiency: 0.4);

    [Theory]
    [InlineData(104, 0.6, 1, TieBreakCriterion.MaterialGain)]
    [InlineData(108, 0.6, 1, null)]
    [InlineData(108, 0.6, 20, TieBreakCriterion.MaterialGain)]
    [InlineData(118, 0.6, 20, null)]
    [InlineData(100, 0.415, 0, null)]
    [InlineData(60, 0.37, 1, null)]
    public void A_negligible_loss_is_accepted_for_a_material_gain(
        double debt, double efficiency, double error, TieBreakCriterion? expectedReason) =>
        Check(Cell(2, debt, efficiency, error), current: null, expectedReason);

    [Fact]
    public void Headroom_takes_priority_over_keeping_the_current_settings()
    {
        var moreHeadroom = Cell(2, debt: 101, efficiency: 0.4, limit: 400);
        Check(moreHeadroom, current: null, TieBreakCriterion.Headroom);
        Check(moreHeadroom, current: Best, TieBreakCriterion.Headroom);
        var sameHeadroom = Cell(2, debt: 101, efficiency: 0.4);
        Check(sameHeadroom, current: sameHeadroom, TieBreakCriterion.FewerChanges);
        Check(sameHeadroom, current: Best, expectedReason: null);
    }

    [Fact]
    public void A_tie_goes_to_the_cell_with_more_passing_neighbours()
    {
        Check(Cell(2, debt: 101, efficiency: 0.4), current: null, TieBreakCriterion.PassingNeighbours, neighbours: 1);
        Check(Cell(2, debt: 104.9, efficiency: 0.4, error: 0.1), current: null, expectedReason: null, neighbours: 1);
    }

    [Fact]
    public void An_objective_without_data_does_not_block_a_better_cell()
    {
        EvaluatedCell WithoutEfficiency(EvaluatedCell cell) =>
            cell with { Objectives = [cell.Objectives[0], Estimate.Unbounded(double.NaN, 1)] };
        var best = WithoutEfficiency(Best);
        var other = WithoutEfficiency(Cell(2, 50, 0));
        Assert.Equal(other, TieBreaker.Choose(best, [best, other], Objectives, null, _ => 0).Cell);
    }

    /// <summary>
    /// Asserts that the other cell, which has the given number of passing neighbours, is preferred to
    /// <see cref="Best"/> for the expected reason. A null reason means that it is not preferred.
    /// </summary>
    private static void Check(
        EvaluatedCell other, EvaluatedCell? current, TieBreakCriterion? expectedReason, int neighbours = 0)
    {
        var (cell, reason) = TieBreaker.Choose(Best, [Best, other], Objectives, current?.Settings,
            c => c == other ? neighbours : 0);
        Assert.Equal(expectedReason is null ? Best : other, cell);
        Assert.Equal(expectedReason is { } criterion ? new TieBreak(Best.Index, criterion) : null, reason);
    }

    private static EvaluatedCell Cell(long index, double debt, double efficiency, double error = 1, double limit = 200)
    {
        var estimate = new Estimate(debt, debt - 1.96 * error, debt + 1.96 * error, error, 1000);
        return new EvaluatedCell(index, [index], [estimate, new Estimate(efficiency, efficiency, efficiency, 0, 1000)],
            [LimitVerdict.Evaluate("badDebt.es99 < limit", estimate, Comparison.Less, limit)]);
    }
}
