using ScenarioGrid.Models.Attacks;
using LiquidityLadder = ScenarioGrid.Models.Formulas.Routing.LiquidityLadder;
using Parameters = ScenarioGrid.Models.Attacks.StolenFundsSale.Parameters;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>
/// Tests the sale of funds stolen from a bridge into a pool that arbitrage restores after every tick.
/// </summary>
public class StolenFundsSaleTests
{
    private const double Price = 2000;
    private const double TokenReserve = 10_000;
    private const double Fee = 0.003;
    private const double Seconds = 12;

    private static readonly Parameters Fast = new()
    {
        Pace = new(1e9), SellImpact = new(0.02), Laundering = new(0),
    };

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Every_token_stolen_is_sold_held_or_frozen(double latency) =>
        Gen.Select(Gen.Double[1e3, 1e9], Gen.Double[0.001, 0.5], Gen.Double[0, 1e4], Gen.Double[10, 1e7]).Sample(
            (freeze, impact, pace, stolen) =>
            {
                var scene = new Scene(
                    Fast with { FreezeTime = new(freeze), SellImpact = new(impact), Pace = new(pace) }, latency);
                var taken = 0.0;
                var sold = 0.0;
                for (var tick = 0; tick < 60; tick++)
                {
                    scene.Step(stolen: tick % 7 == 3 ? stolen : 0, isDraining: tick < 30);
                    taken += Value(scene.Attack.Taken);
                    sold += Value(scene.Attack.Sold);
                }

                // Nine of the 60 ticks have a theft.
                Assert.Equal(9 * stolen / Price, taken, 1e-9 * taken);
                Assert.Equal(taken, sold + Value(scene.Attack.Held) + Value(scene.Attack.Frozen), 1e-9 * taken);
            }, iter: 50);

    // Selling dx tokens into a constant product pool of X tokens multiplies its price by (X / (X + dx))^2. The price
    // therefore falls by the impact for dx = X * (1 / sqrt(1 - impact) - 1).
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_order_lowers_the_spot_price_by_the_accepted_impact(bool hasLadder)
    {
        var scene = new Scene(Fast, hasLadder: hasLadder);
        scene.Step(stolen: 1e9);
        var expected = TokenReserve * (1 / Math.Sqrt(0.98) - 1) / (1 - Fee);
        Assert.Equal(expected, Value(scene.Attack.Sales.Order), 1e-9 * expected);
        Assert.Equal(0.02, Value(scene.Attack.Impact), 1e-9);
    }

    /// <summary>
    /// The lender accepts 1M USD of collateral at a loan-to-value ratio of 75 %. The attacker posts only as much as the
    /// loan needs.
    /// </summary>
    [Theory]
    [InlineData(300e3, 400e3, 300e3)]
    [InlineData(900e3, 1e6, 750e3)]
    public void Tokens_that_cannot_be_sold_immediately_are_borrowed_against(
        double lendable, double posted, double owed)
    {
        var scene = new Scene(Fast with { Pace = new(500) }, lender: (0.75, 1e6, lendable));
        for (var tick = 0; tick < 4; tick++)
        {
            scene.Step(stolen: tick == 0 ? 2e6 : 0);
        }

        Assert.Equal(posted / Price, Value(scene.Attack.LenderOffers.Posted[0]), 1e-9);
        Assert.Equal(owed, Value(scene.Attack.LenderOffers.Borrowed[0]), 1e-6);
        Assert.True(Value(scene.Attack.Profit) >= owed);
    }

    /// <summary>The reference gives one small lot after another to the highest bidder.</summary>
    [Fact]
    public void The_split_yields_as_much_as_a_greedy_auction()
    {
        var lender = Gen.Select(Gen.Int[5, 11], Gen.Double[0, 1000], Gen.Double[0, 2e6]);
        Gen.Select(lender.Array[4], Gen.Double[100, 8000]).Sample((lenders, tokens) =>
        {
            var attack = new StolenFundsSale(Fast with { SellImpact = new(0.9) });
            var offers = attack.LenderOffers;
            var harness = new Harness(attack, lists: lenders.Length);
            var bids = new double[lenders.Length];
            var rooms = new double[lenders.Length];
            foreach (var (k, (tenths, room, cash)) in lenders.Index())
            {
                bids[k] = tenths * Price / 10;
                rooms[k] = Math.Min(room, cash / bids[k]);
                harness.Set(offers.BorrowLimit[k], 0.5).Set(offers.OraclePrice[k], 2 * bids[k]);
                harness.Set(offers.SupplyRoom[k], room).Set(offers.Lendable[k], cash);
            }

            harness.Set(attack.Sales.Reserve, TokenReserve).Set(attack.Sales.Fee, Fee).Set(attack.Sales.IsUp, 1);
            harness.Set(attack.Sales.Spot, Price).Set(attack.MarketPrice, Price).Start();
            harness.Set(attack.TargetStolen, tokens * Price).Step();

            var loans = Enumerable.Range(0, offers.Count).Sum(k => Value(offers.Request[k]));
            var expected = RunAuction(tokens, bids, rooms);
            Assert.Equal(expected, loans + GetProceeds(Value(attack.Sales.Order)), 1e-6 * expected);
        }, iter: 30);
    }

    [Fact]
    public void A_thief_takes_the_best_offers_of_2048_lenders()
    {
        const int Lenders = 2048;
        var attack = new StolenFundsSale(Fast);
        var offers = attack.LenderOffers;
        var harness = new Harness(attack, lists: Lenders);
        int[] ranks = [.. Enumerable.Range(0, Lenders).Select(lender => lender * 777 % Lenders)];
        foreach (var (lender, rank) in ranks.Index())
        {
            harness.Set(offers.BorrowLimit[lender], 0.9 - rank * 1e-4).Set(offers.OraclePrice[lender], Price);
            harness.Set(offers.SupplyRoom[lender], 10).Set(offers.Lendable[lender], 1e9);
        }

        // The venue is closed, so the tokens fill the 700 best lenders and half of the next.
        harness.Set(attack.Sales.IsUp, 0).Set(attack.Sales.Spot, Price).Set(attack.MarketPrice, Price).Start();
        harness.Set(attack.TargetStolen, 7005 * Price).Step();

        Assert.All(ranks, (rank, lender) =>
            Assert.Equal(Math.Clamp(7005 - 10 * rank, 0, 10), Value(offers.Posted[lender]), 1e-6));
    }

    [Theory]
    [InlineData(0.2, 0)]
    [InlineData(0.3, 500)]
    public void A_loan_is_taken_only_within_the_accepted_discount(double discount, double posted)
    {
        var scene = new Scene(Fast with { MaxLoanDiscount = new(discount) }, lender: (0.75, 1e6, 1e9));
        scene.Step(stolen: 2e6);
        Assert.Equal(posted, Value(scene.Attack.LenderOffers.Posted[0]), 1e-9);
    }

    [Fact]
    public void Sales_are_limited_by_the_pace()
    {
        var scene = new Scene(Fast with { Pace = new(500) });
        scene.Step(stolen: 1e9);
        Assert.Equal(500 * Seconds / Price, Value(scene.Attack.Sales.Order), 1e-12);
    }

    [Fact]
    public void A_price_fall_after_detection_reduces_the_attackers_profit()
    {
        double Profit(double backing)
        {
            var scene = new Scene(Fast with { Pace = new(10_000) });
            scene.Step(stolen: 1.2e6);
            for (var tick = 1; tick < 60; tick++)
            {
                scene.Step(price: tick < 5 ? Price : backing * Price, isDraining: tick < 5);
            }

            Assert.Equal(0, Value(scene.Attack.Held), 1e-9);
            return Value(scene.Attack.Profit);
        }

        // Half is sold at the full price, in five orders of 120,000 USD.
        var full = Profit(1);
        var half = Profit(0.5);
        Assert.InRange(full, 0.98 * 1.2e6, 1.2e6);
        Assert.Equal(0.75 * full, half, 0.01 * full);
    }

    [Fact]
    public void Tokens_are_frozen_at_the_freeze_rate_only_after_the_theft_is_stopped()
    {
        var scene = new Scene(Fast with { Pace = new(0), FreezeTime = new(3600) });
        scene.Step(stolen: 2e6);
        scene.Step();
        Assert.Equal(0, Value(scene.Attack.Frozen));
        for (var tick = 0; tick < 300; tick++)
        {
            scene.Step(isDraining: false);
        }

        Assert.Equal(1000 * (1 - Math.Exp(-1)), Value(scene.Attack.Frozen), 1e-9);
    }

    [Fact]
    public void Thefts_before_the_onset_are_taken_at_the_onset()
    {
        var scene = new Scene(Fast, onset: 2 * Seconds);
        scene.Step(stolen: 1e6);
        scene.Step(stolen: 1e6);
        Assert.Equal(0, Value(scene.Attack.Held));
        scene.Step(stolen: 2e5);
        Assert.Equal(1100, Value(scene.Attack.Taken), 1e-9);
    }

    [Fact]
    public void Results_match_the_pinned_values()
    {
        var scene = new Scene(new());
        scene.Step(stolen: 1e6);
        for (var tick = 0; tick < 50; tick++)
        {
            scene.Step();
        }

        Assert.Equal([538058.13362446602, 200], new[] { Value(scene.Attack.Profit), Value(scene.Attack.Held) });
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static double GetProceeds(double sold) =>
        Price * TokenReserve * sold * (1 - Fee) / (TokenReserve + sold * (1 - Fee));

    private static double RunAuction(double tokens, double[] bids, double[] rooms)
    {
        var maxLot = tokens / 2000;
        var sold = 0.0;
        var loans = 0.0;
        while (tokens > 1e-6)
        {
            var best = Enumerable.Range(0, bids.Length).MaxBy(k => rooms[k] > 0 ? bids[k] : 0);
            var lot = Math.Min(maxLot, tokens);
            if (rooms[best] > 0 && bids[best] * lot > GetProceeds(sold + lot) - GetProceeds(sold))
            {
                lot = Math.Min(lot, rooms[best]);
                rooms[best] -= lot;
                loans += bids[best] * lot;
            }
            else
            {
                sold += lot;
            }

            tokens -= lot;
        }

        return loans + GetProceeds(sold);
    }

    private sealed class Scene
    {
        private readonly Harness _harness;
        private readonly Queue<(double Sold, double Paid)> _orders = new();
        private readonly (double LoanToValue, double SupplyCap, double Cash) _lender;
        private double _stolen;
        private double _lent;
        private double _requested;

        public Scene(Parameters parameters, double latency = 1, bool hasLadder = false, double onset = 0,
            (double LoanToValue, double SupplyCap, double Cash) lender = default)
        {
            Attack = new(parameters) { Onset = onset };
            _harness = new Harness(Attack, seconds: Seconds, lists: 1);
            _harness.Set(Attack.Sales.Reserve, TokenReserve).Set(Attack.Sales.Fee, Fee).Set(Attack.Sales.IsUp, 1)
                .Set(Attack.Sales.Latency, latency).Set(Attack.Sales.HasLadder, hasLadder ? 1 : 0);
            for (var bin = 0; bin < LiquidityLadder.ExtendedBins; bin++)
            {
                _harness.Set(Attack.Sales.Depths, bin, TokenReserve * (LiquidityLadder.SellRoots[bin] - 1));
            }

            for (var tick = 0; tick < latency; tick++)
            {
                _orders.Enqueue((0, 0));
            }

            _lender = lender;
            _harness.Set(Attack.LenderOffers.OraclePrice[0], Price)
                .Set(Attack.LenderOffers.BorrowLimit[0], lender.LoanToValue).Start();
        }

        public StolenFundsSale Attack { get; }

        /// <summary>
        /// Advances one tick. The pool fills the attacker's order and reports the fill after its latency.
        /// </summary>
        public void Step(double stolen = 0, double price = Price, bool isDraining = true)
        {
            _stolen += stolen;
            var (sold, paid) = _orders.Dequeue();
            // The lender processes a request one tick later and reports the result in the tick after that.
            var loan = Attack.LenderOffers;
            var granted = Math.Min(_requested, _lender.Cash - _lent);
            _lent += granted;
            var supplyRoom = Math.Max(_lender.SupplyCap / Price - Value(loan.Posted[0]), 0);
            _harness.Set(loan.SupplyRoom[0], supplyRoom)
                .Set(loan.Lendable[0], _lender.Cash - _lent)
                .Set(loan.Granted[0], granted)
                .Set(loan.TotalRequested[0], _requested);
            _requested = Value(loan.Request[0]);
            _harness.Set(Attack.TargetStolen, _stolen).Set(Attack.TargetIsDraining, isDraining ? 1 : 0)
                .Set(Attack.MarketPrice, price).Set(Attack.Sales.Spot, price)
                .Set(Attack.Sales.Fill, 1).Set(Attack.Sales.AveragePrice, sold > 0 ? paid / sold : price).Step();
            var net = Value(Attack.Sales.Order) * (1 - Fee);
            _orders.Enqueue((Value(Attack.Sales.Order), price * TokenReserve * net / (TokenReserve + net)));
        }
    }
}
