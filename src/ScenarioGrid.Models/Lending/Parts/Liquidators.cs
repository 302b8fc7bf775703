using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Policy by which keepers set the gas price of their transactions.</summary>
public enum KeeperGasPolicy
{
    /// <summary>
    /// Keepers follow the current gas price, and their transactions are included like a standard bid.
    /// </summary>
    Dynamic,

    /// <summary>
    /// Keepers bid a multiple of the historical mean gas price, as many did in March 2020. The multiple varies between
    /// keepers.
    /// </summary>
    Static,

    /// <summary>Keepers use the chain's fixed bidding rule. A bid that is too low is never included.</summary>
    ChainRule,
}

/// <summary>Keepers that repay debt or buy seized collateral, and then sell the collateral on a venue.</summary>
/// <remarks>
/// <code>
/// capital per round = keeperCapital - cost of unsold collateral
/// depth in a tick   = depth of the venue * (1 + (rounds - 1) * share refilled between two rounds)
/// </code>
/// <para>
/// A round is a block in which keepers act. A sale returns their capital in the next block, or one block later at a
/// router. A venue returns the unfilled part of an order, and keepers offer it again. A router retries by itself.
/// </para>
/// <para>
/// Sellers at one venue divide its depth in proportion to the tokens that they have for sale in the tick.
/// </para>
/// <para>
/// Money is measured in units of the borrowed token, scaled so that one unit is initially worth one dollar.
/// </para>
/// </remarks>
[Slot(
    "chain",
    "Chain on which liquidations compete for gas. Its lenders share its block space, its halts stop the protocol, and "
    + "its gas price and congestion slow keepers. Its reorganisations and a theft from a rollup do not reach the loans "
    + "or deposits. Without it, liquidations meet no congestion or halt.")]
[Slot(
    "gateway",
    "Service through which keepers reach the chain. Its delay and rejections slow them, and its outage stops them. "
    + "Borrowers, oracles and attackers do not use it. Without it, keepers reach the chain directly.")]
public sealed class Liquidators(Liquidators.Parameters p) : KeeperSales("router")
{
    public sealed record Parameters : PartParameters
    {
        /// <summary>Minimum profit that keepers require per dollar repaid (assumed).</summary>
        [Plausible(0, 0.02)]
        [Bounds(0, 0.2)] public Quantity<Fraction> KeeperMargin { get; init; } = new(0.001);

        /// <summary>Fee of the flash loan that funds keepers' repayments (5 to 9 bps).</summary>
        [Bounds(0, 0.05)] public Quantity<Fraction> FlashFee { get; init; } = new(0.0005);

        /// <summary>Total capital that keepers can commit to unsettled liquidations (assumed).</summary>
        [Bounds(1e3, 1e12), Uncertain("slower keepers", AdverseDirection.Lower)]
        public Quantity<Usd> KeeperCapital { get; init; } = new(50e6);

        /// <summary>
        /// The lender's own limit on the liquidations in a block in which keepers act. With none, only its share of the
        /// chain's gas limits them, or 85 without a chain (30M gas / 350k). Keepers react again for each block, so a
        /// keeperLatency of one block leaves 37 % of the blocks unused. A fraction is a partial liquidation.
        /// </summary>
        [Bounds(0.1, 10_000, AllowsNone = true), Uncertain("slower keepers", AdverseDirection.Lower)]
        [RiskTerm(Looser.Neither)]
        public Quantity<Count> LiquidationsPerBlock { get; init; } = new(Quantity.None);

        /// <summary>Policy by which keepers set the gas price of their transactions.</summary>
        public KeeperGasPolicy GasPolicy { get; init; }

        /// <summary>
        /// Gas bid of keepers with the static policy, as a multiple of the mean gas price. With 3, a quarter of them
        /// still get included when gas costs six times its mean.
        /// </summary>
        [Bounds(0.1, 100)] public Quantity<Number> StaticBid { get; init; } = new(3);

        /// <summary>
        /// Period over which keepers with the static policy average the gas price (assumed: one month).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(600, 31_536_000)] public Quantity<Second> GasBidLookback { get; init; } = new(2_592_000);

        /// <summary>Standard deviation of the logarithm of keepers' gas bids (1).</summary>
        [Bounds(0.01, 5)] public Quantity<Number> BidSpread { get; init; } = new(1);

        public Keepers.Parameters Keepers { get; init; } = new();
    }

    public KeeperBidding KeeperBidding { get; } = new(p);

    /// <summary>The keepers. The property is internal, because their ports belong to another part.</summary>
    internal Keepers Keepers => KeeperBidding.Keepers;

    /// <summary>
    /// Price of the borrowed token, or one dollar if none is connected. A protocol that mints its own token always
    /// values it at one dollar, and only keepers pay this price.
    /// </summary>
    public Lane<UsdPerToken> DebtPrice { get; } = Lane.Input<UsdPerToken>("borrowed.price", fallback: 1);

    /// <summary>
    /// Initial price of the borrowed token, which defines the unit of debt. It is 1 for minted stablecoins.
    /// </summary>
    public Lane<UsdPerToken> InitialDebtPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>
    /// Keepers' sale proceeds less repayments, flash-loan fees and gas, recorded when the sale settles.
    /// </summary>
    public Lane<Usd> KeeperProfit { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Returns the market price of a unit of debt in dollars.</summary>
    public Vec DebtCost(int i) => DebtPrice[i] / InitialDebtPrice[i];

    /// <summary>Returns the gas cost of one liquidation in units of debt.</summary>
    public Vec GasCost(int i) => Keepers.Cost(i) / DebtCost(i);

    /// <summary>Returns the capital that keepers can spend in one round, apart from unsettled sales.</summary>
    public Vec GetRoundCapital(int i) => Vec.Max(p.KeeperCapital / DebtCost(i) - UnsoldCost[i], 0);

    /// <summary>Returns the amount that keepers can still spend in the rounds of this tick.</summary>
    public Vec CapitalLeft(in KeeperRounds rounds, int i)
    {
        var free = Vec.Max(p.KeeperCapital / DebtCost(i) - InFlight[i], 0);
        return Vec.Max(free + GetRoundCapital(i) * (rounds.Count - 1) * GetTurnover(rounds, i) - Spent[i], 0);
    }

    /// <summary>Returns the number of times that keepers can take the venue's depth in their rounds.</summary>
    public Vec GetMaxSlices(in Tick tick, in KeeperRounds rounds, int i) =>
        Sales.GetRecovery(tick, i).GetMaxSlices(rounds);

    /// <summary>Settles the filled part of earlier sales.</summary>
    public void Settle(int i)
    {
        KeeperProfit[i] = SettleSales(DebtCost(i), i);
        Keepers.GasUsed[i] = 0;
    }

    /// <summary>Offers unfilled tokens again and updates the gas bids.</summary>
    public void EndTick(in Tick tick, int i)
    {
        SendSales(tick, i);
        KeeperBidding.EndTick(tick, i);
    }

    /// <summary>Adds the unrealised profit of unsettled sales at a price to keepers' profit.</summary>
    public void MarkToMarket(Vec price, int i) => KeeperProfit[i] += GetUnrealisedProfit(price, DebtCost(i), i);

    /// <summary>Returns the bids that the venue offers in a number of slices, with money in units of debt.</summary>
    internal ExpectedBids GetExpectedBids(Vec slices, int i) => GetExpectedBids(DebtCost(i), slices, i);
}
