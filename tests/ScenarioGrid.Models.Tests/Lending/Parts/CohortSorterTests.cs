using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class CohortSorterTests
{
    /// <summary>Small integers give many equal ratios and debt-free cohorts, which must keep their order.</summary>
    [Theory]
    [InlineData(100, 100)]
    [InlineData(500, 1)]
    [InlineData(500, 120)]
    [InlineData(500, 500)]
    public void The_result_equals_a_stable_sort_of_each_path(int rows, int changedRows)
    {
        const int Paths = 16;
        Lane[] lanes = [.. Enumerable.Range(0, 3).Select(_ => Lane.State<Number>(0, rows))];
        Array.ForEach(lanes, lane => lane.Attach(Paths));
        var random = new Random(rows + changedRows);
        static double Ratio(double[] cohort) => cohort[1] > 0 ? cohort[0] / cohort[1] : double.PositiveInfinity;
        var expected = new List<double>();
        for (var path = 0; path < Paths; path++)
        {
            double[][] drawn =
                [.. Enumerable.Range(0, rows).Select(id => new[] { random.Next(9), random.Next(5), 1.0 * id })];
            double[][] cohorts = [.. drawn[..changedRows], .. drawn[changedRows..].OrderBy(Ratio)];
            for (var cell = 0; cell < 3 * rows; cell++)
            {
                lanes[cell % 3].Row(cell / 3)[path] = cohorts[cell / 3][cell % 3];
            }

            expected.AddRange(cohorts.OrderBy(Ratio).SelectMany(cohort => cohort));
        }

        var sorter = new CohortSorter(lanes[0], lanes[1], lanes[2]);
        for (var i = 0; i < lanes[0].Vectors; i++)
        {
            sorter.Sort(changedRows, i);
        }

        var actual =
            from path in Enumerable.Range(0, Paths)
            from row in Enumerable.Range(0, rows)
            from lane in lanes
            select lane.Row(row)[path];
        Assert.Equal(expected, actual);
    }
}
