using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>The way in which a manipulated spot price is arbitraged back to the fair price.</summary>
public enum ArbitrageRegime
{
    /// <summary>Arbitrageurs reverse the manipulation in every block.</summary>
    OpenMarket,

    /// <summary>The attacker proposes consecutive blocks and reverses the manipulation itself.</summary>
    ProposerControl,

    /// <summary>
    /// The attacker reverses the manipulation itself and pays block builders the profit that arbitrage would have
    /// earned.
    /// </summary>
    Bribe,

    /// <summary>
    /// The manipulation lasts one block. The attacker reverses it if it proposes the next block. Otherwise arbitrageurs
    /// do.
    /// </summary>
    SingleBlock,
}

/// <summary>Parameters of <see cref="SpotManipulation"/>.</summary>
public sealed record SpotManipulationParameters : PartParameters
{
    /// <summary>
    /// Initial budget of the attacker: quote for an upward manipulation, or the value of its tokens for a downward one.
    /// </summary>
    [Bounds(0, 1e11), AttackResource] public Quantity<Usd> Budget { get; init; } = new(5e7);

    /// <summary>
    /// Time for which the manipulated price is held, in whole blocks. Use 0 for the oracle's whole window, or for the
    /// time that the nodes of a feed need to report a price.
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0, 604_800), Tactic] public Quantity<Second> HoldTime { get; init; } = new(600);

    /// <summary>Way in which the manipulated price is arbitraged back to the fair price.</summary>
    [AttackResource] public ArbitrageRegime Regime { get; init; } = ArbitrageRegime.OpenMarket;

    /// <summary>False if the attacker forgoes the regime and trades in the open market instead.</summary>
    [Tactic] public bool UsesRegime { get; init; } = true;

    /// <summary>Share of the blocks that the attacker proposes.</summary>
    [Bounds(0, 1), AttackResource] public Quantity<Fraction> ProposerShare { get; init; } = new(0.1);

    /// <summary>Gas used by one trade. The default is 120k, for a swap.</summary>
    [Bounds(0, 1e7), AttackFact] public Quantity<Gas> TradeGas { get; init; } = new(120_000);

    /// <summary>Annual financing rate on the capital in use.</summary>
    [Bounds(0, 10), AttackFact] public Quantity<PerYear> Financing { get; init; } = new(0.1);

    /// <summary>Largest move of the spot price that the attacker accepts per block while unwinding.</summary>
    [Bounds(0.0001, 0.5), Tactic] public Quantity<Fraction> UnwindImpact { get; init; } = new(0.01);
}

/// <summary>
/// Spot price manipulation: an attacker holds a venue's price away from the fair price for several blocks and then
/// unwinds the position. The fair price, which the methods receive as <c>price</c>, is the price without manipulation.
/// </summary>
/// <remarks>
/// <para>
/// In every block, arbitrageurs move the spot price to the fair price, and the attacker pushes it back to q times the
/// fair price. Afterwards, the attacker sells the tokens that it bought, within the accepted price impact per block.
/// For a constant-product pool with the quote reserve y, one upward push has the cost C:
/// </para>
/// <code>
/// quote paid = y * (sqrt(q) - 1)
/// C          = y * (sqrt(q) - 1)^2 / sqrt(q) + fee * quote paid
/// </code>
/// <para>
/// To push the price down, the attacker sells tokens and later buys them back, and C is the same. In the open market,
/// other traders do the arbitrage and the attacker loses C in every block. A single-block attack lasts one block, and
/// the attacker reverses its own push with probability proposerShare. An attacker that proposes every block reverses
/// each push itself and pays only fees. With bribes, builders leave the reversal to the attacker and receive its
/// profit.
/// </para>
/// <para>
/// If the venue's refillTime is longer than a block, arbitrageurs reverse only the share block time / refillTime of the
/// push in each block. The attacker repeats that part, which makes the attack cheaper.
/// </para>
/// <para>
/// An order book replenishes the share s of its depth in each block (see <see cref="TargetBook"/>). A hold of m
/// blocks trades 1 + (m - 1) * s times as much as the first push.
/// </para>
/// <para>
/// At a pool, the push is the last swap of its block and has a price limit (see <see cref="ClosingSwap"/>). The
/// attacker offers one whole push more than it expects to need, in case others trade against it first.
/// </para>
/// <para>
/// Only one push per tick is sent to the venue. Each further push, together with the arbitrage that reverses it, leaves
/// the venue unchanged and costs the attacker the cost of one block.
/// </para>
/// <para>
/// The venue may stand for several venues with k times its depth (<see cref="Rescale"/>). The trader's balances are
/// then 1/k of the attacker's.
/// </para>
/// <para>Sources: M. Bentley, "Manipulating Uniswap v3 TWAP oracles" (Euler, 2021); Mackinga, Nadahalli and
/// Wattenhofer, "TWAP oracle attacks: easier done than said?" (2022).</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="isUpward">True to push the price up, false to push it down.</param>
/// <param name="slot">Slot that names the venue.</param>
public sealed class SpotManipulation(SpotManipulationParameters p, bool isUpward, string slot) : Part
{
    private const int ReverseDraw = 0;

    /// <summary>Bound on the remaining impact as a multiple of a push, which keeps prices finite.</summary>
    private const double MaxDisplacement = 1e6;

    /// <summary>Share of the budget below which a position counts as unwound.</summary>
    private const double UnwindTolerance = 1e-6;

    /// <summary>
    /// The attacker's balances and orders at the venue. It sees the venue before arbitrageurs have reversed its push.
    /// </summary>
    [ClosingValue] public Trader Trader { get; } = new(slot);

    /// <summary>The venue, if it is an order book.</summary>
    public TargetBook TargetBook { get; } = new(slot);

    /// <summary>The venue, if it is a pool.</summary>
    [ClosingValue] public TargetPool TargetPool { get; } = new(slot);

    /// <summary>Gas cost of the attacker's transactions.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>
    /// Ticks until arbitrageurs respond to an order at the venue. It is negative if there is no arbitrage.
    /// </summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Input<Count>(slot + ".arbitrageLag");

    /// <summary>Initial token balance, for a downward manipulation.</summary>
    public Lane<Token> InitialInventory { get; } = Lane.State<Token>();

    /// <summary>Target ratio of the spot price to the fair price.</summary>
    public Lane<Number> SpotMultiple { get; } = Lane.State<Number>(1);

    /// <summary>Depth of all venues that are pushed, as a multiple of this venue's depth.</summary>
    public Lane<Number> VenueScale { get; } = Lane.State<Number>(1);

    /// <summary>Cost of this tick's trades at this venue: fees, gas, bribes and the loss to arbitrageurs.</summary>
    public Lane<Usd> TradingLoss { get; } = Lane.State<Usd>();

    /// <summary>Part of the budget that the trades tie up.</summary>
    public Lane<Usd> TradingCapital { get; } = Lane.State<Usd>();

    /// <summary>Value of the part of this tick's push that the attacker expects to get back unused.</summary>
    public Lane<Usd> SpareInput { get; } = Lane.State<Usd>();

    /// <summary>Tokens that have been pledged before the purchase that delivers them has settled.</summary>
    public Lane<Token> TokensOwed { get; } = Lane.State<Token>();

    /// <summary>The regime under which the attacker trades.</summary>
    public ArbitrageRegime Regime => p.UsesRegime ? p.Regime : ArbitrageRegime.OpenMarket;

    /// <summary>
    /// Returns the paths without arbitrage. On these paths the spot price stays where the attacker moves it, and the
    /// attacker recovers its money less the fees.
    /// </summary>
    public Mask HasNoArbitrage(int i) => ArbitrageLag[i] < 0;

    /// <summary>
    /// Funds the attacker with its budget, in quote for an upward push and in tokens for a downward push.
    /// </summary>
    public void Start(int i, Vec price)
    {
        InitialInventory[i] = isUpward ? 0 : p.Budget / price;
        Trader.Start(i, isUpward ? p.Budget : 0, InitialInventory[i]);
    }

    /// <summary>Returns the venue's current depth.</summary>
    public VenueDepth GetVenueDepth(int i, Span<Vec> memory) =>
        new(Trader.Sales, Trader.Purchases, HasNoArbitrage(i), i, memory) { Curve = TargetPool.GetCurve(i) };

    /// <summary>
    /// Settles earlier orders. If the arbitrage regime allows it, the attacker then reverses the last block's push
    /// itself.
    /// </summary>
    public void Settle(in Tick tick, int i, Vec price, Mask reverses, in VenueDepth venue)
    {
        TargetPool.Settle(i, Trader);
        TradingLoss[i] = Trader.Paid[i] - Trader.Bought[i] * price + (Trader.Sold[i] * price - Trader.Received[i]);
        DeliverTokensOwed(i, price);
        if (Regime != ArbitrageRegime.OpenMarket && reverses.Any)
        {
            Reverse(i, price, reverses, venue, tick);
        }
    }

    /// <summary>Returns the value of the funds available for the push.</summary>
    public Vec AvailableFunds(int i, Vec price) =>
        VenueScale[i] * (isUpward ? Trader.Cash[i] : Trader.Inventory[i] * price);

    /// <summary>Returns the attacker's available quote.</summary>
    public Vec AvailableCash(int i) => VenueScale[i] * Trader.Cash[i];

    /// <summary>Returns the quote that this tick's push is not expected to need, even if it has been offered.</summary>
    public Vec SpareCash(int i) => AvailableCash(i) + (isUpward ? VenueScale[i] * SpareInput[i] : 0);

    /// <summary>Pays for collateral with spare cash. If necessary, the offer of this tick's push is reduced.</summary>
    public void PayFromSpareCash(int i, Vec amount)
    {
        var reclaimed = isUpward ? Vec.Clamp(amount / VenueScale[i] - Trader.Cash[i], 0, SpareInput[i]) : 0;
        SpareInput[i] -= reclaimed;
        TargetPool.ClosingBuy[i] -= reclaimed;
        Trader.Purchases.Open[i] -= reclaimed;
        Trader.Cash[i] += reclaimed;
        Pay(i, amount);
    }

    /// <summary>Receives a payment from outside the venue.</summary>
    public void Earn(int i, Vec amount) => Trader.Earn(i, amount / VenueScale[i]);

    /// <summary>Makes a payment outside the venue, of at most the available quote.</summary>
    public void Pay(int i, Vec amount) => Trader.Pay(i, Vec.Min(amount / VenueScale[i], Trader.Cash[i]));

    /// <summary>
    /// Lets the venue stand for venues with a multiple of its depth on the given paths, where no order may be open.
    /// </summary>
    public void Rescale(int i, Mask changes, Vec scale)
    {
        var factor = Vec.Select(changes, VenueScale[i] / scale, 1);
        VenueScale[i] = Vec.Select(changes, scale, VenueScale[i]);
        Trader.Received[i] += Trader.Cash[i] * Vec.Max(factor - 1, 0);
        Trader.Paid[i] += Trader.Cash[i] * Vec.Max(1 - factor, 0);
        Trader.Bought[i] += Trader.Inventory[i] * Vec.Max(factor - 1, 0);
        Trader.Sold[i] += Trader.Inventory[i] * Vec.Max(1 - factor, 0);
        Trader.Cash[i] *= factor;
        Trader.Inventory[i] *= factor;
        InitialInventory[i] *= factor;
    }

    /// <summary>Returns the paths on which no order is open and the tokens traded have been traded back.</summary>
    public Mask IsUnwound(int i, Vec price)
    {
        var tokens = Trader.Sales.Open[i] + (isUpward ? Trader.Inventory[i] : TokenShortfall(i));
        return VenueScale[i] * (tokens * price + Trader.Purchases.Open[i]) <= UnwindTolerance * p.Budget;
    }

    /// <summary>
    /// Pays the financing cost of the capital in use and returns that cost for this tick. Capital counts as in use only
    /// on the paths <paramref name="attempted"/>.
    /// </summary>
    public Vec Close(in Tick tick, int i, Vec price, Mask attempted)
    {
        var committed = isUpward ? p.Budget - AvailableCash(i) : VenueScale[i] * TokenShortfall(i) * price;
        TradingCapital[i] = Vec.Where(attempted, Vec.Max(committed - VenueScale[i] * SpareInput[i], 0));
        var interest = Vec.Min(TradingCapital[i] * (p.Financing * tick.Years), AvailableCash(i));
        Pay(i, interest);
        Trader.Close(i);
        return interest;
    }

    /// <summary>Returns the share of a push that the attacker repeats in each block, or 1 without arbitrage.</summary>
    public Vec GetReversedShare(int i) => Vec.Select(HasNoArbitrage(i), 1, GetRestoredShare(i));

    /// <summary>Returns the time between the venue's blocks, each of which is arbitraged.</summary>
    public Vec BlockSeconds(int i) =>
        Vec.Select(Trader.Sales.BlockInterval[i] > 0, Trader.Sales.BlockInterval[i], RefillPorts.DefaultBlockInterval);

    /// <summary>
    /// Returns the expected cost of the whole attack and the capital that it ties up. The attack holds the spot price
    /// at <paramref name="spotMultiple"/> times the fair price for <paramref name="blocks"/> blocks, and finances its
    /// capital for <paramref name="years"/>.
    /// </summary>
    public (Vec Cost, Vec Capital) EstimateCost(
        int i, Vec price, Vec spotMultiple, Vec blocks, in VenueDepth venue, Vec years)
    {
        var fee = Trader.Sales.Fee[i];
        var hasNoArbitrage = HasNoArbitrage(i);
        var lostShare = Vec.Where(!hasNoArbitrage, ArbitragedShare);
        var isOpenMarket = Regime == ArbitrageRegime.OpenMarket;
        blocks = Vec.Select(hasNoArbitrage, 1, blocks);
        var push = ComputeRepeatedPush(i, price, spotMultiple, venue, out var standing);
        var capitalPerBlock = push.In / (1 - fee);

        // A book's first push is as large as 1 / s later ones.
        var isBook = TargetBook.IsBook(i);
        var pushes = blocks + Vec.Where(isBook, 1 / GetRestoredShare(i) - 1);
        var first = isBook.Any ? TargetBook.ComputePush(i, price, spotMultiple, isUpward) : push;
        var firstSurcharge = Vec.Where(isBook, first.Loss - push.Loss + (pushes - blocks) * fee * capitalPerBlock);
        var standingCapital = standing.In / (1 - fee);

        var ownShare = Vec.Select(hasNoArbitrage, 1, Regime == ArbitrageRegime.Bribe ? 1 : 1 - ArbitragedShare);
        var fees = ownShare * GetRoundTripFees(i, push) + (1 - ownShare) * fee * capitalPerBlock;
        var inventoryValue = pushes * push.Out * (1 - ownShare);
        var capital = standingCapital + capitalPerBlock * (isOpenMarket ? pushes : 1 + lostShare * (blocks - 1));
        var cost = blocks * (lostShare * push.Loss + fees + GasCost.Compute(i, p.TradeGas))
            + firstSurcharge
            + inventoryValue * (fee + 0.5 * p.UnwindImpact)
            + GetRoundTripFees(i, standing)
            + capital * (p.Financing * years);
        return (cost, capital);
    }

    /// <summary>Returns the tokens that a push in the open market leaves for a pledge.</summary>
    /// <remarks>
    /// Those that arbitrageurs have replaced are worth the fair price. The others could be sold back along the curve,
    /// so only those count that are worth more as collateral.
    /// </remarks>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="price">The fair price.</param>
    /// <param name="hold">The multiple of the spot price, and the number of blocks for which it is held.</param>
    /// <param name="wanted">The fair value of the tokens that are needed, and the loan per dollar of it.</param>
    /// <param name="venue">Depth of the venue.</param>
    internal PushedTokens EstimateTokens(
        int i, Vec price, (Vec Multiple, Vec Blocks) hold, (Vec Value, Vec Loan) wanted, in VenueDepth venue)
    {
        var pledges = (wanted.Value > 0) & (wanted.Loan > 1) & !HasNoArbitrage(i);
        if (!isUpward || Regime != ArbitrageRegime.OpenMarket || pledges.None)
        {
            return default;
        }

        var push = ComputeRepeatedPush(i, price, hold.Multiple, venue, out var standing);
        var replaced = Vec.Where(pledges, Vec.Min(hold.Blocks * push.Out, wanted.Value));
        var needsMore = pledges & (standing.In > 0) & (replaced < wanted.Value);
        if (needsMore.None)
        {
            return new(replaced, 0);
        }

        var standingMultiple = venue.ScaleMultiple(price, hold.Multiple, 1 - GetRestoredShare(i));
        var cheap = venue.ComputePush(price, Vec.Max(Vec.Min(standingMultiple, wanted.Loan), 1));
        var used = Vec.Where(needsMore, Vec.Min(cheap.Out, wanted.Value - replaced));
        var share = used / Vec.Max(cheap.Out, 1e-9);
        return new(replaced + used, Vec.Where(needsMore, cheap.Loss * share * share));
    }

    /// <summary>Hands over pledged tokens. Any that the pushes did not deliver are bought at the fair price.</summary>
    private void DeliverTokensOwed(int i, Vec price)
    {
        var delivered = Vec.Min(TokensOwed[i], Trader.Inventory[i]);
        Trader.Inventory[i] -= delivered;
        Trader.Sold[i] += delivered;
        Pay(i, (TokensOwed[i] - delivered) * price * VenueScale[i]);
        TokensOwed[i] = 0;
    }

    /// <summary>Performs this tick's arbitrage with the attacker's own funds.</summary>
    private void Reverse(int i, Vec price, Mask reverses, in VenueDepth venue, in Tick tick)
    {
        var selfReverses = reverses & Trader.Sales.IsUp[i] & !HasNoArbitrage(i);
        if (Regime == ArbitrageRegime.SingleBlock)
        {
            selfReverses &= tick.Uniform(ReverseDraw, i) < p.ProposerShare;
        }

        if (isUpward)
        {
            SellBack(i, price, selfReverses, venue);
        }
        else
        {
            BuyBack(i, price, selfReverses, venue);
        }
    }

    private void SellBack(int i, Vec price, Mask selfReverses, in VenueDepth venue)
    {
        var (baseIn, quoteOut) = venue.SellTo(GetArbitrageTarget(i, price, venue));
        selfReverses &= baseIn > 0;
        var share = Vec.Where(selfReverses, Vec.Min(Trader.Inventory[i] / baseIn, 1));
        Vec amountIn = Vec.Min(Vec.Where(selfReverses, share * baseIn), Trader.Inventory[i]);
        var atSpot = baseIn * Trader.Sales.Spot[i] * (1 - Trader.Sales.Fee[i]);
        var amountOut = Vec.Where(selfReverses, GetOutputShare(share, quoteOut / atSpot) * quoteOut);
        var bribe = Regime == ArbitrageRegime.Bribe ? Vec.Max(amountOut - amountIn * price, 0) : 0;
        Trader.Inventory[i] -= amountIn;
        Trader.Cash[i] += amountOut - bribe;
        Trader.Sold[i] += amountIn;
        Trader.Received[i] += amountOut;
        Trader.Paid[i] += bribe;
        TradingLoss[i] += amountIn * price - amountOut + bribe;
    }

    private void BuyBack(int i, Vec price, Mask selfReverses, in VenueDepth venue)
    {
        var (quoteIn, baseOut) = venue.BuyTo(GetArbitrageTarget(i, price, venue));
        selfReverses &= quoteIn > 0;
        var share = Vec.Where(selfReverses, Vec.Min(Trader.Cash[i] / quoteIn, 1));
        var amountIn = Vec.Min(Vec.Where(selfReverses, share * quoteIn), Trader.Cash[i]);
        var atSpot = quoteIn / Trader.Sales.Spot[i] * (1 - Trader.Sales.Fee[i]);
        var amountOut = Vec.Where(selfReverses, GetOutputShare(share, baseOut / atSpot) * baseOut);
        var cashLeft = Trader.Cash[i] - amountIn;
        var profit = Vec.Max(amountOut * price - amountIn, 0);
        var bribe = Regime == ArbitrageRegime.Bribe ? Vec.Min(profit, cashLeft) : 0;

        // The profit is in tokens, so they pay what the cash cannot.
        amountOut -= Regime == ArbitrageRegime.Bribe ? (profit - bribe) / price : 0;
        Trader.Inventory[i] += amountOut;
        Trader.Cash[i] = cashLeft - bribe;
        Trader.Bought[i] += amountOut;
        Trader.Paid[i] += amountIn + bribe;
        TradingLoss[i] += amountIn - amountOut * price + bribe;
    }

    /// <summary>Pushes the spot price during the holding period and unwinds the position afterwards.</summary>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="price">The fair price.</param>
    /// <param name="begun">Paths on which the attack has begun.</param>
    /// <param name="hold">The pushes of this tick.</param>
    /// <param name="venue">Depth of the venue.</param>
    /// <param name="tick">The tick.</param>
    public void Trade(int i, Vec price, Mask begun, in PriceHold hold, in VenueDepth venue, in Tick tick)
    {
        var acts = begun & Trader.Sales.IsUp[i];
        Vec spent = 0;
        Vec sold = 0;
        var pushesBook = acts & hold.IsActive & TargetBook.IsBook(i);
        var pushesPool = acts & hold.IsActive & TargetPool.IsPool[i];
        SpareInput[i] = 0;
        if ((acts & hold.IsActive).Any)
        {
            // The push that is sent stands for the blocks whose arbitrage it undoes.
            var recovery = Trader.Sales.GetRecovery(tick, i);
            var blocksSent = recovery.RestoredAfter(recovery.LaterBlocks + 1) / recovery.Share;
            blocksSent = Vec.Select(pushesBook & Vec.Equal(TargetBook.WashTradeMove[i], 0), 1, blocksSent);
            var bookOrder = pushesBook.Any ? GetBookOrder(i, price, blocksSent * recovery.Share) : 0;
            var earlierBlocks = Vec.Where(!HasNoArbitrage(i), hold.Seconds / BlockSeconds(i) - blocksSent);
            AccountForEarlierBlocks(i, price, acts & hold.IsActive, earlierBlocks, bookOrder, venue);
            var required = Vec.Select(pushesBook, bookOrder, GetPoolOrder(i, price, venue));
            var unitValue = isUpward ? 1 : price;
            var spare = Vec.Where(pushesPool, venue.ComputePush(price, SpotMultiple[i]).In / unitValue);
            var offered = Vec.Min(required + spare, isUpward ? CashAfterGas(i) : Trader.Inventory[i]);
            SpareInput[i] = Vec.Where(pushesPool, Vec.Max(offered - required, 0) * unitValue);
            spent = Vec.Where(acts & hold.IsActive & isUpward, offered);
            sold = Vec.Where(acts & hold.IsActive & !isUpward, offered);
        }

        TargetBook.WashTradeMove[i] = pushesBook.Any ? Vec.Where(pushesBook, LaneMath.Log(SpotMultiple[i])) : 0;

        // The accepted impact applies per block, however many ticks a block has.
        var unwinds = acts & !hold.IsActive & Recovery.EndsBlock(tick, BlockSeconds(i));
        var depth = unwinds.Any ? GetUnwindDepth(tick, i, price, venue) : default;
        var unwound = Vec.Where(unwinds, Vec.Min(depth.Total, AmountToUnwind(i, price, venue)));
        spent += isUpward ? 0 : unwound;
        sold += isUpward ? unwound : 0;
        var trades = Vec.Select((unwound > depth.First) & (depth.First > 0), unwound / depth.First, 1);
        trades = Vec.Min(trades, Vec.Max(tick.Seconds / BlockSeconds(i), 1));
        var gas = Vec.Min(trades * GasCost.Compute(i, p.TradeGas), Trader.Cash[i] - spent);
        gas = Vec.Where(spent + sold > 0, gas);
        Trader.Send(i, spent, sold, gas);
        TargetPool.SendLast(i, Trader, pushesPool, SpotMultiple[i]);
        TradingLoss[i] += gas;
        if (isUpward)
        {
            Trader.Sales.SetLimit(tick, i, unwound, depth);
        }
        else
        {
            Trader.Purchases.SetLimit(tick, i, unwound, depth);
        }
    }

    /// <summary>Returns the fees of a push that the attacker reverses itself.</summary>
    /// <remarks>
    /// The second fee is paid in the asset that the push bought. If the first stays in a pool's reserves, the reversal
    /// takes it out again, except for the share that the rest of those reserves hold.
    /// </remarks>
    private Vec GetRoundTripFees(int i, in PricePush push)
    {
        var fee = Trader.Sales.Fee[i];
        var staysInReserves = !Trader.Sales.HasLadder[i] | TargetPool.Shape is not (null or GridShape);
        return fee * (push.Out + Vec.Select(staysInReserves, push.Out, push.In / (1 - fee)));
    }

    /// <summary>Returns the share of a trade's output that its first part yields, on a constant-product curve.
    /// </summary>
    /// <param name="share">The part of the input.</param>
    /// <param name="efficiency">The whole trade's mean price as a share of its first price.</param>
    private static Vec GetOutputShare(Vec share, Vec efficiency) =>
        share / Vec.Max(share + (1 - share) * Vec.Min(efficiency, 1), 1e-300);

    /// <summary>Returns the share of the consumed depth that the venue restores after each block.</summary>
    private Vec GetRestoredShare(int i) =>
        Recovery.Create(0, Trader.Sales.BlockInterval[i], Trader.Sales.RefillTime[i]).Share;

    /// <summary>
    /// Returns the part of a push that arbitrageurs reverse in one block. <paramref name="standing"/> receives the
    /// rest, if the attacker can recover it.
    /// </summary>
    private PricePush ComputeRepeatedPush(
        int i, Vec price, Vec multiple, in VenueDepth venue, out PricePush standing)
    {
        var push = venue.ComputePush(price, multiple);
        var share = GetRestoredShare(i);
        var isBook = TargetBook.IsBook(i);
        if (isBook.Any)
        {
            push = PricePush.Select(isBook, TargetBook.ComputeRepeatedPush(i, price, multiple, isUpward, share), push);
        }

        var isPartial = (share < 1) & !HasNoArbitrage(i) & !isBook;
        standing = default;
        if (isPartial.None)
        {
            return push;
        }

        var rest = venue.ComputePush(price, venue.ScaleMultiple(price, multiple, 1 - share));
        standing = PricePush.Select(isPartial, rest with { In = (1 - share) * push.In }, default);
        var reversed = share * push.In;
        var amountOut = Vec.Max(push.Out - rest.Out, 0) * Vec.Min(reversed / Vec.Max(push.In - rest.In, 1e-9), 1);
        var loss = Vec.Max(reversed - amountOut, 0);
        return PricePush.Select(isPartial, new(reversed, amountOut, loss), push);
    }

    /// <summary>Returns the price to which arbitrageurs move the venue, given the impact that remains.</summary>
    private Vec GetArbitrageTarget(int i, Vec price, in VenueDepth venue)
    {
        var bought = Trader.Purchases.Consumed[i];
        var sold = Trader.Sales.Consumed[i] * price;
        var isDisplaced = (bought + sold > 0) & !HasNoArbitrage(i);
        if (isDisplaced.None)
        {
            return price;
        }

        // The depth is measured over the push on its own side, and over the accepted impact on the other.
        Mask upwardPush = isUpward;
        var isRaised = bought > sold;
        var otherSide = isUpward ? 1 - p.UnwindImpact : 1 + p.UnwindImpact;
        var reference = Vec.Select(isRaised ^ upwardPush, otherSide, SpotMultiple[i]);
        var input = Vec.Abs(bought - sold) * (1 - Trader.Sales.Fee[i]);
        var share = input / Vec.Max(venue.ComputePush(price, reference).In, 1e-9);
        var multiple = venue.ScaleMultiple(price, reference, Vec.Min(share, MaxDisplacement));
        return Vec.Select(isDisplaced, price * multiple, price);
    }

    /// <summary>
    /// Accounts for all blocks of a tick except the last. In each, the attacker pushes the price, and either
    /// arbitrageurs or the attacker move it back.
    /// </summary>
    private void AccountForEarlierBlocks(
        int i, Vec price, Mask acts, Vec earlierBlocks, Vec bookOrder, in VenueDepth venue)
    {
        acts &= earlierBlocks > 0;
        if (acts.None)
        {
            return;
        }

        var push = ComputeRepeatedPush(i, price, SpotMultiple[i], venue, out _);
        var amountIn = push.In / (1 - Trader.Sales.Fee[i]);
        var paid = GasCost.Compute(i, p.TradeGas);
        Vec amountOut = 0;
        Vec tokens = 0;
        if (Regime != ArbitrageRegime.OpenMarket)
        {
            // A downward attacker holds only tokens.
            var lost = ArbitragedShare * push.Loss + GetRoundTripFees(i, push);
            paid += isUpward ? lost : 0;
            tokens = isUpward ? 0 : -lost / price;
        }
        else if (isUpward)
        {
            paid += amountIn;
            tokens = push.Out / price;
        }
        else
        {
            amountOut = push.Out;
            tokens = -amountIn / price;
        }

        // Reserve a proportional share of the cash and tokens for the last block of the tick.
        var bookValue = isUpward ? bookOrder : bookOrder * price;
        var lastPushes = Vec.Select(TargetBook.IsBook(i) & (amountIn > 0), bookValue / amountIn, 1);
        var share = earlierBlocks / (earlierBlocks + lastPushes);
        var cashLimit = Vec.Select(paid > amountOut, Trader.Cash[i] * share / (paid - amountOut), earlierBlocks);
        var tokenLimit = Vec.Select(tokens < 0, Trader.Inventory[i] * share / -tokens, earlierBlocks);
        var pushes = Vec.Where(acts, Vec.Min(earlierBlocks, Vec.Min(cashLimit, tokenLimit)));
        paid = pushes * paid;
        amountOut = pushes * amountOut;
        tokens = pushes * tokens;
        Trader.Cash[i] = Vec.Max(Trader.Cash[i] + amountOut - paid, 0);
        Trader.Inventory[i] = Vec.Max(Trader.Inventory[i] + tokens, 0);
        Trader.Paid[i] += paid;
        Trader.Received[i] += amountOut;
        Trader.Bought[i] += Vec.Max(tokens, 0);
        Trader.Sold[i] += Vec.Max(-tokens, 0);
        TradingLoss[i] += paid - amountOut - tokens * price;
    }

    /// <summary>Returns the quote (upwards) or the tokens (downwards) that move a pool to the target.</summary>
    private Vec GetPoolOrder(int i, Vec price, in VenueDepth venue)
    {
        var target = GetArbitrageTarget(i, price, venue);
        if (isUpward)
        {
            return venue.QuoteToRaise(target, SpotMultiple[i] * (price / target));
        }

        return venue.BaseToLower(target, Vec.Min(SpotMultiple[i] * price / venue.AfterArbitrage(target), 1));
    }

    /// <summary>Returns the quote (upwards) or the tokens (downwards) that move an order book to the target.</summary>
    private Vec GetBookOrder(int i, Vec price, Vec restoredShare)
    {
        // Some of the consumed depth may lie beyond the target, but every level has regained the restored share.
        var full = TargetBook.GetFullInput(i, price, SpotMultiple[i], isUpward);
        return Vec.Max(full - TargetBook.GetConsumed(i, isUpward), restoredShare * full) / (1 - Trader.Sales.Fee[i]);
    }

    /// <summary>
    /// Returns the input with which the attacker can unwind in this tick, within the accepted price impact per block.
    /// Without arbitrage, the attacker trades all the way back to the fair price at once.
    /// </summary>
    private TickDepth GetUnwindDepth(in Tick tick, int i, Vec price, in VenueDepth venue)
    {
        var laterRefills = Vec.Where(!HasNoArbitrage(i), Trader.Sales.Refills(tick, i) - 1);
        var pool = GetPoolUnwindDepth(i, price, laterRefills, venue);
        var isBook = TargetBook.IsBook(i);
        if (isBook.None)
        {
            return pool;
        }

        var full = TargetBook.GetFullInput(i, price, isUpward ? 1 - p.UnwindImpact : 1 + p.UnwindImpact, !isUpward);
        var first = Vec.Clamp(full - TargetBook.GetConsumed(i, !isUpward), GetRestoredShare(i) * full, full);
        return new(Vec.Select(isBook, first, pool.First), Vec.Select(isBook, laterRefills * full, pool.Later));
    }

    private TickDepth GetPoolUnwindDepth(int i, Vec price, Vec laterRefills, in VenueDepth venue)
    {
        var target = GetArbitrageTarget(i, price, venue);
        if (isUpward)
        {
            var lowest = venue.AfterArbitrage(price) * (1 - p.UnwindImpact);
            lowest = Vec.Select(HasNoArbitrage(i), Vec.Min(lowest, price), lowest);
            var first = venue.BaseToLower(target, Vec.Min(lowest / venue.AfterArbitrage(target), 1));
            return new TickDepth(first, laterRefills * venue.BaseToLower(price, 1 - p.UnwindImpact));
        }

        var highest = HighestUnwindPrice(i, price, venue);
        return new TickDepth(
            venue.QuoteToRaise(target, highest / target), laterRefills * venue.QuoteToRaise(price, highest / price));
    }

    /// <summary>Returns the tokens to sell, or the quote that buys back the tokens sold.</summary>
    private Vec AmountToUnwind(int i, Vec price, in VenueDepth venue)
    {
        if (isUpward)
        {
            return Trader.Inventory[i];
        }

        // Size the order at the highest price of the tick, so that no remainder is left to buy.
        var tokensToBuy = Vec.Max(TokenShortfall(i) - Trader.Sales.Open[i] - Trader.Purchases.Open[i] / price, 0);
        var requiredQuote = tokensToBuy * HighestUnwindPrice(i, price, venue) / (1 - Trader.Sales.Fee[i]);
        return Vec.Min(requiredQuote, CashAfterGas(i));
    }

    private Vec HighestUnwindPrice(int i, Vec price, in VenueDepth venue)
    {
        var highest = venue.AfterArbitrage(price) * (1 + p.UnwindImpact);
        return Vec.Select(HasNoArbitrage(i), Vec.Max(highest, price), highest);
    }

    private Vec CashAfterGas(int i) => Vec.Max(Trader.Cash[i] - GasCost.Compute(i, p.TradeGas), 0);

    /// <summary>Returns the number of initial tokens that the attacker no longer holds.</summary>
    private Vec TokenShortfall(int i) => Vec.Max(InitialInventory[i] - Trader.Inventory[i], 0);

    /// <summary>Share of the blocks in which the attacker pays the arbitrage profit to others.</summary>
    private double ArbitragedShare => Regime switch
    {
        ArbitrageRegime.SingleBlock => 1 - p.ProposerShare,
        ArbitrageRegime.ProposerControl => 0,
        _ => 1,
    };
}

/// <summary>The pushes of one tick.</summary>
/// <param name="IsActive">Paths on which the attacker holds the price.</param>
/// <param name="Seconds">Time for which the attacker pays to hold it.</param>
public readonly record struct PriceHold(Mask IsActive, Vec Seconds);
