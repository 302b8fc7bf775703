using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Models.Margin;

/// <summary>The kind perpetual-margin for a book whose price factors each have an oracle and a venue.</summary>
/// <remarks>
/// <para>
/// A market's price is its mark price in the book times the return of its factor's oracle. All markets share one
/// insurance fund and one backstop vault. Markets that follow the same factor also share its venue, and are deleveraged
/// against each other. The rules are those for one market.
/// </para>
/// <para>Source: dYdX v4 and Hyperliquid (cross margin). Liquidating all positions pro rata is assumed.</para>
/// </remarks>
[Slot(FactorPricing.OraclesKey, "Oracle of each price factor, by which the contracts value its markets.")]
[Slot(FactorPricing.RoutersKey, "Venue or router of each price factor, at which liquidated positions are closed.")]
internal sealed class MultiMarketPerpetualMargin : ClearingHouse
{
    public MultiMarketPerpetualMargin(PerpetualMargin.Parameters p)
        : this(p, new PartMap<PerpetualMarket>(p.Positions!.Pricing!.Factors, factor => new PerpetualMarket(p, factor)))
    {
    }

    private MultiMarketPerpetualMargin(PerpetualMargin.Parameters p, PartMap<PerpetualMarket> markets)
        : base(p, [.. Enumerable.Range(0, markets.Count).Select(factor => markets[factor])]) => Markets = markets;

    public PartMap<PerpetualMarket> Markets { get; }
}
