using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public partial class RebalancerTests
{
    private const double Fee = 0.003;

    /// <summary>30 and 70 tokens are lacking of 1000, of which 5 % may.</summary>
    [Theory]
    [InlineData(RebalancingRule.Interval, 30, 70)]
    [InlineData(RebalancingRule.Threshold, 0, 70)]
    [InlineData(RebalancingRule.Band, 0, 20)]
    public void A_rule_says_how_much_of_a_gap_is_traded(RebalancingRule rule, double ofSmall, double ofLarge)
    {
        var (desk, _) = Open(new() { Rule = rule });
        Assert.Equal((ofSmall, ofLarge), (Due(desk, 30), Due(desk, 70)));
        Assert.Equal((-ofSmall, -ofLarge), (Due(desk, -30), Due(desk, -70)));
    }

    [Fact]
    public void The_optimal_band_follows_the_fee()
    {
        var (desk, harness) = Open(new() { Rule = RebalancingRule.Optimal, Aversion = new(2) });
        harness.Set(desk.Sales.Fee, Fee);
        Assert.Equal(500 - 1000 * Math.Cbrt(1.5 * Fee * 0.25 * 0.25 / 2), Due(desk, 500), 1e-9);
    }

    [Fact]
    public void It_looks_at_the_gap_when_it_is_time()
    {
        var (desk, _) = Open(new() { Rule = RebalancingRule.Interval, Interval = new(120) });
        desk.Begin(At(1));
        Assert.Equal(70, Due(desk, 70));
        desk.Begin(At(2));
        Assert.Equal(0, Due(desk, 70));
    }

    /// <summary>10 tokens at 100 dollars, a fee of 0.3 %, and 200,000 gas at 10 gwei and 2,000 dollars.</summary>
    [Fact]
    public void A_trade_costs_its_fee_and_gas()
    {
        var (desk, harness) = Open(new());
        harness.Set(desk.GasBill.GasPrice, 10).Set(desk.GasBill.NativePrice, 2000).Set(desk.Purchases.Fee, Fee);
        desk.Trade(0, 10, 100);
        Assert.Equal((10, 0, 1), (desk.Expected(0, 100)[0], desk.Sold[0][0], desk.Trades[0][0]));
        Assert.Equal((3 + 4, -4), (desk.TradingCost[0][0], desk.Cash[0][0]), Near);
        harness.Set(desk.Purchases.Fill, 1).Set(desk.Purchases.AveragePrice, 100 / (1 - Fee));
        desk.Settle(0);
        Assert.Equal((9.97, -1004), (desk.Tokens[0][0], desk.Cash[0][0]), Near);
    }

    [Fact]
    public void Neither_a_halted_chain_nor_a_halted_desk_trades()
    {
        var (desk, harness) = Open(new());
        harness.Set(desk.ChainIsUp, 0);
        desk.Trade(0, 10, 100);
        harness.Set(desk.ChainIsUp, 1).Set(desk.Halted, 1);
        desk.Trade(0, -10, 100);
        Assert.Equal((0, 0), (desk.Trades[0][0], desk.Expected(0, 100)[0]));
    }

    private static bool Near((double A, double B) x, (double A, double B) y) =>
        Math.Abs(x.A - y.A) < 1e-9 && Math.Abs(x.B - y.B) < 1e-9;

    private static Tick At(int minute) => new(minute, 10, 60, 0, 1, default, default);

    private static double Due(Rebalancer desk, double gap) => desk.Due(0, gap, 1000, 0.25)[0];

    private static (Rebalancer Desk, Harness Harness) Open(RebalancerParameters p)
    {
        var trader = new Trader(p);
        var harness = new Harness(trader);
        foreach (var lane in new Lane[] { trader.Desk.Sales.IsUp, trader.Desk.Purchases.IsUp, trader.Desk.ChainIsUp })
        {
            harness.Set(lane, 1);
        }

        harness.Set(trader.Desk.Sales.Reserve, 1e15).Set(trader.Desk.Purchases.Reserve, 1e15);
        harness.Set(trader.Desk.Sales.Spot, 100).Set(trader.Desk.Purchases.Spot, 100);
        trader.Desk.Begin(At(0));
        return (trader.Desk, harness);
    }

    private sealed class Trader(RebalancerParameters p) : Component
    {
        public Rebalancer Desk { get; } = new(p);
    }
}
