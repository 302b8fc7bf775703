using static ScenarioGrid.Models.Tests.Parts.Trading.VenueParts;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class LiquidityProvidersTests
{
    [Theory]
    [MemberData(nameof(Curves), MemberType = typeof(VenueParts))]
    public void Liquidity_follows_the_multiplier_without_changing_the_price(string curve)
    {
        var (venue, harness) = Make(curve, new());
        harness.Set(venue.VenuePorts.LiquidityMultiple, 0.02).Step();
        Assert.Equal(2e6, Value(venue.Pool().Tvl), 1e-6);
        Assert.Equal(Price, Value(venue.VenuePorts.Spot), 1e-9);
        harness.Set(venue.VenuePorts.LiquidityMultiple, 0).Step().Set(venue.VenuePorts.LiquidityMultiple, 1).Step();
        Assert.Equal(1e8, Value(venue.Pool().Tvl), 1e-3);
    }

    [Fact]
    public void Providers_withdraw_when_fees_do_not_cover_the_loss_to_arbitrage()
    {
        // With no fees and a loss of 8 % per year, the yield is 16 % below the hurdle rate. So liquidity changes at 0.3
        // per day times tanh(-2).
        var (venue, harness) = Make(new() { Turnover = new(0) }, seconds: 86_400);
        harness.Set(venue.VenuePorts.MarketVolatility, 0.8).Step();
        Assert.Equal(1e8 * Math.Exp(0.3 * Math.Tanh(-2)), Value(venue.LiquidityPool.Tvl), 1);
    }

    [Fact]
    public void The_smoothed_fee_yield_halves_after_one_half_life_without_fees()
    {
        // The initial fee yield is the turnover of 36.5 per year times the fee of 30 bps.
        var (venue, harness) = Make(new() { Turnover = new(36.5), Providers = new() { FeeYieldHalfLife = new(120) } });
        Assert.Equal(0.1095, Value(venue.LiquidityPool.LiquidityProviders.FeeYield), 1e-12);
        harness.Set(venue.VenuePorts.ChainIsUp, 0).Step(10);
        Assert.Equal(0.1095 / 2, Value(venue.LiquidityPool.LiquidityProviders.FeeYield), 1e-12);
    }

    [Fact]
    public void Liquidity_flows_change_both_reserves_in_proportion() => Gen.Double[-2e8, 2e8].Sample(flow =>
    {
        var (venue, harness) = Make(Quiet);
        harness.Set(venue.LiquidityPool.LiquidityProviders.LiquidityFlow, flow).Step();
        var moved = Math.Max(flow, -0.95e8);
        Assert.Equal(moved, Value(venue.LiquidityPool.LiquidityProviders.LiquidityMoved), 1e-6);
        Assert.Equal(1e8 + moved, Value(venue.LiquidityPool.Tvl), 1e-6);
        Assert.Equal(Price, Value(venue.VenuePorts.Spot), 1e-9);
        Assert.Equal(moved / 2 / Price, Value(venue.VenuePorts.BaseIn) - Value(venue.VenuePorts.BaseOut), 1e-6);
        Assert.Equal(moved / 2, Value(venue.VenuePorts.QuoteIn) - Value(venue.VenuePorts.QuoteOut), 1e-6);
        harness.Set(venue.VenuePorts.ChainIsUp, 0).Step();
        Assert.Equal(0, Value(venue.LiquidityPool.LiquidityProviders.LiquidityMoved));
        Assert.Equal(1e8 + moved, Value(venue.LiquidityPool.Tvl), 1e-6);
    });
}
