using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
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
        if (RouterVenues.IsRouter(kind))
        {
            return new InstanceAnswers(0, [], ["A router has no depth of its own. It has that of its venues."]);
        }

        if (!HasOwnDepth(kind))
        {
            const string Note = "The depth of this kind depends on other instances, so only a campaign gives it.";
            return new InstanceAnswers(0, [.. Figures.FromTables(instance)], [Note]);
        }

        var sales = SellLadder(instance);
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

    /// <summary>Returns the rows of each output, or null if the depth depends on other instances.</summary>
    /// <remarks>Snapshots of different times have different prices, so each is restated for a token of one dollar.
    /// </remarks>
    public static Dictionary<string, double[]>? Quote(InstanceSpec instance)
    {
        if (!HasOwnDepth(instance.Kind))
        {
            return null;
        }

        var venue = Start(instance);
        var spot = venue["spot"].Span[0];
        var scales = new Dictionary<UnitInfo, double> { [Token.Info] = spot, [UsdPerToken.Info] = 1 / spot };
        double[] Read(PortInfo port) => [.. Enumerable.Range(0, venue[port.Name].Rows)
            .Select(row => venue[port.Name].Row(row)[0] * scales.GetValueOrDefault(port.Unit, 1))];
        var outputs = instance.Kind.Ports.Where(port => port is { Kind: LaneKind.Output, IsList: false });
        return outputs.ToDictionary(port => port.Name, Read);
    }

    /// <summary>Executes each sale on its own. Sizes are dollars at the price before the sale.</summary>
    public static VenueFill[] Sell(InstanceSpec instance, double[] dollars)
    {
        var venue = Start(instance);
        var spot = venue["spot"].Span[0];
        Array.ConvertAll(dollars, size => size / spot).CopyTo(venue["sell"].Span);
        venue.Step();
        VenueFill Read(int path) => new(venue["soldBase"].Span[path] * spot, venue["proceeds"].Span[path]);
        return [.. Enumerable.Range(0, dollars.Length).Select(Read)];
    }

    private static bool HasOwnDepth(ComponentKind kind)
    {
        var required = kind.Ports.Where(port => port is { Kind: LaneKind.Input, Fallback: null });
        return required.All(port => port.Route is { Slots: ["market"] } route && MarketPorts.Contains(route.Port))
            && Ports.All(port => kind.FindPort(port) is not null);
    }

    private static IsolatedComponent Start(InstanceSpec instance) =>
        new(instance, instance.Kind.Data.OfType<PoolTicks>().FirstOrDefault()?.BasePrice ?? 1);

    private static SaleImpact[] SellLadder(InstanceSpec instance)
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
            amounts[point] = depth / (1 - fee) * spot;
        }

        return [.. Sell(instance, amounts).Select((fill, point) => new SaleImpact(
            amounts[point], Math.Round(1 - LadderPoints.SellPrices[point], 6),
            fill.Sold > 0 ? 1 - fill.Proceeds / fill.Sold : 0))];
    }

    private static InstanceFigure Describe(SaleImpact sale) => Figures.Dollars(
        FormattableString.Invariant($"depth{sale.PriceImpact * 10_000:0}Bps"),
        $"the sale that lowers the price by {QuantityFormat.Text(sale.PriceImpact, Fraction.Info)}", sale.Size);
}
