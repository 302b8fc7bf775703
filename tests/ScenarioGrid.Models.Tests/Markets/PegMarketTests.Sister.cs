using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

/// <content>Tests of a peg that is backed by a seigniorage token.</content>
public partial class PegMarketTests
{
    /// <summary>
    /// TerraUSD and LUNA in May 2022. All exiting holders redeem, and the redemption capacity is effectively unlimited.
    /// </summary>
    private static readonly PegMarket.Parameters Terra = NoNoise with
    {
        Supply = new(18.5e9), BackingType = PegBackingType.SeigniorageToken,
        SeigniorageTokenVolatility = new(0), SellShare = new(0), RedemptionCapacity = new(1e6),
    };

    [Fact]
    public void Redemptions_are_paid_in_seigniorage_tokens_at_the_clearing_price()
    {
        var (market, harness) = Run(
            Terra, ticks: 1, paths: 8, Hour, (m, h) => h.Set(m.MarketPrice.LogShift, Math.Log(0.9)));
        var price = market.SeigniorageTokenPrice.Span[0];
        var supply = market.SeigniorageTokenSupply.Span[0];
        harness.Step();

        var paid = market.Redeemed.Span[0];
        var after = market.SeigniorageTokenPrice.Span[0];
        Assert.True(paid > 1e6);
        Assert.Equal(MintSpiral.LogPriceChange(4.3 * paid / (price * supply))[0], Math.Log(after / price), 1e-12);
        Assert.Equal(paid, market.Minted.Span[0] * after, 1e-6 * paid);
        Assert.Equal(supply + market.Minted.Span[0], market.SeigniorageTokenSupply.Span[0], 1e-3);
    }

    [Fact]
    public void A_small_seigniorage_token_collapses_and_a_large_one_does_not()
    {
        // Both get a 5 % shock for half a day. The seigniorage token is worth 1.4 and 100 times the stablecoin.
        var small = ApplyShock(77);
        var large = ApplyShock(77 * 70);

        Assert.InRange(small.Price / 77, 0, 0.01);
        Assert.InRange(small.Ratio, 0, 0.3);
        Assert.InRange(large.Price / 77 / 70, 0.7, 1);
        Assert.InRange(large.Ratio, 0.98, 1.01);

        static (double Price, double Ratio) ApplyShock(double price)
        {
            var market = new PegMarket(Terra with { SeigniorageTokenInitialPrice = new(price) });
            var harness = new Harness(
                market, paths: 8, seconds: 600).Set(market.UnderlyingPrice, 1).Set(GetBacking(market), 1);
            harness.Start().Set(market.MarketPrice.LogShift, -0.05).Step(72);
            harness.Set(market.MarketPrice.LogShift, 0).Step(6 * 24 * 9);
            return (market.SeigniorageTokenPrice.Span[0], market.PegRatio.Span[0]);
        }
    }

    [Fact]
    public void Without_redemptions_the_seigniorage_token_is_a_martingale()
    {
        var p = Terra with { RunThreshold = new(1), SeigniorageTokenVolatility = new(1.2) };
        var (market, _) = Run(p, ticks: 20, paths: 20_000, seconds: 86_400);

        MarketRig.AssertMean(77, market.SeigniorageTokenPrice.Span.ToArray());
    }
}
