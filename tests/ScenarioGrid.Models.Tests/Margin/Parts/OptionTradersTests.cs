using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

public class OptionTradersTests
{
    /// <summary>Every long option has a matching short, and the long positions sum to the open interest.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Option_positions_net_to_zero_across_all_traders(bool isIsolated)
    {
        var p = new OptionTraderParameters();
        var traders = new OptionTraders(new(), p, isIsolated);
        var holdings = traders.Options.SelectMany(held => held).ToList();
        var contracts = holdings.GroupBy(holding => holding.Contract).ToList();
        Assert.Equal(40, contracts.Count);
        Assert.All(contracts, contract => Assert.Equal(0, contract.Sum(holding => holding.Size), 1e-6));

        var options = holdings.Sum(holding => Math.Max(holding.Size, 0));
        Assert.Equal(p.OpenInterest * p.OptionShare, options * p.Levels, 1);

        // Kind 5 is the long perpetual traders.
        Assert.Equal(p.OpenInterest * (1 - p.OptionShare), traders.Perpetuals[5] * p.Levels, 1);
    }
}
