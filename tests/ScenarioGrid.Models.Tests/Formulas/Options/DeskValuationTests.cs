using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class DeskValuationTests
{
    /// <summary>Derive's worst regular scenario is a move of 18 %, and its contingencies are 1.5 and 0.5 %.</summary>
    [Theory]
    [InlineData(10, 0)]
    [InlineData(0, -10)]
    [InlineData(-10, 0)]
    public void The_margin_of_a_linear_position_is_its_worst_loss_plus_a_contingency(double coins, double perpetuals)
    {
        var margin = DeskValuation.ComputeDeriveMargin(new(2000, coins, [new(perpetuals, 2000, null)], []));

        Assert.Equal(20_000 * (0.18 + 0.02), margin.Initial, 1e-6);
        Assert.Equal(20_000 * (0.8 * 0.18 + 0.015), margin.Maintenance, 1e-6);
    }

    [Fact]
    public void The_margin_does_not_depend_on_the_order_of_options_and_falls_with_a_hedge()
    {
        DeskOption[] puts = [new(-10, -1, 2000, 0.1, 2005, 0.6), new(-10, -1, 1800, 0.2, 2010, 0.7)];
        var hedge = puts[0] with { Size = 10, Strike = 1900 };
        static double Compute(DeskOption[] options) =>
            DeskValuation.ComputeDeriveMargin(new(2000, 0, [], options)).Maintenance;

        Assert.Equal(Compute([hedge, .. puts]), Compute([.. puts, hedge]), 1e-9);
        Assert.True(Compute([.. puts, hedge]) < 0.7 * Compute(puts));
    }

    [Fact]
    public void A_total_fall_leaves_the_strike_of_a_put()
    {
        var holdings = new DeskHoldings(2000, 0, [], [new(1, -1, 1800, 0.1, 2000, 0.6)]);

        Assert.Equal(1800, DeskValuation.ComputeGreeks(holdings.Move(-1, -1)).OptionValue, 1e-6);
    }
}
