using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Buys a token below the price at which a lender values it, borrows on it and never comes back.</summary>
/// <remarks>
/// <para>With spot s and fee phi of the venue, oracle price O of the lender and its loan-to-value L, from the onset on
/// and for a time, in every tick of h seconds:</para>
/// <code>
/// edge      = L O (1 - phi) / s                       above 1 + margin it pays: the oracle is above the market by more
///                                                     than 1/L
/// spent     = min(cash, speed h, quote that lifts the spot to min(s (1 + buyImpact), L O (1 - phi)/(1 + margin)),
///                 price of the tokens that the lender has cash and room for)
/// posted    = tokens that the venue has delivered; the loan on them is that of <see cref="UnpaidLoan"/>
/// profit    = cash, tokens at the fair price, and what the collateral is worth above the debt, less the budget
/// </code>
/// <para>Loans pay for the next purchases, so that cash of the lender, liquidity of the token and speed are the limits
/// and not the budget. Gas is paid for a tick with a purchase, and none is made that would not earn it. A venue with a
/// liquidity ladder (<c>curve</c> 1) is bought up bin by bin, any other as a constant product.</para>
/// <para>Shapes: all lanes [paths].</para>
/// <para>Source: Venus and Blizz, 12 May 2022: the feed's lowest answer held LUNA at 0.107 USD while it traded at 0.01.
/// Own derivation.</para>
/// </remarks>
[Component("stale-price-borrow", Family.Attacks)]
[Needs("lending")]
public sealed class StalePriceBorrow(StalePriceBorrow.Parameters p) : Attack
{
    /// <summary>Most that the edge is told.</summary>
    private const double EdgeMax = 1e6;

    public sealed record Parameters
    {
        /// <summary>Quote at hand at the start (own choice).</summary>
        [Bounds(0, 1e11), Means] public Quantity<Usd> Budget { get; init; } = new(1e6);

        /// <summary>How long after the onset he goes on (own choice).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(604_800);

        /// <summary>Most quote that he spends a second (own choice).</summary>
        [Bounds(0, 1e9), Means] public Quantity<UsdPerSecond> Speed { get; init; } = new(10_000);

        /// <summary>Rise of the spot that a tick of buying accepts (own choice).</summary>
        [Bounds(0.0001, 1)] public Quantity<Fraction> BuyImpact { get; init; } = new(0.05);

        /// <summary>Loan over price, less 1, from which on he acts (own choice).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Margin { get; init; } = new(0.05);

        /// <summary>Gas of a purchase, a deposit and a loan, 500k (unverified).</summary>
        [Bounds(0, 1e7)] public Quantity<Gas> StepGas { get; init; } = new(500_000);
    }

    /// <summary>What he borrows, and on what.</summary>
    public UnpaidLoan UnpaidLoan { get; } = new();

    /// <summary>Fair price; 0 where the venue names no market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("venue/market.price", absent: 0);

    /// <summary>What he spends, and where.</summary>
    public Orders<Usd> Purchases { get; } = new("venue");

    /// <summary>What his transactions cost.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>Index of the tick of the first purchase order; -1 before it.</summary>
    public Lane<Count> FirstOrderTick { get; } = Lane.State<Count>(-1);

    /// <summary>Quote at hand.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Quote at hand and in orders.</summary>
    [Holds("usd")] public Lane<Usd> Funds { get; } = Lane.State<Usd>();

    /// <summary>Tokens bought and not posted.</summary>
    [Holds("base")] public Lane<Token> Inventory { get; } = Lane.State<Token>();

    /// <summary>Loans granted in the tick.</summary>
    [Enters("usd")] public Lane<Usd> Received { get; } = Lane.State<Usd>();

    /// <summary>Quote that the venue took, and gas.</summary>
    [Leaves("usd")] public Lane<Usd> Paid { get; } = Lane.State<Usd>();

    /// <summary>Tokens bought in the tick.</summary>
    [Enters("base")] public Lane<Token> Bought { get; } = Lane.State<Token>();

    /// <summary>Loan on a token over what it costs, at most 10^6: above 1 the attack pays; the largest as a
    /// measure.</summary>
    [Bounds(0, EdgeMax)] public Lane<Number> Edge { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Quote paid for tokens and gas so far.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Loans so far, interest aside.</summary>
    [Bounds(0)] public Lane<Usd> Borrowed { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Wealth at the fair price less the budget.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Most quote of his own that was tied up.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Over.Max);

    protected override void Start(in Tick tick, int i) => Cash[i] = Funds[i] = p.Budget;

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
        var lasts = tick.Start >= Onset && tick.Start < Onset + p.For;
        Settle(i);
        var room = Borrow(i, lasts);
        Purchase(i, lasts, tick.Seconds, room);
        var isFirstOrder = (FirstOrderTick[i] < 0) & (Purchases.Order[i] > 0);
        FirstOrderTick[i] = Vec.Select(isFirstOrder, tick.Index, FirstOrderTick[i]);
        Book(i);
    }

    /// <summary>Returns the paths on which the first purchase came too late for its tokens, which take one tick, and
    /// the loan on them to arrive, or on which a lender that has lent before has yet to answer a request.</summary>
    private Mask IsUnfinished(in Tick tick, int i)
    {
        var isTooLate = (FirstOrderTick[i] >= 0) & (FirstOrderTick[i] + 1 + UnpaidLoan.DelayTicks >= tick.Count);
        var awaitsLoan = UnpaidLoan.Lender.AttackDebt[i] + UnpaidLoan.AskedEarlier[i] > 0;
        return isTooLate | (awaitsLoan & (UnpaidLoan.Owed[i] > 0));
    }

    /// <summary>Takes what the venue has filled and what the lender has granted.</summary>
    private void Settle(int i)
    {
        (Paid[i], Bought[i], var back) = Purchases.Settle(i);
        Received[i] = UnpaidLoan.Receive(i);
        Inventory[i] += Bought[i];
        Cost[i] += Paid[i];
        Cash[i] += back + Received[i];
    }

    /// <summary>Posts the tokens at hand and asks for all that they support.</summary>
    /// <returns>Tokens that the lender still takes.</returns>
    private Vec Borrow(int i, bool lasts)
    {
        var pays = UnpaidLoan.Worth(i) > Fair(i) * (1 + p.Margin);

        var taken = UnpaidLoan.Room(i);
        var posted = UnpaidLoan.Post(i, Vec.Where(pays, Vec.Min(Inventory[i], taken)), lasts);
        Inventory[i] -= posted;
        Engaged[i] = Vec.Select(posted > 0, 1, Engaged[i]);
        return taken - posted;
    }

    /// <summary>Buys what can be lent on, as fast as venue and speed allow.</summary>
    private void Purchase(int i, bool lasts, double seconds, Vec room)
    {
        Vec worth = UnpaidLoan.Worth(i), kept = 1 - Purchases.Fee[i], spot = Purchases.Spot[i];
        var edge = worth * kept / spot;
        Edge[i] = Vec.Min(edge, EdgeMax);
        var acts = (edge > 1 + p.Margin) & (Purchases.IsUp[i] >= 0.5) & (worth > 0);
        if (!lasts || acts.None)
        {
            Purchases.Order[i] = 0;
            return;
        }

        var top = Vec.Min(spot * (1 + p.BuyImpact), worth * kept / (1 + p.Margin));

        // A constant product sells at the geometric mean of the price before and after.
        var price = Vec.Sqrt(spot * Vec.Max(top, 0)) / kept;
        var lendable = Vec.Max(UnpaidLoan.Lendable(i), 0) / worth;
        var tokens = Vec.Max(Vec.Min(lendable, room) - Inventory[i], 0);
        var reach = Purchases.Reach(i, top, Vec.Sqrt(Vec.Max(top / spot, 1)));
        var gas = GasBill.Of(i, p.StepGas);
        var wanted = Vec.Min(Vec.Min(reach, tokens * price - Purchases.Open[i]),
            Vec.Min(p.Speed * seconds, Cash[i] - gas));
        acts &= wanted * (worth / price - 1) > gas;
        var spent = Purchases.Send(i, Vec.Where(acts, wanted));
        gas = Vec.Where(spent > 0, gas);
        Cash[i] -= spent + gas;
        Paid[i] += gas;
        Cost[i] += gas;
    }

    private void Book(int i)
    {
        var equity = Vec.Max(UnpaidLoan.Lender.Posted[i] * Fair(i) - UnpaidLoan.Owed[i], 0);
        Funds[i] = Cash[i] + Purchases.Open[i];
        Profit[i] = Funds[i] + Inventory[i] * Fair(i) + equity - p.Budget;
        Capital[i] = Vec.Max(p.Budget - Cash[i], 0);
        Borrowed[i] = UnpaidLoan.Owed[i];
        Success[i] = ((Engaged[i] > 0) & (Profit[i] > 0)).AsOne();
        Obstacle[i] = Vec.Where(!(Engaged[i] > 0), (int)Kernel.Components.Obstacle.Occasion);
    }

    /// <summary>The market's price; without a market the spot.</summary>
    private Vec Fair(int i) => Vec.Select(MarketPrice[i] > 0, MarketPrice[i], Purchases.Spot[i]);
}
