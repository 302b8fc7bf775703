using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>One price out of several oracles: their median, or a first one with a second to fall back on.</summary>
/// <remarks>
/// <para>A source is frozen when its price is older than freezeAge, broken when it reverts and is not frozen, else
/// live. p is the price of the first source, q of the second; without a second one it counts as broken.</para>
/// <code>
/// median     of the prices of the sources that are live (mean of the middle two), if there are sourcesMin
/// fallback   p while live; else q while live and |q/p - 1| at most agreement; else frozen
/// liquity    0 p works          broken  -> 1 (2 if q is broken)          frozen -> 3 (4 if q is broken)
///                               jumped  -> 0 if q agrees, 1 if not or q frozen, 2 if q is broken;  q broken -> 4
///            1 q, p untrusted   both live and agree -> 0;  q broken -> 2
///            2 both untrusted   both live and agree -> 0
///            3 q, p is frozen   p broken -> 1 (2);  p live: q broken -> 4, agree -> 0, not -> 1
///            4 p, q untrusted   p broken or jumped -> 2;  both live and agree -> 0
/// jumped     (max - min)/max &gt; breakLimit of the last two prices of p;   agree: (max - min)/min at most agreement
/// price      = that of the source used, else the last good one, which is not fresh but frozen
/// reverts    where no source is used, except under Liquity's rule, which returns the last good price; and with a
///            gracePeriod, during an outage of the chain or a halt and for that long afterwards
/// fresh      = a source is used, and the chain up and no halt for gracePeriod at least
/// </code>
/// <para>Sources are read as they were at the end of the last tick. Without a market, errors are told against the
/// market price that the first source knows, its price exp(-error).</para>
/// <para>Source: Liquity, PriceFeed.sol (five states, 4 h, 50 %, 5 %); the other two: own choice.</para>
/// </remarks>
[Component("composite-oracle", Family.Oracles)]
public sealed class CompositeOracle(CompositeOracle.Parameters p) : Component
{
    /// <summary>Where prices of sources that are not live are sorted to.</summary>
    private const double Nowhere = 1e300;

    /// <summary>How one price is made of several.</summary>
    public enum Rule
    {
        /// <summary>Median of the live sources.</summary>
        Median,

        /// <summary>The first source, else the second where it does not deviate, else frozen.</summary>
        Fallback,

        /// <summary>The state machine of Liquity's PriceFeed on the first two sources.</summary>
        Liquity,
    }

    public sealed record Parameters
    {
        /// <summary>What counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>How one price is made of several.</summary>
        public Rule Rule { get; init; } = Rule.Median;

        /// <summary>Live sources that a median needs; all, where there are fewer sources.</summary>
        [Bounds(1, 16, Whole = true)] public Quantity<Count> SourcesMin { get; init; } = new(2);

        /// <summary>Age from which a source is frozen, 14,400 s (Liquity).</summary>
        [Bounds(1, 2_592_000)] public Quantity<Second> FreezeAge { get; init; } = new(14_400);

        /// <summary>Change between two prices of the first source at which it is not believed, 50 %
        /// (Liquity).</summary>
        [Bounds(0.001, 1)] public Quantity<Fraction> BreakLimit { get; init; } = new(0.5);

        /// <summary>Distance within which two sources agree, 5 % (Liquity).</summary>
        [Bounds(0, 10)] public Quantity<Fraction> Agreement { get; init; } = new(0.05);

        /// <summary>Time after an outage of the chain, or a halt, in which the price is not used (sequencer grace
        /// period of rollups: 3600 s).</summary>
        [Bounds(0, 86_400)] public Quantity<Second> GracePeriod { get; init; } = new(0);
    }

    /// <summary>What it answers.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Prices of the sources.</summary>
    public LaneList<UsdPerToken> SourcePrice { get; } = Lane.Inputs<UsdPerToken>("sources.price");

    /// <summary>1 while a source returns a price, 0 while a call to it reverts.</summary>
    public LaneList<Fraction> SourceIsValid { get; } = Lane.Inputs<Fraction>("sources.isValid");

    /// <summary>Ages of the prices.</summary>
    public LaneList<Second> SourceAge { get; } = Lane.Inputs<Second>("sources.age");

    /// <summary>ln of their prices over the market price.</summary>
    public LaneList<Number> SourceError { get; } = Lane.Inputs<Number>("sources.error");

    /// <summary>Market price; 0 without a market, where the first source tells how far off it is.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", absent: 0);

    /// <summary>1 while the chain is up; 1 without a chain.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>State of the machine, 0 to 4; 0 for the other rules.</summary>
    [Bounds(0, 4)] public Lane<Count> Status { get; } = Lane.Output<Count>();

    /// <summary>1 while the second source is used; share of time as a measure.</summary>
    [Bounds(0, 1)] public Lane<Fraction> UsesFallback { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Last price of the first source.</summary>
    public Lane<UsdPerToken> LastFirst { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>The one before it.</summary>
    public Lane<UsdPerToken> PreviousFirst { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Seconds since the chain came up, or a halt ended.</summary>
    public Lane<Second> SinceUp { get; } = Lane.State<Second>();

    protected override void Start(in Tick tick, int i)
    {
        SinceUp[i] = p.GracePeriod;
        LastFirst[i] = PreviousFirst[i] = SourcePrice[0][i];
        OracleAnswer.Price[i] = p.Rule == Rule.Median ? Median(i, all: true).Price : SourcePrice[0][i];
    }

    protected override void Step(in Tick tick, int i)
    {
        var up = (ChainIsUp[i] >= 0.5) & OracleAnswer.IsOpen(i);
        SinceUp[i] = Vec.Where(up, SinceUp[i] + tick.Seconds);
        var choice = p.Rule == Rule.Median ? Median(i, all: false)
            : p.Rule == Rule.Fallback ? FallBack(i)
            : Advance(i, up);
        var takes = up & choice.IsGood;
        var fresh = takes & (SinceUp[i] >= p.GracePeriod);
        UsesFallback[i] = (takes & choice.IsSecond).AsOne();
        var hasPrice = p.Rule == Rule.Liquity ? Every : choice.IsGood;
        var status = new OracleStatus
        {
            Updates = takes,
            IsFresh = fresh,
            IsFrozen = up & !fresh,
            Reverts = !hasPrice | (SinceUp[i] < p.GracePeriod),
        };
        OracleAnswer.Publish(tick, i, choice.Price, choice.Age, status, Fair(i));
    }

    /// <summary>Market price, or what the first source takes for it.</summary>
    private Vec Fair(int i)
    {
        var market = MarketPrice[i];
        return (market > 0).All
            ? market
            : Vec.Select(market > 0, market, SourcePrice[0][i] * LaneMath.Exp(-SourceError[0][i]));
    }

    private static Mask Every => !default(Mask);

    /// <summary>The second source, or the first where it stands alone.</summary>
    private int Second => Math.Min(1, SourcePrice.Count - 1);

    private Mask IsFrozen(int source, int i) => SourceAge[source][i] > p.FreezeAge;

    private Mask IsBroken(int source, int i) => SourceIsValid[source][i] < 0.5 & !IsFrozen(source, i);

    private Mask IsLive(int source, int i) => SourceIsValid[source][i] >= 0.5 & !IsFrozen(source, i);

    /// <summary>Median of the live sources, and the age of the oldest of them.</summary>
    private Choice Median(int i, bool all)
    {
        Span<Vec> prices = stackalloc Vec[SourcePrice.Count];
        Vec live = 0, oldest = 0;
        for (var source = 0; source < prices.Length; source++)
        {
            var counts = all ? Every : IsLive(source, i);
            live += counts.AsOne();
            oldest = Vec.Max(oldest, Vec.Where(counts, SourceAge[source][i]));
            var carried = Vec.Select(counts, SourcePrice[source][i], Nowhere);
            for (var k = 0; k < source; k++)
            {
                var here = prices[k];
                prices[k] = Vec.Min(here, carried);
                carried = Vec.Max(here, carried);
            }

            prices[source] = carried;
        }

        Vec lower = prices[0], upper = prices[0];
        Vec lowerAt = Vec.Floor(0.5 * (live - 1)), upperAt = Vec.Floor(0.5 * live);
        for (var k = 1; k < prices.Length; k++)
        {
            lower = Vec.Select(lowerAt >= k, prices[k], lower);
            upper = Vec.Select(upperAt >= k, prices[k], upper);
        }

        var needed = Math.Min(p.SourcesMin, prices.Length);
        return new Choice(0.5 * (lower + upper), oldest, live >= needed, default);
    }

    private Choice FallBack(int i)
    {
        Vec first = SourcePrice[0][i], second = SourcePrice[Second][i];
        var firstLives = IsLive(0, i);
        var gap = Vec.Abs(second - first) <= p.Agreement * first;
        var secondServes = !firstLives & gap & IsLive(Second, i);
        return new Choice(
            Vec.Select(secondServes, second, first),
            Vec.Select(secondServes, SourceAge[Second][i], SourceAge[0][i]),
            firstLives | secondServes, secondServes);
    }

    /// <summary>One fetch of Liquity's price feed.</summary>
    private Choice Advance(int i, Mask up)
    {
        Vec first = SourcePrice[0][i], second = SourcePrice[Second][i];
        var sees = new Sight
        {
            Broken = IsBroken(0, i),
            Frozen = IsFrozen(0, i),
            Jumped = Jumped(i, first, up),
            SecondBroken = SourcePrice.Count < 2 ? Every : IsBroken(1, i),
            SecondFrozen = SourcePrice.Count < 2 ? default : IsFrozen(1, i),
            Agree = Vec.Max(first, second) - Vec.Min(first, second) <= p.Agreement * Vec.Min(first, second),
        };
        var state = Status[i];
        var fetch = new Fetch(state);
        fetch.Working(Vec.Equal(state, 0) & up, sees);
        fetch.FirstUntrusted(Vec.Equal(state, 1) & up, sees);
        fetch.BothUntrusted(Vec.Equal(state, 2) & up, sees);
        fetch.FirstFrozen(Vec.Equal(state, 3) & up, sees);
        fetch.SecondUntrusted(Vec.Equal(state, 4) & up, sees);
        Status[i] = fetch.State;
        return new Choice(
            Vec.Select(fetch.TakesSecond, second, first),
            Vec.Select(fetch.TakesSecond, SourceAge[Second][i], SourceAge[0][i]),
            fetch.TakesFirst | fetch.TakesSecond, fetch.TakesSecond);
    }

    /// <summary>Whether the last two prices of the first source are too far apart.</summary>
    private Mask Jumped(int i, Vec first, Mask up)
    {
        var isNew = up & !Vec.Equal(first, LastFirst[i]);
        var previous = Vec.Select(isNew, LastFirst[i], PreviousFirst[i]);
        PreviousFirst[i] = previous;
        LastFirst[i] = Vec.Select(isNew, first, LastFirst[i]);
        return Vec.Min(LastFirst[i], previous) < (1 - p.BreakLimit) * Vec.Max(LastFirst[i], previous);
    }

    /// <summary>The price taken, its age, whether there is one, and whether it is that of the second source.</summary>
    private readonly record struct Choice(Vec Price, Vec Age, Mask IsGood, Mask IsSecond);

    /// <summary>What a fetch sees of the sources.</summary>
    private ref struct Sight
    {
        public Mask Broken, Frozen, Jumped, SecondBroken, SecondFrozen, Agree;

        public readonly Mask IsLive => !Broken & !Frozen;

        public readonly Mask SecondIsLive => !SecondBroken & !SecondFrozen;

        public readonly Mask BothLiveAndAgree => IsLive & SecondIsLive & Agree;
    }

    /// <summary>One fetch: the state after it, and what is taken.</summary>
    private ref struct Fetch(Vec state)
    {
        public Vec State = state;

        public Mask TakesFirst, TakesSecond;

        public void Working(Mask here, in Sight sees)
        {
            FirstFails(here, sees);
            var jumped = here & sees.IsLive & sees.Jumped;
            To(jumped & sees.SecondBroken, 2);
            To(jumped & !sees.SecondBroken & !(sees.SecondIsLive & sees.Agree), 1);
            TakesFirst |= jumped & sees.SecondIsLive & sees.Agree;
            TakesSecond |= jumped & sees.SecondIsLive & !sees.Agree;
            var works = here & sees.IsLive & !sees.Jumped;
            To(works & sees.SecondBroken, 4);
            TakesFirst |= works;
        }

        public void FirstUntrusted(Mask here, in Sight sees)
        {
            Recover(here, sees);
            var rest = here & !sees.BothLiveAndAgree;
            To(rest & sees.SecondBroken, 2);
            TakesSecond |= rest & sees.SecondIsLive;
        }

        public void BothUntrusted(Mask here, in Sight sees) => Recover(here, sees);

        public void FirstFrozen(Mask here, in Sight sees)
        {
            FirstFails(here, sees);
            var live = here & sees.IsLive;
            To(live & sees.SecondBroken, 4);
            TakesFirst |= live & sees.SecondBroken;
            Recover(live, sees);
            To(live & sees.SecondIsLive & !sees.Agree, 1);
            TakesSecond |= live & sees.SecondIsLive & !sees.Agree;
        }

        public void SecondUntrusted(Mask here, in Sight sees)
        {
            To(here & sees.Broken, 2);
            var live = here & sees.IsLive;
            Recover(live, sees);
            var rest = live & !sees.BothLiveAndAgree;
            To(rest & sees.Jumped, 2);
            TakesFirst |= rest & !sees.Jumped;
        }

        /// <summary>The first source is broken or frozen: the second is taken where it is live.</summary>
        private void FirstFails(Mask here, in Sight sees)
        {
            var broken = here & sees.Broken;
            To(broken & sees.SecondBroken, 2);
            To(broken & !sees.SecondBroken, 1);
            var frozen = here & sees.Frozen;
            To(frozen & sees.SecondBroken, 4);
            To(frozen & !sees.SecondBroken, 3);
            TakesSecond |= (broken | frozen) & sees.SecondIsLive;
        }

        private void Recover(Mask here, in Sight sees)
        {
            To(here & sees.BothLiveAndAgree, 0);
            TakesFirst |= here & sees.BothLiveAndAgree;
        }

        private void To(Mask which, double next) => State = Vec.Select(which, next, State);
    }
}
