using ScenarioGrid.Models.Oracles;
using Parameters = ScenarioGrid.Models.Attacks.TwapManipulation.Parameters;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <content>Attacks that push the price down.</content>
public partial class TwapManipulationTests
{
    internal static readonly Parameters Down = Unconditional with { TargetMultiple = new(0.95) };

    [Theory]
    [InlineData(TwapOracle.Average.Geometric)]
    [InlineData(TwapOracle.Average.Arithmetic)]
    public void The_oracle_moves_down_to_the_target(TwapOracle.Average mean)
    {
        var scene = new Scene(Down, mean);
        scene.Step(11);
        Assert.Equal(0.95 * Price, Value(scene.Oracle.OracleAnswer.Price), 1e-9 * Price);
        Assert.Equal(-Math.Log(0.95), Value(scene.Attack.OracleShift), 1e-9);

        // The hold is 1/15 of the window, so the spot multiple is 0.95^15, or 1 + 15 * (0.95 - 1) = 1/4.
        var spotMultiple = mean == TwapOracle.Average.Geometric ? Math.Pow(0.95, 15) : 0.25;
        Assert.Equal(spotMultiple, Value(scene.Attack.SpotManipulation.SpotMultiple), 1e-12);
    }

    [Fact]
    public void A_short_position_gains_from_the_fall_in_the_oracle_price()
    {
        var scene = new Scene(Down with { Exposure = new(100) }, TwapOracle.Average.Geometric);
        scene.Lend(cash: 1e8, limit: 0.8);
        scene.Step(1);
        Assert.Equal(100 * 0.05 * Price, Value(scene.Attack.PotentialGain), 1e-9 * Price);
        scene.Step(10);
        Assert.Equal(100 * 0.05 * Price, Value(scene.Attack.Gain), 1e-6 * Price);
        Assert.Equal(0, Value(scene.Attack.LenderPorts.AttackDebt));
    }

    [Theory]
    [InlineData(1e5, 1e9, 1)]
    [InlineData(1e5, 1e5, 0)]
    [InlineData(10, 1e9, 0)]
    public void A_rational_downward_push_needs_a_profit_and_enough_tokens(
        double exposure, double budget, double attempted)
    {
        var scene = new Scene(
            Down with { Attacker = new(), Exposure = new(exposure), Push = Down.Push with { Budget = new(budget) } },
            TwapOracle.Average.Geometric);
        scene.Step(1);
        Assert.Equal(attempted, Value(scene.Attack.Attempted));
    }

    [Fact]
    public void An_arithmetic_mean_target_that_needs_a_negative_spot_price_is_unreachable()
    {
        var scene = new Scene(
            Down with { TargetMultiple = new(0.9), Attacker = new(), Exposure = new(1e6) },
            TwapOracle.Average.Arithmetic);
        scene.Step(20);
        Assert.Equal((0, 1e6), (Value(scene.Attack.Attempted), Value(scene.Attack.SecurityMargin)));
    }

    [Fact]
    public void A_target_multiple_of_one_is_rejected()
    {
        Assert.Empty(new Parameters().Check());
        Assert.Empty((new Parameters { TargetMultiple = new(0.999) }).Check());
        Assert.Equal("targetMultiple", Assert.Single(new Parameters { TargetMultiple = new(1) }.Check()).Parameter);
    }
}
