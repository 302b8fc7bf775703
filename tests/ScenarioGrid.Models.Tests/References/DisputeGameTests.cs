namespace ScenarioGrid.Models.Tests.References;

public class DisputeGameTests
{
    // The claim is worth 2 billion USD, and becomes final with a probability of about 1.2 %.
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
        // Failures are 720 hours apart and last for 1.5 hours on average. A year has 8760 hours.
        AssertNear(0.997920997921, DisputeGame.Availability(720, 1.5));
        AssertNear(18.2120582121, (1 - DisputeGame.Availability(720, 1.5)) * 8760);
    }

    [Fact]
    public void Both_sides_are_indifferent_in_the_equilibrium_of_the_verifiers_dilemma()
    {
        var (check, fraud) = DisputeGame.VerifiersDilemma(value: 9e6, bond: 1e6, checkCost: 50, reward: 1e4);
        Assert.Equal(0, (1 - check) * 9e6 - check * 1e6, 1e-6);
        Assert.Equal(0, fraud * 1e4 - 50, 1e-9);
    }

    private static void AssertNear(double expected, double actual) =>
        Assert.True(
            Math.Abs(actual - expected) <= 1e-9 * Math.Abs(expected), $"expected {expected:R}, actual {actual:R}");
}
