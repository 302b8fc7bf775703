using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class OrderFlowTests
{
    private const double Price = 2000;
    private const double Day = 86_400;
    private const double Tick = 600;
    private const int Paths = 512;

    private static readonly OrderFlow.Parameters Calm =
        new() { Volume = new(20e6 / Day), DrawdownSensitivity = new(0) };

    [Fact]
    public void A_calm_day_splits_the_volume_equally_between_buys_and_sells()
    {
        var (buys, sells) = Traded(Calm, 0);
        Assert.Equal(10e6, buys, 0.01 * 10e6);
        Assert.Equal(10e6, sells, 0.01 * 10e6);
    }

    [Fact]
    public void A_drawdown_shifts_volume_from_buys_to_sells()
    {
        var (buys, sells) = Traded(Calm with { DrawdownSensitivity = new(0.5) }, drawdown: 0.4);
        Assert.Equal(0.8 * 10e6, buys, 0.01 * 10e6);
        Assert.Equal(1.2 * 10e6, sells, 0.01 * 10e6);
        Assert.Equal(0, Traded(Calm with { SellImbalance = new(1) }, 0).Buys);
    }

    [Fact]
    public void The_cost_is_the_value_paid_minus_the_value_received_at_the_market_price()
    {
        var flow = new OrderFlow(Calm);
        Run(flow, 8).Set(flow.SoldBase, 10).Set(flow.Proceeds, 19_800).Set(flow.SpentQuote, 10_000)
            .Set(flow.BoughtBase, 4.9).Step();
        Assert.Equal(30_000, flow.Traded.Span[0], 1e-9);
        Assert.Equal(200 + 200, flow.Cost.Span[0], 1e-9);
    }

    /// <summary>A router reports a fill two ticks after the order was sent.</summary>
    [Fact]
    public void Fills_are_valued_at_the_price_when_the_order_was_sent()
    {
        var flow = new OrderFlow(Calm);
        var harness = Run(flow, 8).Step().Set(flow.MarketPrice, 1700).Step();
        harness.Set(flow.MarketPrice, 1400).Set(flow.SoldBase, 10).Set(flow.Proceeds, 19_940).Step();
        Assert.Equal(60, flow.Cost.Span[0], 1e-9);
        harness.Set(flow.Proceeds, 16_950).Step();
        Assert.Equal(50, flow.Cost.Span[0], 1e-9);
    }

    /// <summary>Trades with a median size of 100 USD have a mean size of 100 exp(1.5^2 / 2) USD.</summary>
    [Fact]
    public void Every_trade_adds_its_gas_to_the_demand_on_the_chain()
    {
        var flow = new OrderFlow(Calm with { NoiseTraders = new() { TradeSize = new(100) } });
        Run(flow, Paths).Step();
        var trades = 20e6 / Day * Tick / (100 * Math.Exp(1.125));
        Assert.Equal(trades * 120_000, flow.GasUsed.Span.ToArray().Average(), 0.03 * trades * 120_000);
    }

    private static (double Buys, double Sells) Traded(OrderFlow.Parameters parameters, double drawdown)
    {
        var flow = new OrderFlow(parameters);
        var harness = Run(flow, Paths).Set(flow.Drawdown, drawdown);
        var buys = 0.0;
        var sells = 0.0;
        for (var tick = 0; tick < Day / Tick; tick++)
        {
            harness.Step();
            buys += flow.Buy.Span.ToArray().Average();
            sells += flow.Sell.Span.ToArray().Average() * Price;
        }

        return (buys, sells);
    }

    private static Harness Run(OrderFlow flow, int paths) => new Harness(flow, paths, Tick)
        .Set(flow.MarketPrice, Price).Set(flow.MarketVolatility, 0.93).Start();
}
