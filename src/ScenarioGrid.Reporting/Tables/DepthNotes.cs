using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The largest debts, as multiples of the depth at which lenders liquidate.</summary>
/// <param name="data">The run.</param>
/// <param name="cell">The configuration whose base case is described.</param>
internal sealed class DepthNotes(ReportData data, long cell)
{
    private const int SignificantDigits = 2;

    private readonly WiredSystem _system = data.Exposures.GetSystem(cell);

    /// <summary>Returns a note on the books, if the campaign has any.</summary>
    public IEnumerable<TextNote> Create()
    {
        var lenders = data.Campaign.Instances.Where(instance => instance.Kind.Family == Family.Lending).ToList();
        var debts = lenders.SelectMany(GetLargestDebts).OrderByDescending(debt => debt.Multiple)
            .DistinctBy(debt => debt.Factor).ToList();
        if (debts.Count > 0)
        {
            var texts = debts.Select(debt => $"{debt.Factor}: {Figures.FormatDollars(debt.Debt)}, or "
                + $"{Round(debt.Multiple)} times the modelled depth at 2 %.");
            yield return new TextNote("Largest debt", string.Join(' ', texts));
        }
    }

    /// <summary>Returns the venues on which a lender sells an asset or, without any, the market in its file.</summary>
    public AssetLiquidity? FindLiquidity(InstanceSpec lender, BookAsset asset)
    {
        var book = lender.Kind.Data.OfType<PositionBook>().First();
        var isPledged = BookReserves.Get(book)[asset.Name].ListedSupply > 0 && asset.Threshold > 0;
        var slot = book.Pricing is null && isPledged ? Slots.Router : $"{FactorPricing.RoutersKey}.{asset.Factor}";
        var markets = FindVenues(lender, slot).Select(GetLiquidity).ToList();
        double? GetSale(double bonus) => markets.Select(market => market.GetSale(bonus)).Aggregate((a, b) => a + b);

        return markets.Sum(market => market.DepthAt2Percent) is > 0 and var depth
            ? new AssetLiquidity(depth, GetSale)
            : AssetLiquidity.FromFile(asset);
    }

    /// <summary>Returns the depth of a venue, with its curve if a table or a power law gives it.</summary>
    private AssetLiquidity GetLiquidity(string name)
    {
        var (index, venue) = data.Campaign.Instances.Index().First(entry => entry.Item.Name == name);
        var values = data.Plan.GetParameterValues(index, data.FindCell(cell)!.Settings);
        double? Find(string parameter) => venue.Kind.IndexOf(parameter) is >= 0 and var at ? values[at] : null;

        var measured = GetMean(name, Ports.InitialDepthAt2Percent);
        var scale = Find("depthScale") ?? 1;
        if (venue.Kind.Data.OfType<MarketDepth>().FirstOrDefault() is { } table)
        {
            return AssetLiquidity.FromBids(measured, table.Bids, scale);
        }

        if (Find("depthAt2Percent") is { } depth && Find("depthPower") is { } power && Find("tailPower") is { } tail)
        {
            var bids = new DepthProfile(depth, power, tail).CreateBands(isAsk: false);
            return AssetLiquidity.FromBids(scale * depth, bids, scale);
        }

        return new AssetLiquidity(measured, _ => null);
    }

    private static string Round(double value) =>
        QuantityFormat.Number(QuantityFormat.Rounded(value, SignificantDigits));

    private IEnumerable<LargestDebt> GetLargestDebts(InstanceSpec lender)
    {
        if (lender.Kind.Data.OfType<PositionBook>().FirstOrDefault() is not { } book)
        {
            yield break;
        }

        var collaterals = book.Assets.Where(asset => asset.Threshold > 0 && asset.Factor != BookAsset.DollarFactor);
        foreach (var factor in book.Pricing?.Factors ?? collaterals.Select(asset => asset.Factor).Take(1))
        {
            var slot = book.Pricing is null ? Slots.Router : $"{FactorPricing.RoutersKey}.{factor}";
            var depth = FindVenues(lender, slot).Sum(venue => GetMean(venue, Ports.InitialDepthAt2Percent));
            if (depth > 0 && book.GetExposedDebts(factor).Max(row => Math.Abs(row.Present)) is > 0 and var debt)
            {
                yield return new(factor, debt, debt / depth);
            }
        }
    }

    /// <summary>Returns the venues in a slot of a lender, and those of the routers in it.</summary>
    /// <remarks>The depth of a venue includes that of any venue behind it.</remarks>
    private IEnumerable<string> FindVenues(InstanceSpec lender, string slot) => _system.ListUsed(lender, slot)
        .SelectMany(used => _system.ListUsed(used, Slots.Venues).DefaultIfEmpty(used), (_, venue) => venue.Name)
        .Where(name => data.Campaign.IndexOfMeasure($"{name}.{Ports.FlowToDepth}") >= 0);

    private double GetMean(string venue, string port) =>
        data.GetEstimate(cell, data.Campaign.IndexOfMeasure($"{venue}.{port}"), "mean")?.Value ?? 0;

    private sealed record LargestDebt(string Factor, double Debt, double Multiple);
}
