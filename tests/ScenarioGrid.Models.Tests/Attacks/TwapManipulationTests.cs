using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Models.Parts.Trading;
using Formula = ScenarioGrid.Models.Tests.References.ManipulationCost;
using Parameters = ScenarioGrid.Models.Attacks.TwapManipulation.Parameters;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>Tests the attack with an oracle and a venue, connected as the engine connects them.</summary>
[Trait("Run", "Nightly")]
public partial class TwapManipulationTests
{
    internal const double Price = 2000;
    internal const double Quote = 5e5;

    /// <summary>
    /// An attack that starts whether or not it is profitable. It raises the oracle price by 10 % with a hold of ten
    /// blocks.
    /// </summary>
    internal static readonly Parameters Unconditional = new()
    {
        Attacker = new() { Rational = false },
        Sizing = PushSizing.Fixed,
        Push = new() { Budget = new(1e9), HoldTime = new(120), Financing = new(0) },
        TargetMultiple = new(1.1),
        Bundled = false,
    };

    // Holding the spot at q times the fair price for 10 of the window's 150 blocks moves a geometric mean to q^(10 /
    // 150) times that price, and an arithmetic mean to 1 + (q - 1) * 10 / 150 times.
    [Theory]
    [InlineData(TwapOracle.Average.Geometric)]
    [InlineData(TwapOracle.Average.Arithmetic)]
    public void The_oracle_moves_to_the_target(TwapOracle.Average mean)
    {
        var scene = new Scene(Unconditional, mean);
        scene.Step(11);
        Assert.Equal(1.1 * Price, Value(scene.Oracle.OracleAnswer.Price), 1e-9 * Price);
        Assert.Equal(Math.Log(1.1), Value(scene.Attack.OracleShift), 1e-9);
        var spotMultiple = mean == TwapOracle.Average.Geometric
            ? Formula.GeometricSpot(1.1, 150, 10)
            : Formula.ArithmeticSpot(1.1, 150, 10);
        Assert.Equal(spotMultiple, Value(scene.Attack.SpotManipulation.SpotMultiple), 1e-12 * spotMultiple);
    }

    [Theory]
    [InlineData(1.01, 1.5)]
    [InlineData(0.7, 0.99)]
    public void Profit_is_the_change_of_wealth_at_the_fair_price(double lowest, double highest) =>
        Gen.Select(
            Gen.Double[lowest, highest], Gen.Int[1, 20], Gen.Enum<ArbitrageRegime>(), Gen.Double[0, 0.003])
            .Sample((target, blocks, regime, fee) =>
            {
                var scene = new Scene(
                    Unconditional with
                    {
                        TargetMultiple = new(target),
                        Push = Unconditional.Push with
                        {
                            HoldTime = new(12 * blocks),
                            Regime = regime,
                            Financing = new(0.1),
                            ProposerShare = new(0.5),
                        },
                        Exposure = new(100),
                    },
                    TwapOracle.Average.Geometric, fee);
                scene.Lend(cash: 1e7, limit: 0.8);
                var before = scene.Wealth();
                scene.Step(blocks + 200);
                Assert.Equal(scene.Wealth() - before, Value(scene.Attack.Profit), 1e-9 * 1e9);
            }, iter: 30);

    [Fact]
    public void Holdings_change_only_by_inflows_and_outflows()
    {
        var scene = new Scene(
            Unconditional with
            {
                Push = Unconditional.Push with { Regime = ArbitrageRegime.Bribe, Financing = new(1) },
                Exposure = new(10),
            },
            TwapOracle.Average.Geometric, 0.003);
        scene.Lend(cash: 1e7, limit: 0.9);
        var trader = scene.Attack.SpotManipulation.Trader;
        double Cash() => Value(trader.Cash) + Value(trader.Purchases.Open);
        double Tokens() => Value(scene.Attack.Pledge) + Value(trader.Inventory) + Value(trader.Sales.Open);
        for (var tick = 0; tick < 60; tick++)
        {
            var cashBefore = Cash();
            var tokensBefore = Tokens();
            scene.Step(1);
            Assert.Equal(Value(trader.Received) - Value(trader.Paid), Cash() - cashBefore, 1e-12 * 1e9);
            var tokensOut = Value(trader.Sold) + Value(scene.Attack.LenderPorts.AttackCollateral);
            Assert.Equal(Value(trader.Bought) - tokensOut, Tokens() - tokensBefore, 1e-9);
        }
    }

    [Fact]
    public void The_attacker_abandons_collateral_that_is_worth_less_than_the_loan()
    {
        var scene = new Scene(
            Unconditional with { TargetMultiple = new(1.5), Collateral = new(4e6) }, TwapOracle.Average.Geometric);
        scene.Lend(cash: 4.8e6, limit: 0.8);
        scene.Step(11);
        Assert.Equal(2000, Value(scene.Attack.LenderPorts.AttackCollateral), 1e-9);
        Assert.Equal(0.8 * 2000 * 1.5 * Price, Value(scene.Attack.LenderPorts.AttackDebt), 1);
        scene.Step(1);
        Assert.Equal(0, Value(scene.Attack.LenderPorts.AttackDebt) + Value(scene.Attack.LenderPorts.AttackCollateral));
        scene.Grant(0.8 * 1.5 * 4e6);
        scene.Step(1);
        Assert.Equal(0.8 * 1.5 * 4e6 - 4e6, Value(scene.Attack.Gain), 1);
        var modest = new Scene(Unconditional, TwapOracle.Average.Geometric);
        modest.Lend(cash: 1e8, limit: 0.8);
        modest.Step(11);
        Assert.Equal(0, Value(modest.Attack.LenderPorts.AttackDebt));
    }

    [Fact]
    public void The_loan_is_limited_by_the_lenders_cash()
    {
        var scene = new Scene(
            Unconditional with { TargetMultiple = new(1.5), Collateral = new(4e6) }, TwapOracle.Average.Geometric);
        scene.Lend(cash: 4.1e6, limit: 0.8);
        scene.Step(11);
        Assert.Equal(4.1e6, Value(scene.Attack.LenderPorts.AttackDebt));
    }

    [Fact]
    public void A_rational_attacker_acts_only_for_a_profit_within_the_budget()
    {
        var cost = 10 * Formula.Loss(Quote, Formula.GeometricSpot(1.1, 150, 10));
        var breakEvenExposure = cost / (0.1 * Price);
        bool Attacks(double multiple, double budget)
        {
            var scene = new Scene(
                Unconditional with
                {
                    Attacker = new(),
                    Exposure = new(multiple * breakEvenExposure),
                    Push = Unconditional.Push with { Budget = new(budget) },
                },
                TwapOracle.Average.Geometric);
            scene.Step(12);
            return Value(scene.Attack.Attempted) == 1;
        }

        Assert.False(Attacks(multiple: 0.99, budget: 1e9));
        Assert.True(Attacks(multiple: 1.1, budget: 1e9));
        Assert.False(Attacks(multiple: 1.1, budget: 1e5));
    }

    [Fact]
    public void A_longer_window_makes_the_same_shift_more_expensive()
    {
        double Cost(double window)
        {
            var scene = new Scene(Unconditional, TwapOracle.Average.Geometric, window: window);
            scene.Step(40);
            return Value(scene.Attack.Cost);
        }

        var costs = new[] { 300.0, 600, 1200, 1800 }.Select(Cost).ToArray();
        Assert.Equal(costs.Order(), costs);
    }

    [Fact]
    public void Nothing_happens_before_the_onset()
    {
        var scene = new Scene(Unconditional, TwapOracle.Average.Geometric, onset: 600);
        scene.Step(50);
        Assert.Equal(0, Value(scene.Attack.SpotManipulation.Trader.Purchases.Open) + Value(scene.Attack.Attempted));
        scene.Step(1);
        Assert.True(Value(scene.Attack.SpotManipulation.Trader.Purchases.Open) > 0);
    }

    [Fact]
    public void Arbitrage_within_the_tick_leaves_the_oracle_unchanged()
    {
        var scene = new Scene(
            Unconditional, TwapOracle.Average.Geometric, timing: ArbitrageTiming.WithinTick);
        scene.Step(12);
        Assert.Equal(Price, Value(scene.Oracle.OracleAnswer.Price), 1e-9 * Price);
        Assert.True(Value(scene.Attack.Profit) < 0);
    }

    [Fact]
    public void Results_match_the_pinned_values()
    {
        var scene = new Scene(
            Unconditional with
            {
                Push = Unconditional.Push with { Regime = ArbitrageRegime.SingleBlock, ProposerShare = new(0.4) },
            },
            TwapOracle.Average.Arithmetic, 0.003);
        scene.Step(30);
        Assert.Equal(
            [1130280.7386861856, 998565629.42609227],
            new[] { Value(scene.Attack.Cost), Value(scene.Attack.SpotManipulation.Trader.Cash) });
    }

    internal static double Value(Lane lane) => lane.Span[0];
}
