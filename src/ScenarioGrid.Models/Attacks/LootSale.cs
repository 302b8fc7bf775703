using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Sells what thieves take from a bridge, while the market does not know of it and after.</summary>
/// <remarks>
/// <para>From the onset on, per path and tick of h seconds; P the market price of what was stolen, A that of the asset
/// that the bridge holds (P where it names no market), phi the fee of the venue, Q what lowers its spot by
/// sellImpact:</para>
/// <code>
/// taken   = loot of the tick / A
/// sold    = min(at hand, pace h / P, Q / (1 - phi) - orders that the venue has left unfilled)
/// posted  = what he cannot sell at once, where he names a lender, as far as a loan needs it; he never comes back
/// frozen  = at hand (1 - exp(-h / freezeTime))           from the tick on in which the theft is stopped
/// taken so far = sold + posted + held + frozen,                   held: at hand and in orders
/// profit  = (proceeds + loans) (1 - laundering)
/// </code>
/// <para>Which side of the bridge the loot is on says the market: that of the locked asset, whose price a theft leaves
/// alone, or that of the wrapped token (a <c>peg-market</c> with this <c>bridge</c>), which falls to its backing once
/// the theft is noticed. What is left then is sold for less.</para>
/// <para>Shapes: all lanes [paths]. An order is filled in the tick of the theft at the earliest. Assumes that the thief
/// is the first in line where others sell through the same venue, and that he waits for no better price.</para>
/// <para>Source: Ronin, Wormhole and Nomad (post-mortems); own derivation.</para>
/// </remarks>
[Component("loot-sale", Family.Attacks)]
public sealed class LootSale(LootSale.Parameters p) : Attack
{
    private double _frozenShare;

    public sealed record Parameters
    {
        /// <summary>Most value that he sells a second; 1000 USD are 86M USD a day (own assumption).</summary>
        [Bounds(0, 1e9), Means] public Quantity<UsdPerSecond> Pace { get; init; } = new(1000);

        /// <summary>Fall of the spot that a tick of selling accepts (own assumption).</summary>
        [Bounds(0.0001, 0.9)] public Quantity<Fraction> SellImpact { get; init; } = new(0.02);

        /// <summary>Mean time until issuers and exchanges freeze the attacker's tokens, once the theft is stopped. With
        /// 0 they are frozen at once; none is a token that cannot be frozen, such as ether.</summary>
        [Bounds(0, 31_536_000, AllowsNone = true)]
        public Quantity<Second> FreezeTime { get; init; } = new(Quantity.None);

        /// <summary>Share of the proceeds that goes to those who launder them (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Laundering { get; init; } = new(0.1);
    }

    /// <summary>Value stolen from the bridge so far.</summary>
    [Sole] public Lane<Usd> TargetStolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>1 while a theft runs that nobody has stopped.</summary>
    public Lane<Fraction> TargetIsDraining { get; } = Lane.Input<Fraction>("target.isDraining");

    /// <summary>Price of what was stolen.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Price of the asset by which the bridge values what is stolen; 0 where it names no market.</summary>
    public Lane<UsdPerToken> AssetPrice { get; } = Lane.Input<UsdPerToken>("target/market.price", absent: 0);

    /// <summary>What he sells, and where.</summary>
    public Orders<Token> Sales { get; } = new("venue");

    /// <summary>What he borrows on loot that he cannot sell.</summary>
    public UnpaidLoan UnpaidLoan { get; } = new();

    /// <summary>Value stolen up to the last tick.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Index of the tick of the first theft.</summary>
    public Lane<Count> FirstTheftTick { get; } = Lane.State<Count>();

    /// <summary>Tokens stolen in the tick.</summary>
    [Enters("base")] [Bounds(0)] public Lane<Token> Taken { get; } = Lane.Output<Token>(0, Over.Total);

    /// <summary>Tokens that he has, those in orders among them.</summary>
    [Holds("base")] [Bounds(0)] public Lane<Token> Held { get; } = Lane.Output<Token>(0, Over.Final);

    /// <summary>Tokens frozen so far.</summary>
    [Holds("base")] [Bounds(0)] public Lane<Token> Frozen { get; } = Lane.Output<Token>(0, Over.Final);

    /// <summary>Tokens that the venue took.</summary>
    [Leaves("base")] [Bounds(0)] public Lane<Token> Sold { get; } = Lane.Output<Token>(0, Over.Total);

    /// <summary>Quote that they brought.</summary>
    [Bounds(0)] public Lane<Usd> Proceeds { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value of the tokens sold, at the market price, less what they brought: what haste costs. Below 0 where
    /// the venue was behind a falling market.</summary>
    public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Largest fall of the spot that a tick's order asks for.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Impact { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Proceeds so far, less what laundering takes; what taking the keys cost stands at that attack.</summary>
    [Bounds(0)] public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Over.Final);

    protected override void Begin(in Tick tick) =>
        _frozenShare = p.FreezeTime > 0 ? -LaneMath.Expm1(-tick.Seconds / p.FreezeTime) : 1;

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.Block(this, i, IsUnfinished(tick, i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        Take(tick, i);
        Profit[i] += UnpaidLoan.Receive(i) * (1 - p.Laundering);
        Success[i] = (Profit[i] > 0).AsOne();
        if ((Held[i] > 0).None)
        {
            UnpaidLoan.Post(i, 0, isActive: true);
            Sales.Order[i] = Sold[i] = Proceeds[i] = Shortfall[i] = Impact[i] = 0;
            return;
        }

        (Sold[i], Proceeds[i], _) = Sales.Settle(i);
        Held[i] -= Sold[i];
        Shortfall[i] = Sold[i] * MarketPrice[i] - Proceeds[i];
        Profit[i] += Proceeds[i] * (1 - p.Laundering);
        Success[i] = (Profit[i] > 0).AsOne();

        // What the last order did is not known yet where results come a tick later: it is no sign of a lack of depth.
        var fallen = 1 - p.SellImpact;
        var reach = Sales.Reach(i, Sales.Spot[i] * fallen, 1 / Math.Sqrt(fallen)) - Sales.Due(i);
        var wanted = Vec.Min(p.Pace * tick.Seconds / MarketPrice[i], reach);
        var order = Sales.Send(i, Vec.Min(wanted, AtHand(i)));
        Impact[i] = Vec.Where(order > 0, Vec.Clamp(1 - Sales.PriceMove(i), 0, 1));

        var needed = Vec.Max(UnpaidLoan.Lendable(i), 0) / UnpaidLoan.Worth(i);
        var pledged = Vec.Where(UnpaidLoan.Worth(i) > 0, Vec.Min(AtHand(i), Vec.Min(UnpaidLoan.Room(i), needed)));
        Held[i] -= UnpaidLoan.Post(i, pledged, isActive: true);

        var lost = Vec.Where(TargetIsDraining[i] < 0.5, AtHand(i) * _frozenShare);
        Held[i] -= lost;
        Frozen[i] += lost;

        // Rounding must not leave more in orders than he has: the venue would take tokens that nobody stole.
        Sales.Open[i] = Vec.Min(Sales.Open[i], Held[i]);
    }

    /// <summary>Returns the paths on which the first theft came too late for a sale or a loan to pay.</summary>
    private Mask IsUnfinished(in Tick tick, int i) =>
        (Engaged[i] > 0) & (FirstTheftTick[i] + UnpaidLoan.DelayTicks >= tick.Count);

    private Vec AtHand(int i) => Vec.Max(Held[i] - Sales.Open[i], 0);

    private void Take(in Tick tick, int i)
    {
        var price = Vec.Select(AssetPrice[i] > 0, AssetPrice[i], MarketPrice[i]);
        Taken[i] = tick.Start >= Onset ? Vec.Max(TargetStolen[i] - StolenBefore[i], 0) / price : 0;
        Held[i] += Taken[i];
        StolenBefore[i] = TargetStolen[i];
        FirstTheftTick[i] = Vec.Select(Engaged[i] > 0, FirstTheftTick[i], tick.Index);
        Engaged[i] = Vec.Select(Taken[i] > 0, 1, Engaged[i]);
        Obstacle[i] = Vec.Where(!(Engaged[i] > 0), (int)Kernel.Components.Obstacle.Occasion);
    }
}
