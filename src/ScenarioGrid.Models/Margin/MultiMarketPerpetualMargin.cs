using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Credit;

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
[Slot(
    FactorPricing.OraclesKey,
    "Oracle of each price factor, by which the contracts value its markets. Its lag and errors decide "
    + "liquidations, but losses are valued at the market price. Liquidations stop while it reverts or is older than "
    + "maxPriceAge. Otherwise a paused oracle's last price is used.")]
[Slot(
    FactorPricing.RoutersKey,
    "Venue or router of each price factor, at which liquidated positions are closed. Its fee and price impact add "
    + "to the deficit. While it is closed, positions stay open unless a backstop vault takes them over.")]
internal sealed class MultiMarketPerpetualMargin : Component, IPositionHolder, IDepthClaimant, IClearingHouseOwner
{
    public MultiMarketPerpetualMargin(PerpetualMargin.Parameters p)
    {
        Markets = new PartMap<PerpetualMarket>(p.Positions!.Pricing!.Factors, factor => new PerpetualMarket(p, factor));
        ClearingHouse = new ClearingHouse(p, [.. Enumerable.Range(0, Markets.Count).Select(factor => Markets[factor])]);
    }

    public PartMap<PerpetualMarket> Markets { get; }

    public ClearingHouse ClearingHouse { get; }

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => ClearingHouse.LargerSide;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [LiquidationTicks.GetMarginLimit(blockSeconds)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => ClearingHouse.GetResponseTime(blockSeconds);

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current) =>
        ClearingHouse.GetNewlyLiquidatable(((MultiMarketPerpetualMargin)current).ClearingHouse);

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i) => ClearingHouse.ClaimDepth(tick, i);

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => ClearingHouse.ConfirmClaims(i);

    protected override void Start(in Tick tick, int i) => ClearingHouse.Start(tick, i);

    protected override void BeginTick(in Tick tick) => ClearingHouse.Backstop.Begin(tick);

    protected override void Step(in Tick tick, int i) => ClearingHouse.Step(tick, i);
}
