using ScenarioGrid.Models.Portfolios;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Portfolios;

public class OptionHedgerTests
{
    private static readonly OptionHedger.Parameters Full = new() { Cover = new(1), OptionInterval = new(3600) };

    /// <summary>J. Hull's portfolio with a gamma of -5000 and a vega of -8000, and options with gammas of 0.5 and 0.8,
    /// vegas of 2 and 1.2, deltas of 0.6 and 0.5: buy 400 and 6000, and sell 3240 of the underlying.</summary>
    [Fact]
    public void Two_options_offset_gamma_and_vega()
    {
        var (hedger, _) = Run(Full);
        Assert.Equal([400, 6000, 0, 0], Rows(hedger.Held), Near);
        Assert.Equal([400, 6000, 0, 0], Rows(hedger.Order), Near);
        Assert.Equal(3240, hedger.Rebalancer.Sales.Order.Span[0], 1e-9);
        Assert.Equal(0, hedger.OpenGamma.Span[0], 1e-12);
    }

    [Fact]
    public void Gamma_alone_takes_the_cheapest_option()
    {
        var (hedger, _) = Run(Full with { VegaFear = new(0) });
        Assert.Equal([0, 6250, 0, 0], Rows(hedger.Held), Near);
    }

    [Fact]
    public void Of_all_pairs_it_takes_the_cheapest()
    {
        var (hedger, harness) = Make(Full);
        harness.Set(hedger.ContractBend, 2, 0.5).Set(hedger.ContractVega, 2, 2).Set(hedger.Cost, 2, 0.5).Step();
        Assert.Equal([0, 6000, 400, 0], Rows(hedger.Held), Near);
    }

    [Fact]
    public void Of_what_is_not_offered_it_leaves_both_in_proportion()
    {
        var (hedger, harness) = Make(Full);
        harness.Set(hedger.Offered, 1, 1500).Step();
        Assert.Equal([100, 1500, 0, 0], Rows(hedger.Held), Near);
        Assert.Equal(0.75, hedger.OpenGamma.Span[0], 1e-12);
        harness.Step(3);
        Assert.Equal([400, 6000, 0, 0], Rows(hedger.Held), Near);
    }

    /// <summary>It pays the marks and costs, and has what its options pay at their end.</summary>
    [Fact]
    public void Its_profit_is_what_options_pay_less_what_they_cost()
    {
        var (hedger, harness) = Run(Full);
        Assert.Equal(-6400, hedger.Profit.Span[0], 1e-9);
        harness.Set(hedger.BookSize, 0).Set(hedger.BookVega, 0).Set(hedger.HasEnded, 1).Set(hedger.Paid, 1, 15).Step();
        Assert.Equal([0, 0, 0, 0], Rows(hedger.Held), Near);
        Assert.Equal(6000 * 15 - 6400 * 10, hedger.Profit.Span[0], 1e-9);
    }

    private static bool Near(double a, double b) => Math.Abs(a - b) < 1e-9;

    private static double[] Rows(Lane lane) => [.. Enumerable.Range(0, lane.Rows).Select(row => lane.Row(row)[0])];

    private static (OptionHedger Hedger, Harness Harness) Run(OptionHedger.Parameters p)
    {
        var (hedger, harness) = Make(p);
        harness.Step();
        return (hedger, harness);
    }

    /// <summary>A desk with two options worth having; each costs 1 to trade, and has a value of 10.</summary>
    private static (OptionHedger Hedger, Harness Harness) Make(OptionHedger.Parameters p)
    {
        var hedger = new OptionHedger(p);
        var harness = new Harness(hedger, 8, 3600).Set(hedger.DeskIsUp, 1).Set(hedger.Rebalancer.ChainIsUp, 1)
            .Set(hedger.Rebalancer.Sales.IsUp, 1).Set(hedger.Rebalancer.Purchases.IsUp, 1)
           
            .Set(hedger.Rebalancer.Sales.Spot, 100)
            .Set(hedger.BookSize, 5000).Set(hedger.BookBend, 1).Set(hedger.BookVega, 8000).Set(hedger.Volatility, 10)
            .Set(hedger.Mark, 10).Set(hedger.Cost, 1).Set(hedger.Offered, 1e9)
            .Set(hedger.ContractBend, 0, 0.5).Set(hedger.ContractVega, 0, 2).Set(hedger.ContractDelta, 0, 0.6)
            .Set(hedger.ContractBend, 1, 0.8).Set(hedger.ContractVega, 1, 1.2).Set(hedger.ContractDelta, 1, 0.5);
        return (hedger, harness.Start());
    }
}
