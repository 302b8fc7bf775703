using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>Properties that every bonding curve must satisfy.</summary>
public class IPoolCurveTests
{
    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void A_small_order_is_paid_at_the_marginal_price_less_the_fee(string curve)
    {
        var (venue, harness) = Make(curve, new() { Arbitrage = false });
        var start = Value(venue.VenuePorts.Spot);
        harness.Set(venue.VenuePorts.Sell, 1e-3).Step();
        Assert.Equal(start * 0.997, Value(venue.VenuePorts.AverageSellPrice), 1e-6 * start);
        harness.Set(venue.VenuePorts.Sell, 0).Set(venue.VenuePorts.Buy, 1).Step();
        Assert.Equal(start / 0.997, Value(venue.VenuePorts.AverageBuyPrice), 1e-6 * start);
    }

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void A_larger_order_gets_a_worse_price_and_moves_the_spot_further(string curve) =>
        Gen.Select(Gen.Double[0.1, 3000], Gen.Double[1.05, 3]).Sample((sell, factor) =>
        {
            (double Average, double Spot) Sold(double amount)
            {
                var (venue, harness) = Make(curve, new() { Arbitrage = false });
                harness.Set(venue.VenuePorts.Sell, amount).Step();
                return (Value(venue.VenuePorts.Proceeds) / amount, Value(venue.VenuePorts.Spot));
            }

            var small = Sold(sell);
            var large = Sold(sell * factor);
            Assert.True(large.Average <= small.Average * (1 + 1e-12) && large.Spot <= small.Spot);
        }, iter: 50);

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void Scaling_reserves_and_orders_together_leaves_prices_unchanged(string curve) =>
        Gen.Select(Gen.Double[0.01, 100], Gen.Double[1, 5000], Gen.Double[0.5, 2]).Sample((factor, sell, move) =>
        {
            (double Average, double Spot, double Fees) Run(double scale)
            {
                var (venue, harness) = Make(curve, new() { Liquidity = new(1e8 * scale) });
                harness.Set(venue.VenuePorts.Sell, sell * scale).Set(venue.VenuePorts.MarketPrice, Price * move).Step();
                return (Value(venue.VenuePorts.AverageSellPrice), Value(venue.VenuePorts.Spot),
                    Value(venue.VenuePorts.Fees) / scale);
            }

            var original = Run(1);
            var scaled = Run(factor);
            Assert.Equal(original.Average, scaled.Average, 1e-9 * original.Average);
            Assert.Equal(original.Spot, scaled.Spot, 1e-9 * original.Spot);
            Assert.Equal(original.Fees, scaled.Fees, 1e-7 * original.Fees + 1e-9);
        }, iter: 50);

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void A_change_of_numeraire_rescales_all_dollar_amounts(string curve) =>
        Gen.Select(Gen.Double[0.01, 100], Gen.Double[1, 5000], Gen.Double[0.5, 2]).Sample((factor, sell, move) =>
        {
            double[] Run(double scale)
            {
                var (venue, harness) = Make(curve, new() { Liquidity = new(1e8 * scale) }, price: Price * scale);
                harness.Set(venue.VenuePorts.Sell, sell).Set(venue.VenuePorts.MarketPrice, Price * scale * move).Step();
                var ports = venue.VenuePorts;
                var pool = venue.Pool();
                Lane[] dollarLanes =
                    [ports.Proceeds, ports.Spot, ports.ReserveQuote, pool.Tvl, pool.LossVersusRebalancing];
                return [.. dollarLanes.Select(lane => Value(lane) / scale), Value(ports.ReserveBase)];
            }

            foreach (var (original, other) in Run(1).Zip(Run(factor)))
            {
                Assert.Equal(original, other, 1e-8 * Math.Abs(original) + 1e-6);
            }
        }, iter: 50);

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void A_round_trip_loses_at_least_one_fee(string curve) =>
        Gen.Double[1, 5000].Sample(sell =>
        {
            var (venue, harness) = Make(curve, new() { Arbitrage = false });
            harness.Set(venue.VenuePorts.Sell, sell).Step();
            harness.Set(venue.VenuePorts.Sell, 0).Set(venue.VenuePorts.Buy, Value(venue.VenuePorts.Proceeds)).Step();
            Assert.InRange(Value(venue.VenuePorts.BoughtBase) / sell, 0.9, 0.997);
        });

    /// <summary>
    /// Work is skipped when no path trades, so a path's result must not depend on whether other paths trade.
    /// </summary>
    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void A_trade_of_zero_leaves_a_path_bit_for_bit_unchanged(string curve)
    {
        Assert.Equal(AfterTradesOfOthers(0), AfterTradesOfOthers(1000));

        double[] AfterTradesOfOthers(double amount)
        {
            var (venue, harness) = Make(curve, new());
            harness.Set(venue.VenuePorts.MarketPrice, 1.02 * Price).Step().Set(venue.VenuePorts.Sell, amount);
            venue.VenuePorts.Sell.Span[0] = 0;
            harness.Step(3).Set(venue.VenuePorts.Sell, 0).Set(venue.VenuePorts.Buy, amount * Price);
            venue.VenuePorts.Buy.Span[0] = 0;
            harness.Step(3);
            return [Value(venue.VenuePorts.ReserveBase), Value(venue.VenuePorts.ReserveQuote),
                Value(venue.VenuePorts.Spot)];
        }
    }

    [Theory]
    [InlineData("constant-product")]
    [InlineData("weighted")]
    public void No_trade_can_empty_a_reserve(string curve)
    {
        var (venue, harness) = Make(curve, Quiet with { Fee = new(0), Arbitrage = false });
        harness.Set(venue.VenuePorts.Buy, 1e30).Step();
        Assert.True(Value(venue.VenuePorts.ReserveBase) > 0 && double.IsFinite(Value(venue.VenuePorts.Spot)));
        harness.Set(venue.VenuePorts.Buy, 0).Set(venue.VenuePorts.Sell, 1e30).Step();
        Assert.True(Value(venue.VenuePorts.ReserveQuote) > 0 && Value(venue.VenuePorts.Spot) > 0);
    }
}
