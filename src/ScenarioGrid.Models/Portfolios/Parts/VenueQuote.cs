using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Portfolios.Parts;

/// <summary>The result of a market order at a venue in its initial state, from the depth that it publishes.</summary>
/// <param name="AmountOut">The dollars for a sale, or the tokens for a purchase.</param>
/// <param name="IsFilled">False if the order exceeds the venue's liquidity.</param>
internal readonly record struct VenueQuote(double AmountOut, bool IsFilled)
{
    /// <summary>Quotes a sale of tokens or a purchase with dollars. Returns null if the venue cannot start.</summary>
    public static VenueQuote? Find(IWiredInstance venue, bool isSale, double amountIn)
    {
        if (venue.Start() is not { } component)
        {
            return null;
        }

        Vec Read(string port, int row = 0) => ((Lane)venue.Kind.FindPort(port)!.Read(component))[row, 0];

        var hasLadder = Read("hasLadder")[0] != 0;
        var reserve = Read(isSale ? "reserveBase" : "reserveQuote");
        var depthPort = isSale ? "sellDepths" : "buyDepths";
        var roots = isSale ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        Span<Vec> depths = stackalloc Vec[LiquidityLadder.ExtendedBins];
        for (var point = 0; point < depths.Length; point++)
        {
            depths[point] = hasLadder ? Read(depthPort, point) : reserve * (roots[point] - 1);
        }

        var memory = new Vec[LiquidityLadder.ExtendedMemorySize];
        var ladder = new LiquidityLadder(memory, isSale, Read("spot"), depths);
        var netInput = amountIn * (1 - Read("fee"));
        return new VenueQuote(ladder.AmountOut(netInput)[0], IsFilled: netInput[0] <= ladder.Capacity[0]);
    }
}
