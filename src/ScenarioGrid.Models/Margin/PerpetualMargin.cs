using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin;

/// <summary>
/// Clearing house for leveraged perpetual futures, with margin calls, liquidations, an insurance fund, a backstop
/// vault, auto-deleveraging and socialised losses.
/// </summary>
/// <remarks>
/// <para>
/// A cohort of accounts has the dollar balance Q and positions of signed size s. P is a position's mark (oracle) price,
/// F the cumulative funding paid per long token, and f the maintenance margin rate. That is initialMargin *
/// maintenanceFraction, or the mean over the position's tiers at the start. Z takes equally spaced quantiles of the
/// standard normal distribution, one per cohort:
/// </para>
/// <code>
/// initial leverage    clamp(leverage * exp(leverageSpread * Z), 1, 1 / bookInitialMargin), without a file
/// equity              E = Q + sum of s * (P - F)
/// maintenance margin  M = sum of f * |s| * P
/// margin call if      E &lt; marginCallRatio * M
/// margin added        max(initial margin - E, 0), with isolated margin only
/// liquidated if       E &lt; M
/// closed in a round   the share 1 - E / (restoredMargin * M) of every position, at most closePerBlock
/// maximum slippage    fillSpread * f * clamp(1 - E / M, 0, 1), as a share of P
/// funding per year    P * clamp(1095 * (venue price / P - 1) + fundingInterest, -fundingCap, fundingCap)
/// </code>
/// <para>
/// The factor 1095 is the number of eight-hour funding periods in a year. At the bankruptcy price, a position has
/// lost its share of E, which is that of M. A better fill pays at most liquidationFee to the insurance fund. A worse
/// fill's loss falls on the fund, the backstop vault, profitable traders (pro rata) and the counterparties of the
/// fills, in that order.
/// </para>
/// <para>
/// A round is a block in which keepers act. The rounds of a long tick follow each other at the same mark price. Each
/// allows for the fees and slippage of the earlier ones, and has as much of the venue's depth as has been refilled.
/// </para>
/// <para>
/// If the venue cannot absorb a liquidation, the backstop vault takes the position over once E is below
/// backstopThreshold * M. It unwinds the position on the venue, and is itself deleveraged if its equity is exhausted.
/// If the vault has no room for a bankrupt position, the fund and the vault pay its deficit. It is then closed at once
/// against profitable positions at the mark price, which counts in adlNotional.
/// </para>
/// <para>
/// Each bankrupt position in turn reserves its whole deficit in the fund and the vault. The share that they cannot
/// cover is auto-deleveraged (ADL) at once, even if the venue is down. It is closed at the bankruptcy price against
/// profitable positions, in descending order of leverage * profit / entry value.
/// </para>
/// <para>
/// The venue is the contract's order book. Closing a long sells the base token there, closing a short buys it, and the
/// counterparty (the taker) takes over the position. At any price, all sizes therefore sum to 0, and all balances, the
/// fund and the vault sum to the money paid in less gas.
/// </para>
/// <para>
/// The cohorts are the rows of a file of positions, or are generated at the initial mark price. The model assumes that
/// traders do not open or close positions voluntarily, and that orders fill at the tick's average price. Before the
/// start, accounts can respond to the terms. R is an account's initial margin, and R0 that under today's terms:
/// </para>
/// <code>
/// tradersAdapt, R below R0   equity * R / R0
/// tradersAdapt, R above R0   max(equity, R * min(equity / R0, 1))
/// withdrawingAccounts        the largest on each side keep at most max(R, withdrawalMargin * value of the positions)
/// </code>
/// <para>
/// With a collateralOracle and a collateralRouter, margin can be posted in one token. It adds its oracle value less
/// collateralHaircut to E, and the haircut to R. Liquidations sell it, and attackers can withdraw dollars against it.
/// </para>
/// <para>
/// Source: dYdX v4 (liquidations, insurance fund, deleveraging, launch parameters), Hyperliquid (isolated margin,
/// ranking, backstop vault), Derive (funding). Traders' leverage and behaviour are assumed.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   book: {kind: order-book-venue, market: eth}
///   perps: {kind: perpetual-margin, oracle: feed, router: book,
///     openInterest: 500M USD, initialMargin: 5 %, maintenanceFraction: 60 %}
/// </code></example>
[Component("perpetual-margin", Family.Margin)]
[Protocol(
    "dYdX v4", "Hyperliquid",
    Scope = "Generic model that combines mechanisms of both exchanges. Unlike at Hyperliquid, a full vault still "
        + "pays the deficits of other positions.")]
[OracleMatchesVenue]
[TokenMarginIsWired]
[Slot(
    "oracle",
    "Oracle by which the contracts value the underlying asset. Its lag and errors decide liquidations, but losses "
    + "are valued at the market price. Liquidations stop while it reverts or is older than maxPriceAge. Otherwise a "
    + "paused oracle's last price is used.")]
[Slot(
    "router",
    "Venue or router at which liquidated positions are closed. Its fee and price impact add to the deficit. While "
    + "it is closed, positions stay open unless a backstop vault takes them over.")]
[DefiningMechanism("margin and funding", "initialMargin", "maintenanceFraction", "fundingCap")]
[MainParameters(
    "openInterest", "initialMargin", "maintenanceFraction", "initialInsuranceFund", "initialBackstop",
    "liquidationFee", "marginMode", "leverage", "closePerBlock", "keeperLatency")]
[MainMeasures("badDebt", "insuranceDraw", "adlLoss", "socialisedLoss", "liquidated")]
[MultiAsset(typeof(MultiMarketPerpetualMargin))]
public sealed class PerpetualMargin : Component, IPositionHolder, IDepthClaimant, IClearingHouseOwner
{
    private readonly MarginBook? _positions;

    /// <summary>Creates an exchange with one oracle and one venue.</summary>
    public PerpetualMargin(Parameters p)
    {
        _positions = p.Positions;
        PerpetualMarket = new PerpetualMarket(p, factor: null);
        ClearingHouse = new ClearingHouse(p, [PerpetualMarket]);
    }

    /// <summary>Defaults follow a large dYdX v4 market where dYdX defines a value.</summary>
    public sealed record Parameters : ClearingHouseParameters;

    public PerpetualMarket PerpetualMarket { get; }

    public ClearingHouse ClearingHouse { get; }

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => ClearingHouse.LargerSide;

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() => StartingPrices.Check(
        PerpetualMarket.OraclePrice.Span[0], PerpetualMarket.Valuation.NamedMarketPrice.Span[0], _positions);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [LiquidationTicks.GetMarginLimit(blockSeconds)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => ClearingHouse.GetResponseTime(blockSeconds);

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current) =>
        ClearingHouse.GetNewlyLiquidatable(((PerpetualMargin)current).ClearingHouse);

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i) => ClearingHouse.ClaimDepth(tick, i);

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => ClearingHouse.ConfirmClaims(i);

    protected override void Start(in Tick tick, int i) => ClearingHouse.Start(tick, i);

    protected override void BeginTick(in Tick tick) => ClearingHouse.Backstop.Begin(tick);

    protected override void Step(in Tick tick, int i) => ClearingHouse.Step(tick, i);
}
