using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Tests.Kernel;
using LiquidityLadder = ScenarioGrid.Models.Formulas.Routing.LiquidityLadder;
using Parameters = ScenarioGrid.Models.Attacks.LootSale.Parameters;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>The thief between a bridge that is robbed and a pool that arbitrage refills after every tick.</summary>
public class LootSaleTests
{
    private const double Price = 2000, Base = 10_000, Fee = 0.003, Seconds = 12;

    private static readonly Parameters Fast = new()
    {
        Pace = new(1e9), SellImpact = new(0.02), Laundering = new(0),
    };

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Every_token_stolen_is_sold_held_or_frozen(double latency) =>
        Gen.Select(Gen.Double[1e3, 1e9], Gen.Double[0.001, 0.5], Gen.Double[0, 1e4], Gen.Double[10, 1e7]).Sample(
            (freeze, impact, pace, loot) =>
            {
                var scene = new Scene(
                    Fast with { FreezeTime = new(freeze), SellImpact = new(impact), Pace = new(pace) }, latency);
                var (taken, sold) = (0.0, 0.0);
                for (var tick = 0; tick < 60; tick++)
                {
                    scene.Step(loot: tick % 7 == 3 ? loot : 0, isDraining: tick < 30);
                    taken += Value(scene.Thief.Taken);
                    sold += Value(scene.Thief.Sold);
                }

                Assert.Equal(9 * loot / Price, taken, 1e-9 * taken);
                Assert.Equal(taken, sold + Value(scene.Thief.Held) + Value(scene.Thief.Frozen), 1e-9 * taken);
            }, iter: 50);

    // Constant product: s' = s (X / (X + dx))^2, so dx = X (1 / sqrt(1 - impact) - 1) moves it by the impact.
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_order_lowers_the_spot_as_far_as_he_accepts(bool hasLadder)
    {
        var scene = new Scene(Fast, hasLadder: hasLadder);
        scene.Step(loot: 1e9);
        var expected = Base * (1 / Math.Sqrt(0.98) - 1) / (1 - Fee);
        Assert.Equal(expected, Value(scene.Thief.Sales.Order), 1e-9 * expected);
        Assert.Equal(0.02, Value(scene.Thief.Impact), 1e-9);
    }

    /// <summary>The lender takes collateral for 1M USD at a loan-to-value of 75 %; he posts no more than a loan
    /// needs.</summary>
    [Theory]
    [InlineData(300e3, 400e3, 300e3)]
    [InlineData(900e3, 1e6, 750e3)]
    public void What_he_cannot_sell_at_once_he_posts_as_collateral_and_borrows_on(
        double lendable, double posted, double owed)
    {
        var scene = new Scene(Fast with { Pace = new(500) }, lender: (0.75, 1e6, lendable));
        for (var tick = 0; tick < 4; tick++)
        {
            scene.Step(loot: tick == 0 ? 2e6 : 0);
        }

        Assert.Equal(posted / Price, Value(scene.Thief.UnpaidLoan.Lender.Posted), 1e-9);
        Assert.Equal(owed, Value(scene.Thief.UnpaidLoan.Owed), 1e-6);
        Assert.True(Value(scene.Thief.Profit) >= owed);
    }

    [Fact]
    public void He_sells_no_faster_than_his_pace()
    {
        var scene = new Scene(Fast with { Pace = new(500) });
        scene.Step(loot: 1e9);
        Assert.Equal(500 * Seconds / Price, Value(scene.Thief.Sales.Order), 1e-12);
    }

    [Fact]
    public void What_the_price_loses_after_the_theft_is_noticed_is_lost_to_him()
    {
        double Profit(double backing)
        {
            var scene = new Scene(Fast with { Pace = new(10_000) });
            scene.Step(loot: 1.2e6);
            for (var tick = 1; tick < 60; tick++)
            {
                scene.Step(price: tick < 5 ? Price : backing * Price, isDraining: tick < 5);
            }

            Assert.Equal(0, Value(scene.Thief.Held), 1e-9);
            return Value(scene.Thief.Profit);
        }

        // Half of it goes at the full price: five orders of 120,000 USD.
        var (full, half) = (Profit(1), Profit(0.5));
        Assert.InRange(full, 0.98 * 1.2e6, 1.2e6);
        Assert.Equal(0.75 * full, half, 0.01 * full);
    }

    [Fact]
    public void Nothing_is_frozen_before_the_theft_is_stopped_and_then_at_the_rate_of_its_time()
    {
        var scene = new Scene(Fast with { Pace = new(0), FreezeTime = new(3600) });
        scene.Step(loot: 2e6);
        scene.Step();
        Assert.Equal(0, Value(scene.Thief.Frozen));
        for (var tick = 0; tick < 300; tick++)
        {
            scene.Step(isDraining: false);
        }

        Assert.Equal(1000 * (1 - Math.Exp(-1)), Value(scene.Thief.Frozen), 1e-9);
    }

    [Fact]
    public void Loot_from_before_the_onset_is_not_his()
    {
        var scene = new Scene(Fast, onset: 2 * Seconds);
        scene.Step(loot: 1e6);
        scene.Step(loot: 1e6);
        Assert.Equal(0, Value(scene.Thief.Held));
        scene.Step(loot: 2e5);
        Assert.Equal(100, Value(scene.Thief.Taken), 1e-9);
    }

    [Fact]
    public void A_fixed_scene_gives_a_fixed_result()
    {
        var scene = new Scene(new());
        scene.Step(loot: 1e6);
        for (var tick = 0; tick < 50; tick++)
        {
            scene.Step();
        }

        Assert.Equal([538058.13362446555, 200], new[] { Value(scene.Thief.Profit), Value(scene.Thief.Held) });
    }

    private static double Value(Lane lane) => lane.Span[0];

    private sealed class Scene
    {
        private readonly Harness _harness;
        private readonly Queue<(double Sold, double Paid)> _orders = new();
        private readonly (double Limit, double Room, double Cash) _lender;
        private double _stolen, _lent, _asked;

        public Scene(Parameters parameters, double latency = 1, bool hasLadder = false, double onset = 0,
            (double Limit, double Room, double Cash) lender = default)
        {
            Thief = new(parameters) { Onset = onset };
            _harness = new Harness(Thief, seconds: Seconds);
            _harness.Set(Thief.Sales.Reserve, Base).Set(Thief.Sales.Fee, Fee).Set(Thief.Sales.IsUp, 1)
                .Set(Thief.Sales.Latency, latency).Set(Thief.Sales.Curve, hasLadder ? 1 : 0);
            for (var knot = 0; knot < LiquidityLadder.Points; knot++)
            {
                _harness.Set(Thief.Sales.Depths, knot, Base * (LiquidityLadder.SellRoots[knot] - 1));
            }

            for (var tick = 0; tick < latency; tick++)
            {
                _orders.Enqueue((0, 0));
            }

            _lender = lender;
            _harness.Set(Thief.UnpaidLoan.OraclePrice, Price)
                .Set(Thief.UnpaidLoan.Lender.BorrowLimit, lender.Limit).Start();
        }

        public LootSale Thief { get; }

        /// <summary>A tick of the thief; the pool fills what he ordered and tells him when its latency is
        /// over.</summary>
        public void Step(double loot = 0, double price = Price, bool isDraining = true)
        {
            _stolen += loot;
            var (sold, paid) = _orders.Dequeue();
            // The lender answers a tick later, and tells of it in the next.
            var loan = Thief.UnpaidLoan;
            var granted = Math.Min(_asked, _lender.Cash - _lent);
            _lent += granted;
            _harness.Set(loan.Lender.SupplyRoom, Math.Max(_lender.Room / Price - Value(loan.Lender.Posted), 0))
                .Set(loan.Lender.Lendable, _lender.Cash - _lent).Set(loan.Lender.Granted, granted)
                .Set(loan.Lender.AllAsked, _asked);
            _asked = Value(loan.Lender.AttackDebt);
            _harness.Set(Thief.TargetStolen, _stolen).Set(Thief.TargetIsDraining, isDraining ? 1 : 0)
                .Set(Thief.MarketPrice, price).Set(Thief.Sales.Spot, price)
                .Set(Thief.Sales.Fill, 1).Set(Thief.Sales.AveragePrice, sold > 0 ? paid / sold : price).Step();
            var net = Value(Thief.Sales.Order) * (1 - Fee);
            _orders.Enqueue((Value(Thief.Sales.Order), price * Base * net / (Base + net)));
        }
    }
}
