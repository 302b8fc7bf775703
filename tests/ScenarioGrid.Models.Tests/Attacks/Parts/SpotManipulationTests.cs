using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Oracles;
using static ScenarioGrid.Models.Tests.Attacks.TwapManipulationTests;
using Formula = ScenarioGrid.Models.Tests.References.ManipulationCost;

namespace ScenarioGrid.Models.Tests.Attacks.Parts;

/// <summary>Tests of an attacker who manipulates a pool's spot price in order to move its oracle.</summary>
public class SpotManipulationTests
{
    // Each arbitraged block at a pool without fees costs quote reserve * (sqrt(m) - 1)^2 / sqrt(m), where m is the
    // multiple of the spot price. The attack raises a 150-block average by 10 % in 10 blocks.
    [Fact]
    public void The_cost_of_each_arbitraged_block_matches_the_closed_form()
    {
        var scene = new Scene(Unconditional, TwapOracle.Average.Geometric);
        var loss = Formula.Loss(Quote, Formula.GeometricSpot(1.1, 150, 10));
        scene.Step(1);
        for (var block = 1; block <= 10; block++)
        {
            scene.Step(1);
            Assert.Equal(block * loss, Value(scene.Attack.Cost), 1e-9 * block * loss);
        }

        scene.Step(1);
        Assert.Equal(10 * loss, Value(scene.Attack.Cost), 0.01 * loss);
    }

    [Fact]
    public void An_attacker_that_proposes_every_block_pays_only_fees()
    {
        var scene = new Scene(
            Unconditional with
            {
                Push = Unconditional.Push with { Regime = ArbitrageRegime.ProposerControl, ProposerShare = new(1) },
            },
            TwapOracle.Average.Geometric);
        scene.Step(12);
        Assert.Equal(0, Value(scene.Attack.Cost), 1e-3);
        var manipulation = scene.Attack.SpotManipulation;
        Assert.True(Value(scene.Attack.Capital) > 0 || Value(manipulation.Trader.Inventory) < 1e-6);
    }

    [Fact]
    public void A_bribe_costs_as_much_as_the_arbitrage_it_replaces()
    {
        var bribed = new Scene(
            Unconditional with { Push = Unconditional.Push with { Regime = ArbitrageRegime.Bribe } },
            TwapOracle.Average.Geometric);
        bribed.Step(12);
        var loss = 10 * Formula.Loss(Quote, Formula.GeometricSpot(1.1, 150, 10));
        Assert.Equal(loss, Value(bribed.Attack.Cost), 1e-6 * loss);
    }

    [Fact]
    public void Inventory_is_sold_after_the_holding_period()
    {
        var scene = new Scene(Unconditional with { Push = Unconditional.Push with { UnwindImpact = new(0.2) } },
            TwapOracle.Average.Geometric, 0.003);
        scene.Step(400);
        Assert.Equal(0, Value(scene.Attack.SpotManipulation.Trader.Inventory), 1e-9);
        Assert.Equal(0, Value(scene.Attack.SpotManipulation.Trader.Sales.Open), 1e-9);
    }

    [Fact]
    public void A_single_block_attack_is_free_only_if_the_attacker_proposes_the_next_block()
    {
        double Cost(double share)
        {
            var scene = new Scene(
                Unconditional with
                {
                    Push = Unconditional.Push with { Regime = ArbitrageRegime.SingleBlock, ProposerShare = new(share) },
                },
                TwapOracle.Average.Arithmetic);
            scene.Step(2);
            Assert.Equal(1.1 * Price, Value(scene.Oracle.OracleAnswer.Price), 1e-9 * Price);
            scene.Step(20);
            return Value(scene.Attack.Cost);
        }

        var loss = Formula.Loss(Quote, Formula.ArithmeticSpot(1.1, 150, 1));
        Assert.Equal(loss, Cost(0), 0.01 * loss);
        Assert.Equal(0, Cost(1), 1e-3);
    }

    // Bentley's formula holds in both directions. A push to a quarter of the price loses half of the quote reserve per
    // block.
    [Fact]
    public void The_cost_of_each_block_of_a_downward_push_matches_the_closed_form()
    {
        var scene = new Scene(Down, TwapOracle.Average.Arithmetic);
        Assert.Equal(0.5, Formula.Loss(1.0, 0.25), 1e-15);
        scene.Step(1);
        Assert.Equal(10 * 0.5 * Quote, Value(scene.Attack.ExpectedCost) - UnwindCost(10), 1e-6 * Quote);
        for (var block = 1; block <= 10; block++)
        {
            scene.Step(1);
            Assert.Equal(block * 0.5 * Quote, Value(scene.Attack.Cost), 1e-9 * Quote);
        }

        // Each block withdraws half of the quote reserve. Buying the tokens back costs half of the 1 % price impact.
        static double UnwindCost(int blocks) => blocks * 0.5 * Quote * 0.5 * 0.01;
    }

    [Fact]
    public void Sold_tokens_are_bought_back_after_the_holding_period_until_the_cash_runs_out()
    {
        var rich = After(exposure: 1e5);
        var poor = After(exposure: 0);
        Assert.InRange(Value(rich.SpotManipulation.Trader.Inventory), 5e5, 5e5 + 0.2 * Quote / Price);
        Assert.True(Value(rich.SpotManipulation.Trader.Cash) > 1e6);
        Assert.Equal(0, Value(poor.SpotManipulation.Trader.Cash), 1e-6);
        Assert.Equal(5e5 - Value(poor.Cost) / Price, Value(poor.SpotManipulation.Trader.Inventory), 1e-6);

        static TwapManipulation After(double exposure)
        {
            var scene = new Scene(
                Down with { Push = Down.Push with { UnwindImpact = new(0.2) }, Exposure = new(exposure) },
                    TwapOracle.Average.Geometric, fee: 0.003);
            Assert.Equal(5e5, Value(scene.Attack.SpotManipulation.Trader.Inventory), 1e-6);
            scene.Step(400);
            Assert.Equal((0.0, 0.0), (Value(scene.Attack.SpotManipulation.Trader.Purchases.Order),
                Value(scene.Attack.SpotManipulation.Trader.Sales.Order)));
            return scene.Attack;
        }
    }

    // The attack and the chain are the same in every run. Only the tick length differs.
    [Theory]
    [InlineData(ArbitrageRegime.OpenMarket, 1.1)]
    [InlineData(ArbitrageRegime.OpenMarket, 0.9)]
    [InlineData(ArbitrageRegime.Bribe, 1.1)]
    public void The_cost_of_an_attack_does_not_depend_on_the_tick_length(ArbitrageRegime regime, double target)
    {
        (double Expected, double Actual, double OracleMultiple, double Capital) Costs(double seconds)
        {
            var attack = Unconditional with
            {
                Push = Unconditional.Push with
                {
                    Regime = regime, HoldTime = new(360), Budget = new(1e8), Financing = new(0.1),
                },
                TargetMultiple = new(target),
            };
            var scene = new Scene(attack, TwapOracle.Average.Geometric, fee: 0.003, seconds: seconds);
            scene.Step((int)(360 / seconds) + 1);
            var oracleMultiple = Value(scene.Oracle.OracleAnswer.Price) / Price;
            var capital = Value(scene.Attack.Capital);
            scene.Step(1);
            return (Value(scene.Attack.ExpectedCost), Value(scene.Attack.Cost), oracleMultiple, capital);
        }

        var perBlock = Costs(12);
        Assert.Equal(target, perBlock.OracleMultiple, 1e-3);
        foreach (var seconds in new[] { 60.0, 120 })
        {
            var costs = Costs(seconds);
            Assert.Equal(perBlock.Expected, costs.Expected, 0.01 * perBlock.Expected);
            Assert.Equal(perBlock.Actual, costs.Actual, 0.05 * perBlock.Actual);
            Assert.Equal(target, costs.OracleMultiple, 1e-3);
            Assert.Equal(perBlock.Capital, costs.Capital, 0.1 * perBlock.Capital);
        }
    }
}
