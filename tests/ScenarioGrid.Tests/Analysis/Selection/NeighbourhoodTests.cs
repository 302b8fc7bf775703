using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;

namespace ScenarioGrid.Tests.Analysis.Selection;

public class NeighbourhoodTests
{
    /// <summary>A grid of two parameters, a and b. The number of each cell is 100 * a + b.</summary>
    private static readonly EvaluatedCell[] Cells =
    [
        .. from a in new[] { 1.0, 2, 4 }
           from b in new[] { 10.0, 30 }
           select new EvaluatedCell((long)(a * 100 + b), [a, b], [], []),
    ];

    [Theory]
    [InlineData(2, 10, 0, new[] { 110L, 410 })]
    [InlineData(2, 10, 1, new[] { 230L })]
    [InlineData(4, 30, 0, new[] { 230L })]
    [InlineData(3, 30, 0, new[] { 230L, 430 })]
    [InlineData(3, 30, 1, new long[0])]
    public void Neighbours_are_one_level_lower_and_higher_even_for_a_cell_outside_the_sweep(
        double a, double b, int parameter, long[] expected)
    {
        var preset = Cells[0] with { Index = 7, Settings = [2.5, 30], IsSwept = false };
        var neighbourhood = new Neighbourhood([.. Cells.Reverse(), preset], parameters: 2);

        var neighbours = neighbourhood.GetNeighbours(new EvaluatedCell(0, [a, b], [], []), parameter);

        Assert.Equal(expected, neighbours.Select(cell => cell.Index));
    }
}
