using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Tests.Portfolios.Parts;

public partial class RebalancerTests
{
    private const double Fee = 0.003;

    /// <summary>The position is 30 or 70 tokens short of a target of 1000, and the band is 5 %.</summary>
    [Theory]
    [InlineData(RebalancingRule.Interval, 30, 70)]
    [InlineData(RebalancingRule.Threshold, 0, 70)]
    [InlineData(RebalancingRule.Band, 0, 20)]
    public void The_rule_determines_how_much_of_a_gap_is_traded(
        RebalancingRule rule, double smallTrade, double largeTrade)
    {
        var (rebalancer, _) = Open(new() { Rule = rule });
        Assert.Equal((smallTrade, largeTrade), (Due(rebalancer, 30), Due(rebalancer, 70)));
        Assert.Equal((-smallTrade, -largeTrade), (Due(rebalancer, -30), Due(rebalancer, -70)));
    }

    [Fact]
    public void The_optimal_band_depends_on_the_fee()
    {
        var (rebalancer, harness) = Open(new() { Rule = RebalancingRule.Optimal, RiskAversion = new(2) });
        harness.Set(rebalancer.Sales.Fee, Fee);
        Assert.Equal(500 - 1000 * Math.Cbrt(1.5 * Fee * 0.25 * 0.25 / 2), Due(rebalancer, 500), 1e-9);
    }

    [Fact]
    public void The_gap_is_checked_only_at_the_interval()
    {
        var (rebalancer, _) = Open(new() { Rule = RebalancingRule.Interval, Interval = new(120) });
        rebalancer.Begin(At(1));
        Assert.Equal(70, Due(rebalancer, 70));
        rebalancer.Begin(At(2));
        Assert.Equal(0, Due(rebalancer, 70));
    }

    /// <summary>
    /// The trade buys 10 tokens at 100 dollars with a fee of 0.3 %. It uses 200,000 gas at 10 gwei, with the native
    /// token at 2,000 dollars.
    /// </summary>
    [Fact]
    public void A_trade_costs_its_fee_and_gas()
    {
        var (rebalancer, harness) = Open(new());
        harness.Set(rebalancer.GasCost.GasPrice, 10).Set(rebalancer.GasCost.NativePrice, 2000);
        harness.Set(rebalancer.Purchases.Fee, Fee);
        rebalancer.Trade(0, 10, 100);
        Assert.Equal(
            (10, 0, 1), (rebalancer.TokensAfterOpenOrders(0, 100)[0], rebalancer.Sold[0][0], rebalancer.Trades[0][0]));
        Assert.Equal((4, -4), (rebalancer.TradingCost[0][0], rebalancer.Cash[0][0]), Near);
        harness.Set(rebalancer.Purchases.Fill, 1).Set(rebalancer.Purchases.AveragePrice, 100 / (1 - Fee));
        rebalancer.Settle(tick: default, 0);
        Assert.Equal((9.97, -1004), (rebalancer.Tokens[0][0], rebalancer.Cash[0][0]), Near);
        Assert.Equal(3, rebalancer.TradingCost[0][0], 1e-9);
    }

    [Fact]
    public void No_trade_is_made_while_the_chain_is_down_or_the_rebalancer_is_halted()
    {
        var (rebalancer, harness) = Open(new());
        harness.Set(rebalancer.ChainIsUp, 0);
        rebalancer.Trade(0, 10, 100);
        harness.Set(rebalancer.ChainIsUp, 1).Set(rebalancer.Halted, 1);
        rebalancer.Trade(0, -10, 100);
        Assert.Equal((0, 0), (rebalancer.Trades[0][0], rebalancer.TokensAfterOpenOrders(0, 100)[0]));
    }

    private static bool Near((double A, double B) x, (double A, double B) y) =>
        Math.Abs(x.A - y.A) < 1e-9 && Math.Abs(x.B - y.B) < 1e-9;

    private static Tick At(int minute) => new(minute, 10, 60, 0, 1, default, default);

    private static double Due(Rebalancer rebalancer, double gap) => rebalancer.TradeSize(0, gap, 1000, 0.25)[0];

    private static (Rebalancer Rebalancer, Harness Harness) Open(RebalancerParameters p)
    {
        var trader = new Trader(p);
        var harness = new Harness(trader);
        var rebalancer = trader.Rebalancer;
        Lane[] flags = [rebalancer.Sales.IsUp, rebalancer.Purchases.IsUp, rebalancer.ChainIsUp];
        foreach (var lane in flags)
        {
            harness.Set(lane, 1);
        }

        harness.Set(rebalancer.Sales.Reserve, 1e15).Set(rebalancer.Purchases.Reserve, 1e15);
        harness.Set(rebalancer.Sales.Spot, 100).Set(rebalancer.Purchases.Spot, 100);
        rebalancer.Begin(new Tick(0, 10, 86_400, 0, 1, default, default));
        return (rebalancer, harness);
    }

    private sealed class Trader(RebalancerParameters p) : Component
    {
        public Rebalancer Rebalancer { get; } = new(p);
    }
}
