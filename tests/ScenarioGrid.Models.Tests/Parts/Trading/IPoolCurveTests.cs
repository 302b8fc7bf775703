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
        var start = Value(venue.Exchange.Spot);
        harness.Set(venue.Exchange.Sell, 1e-3).Step();
        Assert.Equal(start * 0.997, Value(venue.Exchange.AverageSellPrice), 1e-6 * start);
        harness.Set(venue.Exchange.Sell, 0).Set(venue.Exchange.Buy, 1).Step();
        Assert.Equal(start / 0.997, Value(venue.Exchange.AverageBuyPrice), 1e-6 * start);
    }

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void A_larger_order_gets_a_worse_price_and_moves_the_spot_further(string curve) =>
        Gen.Select(Gen.Double[0.1, 3000], Gen.Double[1.05, 3]).Sample((sell, factor) =>
        {
            (double Average, double Spot) Sold(double amount)
            {
                var (venue, harness) = Make(curve, new() { Arbitrage = false });
                harness.Set(venue.Exchange.Sell, amount).Step();
                return (Value(venue.Exchange.Proceeds) / amount, Value(venue.Exchange.Spot));
            }

            var (small, large) = (Sold(sell), Sold(sell * factor));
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
                harness.Set(venue.Exchange.Sell, sell * scale).Set(venue.Exchange.MarketPrice, Price * move).Step();
                return (Value(venue.Exchange.AverageSellPrice), Value(venue.Exchange.Spot),
                    Value(venue.Exchange.Fees) / scale);
            }

            var (one, many) = (Run(1), Run(factor));
            Assert.Equal(one.Average, many.Average, 1e-9 * one.Average);
            Assert.Equal(one.Spot, many.Spot, 1e-9 * one.Spot);
            Assert.Equal(one.Fees, many.Fees, 1e-7 * one.Fees + 1e-9);
        }, iter: 50);

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void A_change_of_numeraire_rescales_all_dollar_amounts(string curve) =>
        Gen.Select(Gen.Double[0.01, 100], Gen.Double[1, 5000], Gen.Double[0.5, 2]).Sample((factor, sell, move) =>
        {
            double[] Run(double scale)
            {
                var (venue, harness) = Make(curve, new() { Liquidity = new(1e8 * scale) }, price: Price * scale);
                harness.Set(venue.Exchange.Sell, sell).Set(venue.Exchange.MarketPrice, Price * scale * move).Step();
                return [.. new Lane[] { venue.Exchange.Proceeds, venue.Exchange.Spot, venue.Exchange.ReserveQuote,
                    venue.Pool().Tvl,
                    venue.Pool().LossVersusRebalancing }.Select(l => Value(l) / scale),
                        Value(venue.Exchange.ReserveBase)];
            }

            foreach (var (one, other) in Run(1).Zip(Run(factor)))
            {
                Assert.Equal(one, other, 1e-8 * Math.Abs(one) + 1e-6);
            }
        }, iter: 50);

    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void A_round_trip_loses_at_least_one_fee(string curve) =>
        Gen.Double[1, 5000].Sample(sell =>
        {
            var (venue, harness) = Make(curve, new() { Arbitrage = false });
            harness.Set(venue.Exchange.Sell, sell).Step();
            harness.Set(venue.Exchange.Sell, 0).Set(venue.Exchange.Buy, Value(venue.Exchange.Proceeds)).Step();
            Assert.InRange(Value(venue.Exchange.BoughtBase) / sell, 0.9, 0.997);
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
            harness.Set(venue.Exchange.MarketPrice, 1.02 * Price).Step().Set(venue.Exchange.Sell, amount);
            venue.Exchange.Sell.Span[0] = 0;
            harness.Step(3).Set(venue.Exchange.Sell, 0).Set(venue.Exchange.Buy, amount * Price);
            venue.Exchange.Buy.Span[0] = 0;
            harness.Step(3);
            return [Value(venue.Exchange.ReserveBase), Value(venue.Exchange.ReserveQuote), Value(venue.Exchange.Spot)];
        }
    }

    [Theory]
    [InlineData("constant-product")]
    [InlineData("weighted")]
    public void No_trade_can_empty_a_reserve(string curve)
    {
        var (venue, harness) = Make(curve, Quiet with { Fee = new(0), Arbitrage = false });
        harness.Set(venue.Exchange.Buy, 1e30).Step();
        Assert.True(Value(venue.Exchange.ReserveBase) > 0 && double.IsFinite(Value(venue.Exchange.Spot)));
        harness.Set(venue.Exchange.Buy, 0).Set(venue.Exchange.Sell, 1e30).Step();
        Assert.True(Value(venue.Exchange.ReserveQuote) > 0 && Value(venue.Exchange.Spot) > 0);
    }
}
