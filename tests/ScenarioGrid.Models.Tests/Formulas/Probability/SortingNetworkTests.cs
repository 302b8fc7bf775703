using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class SortingNetworkTests
{
    // By the zero-one principle, a network that sorts every sequence of zeros and ones sorts any sequence.
    [Fact]
    public void Every_sequence_of_zeros_and_ones_is_sorted()
    {
        for (var rows = 1; rows <= 13; rows++)
        {
            var comparisons = SortingNetwork.CreateComparisons(rows);
            for (var bits = 0; bits < 1 << rows; bits++)
            {
                Vec[] values = [.. Enumerable.Range(0, rows).Select(j => new Vec((bits >> j) & 1))];
                SortingNetwork.Sort(values, comparisons);
                Assert.Equal(int.PopCount(bits), values.Reverse().TakeWhile(v => v[0] == 1).Count());
            }
        }
    }

    [Fact]
    public void Rows_are_sorted_path_by_path() =>
        Gen.Double[-10, 10].Array[63 * Vec.Width].Sample(values =>
        {
            Vec[] rows = [.. Enumerable.Range(0, 63).Select(j => Vec.Load(values, j))];
            SortingNetwork.Sort(rows, SortingNetwork.CreateComparisons(63));
            for (var path = 0; path < Vec.Width; path++)
            {
                var expected = values.Where((_, k) => k % Vec.Width == path).Order();
                Assert.Equal(expected, rows.Select(r => r[path]));
            }
        }, iter: 20);

    [Fact]
    public void Thirty_two_rows_take_191_comparisons() =>
        Assert.Equal(2 * 191, SortingNetwork.CreateComparisons(32).Length);
}
