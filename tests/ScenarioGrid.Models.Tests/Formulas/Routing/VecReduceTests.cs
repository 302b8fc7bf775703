using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Tests.Formulas.Routing;

public class VecReduceTests
{
    [Fact]
    public void Values_are_summed_in_list_order() =>
        Assert.Equal((0, 1), (VecReduce.Sum([1, 1e20, -1e20])[0], VecReduce.Sum([1e20, -1e20, 1])[0]));

    [Fact]
    public void The_first_largest_positive_value_is_selected()
    {
        Assert.Equal((1, -1), (IndexOf(2, 3, 3, 1), IndexOf(0, -2, double.NaN)));

        static double IndexOf(params double[] values)
        {
            var largest = new VecReduce.ArgMax();
            for (var k = 0; k < values.Length; k++)
            {
                largest.Add(k, values[k]);
            }

            return largest.Index[0];
        }
    }
}
