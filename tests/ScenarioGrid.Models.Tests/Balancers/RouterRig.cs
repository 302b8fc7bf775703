using ScenarioGrid.Models.Balancers;
using ScenarioGrid.Models.Balancers.Parts;
using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using Parameters = ScenarioGrid.Models.Balancers.OptimalRouter.Parameters;

namespace ScenarioGrid.Models.Tests.Balancers;

/// <summary>Helpers for testing a router against stub pools whose fills the test controls.</summary>
internal static class RouterRig
{
    internal static readonly (double Base, double Quote, double Fee)[] ThreePools =
        [(1000, 2e6, 0.003), (500, 1.01e6, 0.003), (100, 1.98e5, 0.0005)];

    internal static readonly Parameters NoSlippageLimit = new() { SlippageLimit = new(1) };

    internal static readonly SplitRule[] RoutingRules = Enum.GetValues<SplitRule>();

    /// <summary>Returns the largest relative deviation of the optimal split from equal marginal prices.</summary>
    internal static double GetResidual(OptimalRouter router, bool isSell, double order)
    {
        var count = router.Venues.Count;
        var split = new OptimalSplit(
            count, new Vec[OptimalSplit.ScratchPerVenue * count], new Vec[OptimalSplit.GeneralPerVenue * count]);
        router.Venues.LoadInto(split, 0, isSell, isLatest: true, default);
        return split.Residual(split.Solve(order))[0];
    }

    internal static double[] Legs(OptimalRouter router) =>
        [.. Enumerable.Range(0, router.Sales.Order.Count).Select(v => Value(router.Sales.Order[v]))];

    internal static (OptimalRouter Router, Harness Harness) Make(
        Parameters parameters, params (double Base, double Quote, double Fee)[] pools) =>
        Make(parameters, 8, pools.Length == 0 ? ThreePools : pools);

    internal static (OptimalRouter Router, Harness Harness) Make(
        Parameters parameters, int paths, params (double Base, double Quote, double Fee)[] pools)
    {
        var router = new OptimalRouter(parameters);
        var harness = new Harness(router, paths, lists: pools.Length);
        var venues = router.Venues;
        for (var v = 0; v < pools.Length; v++)
        {
            harness.Set(venues.Base[v], pools[v].Base).Set(venues.Quote[v], pools[v].Quote);
            harness.Set(venues.Fee[v], pools[v].Fee).Set(venues.IsUp[v], 1).Set(venues.Market[v], 2000);
        }

        return (router, harness.Set(router.ChainIsUp, 1).Start());
    }

    /// <summary>
    /// Gives a venue the depth ladder (its depths at a fixed set of price distances) of a constant-product pool with
    /// the given base reserve times the multiple. A multiple of 0 is treated as 1.
    /// </summary>
    internal static void SetLadder(OptimalRouter router, Harness harness, int v, double baseReserve, double multiple)
    {
        var venues = router.Venues;
        var price = Value(venues.Quote[v]) / Value(venues.Base[v]);
        var size = baseReserve * (multiple == 0 ? 1 : multiple);
        for (var point = 0; point < LiquidityLadder.Bins; point++)
        {
            harness.Set(venues.SellDepths[v], point, size * (LiquidityLadder.SellRoots[point] - 1));
            harness.Set(venues.BuyDepths[v], point, size * price * (LiquidityLadder.BuyRoots[point] - 1));
        }

        for (var other = 0; other < venues.Count; other++)
        {
            harness.Set(venues.Spot[other], Value(venues.Quote[other]) / Value(venues.Base[other]));
        }

        harness.Set(venues.HasLadder[v], 1);
    }

    /// <summary>Makes a venue fill a share of its legs without changing its reserves.</summary>
    internal static void Fill(OptimalRouter router, Harness harness, int v, double share)
    {
        var sold = share * Value(router.Sales.Order[v]);
        var spent = share * Value(router.Purchases.Order[v]);
        var (x, y, gamma) = Pool(router, v);
        var bid = sold > 0 ? ConstantProduct.AmountOut(sold, x, y, gamma)[0] / sold : gamma * y / x;
        var ask = spent > 0 ? spent / ConstantProduct.AmountOut(spent, y, x, gamma)[0] : y / x / gamma;
        harness.Set(router.Sales.Fill[v], share).Set(router.Sales.AveragePrice[v], bid);
        harness.Set(router.Purchases.Fill[v], share).Set(router.Purchases.AveragePrice[v], ask);
    }

    internal static double Value(Lane lane) => lane.Span[0];

    /// <summary>Returns the marginal sell price at a venue after a leg.</summary>
    internal static double PriceAfter(OptimalRouter router, int v, double leg)
    {
        var (x, y, gamma) = Pool(router, v);
        return gamma * x * y / ((x + gamma * leg) * (x + gamma * leg));
    }

    internal static double SellDepthAt100Bps(OptimalRouter router) =>
        router.MergedVenues.SellDepths.Row(LiquidityLadder.OnePercentIndex)[0];

    private static (double Base, double Quote, double Gamma) Pool(OptimalRouter router, int v) =>
        (Value(router.Venues.Base[v]), Value(router.Venues.Quote[v]), 1 - Value(router.Venues.Fee[v]));
}
