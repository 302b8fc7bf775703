using ScenarioGrid.Models.Portfolios;

namespace ScenarioGrid.Models.Tests.Portfolios;

public class OptionHedgerTests
{
    private static readonly OptionHedger.Parameters FullHedge =
        new() { HedgeRatio = new(1), OptionInterval = new(3600) };

    /// <summary>
    /// J. Hull's portfolio has a gamma of -5000 and a vega of -8000. The two options have gammas of 0.5 and 0.8, vegas
    /// of 2 and 1.2, and deltas of 0.6 and 0.5. The hedge buys 400 and 6000 of them and sells 3240 of the underlying.
    /// </summary>
    [Fact]
    public void Two_options_offset_gamma_and_vega()
    {
        var (hedger, _) = Run(FullHedge);
        Assert.Equal([400, 6000, 0, 0], Rows(hedger.Held), Near);
        Assert.Equal([400, 6000, 0, 0], Rows(hedger.Order), Near);
        Assert.Equal(3240, hedger.Rebalancer.Sales.Order.Span[0], 1e-9);
        Assert.Equal(0, hedger.OpenGamma.Span[0], 1e-12);
    }

    [Fact]
    public void The_book_starts_hedged_and_pays_for_the_first_options_once()
    {
        var (hedger, harness) = Create(FullHedge);
        harness.Start().Start();
        Assert.Equal([400, 6000, 0, 0], Rows(hedger.Held), Near);
        Assert.Equal(-3240, hedger.Rebalancer.Tokens.Span[0], 1e-9);
        harness.Step();
        Assert.Equal(-6400, hedger.HedgeAccount.Profit.Span[0], 1e-6);
        Assert.Equal(6400, hedger.OptionCost.Span[0], 1e-6);
    }

    [Fact]
    public void A_gamma_only_hedge_uses_the_cheapest_option()
    {
        var (hedger, _) = Run(FullHedge with { VolatilityStress = new(0) });
        Assert.Equal([0, 6250, 0, 0], Rows(hedger.Held), Near);
    }

    [Fact]
    public void The_hedger_picks_the_cheapest_pair_of_options()
    {
        var (hedger, harness) = Create(FullHedge);
        harness.Set(hedger.ContractRelativeGamma, 2, 0.5).Set(hedger.ContractVega, 2, 2).Set(hedger.Cost, 2, 0.5)
            .Step();
        Assert.Equal([0, 6000, 400, 0], Rows(hedger.Held), Near);
    }

    [Fact]
    public void Both_orders_are_scaled_down_when_one_exceeds_the_quoted_size()
    {
        var (hedger, harness) = Create(FullHedge);
        harness.Set(hedger.Offered, 1, 1500).Step();
        Assert.Equal([100, 1500, 0, 0], Rows(hedger.Held), Near);
        Assert.Equal(0.75, hedger.OpenGamma.Span[0], 1e-12);
        harness.Step(3);
        Assert.Equal([400, 6000, 0, 0], Rows(hedger.Held), Near);
    }

    /// <summary>The hedger pays the mark prices and trading costs, and receives the payoffs at expiry.</summary>
    [Fact]
    public void The_profit_is_the_payoff_of_the_options_less_their_cost()
    {
        var (hedger, harness) = Run(FullHedge);
        harness.Set(hedger.Offered, 0).Step();
        Assert.Equal(-6400, hedger.HedgeAccount.Profit.Span[0], 1e-9);
        harness.Set(hedger.BookSize, 0).Set(hedger.BookVega, 0).Set(hedger.HasExpired, 1)
            .Set(hedger.SettlementValue, 1, 15).Step();
        Assert.Equal([0, 0, 0, 0], Rows(hedger.Held), Near);
        Assert.Equal(6000 * 15 - 6400 * 10, hedger.HedgeAccount.Profit.Span[0], 1e-9);
    }

    private static bool Near(double a, double b) => Math.Abs(a - b) < 1e-9;

    private static double[] Rows(Lane lane) => [.. Enumerable.Range(0, lane.Rows).Select(row => lane.Row(row)[0])];

    private static (OptionHedger Hedger, Harness Harness) Run(OptionHedger.Parameters p)
    {
        var (hedger, harness) = Create(p);
        harness.Step();
        return (hedger, harness);
    }

    /// <summary>Creates a hedger with two useful options. Each has a value of 10 and costs 1 to trade.</summary>
    private static (OptionHedger Hedger, Harness Harness) Create(OptionHedger.Parameters p)
    {
        var hedger = new OptionHedger(p);
        var rebalancer = hedger.Rebalancer;
        var harness = new Harness(hedger, paths: 8, seconds: 3600).Set(hedger.DeskIsUp, 1).Set(rebalancer.ChainIsUp, 1);
        harness.Set(rebalancer.Sales.IsUp, 1).Set(rebalancer.Purchases.IsUp, 1);
        harness.Set(rebalancer.Sales.Spot, 100);
        harness.Set(hedger.HedgeAccount.MarketPrice, 100);
        harness.Set(hedger.Volatility, 10).Set(hedger.Mark, 10).Set(hedger.Cost, 1).Set(hedger.Offered, 1e9);
        harness.Set(hedger.ContractRelativeGamma, 0, 0.5).Set(hedger.ContractVega, 0, 2)
            .Set(hedger.ContractDelta, 0, 0.6);
        harness.Set(hedger.ContractRelativeGamma, 1, 0.8).Set(hedger.ContractVega, 1, 1.2)
            .Set(hedger.ContractDelta, 1, 0.5);
        harness.Start().Set(hedger.BookSize, 5000).Set(hedger.BookRelativeGamma, 1).Set(hedger.BookVega, 8000);
        return (hedger, harness);
    }
}
