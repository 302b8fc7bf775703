using ScenarioGrid.Models.Attacks;
using LiquidityLadder = ScenarioGrid.Models.Formulas.Routing.LiquidityLadder;
using Parameters = ScenarioGrid.Models.Attacks.StalePriceBorrow.Parameters;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>Tests the attack against a venue that fills every order and a lender that grants every loan.</summary>
public class StalePriceBorrowTests
{
    private const double MarketPrice = 0.01;
    private const double StalePrice = 0.107;
    private const double LoanToValue = 0.55;
    private const double QuoteReserve = 1e6;
    private const double Fee = 0.003;

    private static readonly Parameters Fast = new()
    {
        Budget = new(1e5), Speed = new(1e6), Margin = new(0), BuyImpact = new(0.05), StepGas = new(0),
    };

    [Theory]
    [InlineData(MarketPrice / LoanToValue / (1 - Fee) * 0.9999, 0)]
    [InlineData(MarketPrice / LoanToValue / (1 - Fee) * 1.0001, 1)]
    public void The_attack_starts_once_the_loan_per_token_exceeds_its_price(double oracle, double attempted)
    {
        var scene = new Scene(Fast, oracle, cash: 1e7);
        scene.Step(5);
        Assert.Equal(attempted, Value(scene.Attack.Attempted));
    }

    // The loan per token exceeds the market price by 0.1 %, which is less than the venue's fee.
    [Theory]
    [InlineData(0)]
    [InlineData(1e4)]
    public void A_griefer_borrows_without_an_edge_within_the_accepted_loss(double maxLoss)
    {
        var griefer = Fast with { Attacker = new() { MaxLoss = new(maxLoss) } };
        var scene = new Scene(griefer, 1.001 * MarketPrice / LoanToValue, cash: 1e6);
        scene.Step(400);
        Assert.InRange(Value(scene.Attack.Profit), -maxLoss, 0);
        Assert.Equal(maxLoss > 0, Value(scene.Attack.Borrowed) > 5e5);
    }

    // LUNA at Venus: borrowing 11.2M USD at 0.107 USD and 55 % LTV needs 190M tokens, which cost 1.9M USD at 0.01 USD.
    [Fact]
    public void The_attacker_drains_the_lender_for_the_cost_of_the_collateral()
    {
        var scene = new Scene(Fast, StalePrice, cash: 11.2e6);
        scene.Step(200);
        var tokens = 11.2e6 / (LoanToValue * StalePrice);
        Assert.Equal(0, scene.Cash, 1e-6 * 11.2e6);
        Assert.Equal(11.2e6, Value(scene.Attack.Borrowed), 1e-6 * 11.2e6);
        Assert.InRange(Value(scene.Attack.StrategicDefault.LenderPorts.Posted), tokens, 1.03 * tokens);
        Assert.InRange(Value(scene.Attack.Cost), tokens * MarketPrice / (1 - Fee), 1.06 * tokens * MarketPrice);
        Assert.InRange(Value(scene.Attack.VictimLoss), 11.2e6 - 1.03 * tokens * MarketPrice, 11.2e6 - 1.9e6);
        var profit = 11.2e6 - Value(scene.Attack.Cost);
        Assert.Equal(profit, Value(scene.Attack.Profit), 1e-3);
        Assert.Equal(1, Value(scene.Attack.Success));
    }

    [Fact]
    public void Loans_granted_to_other_attackers_are_not_counted()
    {
        Scene alone = new(Fast, StalePrice, cash: 1e6);
        Scene oneOfThree = new(Fast, StalePrice, cash: 1e6) { Attackers = 3 };
        alone.Step(50);
        oneOfThree.Step(50);
        Assert.Equal(Value(alone.Attack.Borrowed), Value(oneOfThree.Attack.Borrowed), tolerance: 1e-3);
        Assert.Equal(Value(alone.Attack.Profit), Value(oneOfThree.Attack.Profit), tolerance: 1e-3);
    }

    [Fact]
    public void A_supply_cap_limits_the_loan_to_the_cap_times_the_loan_to_value_ratio()
    {
        var scene = new Scene(Fast, StalePrice, cash: 11.2e6, supplyCap: 2e6);
        scene.Step(200);
        Assert.Equal(LoanToValue * 2e6, Value(scene.Attack.Borrowed), 1e-6 * 2e6);
        Assert.Equal(
            2e6 / StalePrice, Value(scene.Attack.StrategicDefault.LenderPorts.Posted), 1e-6 * 2e6 / StalePrice);
    }

    [Theory]
    [InlineData(1e5, 1e6, 0.05)]
    [InlineData(1e9, 500, 0.05)]
    [InlineData(100, 1e6, 0.05)]
    [InlineData(1e9, 1e6, 0.2)]
    public void Spending_is_limited_by_budget_speed_and_liquidity(double budget, double speed, double impact)
    {
        var scene = new Scene(
            Fast with { Budget = new(budget), Speed = new(speed), BuyImpact = new(impact) }, StalePrice, cash: 1e8);
        scene.Step(1);
        var liquidityLimit = QuoteReserve * (Math.Sqrt(1 + impact) - 1) / (1 - Fee);
        var expected = Math.Min(Math.Min(budget, speed * 12), liquidityLimit);
        Assert.Equal(expected, Value(scene.Attack.Purchases.Order), 1e-12 * expected);
    }

    // A liquidity ladder lists the liquidity per price range. One sampled from a constant product pool reproduces the
    // pool's closed form.
    [Fact]
    public void A_liquidity_ladder_gives_the_same_order_as_the_pool_it_describes()
    {
        var pool = new Scene(Fast with { Budget = new(1e9) }, StalePrice, cash: 1e8);
        var ladder = new Scene(Fast with { Budget = new(1e9) }, StalePrice, cash: 1e8, hasLadder: true);
        pool.Step(1);
        ladder.Step(1);
        var expected = Value(pool.Attack.Purchases.Order);
        Assert.True(expected > 0);
        Assert.Equal(expected, Value(ladder.Attack.Purchases.Order), 1e-9 * expected);
    }

    [Fact]
    public void Holdings_change_only_by_inflows_and_outflows()
    {
        var scene = new Scene(Fast with { StepGas = new(500_000) }, StalePrice, cash: 1e6);
        var attack = scene.Attack;
        for (var tick = 0; tick < 60; tick++)
        {
            var usd = Value(attack.Cash) + Value(attack.Purchases.Open);
            var coins = Value(attack.Inventory);
            scene.Step(1);
            var change = Value(attack.Cash) + Value(attack.Purchases.Open) - usd;
            Assert.Equal(Value(attack.Received) - Value(attack.Paid), change, 1e-9 * 1e6);
            change = Value(attack.Inventory) - coins;
            Assert.Equal(Value(attack.Bought) - Value(attack.StrategicDefault.LenderPorts.AttackCollateral), change,
                1e-9 * 1e8);
        }

        Assert.True(Value(attack.Borrowed) > 0);
    }

    [Fact]
    public void Nothing_happens_before_the_onset_or_after_the_end()
    {
        var scene = new Scene(Fast with { For = new(120) }, StalePrice, cash: 1e8, onset: 120);
        scene.Step(10);
        Assert.Equal(0, Value(scene.Attack.Purchases.Order) + Value(scene.Attack.Cost));
        scene.Step(10);
        Assert.True(Value(scene.Attack.Purchases.Order) > 0);
        scene.Step(1);
        Assert.Equal(
            0, Value(scene.Attack.Purchases.Order) + Value(scene.Attack.StrategicDefault.LenderPorts.AttackDebt));
    }

    [Fact]
    public void A_purchase_that_does_not_cover_its_gas_is_not_made()
    {
        var scene = new Scene(Fast with { Budget = new(100), StepGas = new(10_000_000) }, StalePrice, cash: 1e8);
        scene.Step(5);
        Assert.Equal(0, Value(scene.Attack.Cost));
    }

    [Fact]
    public void Results_match_the_pinned_values()
    {
        var scene = new Scene(new(), StalePrice, cash: 1e7);
        scene.Step(100);
        Assert.Equal(
            [8252291.7945161667, 1747708.2054838329], new[] { Value(scene.Attack.Profit), Value(scene.Attack.Cost) });
    }

    private static double Value(Lane lane) => lane.Span[0];

    private sealed class Scene
    {
        private readonly Harness _harness;
        private readonly double _oracle;
        private readonly double _supplyCap;
        private double _requested;
        private double _posted;
        private double _owed;
        private double _ordered;

        public Scene(
            Parameters parameters, double oracle, double cash, bool hasLadder = false, double onset = 0,
            double supplyCap = 1e15)
        {
            Attack = new(parameters) { Onset = onset };
            Cash = cash;
            _oracle = oracle;
            _supplyCap = supplyCap;
            _harness = new Harness(Attack);
            foreach (var (lane, value) in new (Lane, double)[]
            {
                (Attack.StrategicDefault.OraclePrice, oracle),
                (Attack.StrategicDefault.LenderPorts.BorrowLimit, LoanToValue),
                (Attack.StrategicDefault.LenderPorts.SupplyRoom, supplyCap / oracle),
                (Attack.Purchases.Reserve, QuoteReserve),
                (Attack.Purchases.Fee, Fee),
                (Attack.Purchases.Spot, MarketPrice),
                (Attack.Purchases.IsUp, 1),
                (Attack.Purchases.Latency, 1),
                (Attack.Purchases.HasLadder, hasLadder ? 1 : 0),
                (Attack.MarketPrice, MarketPrice),
                (Attack.GasCost.GasPrice, 20),
                (Attack.GasCost.NativePrice, 2000),
            })
            {
                _harness.Set(lane, value);
            }

            for (var bin = 0; bin < LiquidityLadder.Bins; bin++)
            {
                var depth = QuoteReserve * (Math.Sqrt(LiquidityLadder.BuyPrices[bin]) - 1);
                _harness.Set(Attack.Purchases.Depths, bin, depth);
            }

            _harness.Start();
        }

        public StalePriceBorrow Attack { get; }

        /// <summary>Cash that the lender can lend.</summary>
        public double Cash { get; private set; }

        /// <summary>
        /// Number of identical attackers acting at the same time, each of which receives the same loan.
        /// </summary>
        public int Attackers { get; init; } = 1;

        /// <summary>
        /// Advances the attack, the lender and the venue. The lender responds one tick later and the venue in the same
        /// tick. Arbitrage then restores the price.
        /// </summary>
        public void Step(int ticks)
        {
            for (var tick = 0; tick < ticks; tick++)
            {
                _harness.Set(Attack.Purchases.Fill, 1)
                    .Set(Attack.Purchases.AveragePrice, _ordered > 0 ? _ordered / Bought(_ordered) : MarketPrice)
                    .Set(Attack.StrategicDefault.LenderPorts.Lendable, Cash).Step();
                var borrowable = _posted * _oracle * LoanToValue - _owed;
                var granted = Math.Max(Math.Min(Math.Min(_requested, borrowable), Cash), 0);
                Cash -= granted;
                _owed += granted;
                _harness.Set(Attack.StrategicDefault.LenderPorts.Granted, granted * Attackers)
                    .Set(Attack.StrategicDefault.LenderPorts.TotalRequested, _requested * Attackers)
                    .Set(Attack.StrategicDefault.LenderPorts.SupplyRoom, _supplyCap / _oracle - _posted);
                _posted += Value(Attack.StrategicDefault.LenderPorts.AttackCollateral);
                _requested = Value(Attack.StrategicDefault.LenderPorts.AttackDebt);
                _ordered = Value(Attack.Purchases.Order);
            }
        }

        private static double Bought(double spent)
        {
            var net = spent * (1 - Fee);
            return QuoteReserve / MarketPrice * net / (QuoteReserve + net);
        }
    }
}
