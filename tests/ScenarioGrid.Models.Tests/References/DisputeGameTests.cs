namespace ScenarioGrid.Models.Tests.References;

public class DisputeGameTests
{
    // Source: ethereum-optimism/specs at fd72cf7, evaluated independently with 40 digits.
    [Theory]
    [InlineData(0, 0.08)]
    [InlineData(73, 60)]
    [InlineData(1, 0.0875940058306)]
    [InlineData(30, 1.21512795715)]
    [InlineData(31, 1.33047406704)]
    [InlineData(72, 54.7982702068)]
    public void Bonds_grow_geometrically_with_depth(int depth, double expectedEth) =>
        AssertNear(expectedEth, BondSchedule.Optimism.Bond(depth));

    [Fact]
    public void The_multiplier_is_the_Dth_root_of_the_gas_ratio()
    {
        AssertNear(1.09492507288, BondSchedule.Optimism.Multiplier);
        AssertNear(2.2876135375, new BondSchedule(8, 400_000, 300_000_000, 200).Multiplier);
        Assert.Equal(60, BondSchedule.Optimism.Bond(73, 1.09493), 0.03);
    }

    [Fact]
    public void A_full_game_locks_the_sum_of_its_bonds()
    {
        AssertNear(691.234701016, BondSchedule.Optimism.Total(0, 73));
        AssertNear(361.277935515, BondSchedule.Optimism.Total(1, 73, 2));
        AssertNear(329.956765501, BondSchedule.Optimism.Total(0, 72, 2));
    }

    // The case has 2 billion USD at stake, and uses the fraud probability with three watchers.
    [Fact]
    public void The_deterrent_bond_is_the_odds_times_the_value() =>
        AssertNear(24_335_886.0448, DisputeGame.DeterrentBond(0.0120216640986, 2e9));

    [Fact]
    public void A_fraudulent_claim_has_zero_expected_profit_at_the_deterrent_bond() =>
        Gen.Select(Gen.Double[0.0001, 0.9], Gen.Double[1, 1e9]).Sample((fraud, value) =>
        {
            var bond = DisputeGame.DeterrentBond(fraud, value);
            Assert.Equal(0, fraud * value - (1 - fraud) * bond, 1e-9 * value);
        });

    [Fact]
    public void Sequencer_availability_is_the_share_of_uptime()
    {
        // The MTBF is 720 h and the MTTR is 1.5 h.
        AssertNear(0.997920997921, DisputeGame.Availability(720, 1.5));
        AssertNear(18.2120582121, (1 - DisputeGame.Availability(720, 1.5)) * 8760);
    }

    [Fact]
    public void Both_sides_are_indifferent_in_the_equilibrium_of_the_verifiers_dilemma()
    {
        var (check, fraud) = DisputeGame.VerifiersDilemma(9e6, 1e6, 50, 1e4);
        Assert.Equal(0, (1 - check) * 9e6 - check * 1e6, 1e-6);
        Assert.Equal(0, fraud * 1e4 - 50, 1e-9);
    }

    private static void AssertNear(double expected, double actual) =>
        Assert.True(
            Math.Abs(actual - expected) <= 1e-9 * Math.Abs(expected), $"expected {expected:R}, actual {actual:R}");
}
