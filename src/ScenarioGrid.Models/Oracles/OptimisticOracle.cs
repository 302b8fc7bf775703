using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>Oracle that answers what somebody has asserted under a bond, once nobody has disputed it for a
/// window.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; W = window, M = market price:</para>
/// <code>
/// asserted = M, again as soon as the last assertion is settled
/// price    = asserted, once it has stood for W:   W old then, and up to 2 W before the next
/// false    = M m is asserted instead where that pays, m = falseMultiple
/// prize    = (1 - min(m, 1/m)) of what the lenders can lend: the rest is left behind as collateral
/// disputed = a false assertion must be refuted within W, in the blocks of the chain; what is disputed, rightly or not,
///            is void, and somebody asserts anew
/// fresh    = chain up and price younger than staleAge;  a stale price is still returned
/// </code>
/// <para>Short windows let false prices through while watchers sleep or builders censor; long ones let lenders value
/// collateral at what it was worth hours ago.</para>
/// <para>Shapes: every lane is [paths]. Whoever names no <c>lenders</c> has nothing that anybody would lie for. What a
/// false price is worth, a <c>stale-price-borrow</c> has to take.</para>
/// <para>Sources: UMA's optimistic oracle (two hours; unverified); disputes as their part says. Who was right, voters
/// say days later: that moves bonds and not the price.</para>
/// </remarks>
[Component("optimistic-oracle", Family.Oracles)]
public sealed class OptimisticOracle(OptimisticOracle.Parameters p) : Component
{
    private const int TickDraw = 0;

    private readonly double _gain = 1 - Math.Min(p.FalseMultiple, 1 / p.FalseMultiple);

    public sealed record Parameters
    {
        /// <summary>False assertions, and who refutes them.</summary>
        public DisputesParameters Disputes { get; init; } = new()
        {
            Window = new(7200), Moves = new(1), ClockExtension = new(0), Bond = new(50_000),
            ChallengeBond = new(50_000), GriefBudget = new(500_000),
        };

        /// <summary>What counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>A false price over that of the market (own assumption).</summary>
        [Bounds(0.01, 100)] public Quantity<Number> FalseMultiple { get; init; } = new(3);

        /// <summary>Cost of a watcher: 30,000 USD a year (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<UsdPerSecond> WatcherCost { get; init; } = new(30_000 / Tick.YearSeconds);

        /// <summary>Age from which the price counts as stale in staleTime and in service levels (assumed). It stops no
        /// protocol: set maxPriceAge on the lender or exchange for that.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> StaleAge { get; init; } = new(86_400);
    }

    /// <summary>False assertions, and who refutes them.</summary>
    public Disputes Disputes { get; } = new(p.Disputes, capitalCost: 0.05);

    /// <summary>What it answers.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Price that honest people assert.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>1 while the chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp");

    /// <summary>What each lender that uses the price can lend.</summary>
    public LaneList<Usd> Lendable { get; } = Lane.Inputs<Usd>("lenders.lendable", absent: 0);

    /// <summary>Price that was asserted last.</summary>
    public Lane<UsdPerToken> Asserted { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Time for which it has stood.</summary>
    public Lane<Second> Standing { get; } = Lane.State<Second>();

    /// <summary>1 from the first false price on that was answered.</summary>
    [Called("a false price that nobody disputed", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> FalseAccepted { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>What a false price would take from the lenders.</summary>
    [Called("value at stake")] [Bounds(0)]
    public Lane<Usd> Tvl { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Time until what is asserted now is answered.</summary>
    public Lane<Second> FinalityDelay { get; } = Lane.Output<Second>(p.Disputes.Window);

    /// <summary>What could be taken from lenders when false prices were answered; thieves take it there.</summary>
    [Called("value exposed by false prices")] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Assertions that were disputed.</summary>
    [Bounds(0)] public Lane<Count> Disputed { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Cost of those who watch in the tick.</summary>
    [Bounds(0)] public Lane<Usd> WatchingCost { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i) => OracleAnswer.Price[i] = Asserted[i] = MarketPrice[i];

    protected override void Begin(in Tick tick) => Disputes.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        var up = ChainIsUp[i] >= 0.5;
        var running = Vec.Where(up, tick.Seconds);
        Tvl[i] = 0;
        for (var lender = 0; lender < Lendable.Count; lender++)
        {
            Tvl[i] += _gain * Lendable[lender][i];
        }

        var draws = tick.Words(TickDraw, i);
        Disputes.Open(tick, i, draws.Uniform0, Tvl[i], 0);
        Asserted[i] = Vec.Select(Disputes.FalseClaims[i] > 0, MarketPrice[i] * p.FalseMultiple, Asserted[i]);
        var isLie = Disputes.ClaimIsLive[i] > 0;
        Disputes.Grief(i, draws.Uniform1, running);
        var won = Disputes.Play(tick, i, up);
        Disputes.Publish(i);

        var disputed = (Disputes.IsGriefed[i] > 0) | (isLie & !won & (Disputes.ClaimIsLive[i] <= 0));
        Standing[i] += Vec.Where(!isLie, running);
        var settles = won | (!isLie & !disputed & (Standing[i] >= p.Disputes.Window));
        var status = new OracleStatus { Updates = settles, IsFresh = up & (OracleAnswer.Age[i] <= p.StaleAge) };
        OracleAnswer.Publish(tick, i, Asserted[i], p.Disputes.Window, status, MarketPrice[i]);
        FalseAccepted[i] = Vec.Select(won, 1, FalseAccepted[i]);
        Stolen[i] += Vec.Where(won, Tvl[i]);
        Disputed[i] = disputed.AsOne();
        WatchingCost[i] = p.Disputes.Watchers * p.WatcherCost * tick.Seconds;

        // Whoever comes next asserts the price of now.
        Asserted[i] = Vec.Select(settles | disputed, MarketPrice[i], Asserted[i]);
        Standing[i] = Vec.Where(!(settles | disputed), Standing[i]);
    }
}
