using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// An oracle that combines several sources, either by their median or as a primary source with a fallback.
/// </summary>
/// <remarks>
/// <para>
/// A source is frozen if its price is older than freezeAge, broken if it reverts and is not frozen, and live otherwise.
/// A missing second source counts as broken. The median rule needs at least minSources live sources, and averages the
/// middle two of an even number. The fallback rule uses the first source while it is live, and otherwise the second if
/// that is live and within agreement of the first.
/// </para>
/// <para>
/// Liquity's rule is a state machine on the first source (A) and the second (B). A has jumped if its last two prices
/// differ by more than breakLimit of the higher one. A and B agree if both are live and differ by at most agreement of
/// the lower price.
/// </para>
/// <code>
/// state                  condition                 next state
/// 0 uses A               A broken                  1, or 2 if B is broken
///                        A frozen                  3, or 4 if B is broken
///                        A jumped                  0 if they agree, 2 if B is broken, else 1
///                        only B broken             4
/// 1 uses B, A untrusted  they agree                0
///                        B broken                  2
/// 2 both untrusted       they agree                0
/// 3 uses B, A frozen     A broken                  1, or 2 if B is broken
///                        B broken, A not broken    4
///                        both live                 0 if they agree, else 1
/// 4 uses A, B untrusted  they agree                0
///                        else A broken or jumped   2
/// </code>
/// <para>
/// If no source is usable, the oracle reverts. Under Liquity's rule, it returns the last good price instead, which
/// counts as frozen. With a gracePeriod, the oracle also reverts during a chain outage or a halt, and for that long
/// afterwards. The price is fresh while a source is in use and the grace period is over.
/// </para>
/// <para>
/// Sources are read as of the end of the previous tick. Without a market, errors are measured against the market price
/// that the first source implies, which is its price times exp(-error).
/// </para>
/// <para>
/// Source: Liquity, PriceFeed.sol (five states, 4 h, 50 %, 5 %). The median and fallback rules are specific to
/// ScenarioGrid.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   twap: {kind: twap-oracle, venue: pool}
///   oracle: {kind: composite-oracle, sources: [feed, twap], market: eth,
///     rule: median, minSources: 2}
/// </code></example>
[Component("composite-oracle", Family.Oracles)]
[Slot(
    "chain",
    "Chain on which the oracle runs, and whose halts it shares. It keeps its last price during a halt, and reverts "
    + "during any gracePeriod. The sources stop only if they name the chain too. Gas and congestion do not pass.")]
[Slot(
    "market",
    "Market against which the error of the price is measured. It does not affect the price. Without it, the market "
    + "of the first source is used.")]
[Slot(
    "sources",
    "Oracles whose prices are combined. The first is the primary source. Their errors and ages pass. A source that "
    + "reverts or is older than freezeAge is left out, and a paused one counts until then.")]
[DefiningMechanism("the comparison of sources", "agreement", "breakLimit", "freezeAge")]
[MainParameters("rule", "minSources", "agreement", "freezeAge", "breakLimit", "gracePeriod", "maxHourlyChange")]
[MainMeasures("lag", "lagMax", "staleTime", "falseShare", "usesFallback")]
public sealed class CompositeOracle(CompositeOracle.Parameters p) : Component
{
    /// <summary>Sentinel that sorts the prices of sources that are not live to the end.</summary>
    private const double SortLast = 1e300;

    /// <summary>Tick in seconds within which a push feed with the default latency sends at most two reports.</summary>
    private const double MaxLiquityTick = 60;

    // States of Liquity's price feed, as published in Status.
    private const double WorkingState = 0;
    private const double FirstUntrustedState = 1;
    private const double BothUntrustedState = 2;
    private const double FirstFrozenState = 3;
    private const double SecondUntrustedState = 4;

    /// <summary>The rule for combining the sources into one price.</summary>
    public enum Rule
    {
        /// <summary>Median of the live sources.</summary>
        Median,

        /// <summary>
        /// The first source if it is live, or else the second if it is live and the two agree. Otherwise the oracle
        /// reverts.
        /// </summary>
        Fallback,

        /// <summary>The state machine of Liquity's PriceFeed on the first two sources.</summary>
        Liquity,
    }

    public sealed record Parameters
    {
        /// <summary>Distance from the market price above which the published price counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Rule for combining the sources into one price.</summary>
        public Rule Rule { get; init; } = Rule.Median;

        /// <summary>
        /// Minimum number of live sources for a median. If there are fewer sources than this, all must be live.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(1, 16, IsInteger = true)] public Quantity<Count> MinSources { get; init; } = new(2);

        /// <summary>Price age above which a source counts as frozen. The default is Liquity's 14,400 s.</summary>
        [Sourced("Liquity")] [DelaysNoLosses]
        [Bounds(1, 2_592_000)] public Quantity<Second> FreezeAge { get; init; } = new(14_400);

        /// <summary>
        /// Change between consecutive prices of the first source above which it is no longer trusted. The default is
        /// Liquity's 50 %.
        /// </summary>
        [Sourced("Liquity")] [RiskTerm(Looser.Neither)]
        [Bounds(0.001, 1)] public Quantity<Fraction> BreakLimit { get; init; } = new(0.5);

        /// <summary>Largest relative difference at which two sources agree. The default is Liquity's 5 %.</summary>
        [Sourced("Liquity")]
        [Bounds(0, 10)] public Quantity<Fraction> Agreement { get; init; } = new(0.05);

        /// <summary>
        /// Time after a chain outage or a halt during which the price cannot be used. Rollups use a sequencer grace
        /// period of 3600 s.
        /// </summary>
        [DelaysNoLosses]
        [Bounds(0, 86_400)] public Quantity<Second> GracePeriod { get; init; } = new(0);
    }

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Prices of the sources.</summary>
    public LaneList<UsdPerToken> SourcePrice { get; } = Lane.Inputs<UsdPerToken>("sources.price");

    /// <summary>True while a source returns a price, and false while a call to it reverts.</summary>
    public FlagLaneList SourceIsValid { get; } = FlagLane.Inputs("sources.isValid");

    /// <summary>Ages of the prices.</summary>
    public LaneList<Second> SourceAge { get; } = Lane.Inputs<Second>("sources.age");

    /// <summary>Log of each source's price divided by the market price.</summary>
    public LaneList<Number> SourceError { get; } = Lane.Inputs<Number>("sources.error");

    /// <summary>
    /// Market price. It is 0 without a market, in which case it is inferred from the error of the first source.
    /// </summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", fallback: 0);

    /// <summary>True while the chain is up. Always true without a chain.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>State of Liquity's state machine, from 0 to 4. It is 0 under the other rules.</summary>
    [Bounds(0, 4)] public Lane<Count> Status { get; } = Lane.Output<Count>();

    /// <summary>True while the second source is in use. As a measure, the share of time.</summary>
    public FlagLane UsesFallback { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>Latest price of the first source.</summary>
    public Lane<UsdPerToken> LatestPrimaryPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Previous distinct price of the first source.</summary>
    public Lane<UsdPerToken> PreviousPrimaryPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Time since the last chain outage or halt ended.</summary>
    public Lane<Second> TimeSinceOutage { get; } = Lane.State<Second>();

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => p.GracePeriod + p.Answer.CatchUpTime;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        if (p.Rule == Rule.Liquity)
        {
            yield return new TickLimit(Math.Max(MaxLiquityTick, blockSeconds), "it compares consecutive reports")
            {
                AppliesOnlyUnderStress = true,
            };
        }
    }

    protected override void Start(in Tick tick, int i)
    {
        TimeSinceOutage[i] = p.GracePeriod;
        LatestPrimaryPrice[i] = SourcePrice[0][i];
        PreviousPrimaryPrice[i] = LatestPrimaryPrice[i];
        OracleAnswer.Price[i] = p.Rule == Rule.Median ? Median(i, includeAll: true).Price : SourcePrice[0][i];
    }

    protected override void Step(in Tick tick, int i)
    {
        var up = ChainIsUp[i] & OracleAnswer.IsOpen(i);
        TimeSinceOutage[i] = Vec.Where(up, TimeSinceOutage[i] + tick.Seconds);
        var selection = p.Rule switch
        {
            Rule.Median => Median(i, includeAll: false),
            Rule.Fallback => FallBack(i),
            _ => FetchLiquityPrice(i, up),
        };
        var updates = up & selection.IsUsable;
        var fresh = updates & (TimeSinceOutage[i] >= p.GracePeriod);
        UsesFallback[i] = updates & selection.IsSecond;
        var hasPrice = p.Rule == Rule.Liquity ? AllPaths : selection.IsUsable;
        var status = new OracleStatus
        {
            Updates = updates,
            IsFresh = fresh,
            IsFrozen = up & !fresh,
            Reverts = !hasPrice | (TimeSinceOutage[i] < p.GracePeriod),
        };
        OracleAnswer.Publish(tick, i, selection.Price, selection.Age, status, ReferencePrice(i));
    }

    /// <summary>Returns the market price or, without a market, the market price implied by the first source.</summary>
    private Vec ReferencePrice(int i)
    {
        var market = MarketPrice[i];
        return (market > 0).All
            ? market
            : Vec.Select(market > 0, market, SourcePrice[0][i] * LaneMath.Exp(-SourceError[0][i]));
    }

    private static Mask AllPaths => !default(Mask);

    /// <summary>Index of the second source, or of the first if there is only one.</summary>
    private int Second => Math.Min(1, SourcePrice.Count - 1);

    private Mask IsFrozen(int source, int i) => SourceAge[source][i] > p.FreezeAge;

    private Mask IsBroken(int source, int i) => !SourceIsValid[source][i] & !IsFrozen(source, i);

    private Mask IsLive(int source, int i) => SourceIsValid[source][i] & !IsFrozen(source, i);

    /// <summary>Returns the median price of the live sources and the age of the oldest of them.</summary>
    private Selection Median(int i, bool includeAll)
    {
        Span<Vec> prices = stackalloc Vec[SourcePrice.Count];
        Vec liveCount = 0;
        Vec oldest = 0;
        for (var source = 0; source < prices.Length; source++)
        {
            var isIncluded = includeAll ? AllPaths : IsLive(source, i);
            liveCount += isIncluded.ToIndicator();
            oldest = Vec.Max(oldest, Vec.Where(isIncluded, SourceAge[source][i]));

            // Insertion sort: carry the price up to its position.
            var carried = Vec.Select(isIncluded, SourcePrice[source][i], SortLast);
            for (var k = 0; k < source; k++)
            {
                var current = prices[k];
                prices[k] = Vec.Min(current, carried);
                carried = Vec.Max(current, carried);
            }

            prices[source] = carried;
        }

        var lower = prices[0];
        var upper = prices[0];
        var lowerAt = Vec.Floor(0.5 * (liveCount - 1));
        var upperAt = Vec.Floor(0.5 * liveCount);
        for (var k = 1; k < prices.Length; k++)
        {
            lower = Vec.Select(lowerAt >= k, prices[k], lower);
            upper = Vec.Select(upperAt >= k, prices[k], upper);
        }

        var needed = Math.Min(p.MinSources, prices.Length);
        return new Selection(0.5 * (lower + upper), oldest, IsUsable: liveCount >= needed, IsSecond: default);
    }

    private Selection FallBack(int i)
    {
        var first = SourcePrice[0][i];
        var second = SourcePrice[Second][i];
        var firstIsLive = IsLive(0, i);
        var agrees = Vec.Abs(second - first) <= p.Agreement * first;
        var usesSecond = !firstIsLive & agrees & IsLive(Second, i);
        return new Selection(
            Vec.Select(usesSecond, second, first),
            Vec.Select(usesSecond, SourceAge[Second][i], SourceAge[0][i]),
            IsUsable: firstIsLive | usesSecond,
            IsSecond: usesSecond);
    }

    /// <summary>Runs one call to fetchPrice of Liquity's price feed.</summary>
    private Selection FetchLiquityPrice(int i, Mask up)
    {
        var first = SourcePrice[0][i];
        var second = SourcePrice[Second][i];
        var sources = new SourceConditions
        {
            Broken = IsBroken(0, i),
            Frozen = IsFrozen(0, i),
            Jumped = Jumped(i, first, up),
            SecondBroken = SourcePrice.Count < 2 ? AllPaths : IsBroken(1, i),
            SecondFrozen = SourcePrice.Count < 2 ? default : IsFrozen(1, i),
            Agree = Vec.Max(first, second) - Vec.Min(first, second) <= p.Agreement * Vec.Min(first, second),
        };
        var state = Status[i];
        var fetch = new Fetch(state);
        fetch.FromWorking(Vec.Equal(state, WorkingState) & up, sources);
        fetch.FromFirstUntrusted(Vec.Equal(state, FirstUntrustedState) & up, sources);
        fetch.FromBothUntrusted(Vec.Equal(state, BothUntrustedState) & up, sources);
        fetch.FromFirstFrozen(Vec.Equal(state, FirstFrozenState) & up, sources);
        fetch.FromSecondUntrusted(Vec.Equal(state, SecondUntrustedState) & up, sources);
        Status[i] = fetch.State;
        return new Selection(
            Vec.Select(fetch.TakesSecond, second, first),
            Vec.Select(fetch.TakesSecond, SourceAge[Second][i], SourceAge[0][i]),
            IsUsable: fetch.TakesFirst | fetch.TakesSecond,
            IsSecond: fetch.TakesSecond);
    }

    /// <summary>
    /// Returns the paths on which the last two prices of the first source differ by more than the limit.
    /// </summary>
    private Mask Jumped(int i, Vec first, Mask up)
    {
        var isNew = up & !Vec.Equal(first, LatestPrimaryPrice[i]);
        var previous = Vec.Select(isNew, LatestPrimaryPrice[i], PreviousPrimaryPrice[i]);
        PreviousPrimaryPrice[i] = previous;
        LatestPrimaryPrice[i] = Vec.Select(isNew, first, LatestPrimaryPrice[i]);
        return Vec.Min(LatestPrimaryPrice[i], previous) < (1 - p.BreakLimit) * Vec.Max(LatestPrimaryPrice[i], previous);
    }

    /// <summary>
    /// The selected price, its age, whether it is usable, and whether it came from the second source.
    /// </summary>
    private readonly record struct Selection(Vec Price, Vec Age, Mask IsUsable, Mask IsSecond);

    /// <summary>The condition of the two sources at the time of a fetch.</summary>
    private ref struct SourceConditions
    {
        public Mask Broken;
        public Mask Frozen;
        public Mask Jumped;
        public Mask SecondBroken;
        public Mask SecondFrozen;
        public Mask Agree;

        public readonly Mask IsLive => !Broken & !Frozen;

        public readonly Mask SecondIsLive => !SecondBroken & !SecondFrozen;

        public readonly Mask BothLiveAndAgree => IsLive & SecondIsLive & Agree;
    }

    /// <summary>One transition of Liquity's state machine: the new state and the selected source.</summary>
    private ref struct Fetch(Vec state)
    {
        public Vec State = state;

        public Mask TakesFirst;
        public Mask TakesSecond;

        public void FromWorking(Mask paths, in SourceConditions sources)
        {
            FirstFails(paths, sources);
            var jumped = paths & sources.IsLive & sources.Jumped;
            MoveTo(jumped & sources.SecondBroken, BothUntrustedState);
            MoveTo(jumped & !sources.SecondBroken & !(sources.SecondIsLive & sources.Agree), FirstUntrustedState);
            TakesFirst |= jumped & sources.SecondIsLive & sources.Agree;
            TakesSecond |= jumped & sources.SecondIsLive & !sources.Agree;
            var works = paths & sources.IsLive & !sources.Jumped;
            MoveTo(works & sources.SecondBroken, SecondUntrustedState);
            TakesFirst |= works;
        }

        public void FromFirstUntrusted(Mask paths, in SourceConditions sources)
        {
            Recover(paths, sources);
            var rest = paths & !sources.BothLiveAndAgree;
            MoveTo(rest & sources.SecondBroken, BothUntrustedState);
            TakesSecond |= rest & sources.SecondIsLive;
        }

        public void FromBothUntrusted(Mask paths, in SourceConditions sources) => Recover(paths, sources);

        public void FromFirstFrozen(Mask paths, in SourceConditions sources)
        {
            FirstFails(paths, sources);
            var live = paths & sources.IsLive;
            MoveTo(live & sources.SecondBroken, SecondUntrustedState);
            TakesFirst |= live & sources.SecondBroken;
            Recover(live, sources);
            MoveTo(live & sources.SecondIsLive & !sources.Agree, FirstUntrustedState);
            TakesSecond |= live & sources.SecondIsLive & !sources.Agree;
        }

        public void FromSecondUntrusted(Mask paths, in SourceConditions sources)
        {
            MoveTo(paths & sources.Broken, BothUntrustedState);
            var live = paths & sources.IsLive;
            Recover(live, sources);
            var rest = live & !sources.BothLiveAndAgree;
            MoveTo(rest & sources.Jumped, BothUntrustedState);
            TakesFirst |= rest & !sources.Jumped;
        }

        /// <summary>Handles a broken or frozen first source by using the second source if it is live.</summary>
        private void FirstFails(Mask paths, in SourceConditions sources)
        {
            var broken = paths & sources.Broken;
            MoveTo(broken & sources.SecondBroken, BothUntrustedState);
            MoveTo(broken & !sources.SecondBroken, FirstUntrustedState);
            var frozen = paths & sources.Frozen;
            MoveTo(frozen & sources.SecondBroken, SecondUntrustedState);
            MoveTo(frozen & !sources.SecondBroken, FirstFrozenState);
            TakesSecond |= (broken | frozen) & sources.SecondIsLive;
        }

        private void Recover(Mask paths, in SourceConditions sources)
        {
            MoveTo(paths & sources.BothLiveAndAgree, WorkingState);
            TakesFirst |= paths & sources.BothLiveAndAgree;
        }

        private void MoveTo(Mask paths, double next) => State = Vec.Select(paths, next, State);
    }
}
