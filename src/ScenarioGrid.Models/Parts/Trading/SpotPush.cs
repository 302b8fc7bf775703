namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Who takes the spot back.</summary>
public enum Regime
{
    /// <summary>Arbitrageurs, in every block.</summary>
    OpenMarket,

    /// <summary>The attacker in a run of blocks that he proposes.</summary>
    ProposerControl,

    /// <summary>The attacker, who pays the builders what arbitrage would have earned.</summary>
    Bribe,

    /// <summary>One block only, which the attacker reverses if he proposes the next, arbitrageurs if not.</summary>
    SingleBlock,
}

/// <summary>Parameters of <see cref="SpotPush"/>.</summary>
public sealed record SpotPushParameters : PartParameters
{
    /// <summary>Quote at hand at the start; for a push down the value of the tokens at hand.</summary>
    [Bounds(0, 1e11), Means] public Quantity<Usd> Budget { get; init; } = new(5e7);

    /// <summary>How long the spot is held; whole ticks. 0 is the whole window of the oracle, which is the cheapest
    /// where others do the arbitrage: half the time takes more than twice the push.</summary>
    [Bounds(0, 604_800)] public Quantity<Second> HoldTime { get; init; } = new(600);

    /// <summary>Who takes the spot back.</summary>
    public Regime Regime { get; init; } = Regime.OpenMarket;

    /// <summary>Share of the blocks that the attacker proposes.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> ProposerShare { get; init; } = new(0.1);

    /// <summary>Gas of one trade, 120k (swap).</summary>
    [Bounds(0, 1e7)] public Quantity<Gas> TradeGas { get; init; } = new(120_000);

    /// <summary>Cost of the capital in use.</summary>
    [Bounds(0, 10)] public Quantity<PerYear> Financing { get; init; } = new(0.1);

    /// <summary>Move of the spot that a tick of unwinding accepts.</summary>
    [Bounds(0.0001, 0.5)] public Quantity<Fraction> UnwindImpact { get; init; } = new(0.01);
}

/// <summary>Somebody who holds the spot of a venue away from the fair price for some blocks, and then
/// unwinds.</summary>
/// <remarks>
/// <para>Fair price P, spot multiple q, quote reserve y of a constant product:</para>
/// <code>
/// every block     arbitrageurs take the spot to P; he buys until it stands at q P
/// cost of a block C = paid - P bought, and the fee = y (sqrt(q) - 1)^2 / sqrt(q) + phi * in,  in = y (sqrt(q) - 1)
/// afterwards      sells what he bought, as fast as the spot may move
/// </code>
/// <para>On the way down he sells tokens, and buys them back: y (1/sqrt(q) - 1) goes in and y (1 - sqrt(q)) comes out;
/// C is the same. On the open market outsiders do the arbitrage and C is lost in every block. In a single block the
/// hold is one tick, and he reverses it himself with probability proposerShare. Who proposes every block reverses each
/// himself and pays only fees. With bribes builders leave the reversal to him and are paid what it earns.</para>
/// <para>A tick has as many blocks as the chain makes in it. The venue sees the last push of a tick; those before it,
/// and the arbitrage that answers them, leave it as it was, and cost him what a block costs. A single block is a whole
/// tick where that is longer.</para>
/// <para>Sources: M. Bentley, "Manipulating Uniswap v3 TWAP oracles" (Euler, 2021); Mackinga, Nadahalli and
/// Wattenhofer, "TWAP oracle attacks: easier done than said?" (2022).</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="isUp">Whether the spot is lifted.</param>
/// <param name="slot">Slot that names the venue.</param>
public sealed class SpotPush(SpotPushParameters p, bool isUp, string slot) : Part
{
    private const double BlockSeconds = 12;

    private const int ReverseDraw = 0;

    /// <summary>What he has, and his orders at the venue.</summary>
    public Trader Trader { get; } = new(slot);

    /// <summary>What his transactions cost.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>Ticks until arbitrageurs answer an order there; below 0 where nobody does.</summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Input<Count>(slot + ".arbitrageLag");

    /// <summary>Blocks that the chain made in the tick; 0 without a chain.</summary>
    public Lane<Block> ChainBlocks { get; } = Lane.Input<Block>("chain.blocks", absent: 0);

    /// <summary>Tokens at the start, for a push down.</summary>
    public Lane<Token> InventoryStart { get; } = Lane.State<Token>();

    /// <summary>Spot over fair price that is held.</summary>
    public Lane<Number> SpotMultiple { get; } = Lane.State<Number>(1);

    /// <summary>What the trades of the tick cost at the fair price: fees, gas, bribes and the loss to
    /// arbitrageurs.</summary>
    public Lane<Usd> Lost { get; } = Lane.State<Usd>();

    /// <summary>Most quote that was tied up.</summary>
    public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Where nobody does arbitrage, the spot stays where he takes it, and he gets his money back less the
    /// fees.</summary>
    public Mask IsIdle(int i) => ArbitrageLag[i] < 0;

    /// <summary>Begins with his budget: in quote, or in tokens where he pushes down.</summary>
    public void Start(int i, Vec price)
    {
        InventoryStart[i] = isUp ? 0 : p.Budget / price;
        Trader.Start(i, isUp ? p.Budget : 0, InventoryStart[i]);
    }

    /// <summary>The venue as it stands.</summary>
    public VenueDepth Venue(int i, Span<Vec> memory) => new(Trader.Sales, Trader.Purchases, IsIdle(i), i, memory);

    /// <summary>Takes what the venue tells of earlier orders, and reverses the push of the last block himself where he
    /// may.</summary>
    public void Settle(in Tick tick, int i, Vec price, Mask reverses, in VenueDepth venue)
    {
        Trader.Settle(i);
        Lost[i] = Trader.Paid[i] - Trader.Bought[i] * price + (Trader.Sold[i] * price - Trader.Received[i]);
        if (p.Regime != Regime.OpenMarket && reverses.Any)
        {
            Reverse(i, price, reverses, venue, tick);
        }
    }

    /// <summary>What he can put into the push.</summary>
    public Vec MeansOf(int i, Vec price) => isUp ? Trader.Cash[i] : Trader.Inventory[i] * price;

    /// <summary>Pays for the capital in use; what the tick has cost.</summary>
    public Vec Close(in Tick tick, int i, Vec price, Mask engaged)
    {
        Capital[i] = Vec.Where(engaged, isUp ? Vec.Max(p.Budget - Trader.Cash[i], 0) : Missing(i) * price);
        var interest = Vec.Min(Capital[i] * (p.Financing * tick.Years), Trader.Cash[i]);
        Trader.Pay(i, interest);
        Trader.Close(i);
        return interest;
    }

    /// <summary>Blocks in a tick, each of which arbitrageurs answer; without a chain they are of 12 s.</summary>
    public Vec BlocksPerTick(int i, in Tick tick)
    {
        var made = ChainBlocks[i];
        return Vec.Max(Vec.Select(made > 0, made, tick.Seconds / BlockSeconds), 1);
    }

    /// <summary>Expected cost of the whole attack, and the capital that it ties up.</summary>
    public (Vec Cost, Vec Capital) CostOf(int i, Vec price, Vec q, Vec blocks, in VenueDepth venue, double years)
    {
        var (phi, isIdle) = (Trader.Sales.Fee[i], IsIdle(i));
        var lost = Vec.Where(!isIdle, LostShare);
        blocks = Vec.Select(isIdle, 1, blocks);
        var block = venue.Move(price, q);
        var capitalOfBlock = block.In / (1 - phi);
        var fees = phi * capitalOfBlock * Vec.Select(isIdle, 2, p.Regime == Regime.OpenMarket ? 1 : 2);
        var kept = blocks * block.Out * lost;
        var capital = capitalOfBlock * (p.Regime == Regime.OpenMarket ? blocks : 1 + lost * (blocks - 1));
        var cost = blocks * (lost * block.Loss + fees + GasBill.Of(i, p.TradeGas))
            + kept * (phi + 0.5 * p.UnwindImpact)
            + capital * (p.Financing * years);
        return (cost, capital);
    }

    /// <summary>The attacker does the arbitrage of this tick himself, with what he has.</summary>
    private void Reverse(int i, Vec price, Mask reverses, in VenueDepth venue, in Tick tick)
    {
        var own = reverses & (Trader.Sales.IsUp[i] >= 0.5) & !IsIdle(i);
        if (p.Regime == Regime.SingleBlock)
        {
            own &= tick.Uniform(ReverseDraw, i) < p.ProposerShare;
        }

        if (isUp)
        {
            SellBack(i, price, own, venue);
        }
        else
        {
            BuyBack(i, price, own, venue);
        }
    }

    private void SellBack(int i, Vec price, Mask own, in VenueDepth venue)
    {
        var (baseIn, quoteOut) = venue.SellTo(price);
        own &= baseIn > 0;
        var share = Vec.Where(own, Vec.Min(Trader.Inventory[i] / baseIn, 1));
        Vec given = Vec.Min(Vec.Where(own, share * baseIn), Trader.Inventory[i]);
        var taken = Vec.Where(own, share * quoteOut);
        var bribe = p.Regime == Regime.Bribe ? Vec.Max(taken - given * price, 0) : 0;
        Trader.Inventory[i] -= given;
        Trader.Cash[i] += taken - bribe;
        Trader.Sold[i] += given;
        Trader.Received[i] += taken;
        Trader.Paid[i] += bribe;
        Lost[i] += given * price - taken + bribe;
    }

    private void BuyBack(int i, Vec price, Mask own, in VenueDepth venue)
    {
        var (quoteIn, baseOut) = venue.BuyTo(price);
        own &= quoteIn > 0;
        var share = Vec.Where(own, Vec.Min(Trader.Cash[i] / quoteIn, 1));
        var given = Vec.Min(Vec.Where(own, share * quoteIn), Trader.Cash[i]);
        var taken = Vec.Where(own, share * baseOut);
        var left = Trader.Cash[i] - given;
        var bribe = p.Regime == Regime.Bribe ? Vec.Min(Vec.Max(taken * price - given, 0), left) : 0;
        Trader.Inventory[i] += taken;
        Trader.Cash[i] = left - bribe;
        Trader.Bought[i] += taken;
        Trader.Paid[i] += given + bribe;
        Lost[i] += given - taken * price + bribe;
    }

    /// <summary>Moves the spot during the hold, unwinds after it.</summary>
    public void Trade(int i, Vec price, Mask begun, Mask holds, in VenueDepth venue, in Tick tick)
    {
        var acts = begun & (Trader.Sales.IsUp[i] >= 0.5);
        Vec spent = 0, sold = 0;
        if ((acts & holds).Any)
        {
            var others = Vec.Where(!IsIdle(i), BlocksPerTick(i, tick) - 1);
            Repeat(i, price, acts & holds, others, venue);
            Push(i, price, acts & holds, venue, out spent, out sold);
        }

        if ((acts & !holds).Any)
        {
            Unwind(i, price, acts & !holds, venue, ref spent, ref sold);
        }

        var gas = Vec.Where((spent + sold) > 0, Vec.Min(GasBill.Of(i, p.TradeGas), Trader.Cash[i] - spent));
        Trader.Send(i, spent, sold, gas);
        Lost[i] += gas;
    }

    /// <summary>The blocks of a tick before its last one: he pushes, and arbitrageurs or he himself take the spot
    /// back.</summary>
    private void Repeat(int i, Vec price, Mask acts, Vec others, in VenueDepth venue)
    {
        acts &= others > 0;
        if (acts.None)
        {
            return;
        }

        var block = venue.Move(price, SpotMultiple[i]);
        var given = block.In / (1 - Trader.Sales.Fee[i]);
        Vec paid = GasBill.Of(i, p.TradeGas), taken = 0, coins = 0;
        if (p.Regime != Regime.OpenMarket)
        {
            paid += LostShare * block.Loss + 2 * Trader.Sales.Fee[i] * given;
        }
        else if (isUp)
        {
            paid += given;
            coins = block.Out / price;
        }
        else
        {
            taken = block.Out;
            coins = -given / price;
        }

        // The last block of the tick is to have its part of the money and of the tokens.
        var part = others / (others + 1);
        var byCash = Vec.Select(paid > taken, Trader.Cash[i] * part / (paid - taken), others);
        var byCoins = Vec.Select(coins < 0, Trader.Inventory[i] * part / -coins, others);
        var times = Vec.Where(acts, Vec.Min(others, Vec.Min(byCash, byCoins)));
        (paid, taken, coins) = (times * paid, times * taken, times * coins);
        Trader.Cash[i] = Vec.Max(Trader.Cash[i] + taken - paid, 0);
        Trader.Inventory[i] = Vec.Max(Trader.Inventory[i] + coins, 0);
        Trader.Paid[i] += paid;
        Trader.Received[i] += taken;
        Trader.Bought[i] += Vec.Max(coins, 0);
        Trader.Sold[i] += Vec.Max(-coins, 0);
        Lost[i] += paid - taken - coins * price;
    }

    /// <summary>Brings the spot to its multiple: by quote on the way up, by tokens on the way down.</summary>
    private void Push(int i, Vec price, Mask acts, in VenueDepth venue, out Vec spent, out Vec sold)
    {
        spent = sold = 0;
        if (isUp)
        {
            var wanted = venue.QuoteToLift(price, SpotMultiple[i]);
            spent = Vec.Where(acts, Vec.Min(wanted, Vec.Max(Trader.Cash[i] - GasBill.Of(i, p.TradeGas), 0)));
            return;
        }

        var fall = 1 - SpotMultiple[i] * price / venue.AfterArbitrage(price);
        sold = Vec.Where(acts, Vec.Min(venue.BaseToLower(price, Vec.Max(fall, 0)), Trader.Inventory[i]));
    }

    /// <summary>Sells what was bought, or buys back what was sold, as far as the spot may move in a tick; at once down,
    /// or up, to the fair price where nobody else has taken it there.</summary>
    private void Unwind(int i, Vec price, Mask acts, in VenueDepth venue, ref Vec spent, ref Vec sold)
    {
        Vec spot = venue.AfterArbitrage(price), impact = p.UnwindImpact;
        if (isUp)
        {
            var reach = venue.BaseToLower(price, Vec.Select(IsIdle(i), Vec.Max(impact, 1 - price / spot), impact));
            sold += Vec.Where(acts, Vec.Min(Trader.Inventory[i], reach));
            return;
        }

        // At the highest price of the tick, so that no rest is left to be bought.
        var highest = spot * (1 + p.UnwindImpact);
        highest = Vec.Select(IsIdle(i), Vec.Max(highest, price), highest);
        var wanted = Vec.Max(Missing(i) - Trader.Sales.Open[i] - Trader.Purchases.Open[i] / price, 0) * highest
            / (1 - Trader.Sales.Fee[i]);
        var most = Vec.Min(
            venue.QuoteToLift(price, highest / price), Vec.Max(Trader.Cash[i] - GasBill.Of(i, p.TradeGas), 0));
        spent += Vec.Where(acts, Vec.Min(wanted, most));
    }

    /// <summary>Tokens of the start that he has not now.</summary>
    private Vec Missing(int i) => Vec.Max(InventoryStart[i] - Trader.Inventory[i], 0);

    /// <summary>Share of the blocks in which arbitrage is paid.</summary>
    private double LostShare => p.Regime switch
    {
        Regime.SingleBlock => 1 - p.ProposerShare,
        Regime.ProposerControl => 0,
        _ => 1,
    };
}
