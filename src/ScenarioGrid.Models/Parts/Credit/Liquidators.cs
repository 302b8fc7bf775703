using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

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
/// <para>
/// Phi is the standard normal distribution function. The sufficient bid share is 1 unless the gas policy is static:
/// </para>
/// <code>
/// sufficient bid share  = Phi(ln(staticBid * mean gas price / gas price) / bidSpread)
/// probability of acting = P(reacts in time) * P(included) * (1 - share rejected) * sufficient bid share
/// capital left          = keeperCapital - cost of unsold collateral
/// </code>
/// <para>
/// A venue returns the unfilled part of an order, and keepers offer it again. A router retries by itself. Money is
/// measured in units of the borrowed token, scaled so that one unit is initially worth one dollar.
/// The gateway is the service, such as an RPC provider, through which keepers send their transactions. Under the
/// chain's fixed bidding rule, a bid is a multiple of the usual gas price and does not follow the market.
/// </para>
/// </remarks>
public sealed class Liquidators(Liquidators.Parameters p) : Part
{
    public sealed record Parameters : PartParameters
    {
        /// <summary>Minimum profit that keepers require per dollar repaid (assumed).</summary>
        [Bounds(0, 0.2)] public Quantity<Fraction> KeeperMargin { get; init; } = new(0.001);

        /// <summary>Fee of the flash loan that funds keepers' repayments (5 to 9 bps).</summary>
        [Bounds(0, 0.05)] public Quantity<Fraction> FlashFee { get; init; } = new(0.0005);

        /// <summary>Total capital that keepers can commit to unsettled liquidations (assumed).</summary>
        [Bounds(1e3, 1e12), Uncertain("slower keepers", AdverseDirection.Lower)]
        public Quantity<Usd> KeeperCapital { get; init; } = new(50e6);

        /// <summary>Maximum number of liquidations per block (30M gas / 350k).</summary>
        [Bounds(0.1, 10_000), Uncertain("slower keepers", AdverseDirection.Lower)]
        public Quantity<Count> LiquidationsPerBlock { get; init; } = new(85);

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
        [Bounds(600, 31_536_000)] public Quantity<Second> GasBidLookback { get; init; } = new(2_592_000);

        /// <summary>Standard deviation of the logarithm of keepers' gas bids (1).</summary>
        [Bounds(0.01, 5)] public Quantity<Number> BidSpread { get; init; } = new(1);

        public Keepers.Parameters Keepers { get; init; } = new();
    }

    public Keepers Keepers { get; } = new(p.Keepers, "gateway.criticalDelay");

    /// <summary>
    /// Collateral sales by keepers and borrowers' bots. The open amount includes only keepers' tokens.
    /// </summary>
    [FeedbackLoop(nameof(Loans.Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new("router");

    /// <summary>Quote reserve of the venue on which collateral is sold.</summary>
    public Lane<Usd> ReserveQuote { get; } = Lane.Input<Usd>("router.reserveQuote");

    /// <summary>
    /// Price of the borrowed token, or one dollar if none is connected. A protocol that mints its own token always
    /// values it at one dollar, and only keepers pay this price.
    /// </summary>
    public Lane<UsdPerToken> DebtPrice { get; } = Lane.Input<UsdPerToken>("borrowed.price", fallback: 1);

    /// <summary>Probability that a bid under the chain's fixed bidding rule is included.</summary>
    public Lane<Fraction> StaticInclusion { get; } = Lane.Input<Fraction>("chain.staticInclusion", fallback: 1);

    /// <summary>Share of keepers' requests that the gateway rejects.</summary>
    public Lane<Fraction> GatewayRejects { get; } = Lane.Input<Fraction>("gateway.criticalRejectShare", fallback: 0);

    /// <summary>Elasticity of the gas price with respect to the gas used by protocols.</summary>
    public Lane<Number> FeeResponse { get; } = Lane.Input<Number>("chain.feeResponse", fallback: 0);

    /// <summary>
    /// Initial price of the borrowed token, which defines the unit of debt. It is 1 for minted stablecoins.
    /// </summary>
    public Lane<UsdPerToken> InitialDebtPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Moving average of the gas price, used by keepers with the static policy.</summary>
    public Lane<Gwei> GasMean { get; } = Lane.State<Gwei>();

    /// <summary>Tokens that keepers sell in this tick.</summary>
    public Lane<Token> Sold { get; } = Lane.State<Token>();

    /// <summary>Cost of the tokens that keepers sell in this tick.</summary>
    public Lane<Usd> Spent { get; } = Lane.State<Usd>();

    /// <summary>Keepers' capital tied up in unsettled sales.</summary>
    public Lane<Usd> InFlight { get; } = Lane.State<Usd>();

    /// <summary>Keepers' tokens that the venue did not fill.</summary>
    public Lane<Token> Unsold { get; } = Lane.State<Token>();

    /// <summary>
    /// Keepers' sale proceeds less repayments, flash-loan fees and gas, recorded when the sale settles.
    /// </summary>
    public Lane<Usd> KeeperProfit { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Gain of the gas price feedback loop: the percentage fall in the share of keepers that get included when
    /// liquidations use 1 % more gas. It is 0 for keepers that follow the current gas price.
    /// </summary>
    [Bounds(0)] public Lane<Number> GasLoopGain { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Returns the market price of a unit of debt in dollars.</summary>
    public Vec DebtCost(int i) => DebtPrice[i] / InitialDebtPrice[i];

    /// <summary>Returns the gas cost of one liquidation in units of debt.</summary>
    public Vec GasCost(int i) => Keepers.Cost(i) / DebtCost(i);

    /// <summary>Returns keepers' capital less unsettled sales and spending in this tick.</summary>
    public Vec CapitalLeft(int i) => Vec.Max(p.KeeperCapital / DebtCost(i) - InFlight[i] - Spent[i], 0);

    /// <summary>
    /// Settles the filled part of earlier sales. Keepers' capital stays tied up in the unfilled part.
    /// </summary>
    public void Settle(int i)
    {
        var fillsNextTick = Sales.Latency[i] < 1.5;
        var notYetDue = Vec.Where(!fillsNextTick, Sold[i]);
        var notYetDueCost = Vec.Where(!fillsNextTick, Spent[i]);
        var due = Sales.Open[i] + (Sold[i] - notYetDue);
        var dueCost = InFlight[i] + (Spent[i] - notYetDueCost);
        var filledShare = Sales.Fill[i];
        KeeperProfit[i] = filledShare * due * Sales.AveragePrice[i] - filledShare * dueCost * DebtCost(i);
        Unsold[i] = due * (1 - filledShare);
        Sales.Open[i] = Unsold[i] + notYetDue;
        InFlight[i] = dueCost * (1 - filledShare) + notYetDueCost;
        Keepers.GasUsed[i] = 0;
        Sales.Order[i] = 0;
        Sold[i] = 0;
        Spent[i] = 0;
    }

    /// <summary>Offers unfilled tokens again, updates the mean gas price and publishes the gas loop gain.</summary>
    public void EndTick(in Tick tick, int i)
    {
        Sales.Order[i] += Vec.Where(Sales.Latency[i] < 1.5, Unsold[i]);
        if (p.GasPolicy == KeeperGasPolicy.Static)
        {
            var weight = -LaneMath.Expm1(-tick.Seconds / p.GasBidLookback);
            GasMean[i] += (Keepers.GasCost.GasPrice[i] - GasMean[i]) * weight;
        }

        if (p.GasPolicy == KeeperGasPolicy.Dynamic || (FeeResponse[i] > 0).None)
        {
            GasLoopGain[i] = 0;
            return;
        }

        var includedShare = p.GasPolicy == KeeperGasPolicy.Static ? SufficientBidShare(i) : StaticInclusion[i];
        GasLoopGain[i] = FeeResponse[i] * Bids.Elasticity(includedShare, p.BidSpread);
    }

    /// <summary>Adds the unrealised profit of unsettled sales at a price to keepers' profit.</summary>
    public void MarkToMarket(Vec price, int i)
    {
        var proceeds = (Sold[i] + Sales.Open[i]) * price * (1 - Sales.Fee[i]);
        KeeperProfit[i] += proceeds - (Spent[i] + InFlight[i]) * DebtCost(i);
    }

    /// <summary>
    /// Returns the constant-product reserves that keepers expect after pending sales have executed. If the venue
    /// reports its depth at several prices (a liquidity ladder), these are the reserves of a pool with the same depth
    /// down to 10 % below the spot price.
    /// </summary>
    public (Vec Base, Vec Quote) GetExpectedReserves(int i)
    {
        var debtCost = DebtCost(i);
        var baseReserve = Sales.Reserve[i];
        var quoteReserve = ReserveQuote[i] / debtCost;
        var unsold = Unsold[i];
        var hasLadder = Sales.HasLadder[i];
        var equivalentReserve = Vec.Max(Sales.EquivalentReserve(i, LiquidityLadder.Bins - 1), 1e-9);
        baseReserve = Vec.Select(hasLadder, equivalentReserve, baseReserve);
        quoteReserve = Vec.Select(hasLadder, equivalentReserve * Sales.Spot[i] / debtCost, quoteReserve);
        var baseAfterSales = baseReserve + unsold * (1 - Sales.Fee[i]);
        var hasUnsold = unsold > 0;
        var quoteAfterSales = Vec.Select(hasUnsold, baseReserve * quoteReserve / baseAfterSales, quoteReserve);
        return (Vec.Select(hasUnsold, baseAfterSales, baseReserve), quoteAfterSales);
    }

    /// <summary>Returns the probability that keepers react and are included in a block in this tick.</summary>
    public Vec ActionProbability(in Tick tick, int i) =>
        Keepers.ReactionProbability(tick.Seconds, i) * InclusionProbability(Keepers.Blocks[i], i)
        * GatewayPassShare(i) * SufficientBidShare(i);

    /// <summary>Returns the share of keepers' requests that reach the chain.</summary>
    public Vec GatewayPassShare(int i) => 1 - Vec.Clamp(GatewayRejects[i], 0, 1);

    /// <summary>
    /// Returns the probability that a keeper's transaction is included within a number of blocks. Under the chain's
    /// fixed bidding rule it does not increase with more blocks.
    /// </summary>
    public Vec InclusionProbability(Vec blocks, int i) => p.GasPolicy == KeeperGasPolicy.ChainRule
        ? Vec.Clamp(StaticInclusion[i], 0, 1)
        : Keepers.InclusionProbability(blocks, i);

    /// <summary>
    /// Returns the share of keepers whose gas bid is high enough.
    /// </summary>
    public Vec SufficientBidShare(int i)
    {
        var gasPrice = Keepers.GasCost.GasPrice[i];
        if (p.GasPolicy != KeeperGasPolicy.Static || (gasPrice > 0).None)
        {
            return 1;
        }

        var logBidRatio = LaneMath.Log(p.StaticBid * GasMean[i] / gasPrice);
        return Vec.Select(gasPrice > 0, Bids.InclusionProbability(logBidRatio, p.BidSpread), 1);
    }
}
