using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// An optimistic oracle, which publishes a bonded price assertion once it has gone undisputed for a challenge window.
/// </summary>
/// <remarks>
/// <para>
/// A proposer asserts the market price as soon as the previous assertion is settled. An assertion that goes undisputed
/// for the window is published, so the price is between one and two windows old. A disputed assertion, true or false,
/// is void and is replaced by a new one. An attacker asserts a false price if that is profitable. Its prize is the
/// lenders' available liquidity, less the value of the collateral that it must post:
/// </para>
/// <code>
/// false price = falseMultiple * market price
/// prize       = (1 - min(falseMultiple, 1 / falseMultiple)) * available liquidity
/// </code>
/// <para>
/// A short window lets false prices through while watchers are offline or block builders censor disputes. A long window
/// makes lenders value collateral at prices that are hours old.
/// </para>
/// <para>
/// The price is fresh while the chain is up and the price is no older than staleAge. A stale price is still returned.
/// During a halt, no honest assertion is made or settled.
/// While a false price stands, the attacker borrows against it and the lenders bear the bad debt.
/// </para>
/// <para>
/// Sources: UMA's optimistic oracle (two hours; unverified), and the sources of the dispute model. Voters resolve a
/// dispute days later, which affects the bonds but not the price.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
///   eth: {kind: merton-jump-market}
///   oracle: {kind: optimistic-oracle, chain: ethereum, market: eth, window: 2h,
///     bond: 50k USD}
/// </code></example>
[Component("optimistic-oracle", Family.Oracles)]
[Protocol(
    "UMA", Scope = "Generic model of bonded assertions. The vote on a dispute is reduced to an error probability.")]
[Slot(
    "chain",
    "Chain on which prices are proposed and disputed. Nothing settles during a halt, and congestion can keep a "
    + "challenge out. Gas costs and reorganisations do not pass.")]
[Slot(
    "lenders",
    "Lenders that use the price. The default is all that read it, directly or through other oracles. Their cash is "
    + "the prize for a false price, and the attacker borrows it while they are open and that price stands.")]
[DefaultsToReaders("lenders")]
[Slot("market", "Market whose price honest proposers assert. Its moves reach the oracle after the challenge window.")]
[DefiningMechanism(
    "the challenge of false claims",
    "window", "watchers", "watcherPresence", "detectionTime", "disputeErrorProbability")]
[MainParameters(
    "window", "bond", "challengeBond", "watchers", "watcherPresence", "detectionTime", "fraudRate", "falseMultiple",
    "disputeErrorProbability", "griefBudget")]
[MainMeasures("falseAccepted", "stolen", "lag", "staleTime")]
public sealed class OptimisticOracle(OptimisticOracle.Parameters p) : Component
{
    private const int TickDraw = 0;

    private readonly double _extractableShare = 1 - Math.Min(p.FalseMultiple, 1 / p.FalseMultiple);

    public sealed record Parameters : IAttackRoutes
    {
        /// <summary>False assertions and the watchers who dispute them.</summary>
        public DisputesParameters Disputes { get; init; } = new()
        {
            Window = new(7200),
            Moves = new(1),
            ClockExtension = new(0),
            Bond = new(50_000),
            ChallengeBond = new(50_000),
            GriefBudget = new(500_000),
        };

        /// <summary>Distance from the market price above which the published price counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Ratio of a falsely asserted price to the market price (assumed, not calibrated).</summary>
        [Bounds(0.01, 100)] public Quantity<Number> FalseMultiple { get; init; } = new(3);

        /// <summary>
        /// Cost of running one watcher. The default is 30,000 USD per year (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<UsdPerSecond> WatcherCost { get; init; } = new(30_000 / Tick.SecondsPerYear);

        /// <summary>
        /// Age above which the price counts as stale in staleTime and in service levels (assumed). It does not stop any
        /// protocol. To reject old prices, set maxPriceAge on the lender or exchange.
        /// </summary>
        [NumericalSetting]
        [Bounds(1, 31_536_000)] public Quantity<Second> StaleAge { get; init; } = new(86_400);

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            self.GetTargets("lenders").Count + PushedReaders.ListThrough(self).Count == 0
                ? []
                : InitialRoutes.List<OptimisticOracle>(self, started => started.ListRoutes(self));
    }

    /// <summary>False assertions and the watchers who dispute them.</summary>
    public Disputes Disputes { get; } = new(p.Disputes, capitalCost: 0.05);

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Market price, which honest proposers assert.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp");

    /// <summary>The attacker's loans against a false price.</summary>
    public FalsePriceLoans FalsePriceLoans { get; } = new();

    /// <summary>Path of the market price within a tick.</summary>
    public IntratickPath IntratickPath { get; } = new("market");

    /// <summary>Initial market price.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Most recently asserted price.</summary>
    public Lane<UsdPerToken> Asserted { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Time for which the current assertion has gone undisputed.</summary>
    public Lane<Second> AssertionAge { get; } = Lane.State<Second>();

    /// <summary>True once a false price has been accepted.</summary>
    [DisplayName("an undisputed false price", IsEvent = true)]
    public FlagLane FalseAccepted { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Value that a false price would let an attacker extract from the lenders.</summary>
    [DisplayName("value at stake")] [Bounds(0)]
    public Lane<Usd> Tvl { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Time from an assertion until its price is published.</summary>
    public Lane<Second> FinalityDelay { get; } = Lane.Output<Second>(p.Disputes.Window);

    /// <summary>
    /// Value that could be extracted from lenders when false prices were accepted. The actual loss is recorded at the
    /// lenders.
    /// </summary>
    [DisplayName("value exposed by false prices")] [Bounds(0)] [Cumulative]
    [HasExposure] public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Number of disputed assertions.</summary>
    [Bounds(0)] public Lane<Count> Disputed { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Cost of running the watchers.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> WatchingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => 2 * p.Disputes.Window + p.Answer.CatchUpTime;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [new(Math.Max(p.Disputes.Window / 2, blockSeconds), "an assertion is disputed at most once in a tick")];

    protected override void Start(in Tick tick, int i)
    {
        OracleAnswer.Price[i] = MarketPrice[i];
        Asserted[i] = MarketPrice[i];
        InitialPrice[i] = MarketPrice[i];
        Disputes.Claimable[i] = GetExtractableValue(i);
    }

    protected override void BeginTick(in Tick tick) => Disputes.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        var up = ChainIsUp[i];
        var uptime = Vec.Where(up, tick.Seconds);
        Tvl[i] = GetExtractableValue(i);
        var draws = tick.Words(TickDraw, i);
        Disputes.Open(tick, i, draws.Uniform0, Tvl[i], 0);
        Asserted[i] = Vec.Select(Disputes.FraudulentClaims[i] > 0, MarketPrice[i] * p.FalseMultiple, Asserted[i]);
        var isReportingFalseData = Disputes.ClaimIsLive[i];
        var wasGriefed = Disputes.IsGriefed[i];
        Disputes.StepGriefing(i, draws.Uniform1, uptime);
        var falseClaimSettles = Disputes.SimulateDispute(tick, i, up);
        Disputes.Publish(i);

        var isRefuted = isReportingFalseData & !falseClaimSettles & !Disputes.ClaimIsLive[i];
        var disputed = Disputes.IsGriefed[i] | isRefuted;

        // An assertion that expires during a halt is settled as soon as the halt ends.
        var settlementAge = Vec.Max(AssertionAge[i], p.Disputes.Window);
        AssertionAge[i] += Vec.Where(!isReportingFalseData, tick.Seconds);
        var isDue = up & OracleAnswer.IsOpen(i) & (AssertionAge[i] >= settlementAge);
        var settles = falseClaimSettles | (!isReportingFalseData & !disputed & isDue);
        var status = new OracleStatus { Updates = settles, IsFresh = up & (OracleAnswer.Age[i] <= p.StaleAge) };

        // Assertions settle within the tick, and a tick longer than the window contains several.
        var path = IntratickPath.Advance(tick, i, LaneMath.Log(MarketPrice[i] / InitialPrice[i]));
        var window = Math.Max(p.Disputes.Window, 1e-3);
        var overtime = Vec.Where(settles & !falseClaimSettles, AssertionAge[i] - settlementAge);
        var laterWindows = Vec.Floor(overtime / window);
        var sinceSettled = Vec.Max(overtime - laterWindows * window, 0);
        var settled = Vec.Select(laterWindows > 0, MarketPriceAt(i, path, sinceSettled + window), Asserted[i]);
        var age = Vec.Select(laterWindows > 0, window, settlementAge) + sinceSettled;
        var previousPrice = OracleAnswer.Price[i];
        OracleAnswer.Publish(tick, i, settled, age, status, MarketPrice[i]);
        var isFalse = falseClaimSettles | (FalsePriceLoans.IsFalse[i] & !settles);
        FalsePriceLoans.Step(i, isFalse, (previousPrice, OracleAnswer.Price[i]), MarketPrice[i]);
        FalseAccepted[i] |= falseClaimSettles;
        Stolen[i] += Vec.Where(falseClaimSettles, Tvl[i]);

        // Funds that were counted as stolen may not have left the lenders, and an attacker must not take them again.
        Disputes.Claimable[i] = Vec.Max(Tvl[i] - Stolen[i], 0);
        Disputed[i] = (isRefuted | (Disputes.IsGriefed[i] & !wasGriefed)).ToIndicator();
        WatchingCost[i] = p.Disputes.Watchers * p.WatcherCost * tick.Seconds;

        // The next proposer asserts the market price at the time of the settlement.
        Asserted[i] = Vec.Select(settles | disputed, MarketPriceAt(i, path, sinceSettled), Asserted[i]);
        AssertionAge[i] = Vec.Select(settles | disputed, sinceSettled, AssertionAge[i]);
    }

    private IEnumerable<AttackRoute> ListRoutes(IWiredInstance self)
    {
        // No simulated attacker robs the other readers, but a real one could.
        var others = PushedReaders.ListThrough(self).ExceptBy(self.GetTargets("lenders"), reader => reader.Victim);
        var prize = GetExtractableValue(0) + _extractableShare * (others.Sum(ManipulationRoutes.FindExposure) ?? 0);
        return DisputeRoutes.List(self, p.Disputes, prize[0], Disputes.GetFraudRate(prize)[0]);
    }

    private Vec MarketPriceAt(int i, in TickPath path, Vec age) =>
        MarketPrice[i] * LaneMath.Exp(Vec.Clamp(path.OffsetAt(age), -100, 100));

    private Vec GetExtractableValue(int i) => _extractableShare * FalsePriceLoans.SumLendable(i);
}
