namespace ScenarioGrid.Models.Parts.Trading;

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
    /// Time for which the manipulated price is held, in whole ticks. Use 0 for the oracle's whole window. That is the
    /// cheapest choice under open arbitrage, because halving the time requires more than twice the price move.
    /// </summary>
    [Bounds(0, 604_800)] public Quantity<Second> HoldTime { get; init; } = new(600);

    /// <summary>Way in which the manipulated price is arbitraged back to the fair price.</summary>
    public ArbitrageRegime Regime { get; init; } = ArbitrageRegime.OpenMarket;

    /// <summary>Share of the blocks that the attacker proposes.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> ProposerShare { get; init; } = new(0.1);

    /// <summary>Gas used by one trade. The default is 120k, for a swap.</summary>
    [Bounds(0, 1e7)] public Quantity<Gas> TradeGas { get; init; } = new(120_000);

    /// <summary>Annual financing rate on the capital in use.</summary>
    [Bounds(0, 10)] public Quantity<PerYear> Financing { get; init; } = new(0.1);

    /// <summary>Largest move of the spot price that the attacker accepts per tick while unwinding.</summary>
    [Bounds(0.0001, 0.5)] public Quantity<Fraction> UnwindImpact { get; init; } = new(0.01);
}

/// <summary>
/// Spot price manipulation: an attacker holds a venue's price away from the fair price for several blocks and then
/// unwinds the position. The fair price, which the methods receive as <c>price</c>, is the price without manipulation.
/// </summary>
/// <remarks>
/// <para>
/// In every block, arbitrageurs move the spot price to the fair price, and the attacker pushes it back to q times the
/// fair price. Afterwards, the attacker sells the tokens that it bought, within the accepted price impact per tick. For
/// a constant-product pool with the quote reserve y, one upward push has the cost C:
/// </para>
/// <code>
/// quote paid = y * (sqrt(q) - 1)
/// C          = y * (sqrt(q) - 1)^2 / sqrt(q) + fee * quote paid
/// </code>
/// <para>
/// To push the price down, the attacker sells tokens and later buys them back, and C is the same. In the open market,
/// other traders do the arbitrage and the attacker loses C in every block. A single-block attack lasts one tick, and
/// the attacker reverses its own push with probability proposerShare. An attacker that proposes every block reverses
/// each push itself and pays only fees. With bribes, builders leave the reversal to the attacker and receive its
/// profit.
/// </para>
/// <para>
/// A tick contains as many blocks as the chain produces in it. Only the last push of a tick is sent to the venue. Each
/// earlier push, together with the arbitrage that reverses it, leaves the venue unchanged and costs the attacker the
/// cost of one block. If a tick is longer than a block, a single-block attack lasts the whole tick.
/// </para>
/// <para>Sources: M. Bentley, "Manipulating Uniswap v3 TWAP oracles" (Euler, 2021); Mackinga, Nadahalli and
/// Wattenhofer, "TWAP oracle attacks: easier done than said?" (2022).</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="isUpward">True to push the price up, false to push it down.</param>
/// <param name="slot">Slot that names the venue.</param>
public sealed class SpotManipulation(SpotManipulationParameters p, bool isUpward, string slot) : Part
{
    private const double BlockSeconds = 12;

    private const int ReverseDraw = 0;

    /// <summary>
    /// The attacker's balances and orders at the venue. It sees the venue before arbitrageurs have reversed its push.
    /// </summary>
    [ClosingValue] public Trader Trader { get; } = new(slot);

    /// <summary>Gas cost of the attacker's transactions.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>
    /// Ticks until arbitrageurs respond to an order at the venue. It is negative if there is no arbitrage.
    /// </summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Input<Count>(slot + ".arbitrageLag");

    /// <summary>Blocks that the chain produced in this tick, or 0 without a chain.</summary>
    public Lane<Block> ChainBlocks { get; } = Lane.Input<Block>("chain.blocks", fallback: 0);

    /// <summary>Initial token balance, for a downward manipulation.</summary>
    public Lane<Token> InitialInventory { get; } = Lane.State<Token>();

    /// <summary>Target ratio of the spot price to the fair price.</summary>
    public Lane<Number> SpotMultiple { get; } = Lane.State<Number>(1);

    /// <summary>Cost of this tick's trades at the fair price: fees, gas, bribes and the loss to arbitrageurs.</summary>
    public Lane<Usd> TradingLoss { get; } = Lane.State<Usd>();

    /// <summary>Peak capital that the attack tied up.</summary>
    public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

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
        new(Trader.Sales, Trader.Purchases, HasNoArbitrage(i), i, memory);

    /// <summary>
    /// Settles earlier orders. If the arbitrage regime allows it, the attacker then reverses the last block's push
    /// itself.
    /// </summary>
    public void Settle(in Tick tick, int i, Vec price, Mask reverses, in VenueDepth venue)
    {
        Trader.Settle(i);
        TradingLoss[i] = Trader.Paid[i] - Trader.Bought[i] * price + (Trader.Sold[i] * price - Trader.Received[i]);
        if (p.Regime != ArbitrageRegime.OpenMarket && reverses.Any)
        {
            Reverse(i, price, reverses, venue, tick);
        }
    }

    /// <summary>Returns the value of the funds available for the push.</summary>
    public Vec AvailableFunds(int i, Vec price) => isUpward ? Trader.Cash[i] : Trader.Inventory[i] * price;

    /// <summary>
    /// Pays the financing cost of the capital in use and returns that cost for this tick. Capital counts as in use only
    /// on the paths <paramref name="attempted"/>.
    /// </summary>
    public Vec Close(in Tick tick, int i, Vec price, Mask attempted)
    {
        var capital = isUpward ? Vec.Max(p.Budget - Trader.Cash[i], 0) : TokenShortfall(i) * price;
        Capital[i] = Vec.Where(attempted, capital);
        var interest = Vec.Min(Capital[i] * (p.Financing * tick.Years), Trader.Cash[i]);
        Trader.Pay(i, interest);
        Trader.Close(i);
        return interest;
    }

    /// <summary>
    /// Returns the number of blocks in this tick, each of which is arbitraged. Without a chain, a block takes 12 s.
    /// </summary>
    public Vec BlocksPerTick(int i, in Tick tick)
    {
        var produced = ChainBlocks[i];
        return Vec.Max(Vec.Select(produced > 0, produced, tick.Seconds / BlockSeconds), 1);
    }

    /// <summary>
    /// Returns the expected cost of the whole attack and the capital that it ties up. The attack holds the spot price
    /// at <paramref name="spotMultiple"/> times the fair price for <paramref name="blocks"/> blocks, and finances its
    /// capital for <paramref name="years"/>.
    /// </summary>
    public (Vec Cost, Vec Capital) EstimateCost(
        int i, Vec price, Vec spotMultiple, Vec blocks, in VenueDepth venue, double years)
    {
        var fee = Trader.Sales.Fee[i];
        var hasNoArbitrage = HasNoArbitrage(i);
        var lostShare = Vec.Where(!hasNoArbitrage, ArbitragedShare);
        var isOpenMarket = p.Regime == ArbitrageRegime.OpenMarket;
        blocks = Vec.Select(hasNoArbitrage, 1, blocks);
        var push = venue.ComputePush(price, spotMultiple);
        var capitalPerBlock = push.In / (1 - fee);

        // The attacker pays the fee twice if it reverses the push itself.
        var fees = fee * capitalPerBlock * Vec.Select(hasNoArbitrage, 2, isOpenMarket ? 1 : 2);
        var inventoryValue = blocks * push.Out * lostShare;
        var capital = capitalPerBlock * (isOpenMarket ? blocks : 1 + lostShare * (blocks - 1));
        var cost = blocks * (lostShare * push.Loss + fees + GasCost.Compute(i, p.TradeGas))
            + inventoryValue * (fee + 0.5 * p.UnwindImpact)
            + capital * (p.Financing * years);
        return (cost, capital);
    }

    /// <summary>Performs this tick's arbitrage with the attacker's own funds.</summary>
    private void Reverse(int i, Vec price, Mask reverses, in VenueDepth venue, in Tick tick)
    {
        var selfReverses = reverses & Trader.Sales.IsUp[i] & !HasNoArbitrage(i);
        if (p.Regime == ArbitrageRegime.SingleBlock)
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
        var (baseIn, quoteOut) = venue.SellTo(price);
        selfReverses &= baseIn > 0;
        var share = Vec.Where(selfReverses, Vec.Min(Trader.Inventory[i] / baseIn, 1));
        Vec amountIn = Vec.Min(Vec.Where(selfReverses, share * baseIn), Trader.Inventory[i]);
        var amountOut = Vec.Where(selfReverses, share * quoteOut);
        var bribe = p.Regime == ArbitrageRegime.Bribe ? Vec.Max(amountOut - amountIn * price, 0) : 0;
        Trader.Inventory[i] -= amountIn;
        Trader.Cash[i] += amountOut - bribe;
        Trader.Sold[i] += amountIn;
        Trader.Received[i] += amountOut;
        Trader.Paid[i] += bribe;
        TradingLoss[i] += amountIn * price - amountOut + bribe;
    }

    private void BuyBack(int i, Vec price, Mask selfReverses, in VenueDepth venue)
    {
        var (quoteIn, baseOut) = venue.BuyTo(price);
        selfReverses &= quoteIn > 0;
        var share = Vec.Where(selfReverses, Vec.Min(Trader.Cash[i] / quoteIn, 1));
        var amountIn = Vec.Min(Vec.Where(selfReverses, share * quoteIn), Trader.Cash[i]);
        var amountOut = Vec.Where(selfReverses, share * baseOut);
        var cashLeft = Trader.Cash[i] - amountIn;
        var profit = Vec.Max(amountOut * price - amountIn, 0);
        var bribe = p.Regime == ArbitrageRegime.Bribe ? Vec.Min(profit, cashLeft) : 0;
        Trader.Inventory[i] += amountOut;
        Trader.Cash[i] = cashLeft - bribe;
        Trader.Bought[i] += amountOut;
        Trader.Paid[i] += amountIn + bribe;
        TradingLoss[i] += amountIn - amountOut * price + bribe;
    }

    /// <summary>Pushes the spot price during the holding period and unwinds the position afterwards.</summary>
    public void Trade(int i, Vec price, Mask begun, Mask holds, in VenueDepth venue, in Tick tick)
    {
        var acts = begun & Trader.Sales.IsUp[i];
        Vec spent = 0;
        Vec sold = 0;
        if ((acts & holds).Any)
        {
            var earlierBlocks = Vec.Where(!HasNoArbitrage(i), BlocksPerTick(i, tick) - 1);
            AccountForEarlierBlocks(i, price, acts & holds, earlierBlocks, venue);
            Push(i, price, acts & holds, venue, out spent, out sold);
        }

        if ((acts & !holds).Any)
        {
            Unwind(i, price, acts & !holds, venue, ref spent, ref sold);
        }

        var gas = Vec.Where((spent + sold) > 0, Vec.Min(GasCost.Compute(i, p.TradeGas), Trader.Cash[i] - spent));
        Trader.Send(i, spent, sold, gas);
        TradingLoss[i] += gas;
    }

    /// <summary>
    /// Accounts for all blocks of a tick except the last. In each, the attacker pushes the price, and either
    /// arbitrageurs or the attacker move it back.
    /// </summary>
    private void AccountForEarlierBlocks(int i, Vec price, Mask acts, Vec earlierBlocks, in VenueDepth venue)
    {
        acts &= earlierBlocks > 0;
        if (acts.None)
        {
            return;
        }

        var push = venue.ComputePush(price, SpotMultiple[i]);
        var amountIn = push.In / (1 - Trader.Sales.Fee[i]);
        var paid = GasCost.Compute(i, p.TradeGas);
        Vec amountOut = 0;
        Vec tokens = 0;
        if (p.Regime != ArbitrageRegime.OpenMarket)
        {
            paid += ArbitragedShare * push.Loss + 2 * Trader.Sales.Fee[i] * amountIn;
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
        var share = earlierBlocks / (earlierBlocks + 1);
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

    /// <summary>
    /// Moves the spot price to its target by spending quote (upwards) or by selling tokens (downwards).
    /// </summary>
    private void Push(int i, Vec price, Mask acts, in VenueDepth venue, out Vec spent, out Vec sold)
    {
        spent = 0;
        sold = 0;
        if (isUpward)
        {
            var requiredQuote = venue.QuoteToRaise(price, SpotMultiple[i]);
            spent = Vec.Where(acts, Vec.Min(requiredQuote, CashAfterGas(i)));
            return;
        }

        var fall = 1 - SpotMultiple[i] * price / venue.AfterArbitrage(price);
        sold = Vec.Where(acts, Vec.Min(venue.BaseToLower(price, Vec.Max(fall, 0)), Trader.Inventory[i]));
    }

    /// <summary>
    /// Sells the tokens bought, or buys back the tokens sold, within the accepted price impact per tick. Without
    /// arbitrage, the attacker trades all the way back to the fair price at once.
    /// </summary>
    private void Unwind(int i, Vec price, Mask acts, in VenueDepth venue, ref Vec spent, ref Vec sold)
    {
        var spot = venue.AfterArbitrage(price);
        Vec impact = p.UnwindImpact;
        if (isUpward)
        {
            var maxFall = Vec.Select(HasNoArbitrage(i), Vec.Max(impact, 1 - price / spot), impact);
            var maxSale = venue.BaseToLower(price, maxFall);
            sold += Vec.Where(acts, Vec.Min(Trader.Inventory[i], maxSale));
            return;
        }

        // Size the order at the highest price of the tick, so that no remainder is left to buy.
        var highest = spot * (1 + p.UnwindImpact);
        highest = Vec.Select(HasNoArbitrage(i), Vec.Max(highest, price), highest);
        var tokensToBuy = Vec.Max(TokenShortfall(i) - Trader.Sales.Open[i] - Trader.Purchases.Open[i] / price, 0);
        var requiredQuote = tokensToBuy * highest / (1 - Trader.Sales.Fee[i]);
        var maxSpend = Vec.Min(venue.QuoteToRaise(price, highest / price), CashAfterGas(i));
        spent += Vec.Where(acts, Vec.Min(requiredQuote, maxSpend));
    }

    private Vec CashAfterGas(int i) => Vec.Max(Trader.Cash[i] - GasCost.Compute(i, p.TradeGas), 0);
    /// <summary>Returns the number of initial tokens that the attacker no longer holds.</summary>
    private Vec TokenShortfall(int i) => Vec.Max(InitialInventory[i] - Trader.Inventory[i], 0);

    /// <summary>Share of the blocks in which the attacker pays the arbitrage profit to others.</summary>
    private double ArbitragedShare => p.Regime switch
    {
        ArbitrageRegime.SingleBlock => 1 - p.ProposerShare,
        ArbitrageRegime.ProposerControl => 0,
        _ => 1,
    };
}
