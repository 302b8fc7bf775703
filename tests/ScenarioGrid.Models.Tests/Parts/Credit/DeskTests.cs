using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

public class DeskTests
{
    /// <summary>Six positions of 50 with two tokens each, which may be liquidated.</summary>
    private static Position Six => new() { Collateral = 12, Debt = 300, Size = 50, Under = Vec.Zero >= 0 };

    [Theory]
    [InlineData(3, 0.5)]
    [InlineData(6, 1)]
    [InlineData(85, 1)]
    [InlineData(0, 0)]
    public void No_more_is_liquidated_than_fits_into_blocks(double slots, double share) =>
        Assert.Equal(share, new Desk { Slots = slots }.Room(Six)[0]);

    [Fact]
    public void Positions_taken_out_use_gas_and_blocks_and_the_others_are_late()
    {
        var (desk, position) = (new Desk { Slots = 10, GasCost = 7 }, Six);
        var (debt, tokens) = desk.TakeOut(ref position, 0.5);
        Assert.Equal((150, 6), (debt[0], tokens[0]));
        Assert.Equal((150, 6), (position.Debt[0], position.Collateral[0]));
        Assert.Equal((3, 21, 7), (desk.Positions[0], desk.Gas[0], desk.Slots[0]));
        Assert.Equal((6, 150), (desk.Seized[0], desk.Late[0]));
    }

    [Fact]
    public void Nothing_is_made_or_lost_and_a_cohort_taken_whole_is_gone_to_the_last_bit() =>
        Gen.Select(Gen.Double[0, 1], Gen.Double[1e-3, 1e9], Gen.Double[1e-3, 1e9]).Sample((share, owed, pledged) =>
        {
            foreach (var part in new[] { share, 1 })
            {
                var desk = new Desk { Slots = 1e9 };
                var position = new Position { Collateral = pledged, Debt = owed, Size = 50 };
                var (debt, tokens) = desk.TakeOut(ref position, part);
                Assert.Equal(owed, (debt + position.Debt)[0], 1e-12 * owed);
                Assert.Equal(pledged, (tokens + position.Collateral)[0], 1e-12 * pledged);
                Assert.True(part < 1 || (position.Debt[0], position.Collateral[0]) == (0, 0));
            }
        });

    [Fact]
    public void What_is_repaid_taken_over_or_lost_has_left_the_book() =>
        Assert.Equal(111, new Desk { Repaid = 100, Absorbed = 10, BadDebt = 1 }.Gone[0]);
}
