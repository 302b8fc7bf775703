using ScenarioGrid.Models.Oracles;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <content>Tests of long ticks and of slow arbitrage.</content>
public partial class TwapManipulationTests
{
    [Theory]
    [InlineData(600, 60, 0)]
    [InlineData(600, 300, 0)]
    [InlineData(120, 600, 0)]
    [InlineData(600, 12, 60)]
    [InlineData(600, 60, 60)]
    public void The_plan_and_the_move_of_the_oracle_do_not_depend_on_the_tick(
        double holdTime, double seconds, double refillTime)
    {
        var blocks = Hold(holdTime, 12, refillTime);
        var ticks = Hold(holdTime, seconds, refillTime);

        Assert.Equal(blocks.ExpectedCost, ticks.ExpectedCost, 1e-9 * blocks.ExpectedCost);
        Assert.Equal(Math.Log(1.05), ticks.Shift, 1e-3);
        Assert.InRange(ticks.Cost, 0, 1.1 * blocks.ExpectedCost);
    }

    [Fact]
    public void Slow_arbitrage_makes_the_attack_cheaper_as_planned()
    {
        var fast = Hold(holdTime: 600, seconds: 12, refillTime: 0);
        var slow = Hold(holdTime: 600, seconds: 12, refillTime: 60);

        Assert.InRange(slow.Cost / fast.Cost, 0.2, 0.45);
        Assert.Equal(slow.ExpectedCost, slow.Cost, 0.1 * slow.Cost);
    }

    private static HoldResult Hold(double holdTime, double seconds, double refillTime)
    {
        var parameters = Unconditional with
        {
            TargetMultiple = new(1.05), Push = Unconditional.Push with { HoldTime = new(holdTime) },
        };
        var scene = new Scene(parameters, TwapOracle.Average.Geometric, seconds: seconds, refillTime: refillTime);
        var shift = 0.0;
        for (var tick = 0; tick < 86_400 / seconds; tick++)
        {
            scene.Step(1);
            shift = Math.Max(shift, Value(scene.Attack.OracleShift));
        }

        return new HoldResult(Value(scene.Attack.ExpectedCost), Value(scene.Attack.Cost), shift);
    }

    private sealed record HoldResult(double ExpectedCost, double Cost, double Shift);
}
