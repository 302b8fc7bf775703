using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class LiquidationContextTests
{
    /// <summary>Six liquidatable positions, each with a debt of 50 and two tokens.</summary>
    private static Position SixPositions =>
        new() { Collateral = 12, Debt = 300, Size = 50, IsLiquidatable = Vec.Zero >= 0 };

    [Theory]
    [InlineData(3, 0.5)]
    [InlineData(6, 1)]
    [InlineData(85, 1)]
    [InlineData(0, 0)]
    public void Liquidations_are_limited_by_block_capacity(double capacity, double share)
    {
        var context = new LiquidationContext { RemainingBlockCapacity = capacity };
        Assert.Equal(share, context.ShareWithinBlockCapacity(SixPositions)[0]);
    }

    [Fact]
    public void Seized_positions_use_gas_and_block_space_and_the_rest_count_as_late()
    {
        var context = new LiquidationContext { RemainingBlockCapacity = 10, GasCost = 7 };
        var position = SixPositions;
        var (debt, tokens) = context.Seize(ref position, 0.5);
        Assert.Equal((150, 6), (debt[0], tokens[0]));
        Assert.Equal((150, 6), (position.Debt[0], position.Collateral[0]));
        Assert.Equal((3, 21, 7), (context.Positions[0], context.Gas[0], context.RemainingBlockCapacity[0]));
        Assert.Equal((6, 150), (context.Seized[0], context.UnliquidatedDebt[0]));
    }

    [Fact]
    public void Seizing_conserves_balances_and_a_full_seizure_leaves_exactly_zero() =>
        Gen.Select(Gen.Double[0, 1], Gen.Double[1e-3, 1e9], Gen.Double[1e-3, 1e9]).Sample((share, owed, pledged) =>
        {
            foreach (var seizedShare in new[] { share, 1 })
            {
                var context = new LiquidationContext { RemainingBlockCapacity = 1e9 };
                var position = new Position { Collateral = pledged, Debt = owed, Size = 50 };
                var (debt, tokens) = context.Seize(ref position, seizedShare);
                Assert.Equal(owed, (debt + position.Debt)[0], 1e-12 * owed);
                Assert.Equal(pledged, (tokens + position.Collateral)[0], 1e-12 * pledged);
                Assert.True(seizedShare < 1 || (position.Debt[0], position.Collateral[0]) == (0, 0));
            }
        });

    [Fact]
    public void Closed_debt_is_the_sum_of_repaid_absorbed_and_bad_debt() =>
        Assert.Equal(111, new LiquidationContext { Repaid = 100, Absorbed = 10, BadDebt = 1 }.ClosedDebt[0]);
}
