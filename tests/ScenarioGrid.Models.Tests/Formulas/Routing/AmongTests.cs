using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Tests.Formulas.Routing;

public class AmongTests
{
    [Fact]
    public void A_total_is_added_in_order() =>
        Assert.Equal((0, 1), (Among.Total([1, 1e20, -1e20])[0], Among.Total([1e20, -1e20, 1])[0]));

    [Fact]
    public void The_largest_is_the_first_of_equals_and_above_0()
    {
        Assert.Equal((1, -1), (IndexOf(2, 3, 3, 1), IndexOf(0, -2, double.NaN)));

        static double IndexOf(params double[] values)
        {
            var largest = new Among.Largest();
            for (var k = 0; k < values.Length; k++)
            {
                largest.See(k, values[k]);
            }

            return largest.Index[0];
        }
    }
}
