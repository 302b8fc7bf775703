using ScenarioGrid.Models.Attacks.Parts;

namespace ScenarioGrid.Models.Tests.Attacks.Parts;

public class TraderTests
{
    [Fact]
    public void Balances_change_only_by_the_reported_flows()
    {
        var owner = new Owner();
        var harness = new Harness(owner);
        var trader = owner.Trader;
        harness.Set(trader.Purchases.IsUp, 1).Set(trader.Purchases.Latency, 1).Set(trader.Purchases.AveragePrice, 50)
            .Set(trader.Sales.AveragePrice, 40).Set(trader.Purchases.Fill, 1).Set(trader.Sales.Fill, 0.5).Start();
        harness.Step(2);

        // 1000 USD bought 20 tokens. Of 10 tokens offered, half were sold at 40 USD and half were returned. Gas costs 3
        // USD per tick.
        Assert.Equal(100_000 - 2 * 1000 - 2 * 3 + 5 * 40, trader.Cash.Span[0]);
        Assert.Equal(500 - 2 * 10 + 20 + 5, trader.Inventory.Span[0]);
        Assert.Equal((trader.Cash.Span[0] + 1000, trader.Inventory.Span[0] + 10),
            (trader.TotalCash.Span[0], trader.TotalTokens.Span[0]));
        Assert.Equal((1003, 200, 20, 5),
            (trader.Paid.Span[0], trader.Received.Span[0], trader.Bought.Span[0], trader.Sold.Span[0]));
    }

    private sealed class Owner : Component
    {
        public Trader Trader { get; } = new("venue");

        protected override void Start(in Tick tick, int i) => Trader.Start(i, 100_000, 500);

        protected override void Step(in Tick tick, int i)
        {
            Trader.Settle(i);
            Trader.Send(i, 1000, 10, 3);
            Trader.Close(i);
        }
    }
}
