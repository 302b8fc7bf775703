using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The depth of a venue. Its component publishes the depths and executes one sale of each size.</summary>
internal static class VenueAnswers
{
    private static readonly string[] Ports =
        ["spot", "sell", "soldBase", "proceeds", "hasLadder", "sellDepths", "reserveBase"];

    /// <summary>The inputs from a market for which a calm market at the venue's own price can be assumed.</summary>
    private static readonly string[] MarketPorts = ["price", "volatility"];

    /// <summary>Computes the answers, without a version.</summary>
    public static InstanceAnswers Compute(InstanceSpec instance)
    {
        var kind = instance.Kind;
        var required = kind.Ports.Where(port => port is { Kind: LaneKind.Input, Fallback: null });
        var needsOthers = required.Any(port => port.Route is not { Slots: ["market"] } route
            || !MarketPorts.Contains(route.Port));
        if (needsOthers || Ports.Any(port => kind.FindPort(port) is null))
        {
            const string Note = "The depth of this kind depends on other instances, so only a campaign gives it.";
            return new InstanceAnswers(0, [.. Figures.FromTables(instance)], [Note]);
        }

        var sales = Sell(instance);
        string[] notes =
        [
            "The figures are for one immediate sale in a calm market, before arbitrageurs or market makers respond.",
            .. kind.Data.Any(data => data is not null) ? [] : Figures.DescribeDefaults(instance, "liquidity", "fee"),
        ];
        return new InstanceAnswers(0, [.. sales.Select(Describe), .. Figures.FromTables(instance)], notes)
        {
            Depth = new VenueDepth(sales),
        };
    }

    /// <summary>Returns the dollars that an unlimited sale or purchase takes out of a venue that has a depth.</summary>
    public static double? Drain(InstanceSpec instance, bool isSale)
    {
        const double Order = 1e14;
        if (instance.Kind.FindPort("buy") is null || instance.Kind.FindPort("boughtBase") is null)
        {
            return null;
        }

        var venue = Start(instance);
        var spot = venue["spot"].Span[0];
        venue[isSale ? "sell" : "buy"].Span[0] = isSale ? Order / spot : Order;
        venue.Step();
        var taken = isSale ? venue["proceeds"].Span[0] : venue["boughtBase"].Span[0] * spot;
        return double.IsFinite(taken) ? taken : null;
    }

    private static IsolatedComponent Start(InstanceSpec instance) =>
        new(instance, instance.Kind.Data.OfType<PoolTicks>().FirstOrDefault()?.BasePrice ?? 1);

    private static SaleImpact[] Sell(InstanceSpec instance)
    {
        var venue = Start(instance);
        var spot = venue["spot"].Span[0];
        var fee = instance.Kind.FindPort("fee") is null ? 0 : venue["fee"].Span[0];
        var amounts = new double[LadderPoints.SellPrices.Length];
        for (var point = 0; point < amounts.Length; point++)
        {
            // A venue without a ladder is a constant-product pool. Depths exclude the fee, which the seller also pays.
            var depth = venue["hasLadder"].Span[0] > 0
                ? venue["sellDepths"].Row(point)[0]
                : venue["reserveBase"].Span[0] * (LadderPoints.SellRoots[point] - 1);
            amounts[point] = depth / (1 - fee);
        }

        amounts.CopyTo(venue["sell"].Span);
        venue.Step();
        var sales = new SaleImpact[amounts.Length];
        for (var point = 0; point < amounts.Length; point++)
        {
            var sold = venue["soldBase"].Span[point] * spot;
            var slippage = sold > 0 ? 1 - venue["proceeds"].Span[point] / sold : 0;
            var impact = Math.Round(1 - LadderPoints.SellPrices[point], 6);
            sales[point] = new SaleImpact(amounts[point] * spot, impact, slippage);
        }

        return sales;
    }

    private static InstanceFigure Describe(SaleImpact sale) => Figures.Dollars(
        FormattableString.Invariant($"depth{sale.PriceImpact * 10_000:0}Bps"),
        $"the sale that lowers the price by {QuantityFormat.Text(sale.PriceImpact, Fraction.Info)}", sale.Size);
}
