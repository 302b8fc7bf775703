using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Parts.Time;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// A Chainlink-style price feed. The median of many nodes is pushed to the chain when it deviates far enough or when
/// the heartbeat is due. It can also model the delay of Maker's Oracle Security Module (OSM).
/// </summary>
/// <remarks>
/// <para>
/// Each node observes the market price at random times, nodeDelay apart on average, and keeps its last observation in
/// between. A node's bias is drawn once per path, from a normal distribution with the standard deviation
/// nodeBias. Z is a standard normal draw. Byzantine nodes are always up. Of an even number of votes, the median
/// is the higher of the middle two.
/// </para>
/// <code>
/// honest vote     = ln(observed price) + bias + nodeNoise * Z
/// Byzantine vote  = ln(market price) + byzantineShift
/// report          = clamp(exp(median vote of the nodes that are up), minAnswer, maxAnswer)
/// inclusion delay = latency + congestionShare * delay of the chain
/// </code>
/// <para>
/// A report needs a quorum of nodes. It is sent when it differs from the last one by more than deviation, or when the
/// heartbeat is due, but only one report is pending at a time. Inclusion pauses while the chain is down or the gas
/// price is above maxGasPrice. During a halt, nothing is sent, included or paid for, and the security module does not
/// update. When an outage or congestion ends, a pending report waits no longer than a new one would.
/// </para>
/// <para>
/// The price is the last included report. With osmDelay, it is the report that was current at the second-last multiple
/// of osmDelay. The feed reverts only if it has a gracePeriod: during a chain outage or a halt, and for that long
/// afterwards. The price is fresh while the feed is running, does not revert and has a report no older than staleAge. A
/// stale price is still returned. At the start, the last report and the prices of the security module are initialAge
/// old.
/// </para>
/// <para>
/// Each node is a two-state Markov chain. It is up for the share nodeAvailability of the time, and its outages last
/// nodeOutage on average. If fewer than half of the voting nodes are Byzantine, the median stays within the range of
/// the honest votes.
/// </para>
/// <para>
/// Single nodes are simulated only where they can matter. The median is modelled directly (<see cref="MedianVote"/>) if
/// nine or more nodes are up, all are honest and observe the market, half of them observe a price within 12 s, their
/// bias and noise are at most 0.1 %, and the probability of having no quorum is below one in a billion. While the price
/// moves by less than their errors, the modelled median is up to 0.3 times nodeDelay too recent.
/// </para>
/// <para>
/// Reports are sent and included in substeps of a tick (<see cref="Substeps"/>). The nodes vote at the end of the tick.
/// Earlier reports follow a Brownian bridge from the previous vote, with the market's jump kept as a jump
/// (<see cref="IntratickPath"/>). A substep of d seconds that is longer than a block of b seconds narrows the deviation
/// threshold by 0.5826 * volatility * (sqrt(d) - sqrt(b)), which corrects for the checks that it skips (Broadie,
/// Glasserman and Kou, 1997). If several reports would fit into it, all of them are counted and paid for.
/// </para>
/// <para>
/// With the slot <c>venues</c>, the nodes observe a mean or median of those venues (<see cref="FeedVenues"/>) in place
/// of the market price, and <c>twap-manipulation</c> can attack the feed through them. If all venues are down and the
/// market has no weight, there is no report. The feed's lag is always measured against the market.
/// </para>
/// <para>Without drift, the mean time between deviation-triggered pushes is (deviation/volatility)^2.</para>
/// <para>
/// Sources: Chainlink ETH/USD on mainnet (heartbeat 3600 s, 31 nodes; deviation unverified), offchain reporting
/// (median, quorum 2/3); Maker OSM (3600 s); LUNA 2022 for the minimum answer. The node model is specific to
/// ScenarioGrid.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   ethereum: {kind: proof-of-stake-chain}
///   feed: {kind: push-feed, market: eth, chain: ethereum, deviation: 0.5 %,
///     heartbeat: 1h}
/// </code></example>
[Component("push-feed", Family.Oracles)]
[MaxCount("venues", FeedVenues.MaxCount)]
[SameInstance("market", "venues/market")]
[Protocol("Chainlink", Scope = "Models a data feed with its deviation threshold, heartbeat and median of nodes.")]
[Protocol(
    "Pyth", "RedStone",
    Scope = "Approximation by a short heartbeat. Updates on demand and confidence intervals are not modelled.")]
[Protocol("Maker", "MakerDAO", "Sky", "OSM", Scope = "Models the delay of the Oracle Security Module, with osmDelay.")]
[Slot(
    "chain",
    "Chain on which updates are published. They stop while it is halted, or its gas price exceeds maxGasPrice. The "
    + "congestionShare of its delay slows them. They pay for gas, but add none to its demand.")]
[Slot(
    "market",
    "Market of the token whose price is reported. Its moves and depegs pass, within minAnswer and maxAnswer. If "
    + "this is an oracle, only its price passes, and not its age or reverts.")]
[Slot(
    "venues",
    "Venues whose prices the nodes observe. Liquidations and manipulation there move the feed. A closed venue is "
    + "left out, and updates stop if all are closed and marketWeight is 0. Without them, the nodes observe the "
    + "market.")]
[NeedsFirstHost]
[MainParameters(
    "deviation", "heartbeat", "latency", "nodes", "quorum", "osmDelay", "minAnswer", "maxAnswer", "maxGasPrice",
    "gracePeriod")]
[MainMeasures("lag", "lagMax", "staleTime", "falseShare", "pushCost")]
public sealed class PushFeed(PushFeed.Parameters p) : Component
{
    private const int MaxNodes = 63;
    private const int MinNodesForMedian = 9;
    private const double MaxErrorForMedian = 0.001;
    private const double NegligibleQuorumRisk = 1e-9;
    private const int UpDraw = MaxNodes;
    private const int BiasDraw = 0;
    private const int FirstSubstepDraw = 100;

    /// <summary>Mean overshoot of a barrier by a random walk, in standard deviations of one step.</summary>
    private const double Overshoot = 0.5826;

    /// <summary>Reciprocal of the standard deviation of a uniform variate.</summary>
    private const double SqrtTwelve = 3.4641016151377544;

    private const double Ln2 = 0.6931471805599453;

    /// <summary>Time in seconds below which a wait counts as over, despite rounding errors.</summary>
    private const double TimeTolerance = 1e-9;

    /// <summary>Sentinel that sorts the votes of offline nodes to the end.</summary>
    private const double SortLast = 1e9;

    private readonly int[] _sortComparisons = SortingNetwork.CreateComparisons((int)p.Nodes);
    private readonly Substeps _substeps =
        new(p.Latency > 0 ? Math.Clamp(p.Latency, 1, Substeps.BaseSeconds) : Substeps.BaseSeconds);

    private readonly int _quorum = CountQuorum(p);
    private readonly bool _nodesMatter = DoNodesMatter(p);

    private double _failureProbability;
    private double _recoveryProbability;

    public sealed record Parameters : IConstrainedParameters, IAttackRoutes
    {
        /// <summary>Distance from the market price above which the published price counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Way in which the nodes combine the prices of venues.</summary>
        public FeedVenueParameters Sources { get; init; } = new();

        /// <summary>Number of nodes. The default is 31, as for Chainlink ETH/USD.</summary>
        [Sourced("Chainlink")]
        [Bounds(1, MaxNodes, IsInteger = true)] public Quantity<Count> Nodes { get; init; } = new(31);

        /// <summary>
        /// Share of the nodes that must be up to produce a report. The default is 2/3, as in Chainlink's offchain
        /// reporting.
        /// </summary>
        [Sourced("Chainlink")] [RiskTerm(Looser.Neither)]
        [Bounds(0, 1)] public Quantity<Fraction> Quorum { get; init; } = new(2.0 / 3);

        /// <summary>Standard deviation of a node's persistent bias, in log price (assumed, not calibrated).</summary>
        [Bounds(0, 0.5)] public Quantity<Number> NodeBias { get; init; } = new(0.0003);

        /// <summary>Standard deviation of the error of a single vote, in log price (assumed, not calibrated).</summary>
        [Bounds(0, 0.5)] public Quantity<Number> NodeNoise { get; init; } = new(0.0003);

        /// <summary>Mean age of the price that a node has observed (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(0, 3600)] public Quantity<Second> NodeDelay { get; init; } = new(6);

        /// <summary>Share of the time that a node is up (assumed, not calibrated).</summary>
        [Bounds(0.01, 1)] public Quantity<Fraction> NodeAvailability { get; init; } = new(0.99);

        /// <summary>Mean duration of a node outage (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(1, 2_592_000)] public Quantity<Second> NodeOutage { get; init; } = new(3600);

        /// <summary>Number of nodes that an attacker controls.</summary>
        [Bounds(0, MaxNodes, IsInteger = true)] public Quantity<Count> ByzantineNodes { get; init; } = new(0);

        /// <summary>Offset of the Byzantine nodes' votes from the log market price.</summary>
        [Bounds(-5, 5)] public Quantity<Number> ByzantineShift { get; init; } = new(0.5);

        /// <summary>
        /// Deviation threshold: the relative price move that triggers a push. It is 0.5 % on mainnet and 0.05 to 0.25 %
        /// on rollups.
        /// </summary>
        [Sourced("Chainlink")]
        [Bounds(0, 1)] public Quantity<Fraction> Deviation { get; init; } = new(0.005);

        /// <summary>Maximum time between pushes. It is 3600 s for ETH/USD and 86,400 s for USDC/USD.</summary>
        [Sourced("Chainlink")]
        [DelaysLosses]
        [Bounds(1, 604_800)] public Quantity<Second> Heartbeat { get; init; } = new(3600);

        /// <summary>
        /// Age of the last report at the start (assumed). That report equals the initial market price. If the age
        /// exceeds the heartbeat, a report is sent at once, so add a shock to keep the feed stale.
        /// </summary>
        [DelaysNoLosses]
        [Bounds(0, 2_592_000)] public Quantity<Second> InitialAge { get; init; } = new(0);

        /// <summary>
        /// Time from a report to its inclusion on an uncongested chain. The next report is sent only after that.
        /// </summary>
        [DelaysNoLosses]
        [Bounds(0, 86_400)] public Quantity<Second> Latency { get; init; } = new(40);

        /// <summary>
        /// Extra delay of a push, as a multiple of the chain's delay for an ordinary gas bid. Use 0 for nodes that
        /// outbid all other transactions, or more than 1 for gas bids that lag the market (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 100)] public Quantity<Number> CongestionShare { get; init; } = new(1);

        /// <summary>Gas price above which nodes do not push. Use none for no limit.</summary>
        [Bounds(0, 1e6, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<Gwei> MaxGasPrice { get; init; } = new(Quantity.None);

        /// <summary>Gas used by one push (unverified).</summary>
        [Bounds(0, 1e8)] public Quantity<Gas> PushGas { get; init; } = new(300_000);

        /// <summary>Lowest price that the feed reports (LUNA: 0.10 USD).</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1e9)] public Quantity<UsdPerToken> MinAnswer { get; init; } = new(0);

        /// <summary>Highest price that the feed reports. Use none for no limit.</summary>
        [Bounds(1e-9, 1e12, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<UsdPerToken> MaxAnswer { get; init; } = new(Quantity.None);

        /// <summary>
        /// Age above which the price counts as stale in staleTime and in service levels. The default is Liquity's
        /// 14,400 s. It does not stop any protocol. To reject old prices, set maxPriceAge on the lender or exchange.
        /// </summary>
        [NumericalSetting]
        [Bounds(1, 2_592_000)] public Quantity<Second> StaleAge { get; init; } = new(14_400);

        /// <summary>
        /// Delay of an Oracle Security Module, which reads the feed at every multiple of this interval and publishes
        /// that price one interval later. Maker uses 3600 s. Use 0 for no module.
        /// </summary>
        [DisplayName("oracle security module delay", Zero = "none")] [DelaysNoLosses]
        [Bounds(0, 86_400)] public Quantity<Second> OsmDelay { get; init; } = new(0);

        /// <summary>
        /// Time after a chain outage or a halt during which the price cannot be used. Rollups use a sequencer grace
        /// period of 3600 s.
        /// </summary>
        [DelaysNoLosses]
        [Bounds(0, 86_400)] public Quantity<Second> GracePeriod { get; init; } = new(0);

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self)
        {
            var canBePushed = self.GetTargets("venues").Count > 0 && Sources.FollowsVenues;
            var pushes = canBePushed ? ManipulationRoutes.List(self) : [];
            return pushes.Concat(BandRoutes.List(self));
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (ByzantineNodes > Nodes)
            {
                yield return ("byzantineNodes", FormattableString.Invariant(
                    $"is {ByzantineNodes.Value}, but there are {Nodes.Value} nodes"));
            }

            if (MaxAnswer < MinAnswer)
            {
                yield return ("maxAnswer", FormattableString.Invariant(
                    $"is {MaxAnswer.Value} USD, below the minAnswer of {MinAnswer.Value} USD"));
            }
        }
    }

    /// <summary>Infrastructure on which the nodes run and from which they fetch prices.</summary>
    public Hosting Hosting { get; } = new();

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>Venues that the nodes observe.</summary>
    public FeedVenues FeedVenues { get; } = new(p.Sources);

    /// <summary>Median of the votes, where single nodes do not matter.</summary>
    public MedianVote MedianVote { get; } =
        new(p.Nodes * p.NodeAvailability, Ln2 * p.NodeDelay, p.NodeBias, p.NodeNoise);

    /// <summary>Gas cost of a push.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>Market price.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>True while the chain is up. Always true without a chain.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Expected inclusion delay of an ordinary user's gas bid, or 0 without a chain.</summary>
    public Lane<Second> ChainDelay { get; } = Lane.Input<Second>("chain.delay", fallback: 0);

    /// <summary>Time between the chain's blocks, or 12 s without a chain.</summary>
    public Lane<Second> BlockInterval { get; } = Lane.Input<Second>("chain.blockInterval?", Substeps.BaseSeconds);

    /// <summary>Path of the market price within a tick.</summary>
    public IntratickPath IntratickPath { get; } = new("market");

    /// <summary>Log of the previous tick's report relative to the initial price.</summary>
    public Lane<Number> PreviousLogReport { get; } = Lane.State<Number>();

    /// <summary>Number of pushes for which the last report sent stands. It is above 1 only in long substeps.</summary>
    public Lane<Count> SentCount { get; } = Lane.State<Count>();

    /// <summary>Log of the price that each node last observed, relative to the initial price.</summary>
    public Lane<Number> ObservedLogPrice { get; } = Lane.State<Number>(rows: (int)p.Nodes);

    /// <summary>Persistent bias of each node.</summary>
    public Lane<Number> Bias { get; } = Lane.State<Number>(rows: (int)p.Nodes);

    /// <summary>True while a node is up.</summary>
    public FlagLane NodeIsUp { get; } = FlagLane.State(true, (int)p.Nodes);

    /// <summary>Initial market price.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Last report sent.</summary>
    public Lane<UsdPerToken> Sent { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Time since the last report was sent.</summary>
    public Lane<Second> TimeSinceSent { get; } = Lane.State<Second>();

    /// <summary>True while a report is awaiting inclusion.</summary>
    public FlagLane InFlight { get; } = FlagLane.State();

    /// <summary>Time remaining until the pending report is included.</summary>
    public Lane<Second> TimeToInclusion { get; } = Lane.State<Second>();

    /// <summary>Last report included on the chain.</summary>
    public Lane<UsdPerToken> IncludedPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Age of the last included report.</summary>
    public Lane<Second> IncludedAge { get; } = Lane.State<Second>();

    /// <summary>Current price of the security module.</summary>
    public Lane<UsdPerToken> OsmPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Next price of the security module.</summary>
    public Lane<UsdPerToken> OsmNextPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Age of the security module's current price.</summary>
    public Lane<Second> OsmAge { get; } = Lane.State<Second>();

    /// <summary>Age of the security module's next price.</summary>
    public Lane<Second> OsmNextAge { get; } = Lane.State<Second>();

    /// <summary>True while an update of the security module is due.</summary>
    public FlagLane IsOsmUpdateDue { get; } = FlagLane.State();

    /// <summary>Time since the last chain outage or halt ended.</summary>
    public Lane<Second> TimeSinceOutage { get; } = Lane.State<Second>();

    /// <summary>Price that the security module will publish next, or the current price without a module.</summary>
    [Bounds(0)] public Lane<UsdPerToken> NextPrice { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Number of pushes included on the chain.</summary>
    [Bounds(0)] public Lane<Count> Pushes { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Gas paid for pushes.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> PushCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>True while too few nodes are up to produce a report. As a measure, the share of time.</summary>
    public FlagLane WithoutQuorum { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>Time for which a price must last for most nodes to report it, published for attack models.</summary>
    [Bounds(0)] public Lane<Second> Window { get; } = Lane.Output<Second>(2 * p.NodeDelay + Substeps.BaseSeconds);

    /// <summary>Time until half of the nodes have seen a new price, published for attack models.</summary>
    [Bounds(0)] public Lane<Second> DetectionTime { get; } = Lane.Output<Second>(Ln2 * p.NodeDelay);

    /// <summary>Deviation threshold, published for attack models.</summary>
    [Bounds(0, 1)] public Lane<Fraction> ReportThreshold { get; } = Lane.Output<Fraction>(p.Deviation);

    /// <summary>Delay of the security module, published for attack models.</summary>
    [Bounds(0)] public Lane<Second> ModuleDelay { get; } = Lane.Output<Second>(p.OsmDelay);

    /// <summary>Time from a report to its inclusion. It follows congestion only if the feed reads venues.</summary>
    [Bounds(0)] public Lane<Second> InclusionDelay { get; } = Lane.Output<Second>(p.Latency);

    /// <summary>Time at which the heartbeat is due. It is updated only if the feed reads venues.</summary>
    [Bounds(0)] public Lane<Second> HeartbeatTime { get; } =
        Lane.Output<Second>(Math.Max(p.Heartbeat - p.InitialAge, 0));

    /// <summary>True if each node is simulated. An attacker can move a venue too briefly for most nodes.</summary>
    internal bool SimulatesNodes => _nodesMatter || FeedVenues.Count > 0;

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() => FeedVenues.CheckStart();

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) =>
        3 * p.NodeDelay + 2 * p.Latency + 2 * p.OsmDelay + p.GracePeriod + p.Answer.CatchUpTime;

    protected override void Start(in Tick tick, int i)
    {
        var price = MarketPrice[i];
        InitialPrice[i] = price;
        Sent[i] = price;
        IncludedPrice[i] = price;
        OsmPrice[i] = price;
        OsmNextPrice[i] = price;
        NextPrice[i] = price;
        OracleAnswer.Price[i] = price;
        TimeSinceSent[i] = p.InitialAge;
        IncludedAge[i] = p.InitialAge;
        OsmAge[i] = p.InitialAge;
        OsmNextAge[i] = p.InitialAge;
        OracleAnswer.Age[i] = p.InitialAge;
        OracleAnswer.IsFresh[i] = IncludedAge[i] <= p.StaleAge;
        TimeSinceOutage[i] = p.GracePeriod;
        FeedVenues.Start(i, price);
        if (!SimulatesNodes)
        {
            MedianVote.Start(tick, i);
            return;
        }

        for (var j = 0; j < Bias.Rows; j++)
        {
            Bias[j, i] = p.NodeBias * Gaussian.Inverse(tick.PathUniform(BiasDraw + j, i));
            NodeIsUp[j, i] = tick.PathUniform(UpDraw + j, i) < p.NodeAvailability;
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        _substeps.Begin(tick);

        // A node's state is redrawn at the sum of its failure and recovery rates, 1 / (availability * outage). The new
        // state is up with a probability equal to the availability.
        var redrawProbability = -LaneMath.Expm1(-tick.Seconds / (p.NodeAvailability * p.NodeOutage));
        _failureProbability = (1 - p.NodeAvailability) * redrawProbability;
        _recoveryProbability = p.NodeAvailability * redrawProbability;
    }

    protected override void Step(in Tick tick, int i)
    {
        Mask hasSource = true;
        var readsVenues = FeedVenues.Count > 0;
        var observed = readsVenues ? FeedVenues.Observe(i, MarketPrice[i], out hasSource) : MarketPrice[i];
        var logPrice = LaneMath.Log(observed / InitialPrice[i]);
        var market = IntratickPath.Advance(tick, i, logPrice);
        Vec voters = p.Nodes.Value;
        var median = SimulatesNodes
            ? FindMedianOfNodes(tick, i, logPrice, market, out voters)
            : MedianVote.Draw(tick, i, logPrice, market);

        // The cap on the log price keeps the report finite if no node is up and the median is the sentinel.
        var report = Vec.Min(Vec.Max(InitialPrice[i] * LaneMath.Exp(Vec.Min(median, 40)), p.MinAnswer), p.MaxAnswer);
        Hosting.Pay(i);
        report = Hosting.GetReportedPrice(i, report);
        var hasQuorum = Hosting.Agrees(i) & (voters >= _quorum);
        WithoutQuorum[i] = !hasQuorum;
        var isOpen = OracleAnswer.IsOpen(i);
        var isUp = isOpen & ChainIsUp[i];
        var path = FindReportPath(tick, i, Vec.Select(hasQuorum, report, observed), market);
        var peakLag = Transmit(tick, i, report, path, hasQuorum & hasSource & isOpen, isUp);
        PushCost[i] = Pushes[i] * GasCost.Compute(i, p.PushGas);
        PublishAnswer(tick, i, isUp);
        OracleAnswer.LagMax[i] = Vec.Max(OracleAnswer.LagMax[i], peakLag);
        if (readsVenues)
        {
            InclusionDelay[i] = p.Latency + p.CongestionShare * ChainDelay[i];
            HeartbeatTime[i] = tick.End + Vec.Max(p.Heartbeat - TimeSinceSent[i], 0);
        }
    }

    private static int CountQuorum(Parameters p) => Math.Max(1, (int)Math.Ceiling(p.Quorum * p.Nodes - 1e-9));

    private static bool DoNodesMatter(Parameters p) =>
        p.ByzantineNodes > 0 || p.Nodes * p.NodeAvailability < MinNodesForMedian
        || Ln2 * p.NodeDelay > Substeps.BaseSeconds || Math.Max(p.NodeBias, p.NodeNoise) > MaxErrorForMedian
        || BinomialTail.AtMost((int)p.Nodes, CountQuorum(p) - 1, p.NodeAvailability) > NegligibleQuorumRisk;

    /// <summary>Returns the median vote of the nodes that are up, as a log price.</summary>
    [SkipLocalsInit]
    private Vec FindMedianOfNodes(in Tick tick, int i, Vec logPrice, in TickPath market, out Vec voters)
    {
        Span<Vec> votes = stackalloc Vec[(int)p.Nodes];
        Span<Vec> ages = stackalloc Vec[votes.Length];
        var byzantineCount = Math.Min((int)p.ByzantineNodes, votes.Length);
        votes[..byzantineCount].Fill(logPrice + p.ByzantineShift);

        // The processor overlaps the nodes of a short loop, so several passes are faster than one.
        voters = byzantineCount + DrawNodes(tick, i, byzantineCount, ages, votes);
        ToAges(ages[byzantineCount..]);
        ToNoise(votes[byzantineCount..]);
        for (var j = byzantineCount; j < votes.Length; j++)
        {
            var age = ages[j];
            var observed = Vec.Select(age < tick.Seconds, logPrice + market.OffsetAt(age), ObservedLogPrice[j, i]);
            ObservedLogPrice[j, i] = observed;
            votes[j] = Vec.Select(NodeIsUp[j, i], observed + Bias[j, i] + votes[j], SortLast);
        }

        SortingNetwork.Sort(votes, _sortComparisons);
        var medianRank = Vec.Floor(0.5 * voters);
        var median = votes[0];
        for (var j = 1; j <= votes.Length / 2; j++)
        {
            median = Vec.Select(medianRank >= j, votes[j], median);
        }

        return median;
    }

    /// <summary>
    /// Updates which honest nodes are up, and returns their number. Writes the uniform variates of each one's age and
    /// noise.
    /// </summary>
    private Vec DrawNodes(in Tick tick, int i, int firstHonest, Span<Vec> ages, Span<Vec> noise)
    {
        var upCount = Vec.Zero;
        for (var j = firstHonest; j < ages.Length; j++)
        {
            var draws = tick.Words(j, i);
            ages[j] = draws.Coarse2;
            noise[j] = draws.Uniform0;
            var upProbability = Vec.Select(NodeIsUp[j, i], 1.0 - _failureProbability, _recoveryProbability);
            var isUp = upProbability > draws.Coarse3;
            NodeIsUp[j, i] = isUp;
            upCount += isUp.ToIndicator();
        }

        return upCount;
    }

    /// <summary>Replaces uniform variates with the ages of the nodes' observations.</summary>
    private void ToAges(Span<Vec> values)
    {
        if (p.NodeDelay == 0)
        {
            values.Clear();
            return;
        }

        foreach (ref var value in values)
        {
            value = -p.NodeDelay.Value * LaneMath.Log(1 - value);
        }
    }

    /// <summary>Replaces uniform variates with the errors of the nodes' votes.</summary>
    private void ToNoise(Span<Vec> values)
    {
        if (p.NodeNoise == 0)
        {
            values.Clear();
            return;
        }

        foreach (ref var value in values)
        {
            value = p.NodeNoise * Gaussian.Inverse(value);
        }
    }

    /// <summary>Returns the path from the previous tick's report to this one.</summary>
    private TickPath FindReportPath(in Tick tick, int i, Vec report, in TickPath market)
    {
        var logReport = LaneMath.Log(report / InitialPrice[i]);
        var move = logReport - PreviousLogReport[i];
        PreviousLogReport[i] = logReport;

        // The median sees a jump when half of the nodes do. A large move that the market did not make is a jump too.
        var hasJump = !Vec.Equal(market.Jump, 0);
        var excess = move - market.Rate * tick.Seconds;
        var jump = Vec.Where(hasJump | (Vec.Abs(excess) > p.Deviation), excess);
        var jumpAge = Vec.Select(hasJump, Vec.Max(market.JumpAge - Ln2 * p.NodeDelay, 0), tick.Seconds);
        var isClamped = (report <= p.MinAnswer) | (report >= p.MaxAnswer);
        var rate = Vec.Where(!isClamped, (move - jump) * (1 / tick.Seconds));
        return new TickPath(rate, jump, jumpAge, Vec.Where(!isClamped, market.Volatility));
    }

    /// <summary>
    /// Sends and includes the tick's reports. Returns the largest log distance between a report and the included price.
    /// </summary>
    [SkipLocalsInit]
    private Vec Transmit(in Tick tick, int i, Vec report, in TickPath path, Mask canSend, Mask isUp)
    {
        var canInclude = p.MaxGasPrice.IsNone ? isUp : isUp & (GasCost.GasPrice[i] <= p.MaxGasPrice);
        var wait = p.Latency + p.CongestionShare * ChainDelay[i];
        TimeToInclusion[i] = Vec.Min(TimeToInclusion[i], wait);
        var block = Vec.Max(BlockInterval[i], 1e-3);
        var period = _substeps.Count > 1 ? MeanTimeBetweenPushes(path, wait, block) : double.MaxValue;
        Span<Candidate> candidates = stackalloc Candidate[_substeps.Count];
        DrawSubsteps(tick, i, candidates[..^1]);
        FindPrices(report, path, candidates[..^1]);
        FindTriggers(path, block, candidates[..^1]);
        candidates[^1] = new Candidate { Price = report, CheckedPrice = report, Threshold = p.Deviation.Value };
        var conditions = new PushConditions(wait, block, period, canSend, canInclude, isUp);
        var peakRatio = Push(tick, i, candidates, conditions);
        var jumpLag = Vec.Where(canSend & (wait > 0), Vec.Abs(path.Jump));
        return _substeps.Count > 1 ? Vec.Max(LaneMath.Log(peakRatio), jumpLag) : 0;
    }

    /// <summary>Draws the uniform variates of the substeps that end before the tick does.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void DrawSubsteps(in Tick tick, int i, Span<Candidate> candidates)
    {
        for (var index = 0; index < candidates.Length; index++)
        {
            var draws = tick.Words(FirstSubstepDraw + index, i);
            candidates[index].BridgeDraw = draws.Uniform0;
            candidates[index].LookAheadDraw = draws.Uniform1;
        }
    }

    /// <summary>Sets the prices of earlier substeps from a Brownian bridge that ends at the report.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void FindPrices(Vec report, in TickPath path, Span<Candidate> candidates)
    {
        var lowest = Vec.Min(report, p.MinAnswer);
        var highest = Vec.Max(report, p.MaxAnswer);
        Vec bridge = 0;
        for (var index = 0; index < candidates.Length; index++)
        {
            var step = _substeps[index];
            var kept = step.Age / (step.Age + step.Seconds);
            var spread = SqrtTwelve * Math.Sqrt(step.Seconds * kept);
            bridge = kept * bridge + spread * path.Volatility * (candidates[index].BridgeDraw - 0.5);
            var price = report * LaneMath.Exp(Vec.Clamp(path.OffsetAt(step.Age) + bridge, -100, 100));
            candidates[index].Price = Vec.Clamp(price, lowest, highest);
        }
    }

    /// <summary>Corrects the deviation checks of earlier substeps for the blocks that they skip.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void FindTriggers(in TickPath path, Vec block, Span<Candidate> candidates)
    {
        var blockDeviation = path.Volatility * Vec.Sqrt(block);
        for (var index = 0; index < candidates.Length; index++)
        {
            // Looking ahead by a random share of the skipped blocks makes a trend trigger on time on average.
            ref var candidate = ref candidates[index];
            var seconds = _substeps[index].Seconds;
            var skippedMove = candidate.LookAheadDraw * Vec.Max(seconds - block, 0) * path.Rate;
            var skippedNoise = Overshoot * Vec.Max(path.Volatility * Math.Sqrt(seconds) - blockDeviation, 0);
            candidate.CheckedPrice = candidate.Price * (1 + skippedMove);
            candidate.Threshold = p.Deviation - skippedNoise;
        }
    }

    /// <summary>Returns the mean time between the pushes of a feed that checks the price in every block.</summary>
    private Vec MeanTimeBetweenPushes(in TickPath path, Vec wait, Vec block)
    {
        var speed = Vec.Abs(path.Rate);
        var band = Vec.Max(p.Deviation + Overshoot * path.Volatility * Vec.Sqrt(block) + 0.5 * speed * block, 1e-12);
        var exitRate = Vec.Max(path.Volatility * path.Volatility / (band * band), speed / band);
        var waitInBlocks = Vec.Max(-Vec.Floor(-wait / block), 1);
        return Vec.Max(1 / Vec.Max(exitRate, 1 / p.Heartbeat), waitInBlocks * block);
    }

    /// <summary>
    /// Lets each substep pass, in which the pending report may be included, and then sends a report if due. Returns the
    /// largest ratio between a report and the included price.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Vec Push(in Tick tick, int i, ReadOnlySpan<Candidate> candidates, in PushConditions conditions)
    {
        var wait = conditions.Wait;
        var period = conditions.Period;
        var includesAtOnce = (wait <= TimeTolerance).Any;
        Vec peakRatio = 1;
        Pushes[i] = 0;
        for (var index = 0; index < candidates.Length; index++)
        {
            ref readonly var candidate = ref candidates[index];
            var step = _substeps[index];
            Vec seconds = step.Seconds;
            var count = Vec.Max(Vec.Min(TimeSinceSent[i], wait) + seconds, period) / period;
            count = Vec.Select((seconds > conditions.Block) & (step.Age > 0), count, 1);
            TimeSinceSent[i] += seconds;
            IncludedAge[i] += seconds;
            TimeToInclusion[i] = Vec.Max(TimeToInclusion[i] - Vec.Where(conditions.CanInclude, seconds), 0);
            Include(i, conditions.CanInclude);
            Send(i, candidate, count, conditions);
            if (includesAtOnce)
            {
                Include(i, conditions.CanInclude);
            }

            var ratio = Vec.Max(candidate.Price, IncludedPrice[i]) / Vec.Min(candidate.Price, IncludedPrice[i]);
            peakRatio = Vec.Max(peakRatio, Vec.Where(conditions.CanSend & (seconds <= period), ratio));
            if (p.OsmDelay > 0)
            {
                UpdateSecurityModule(i, tick.End - step.Age, step.Seconds, conditions.IsUp);
            }
        }

        return peakRatio;
    }

    /// <summary>Sends a report, which stands for a number of pushes, where it is due and none is pending.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Send(int i, in Candidate candidate, Vec count, in PushConditions conditions)
    {
        var moved = Vec.Abs(candidate.CheckedPrice - Sent[i]) > candidate.Threshold * Sent[i];
        var sends = conditions.CanSend & !InFlight[i] & (moved | (TimeSinceSent[i] >= p.Heartbeat - TimeTolerance));
        Sent[i] = Vec.Select(sends, candidate.Price, Sent[i]);
        SentCount[i] = Vec.Select(sends, count, SentCount[i]);
        TimeSinceSent[i] = Vec.Where(!sends, TimeSinceSent[i]);
        TimeToInclusion[i] = Vec.Select(sends, conditions.Wait, TimeToInclusion[i]);
        InFlight[i] |= sends;
    }

    /// <summary>Includes the pending report where its wait is over.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Include(int i, Mask canInclude)
    {
        var isIncluded = InFlight[i] & canInclude & (TimeToInclusion[i] <= TimeTolerance);
        InFlight[i] &= !isIncluded;
        IncludedPrice[i] = Vec.Select(isIncluded, Sent[i], IncludedPrice[i]);
        IncludedAge[i] = Vec.Select(isIncluded, TimeSinceSent[i], IncludedAge[i]);
        Pushes[i] += Vec.Where(isIncluded, SentCount[i]);
    }

    /// <summary>Advances the security module over the seconds that end at the given time.</summary>
    private void UpdateSecurityModule(int i, double end, double seconds, Mask isUp)
    {
        var lastRead = Math.Floor(end / p.OsmDelay + TimeTolerance);
        var isRead = lastRead > Math.Floor((end - seconds) / p.OsmDelay + TimeTolerance);
        var isDue = IsOsmUpdateDue[i] | isRead;
        var updates = isDue & isUp;
        OsmPrice[i] = Vec.Select(updates, OsmNextPrice[i], OsmPrice[i]);
        OsmNextPrice[i] = Vec.Select(updates, IncludedPrice[i], OsmNextPrice[i]);
        IsOsmUpdateDue[i] = isDue & !updates;
        OsmAge[i] = Vec.Select(updates, OsmNextAge[i], OsmAge[i]) + seconds;
        OsmNextAge[i] = Vec.Select(updates, IncludedAge[i], OsmNextAge[i] + seconds);
    }

    private void PublishAnswer(in Tick tick, int i, Mask up)
    {
        var answer = p.OsmDelay > 0 ? OsmPrice[i] : IncludedPrice[i];
        var age = p.OsmDelay > 0 ? OsmAge[i] : IncludedAge[i];
        var timeSinceOutage = Vec.Where(up, TimeSinceOutage[i] + tick.Seconds);
        TimeSinceOutage[i] = timeSinceOutage;
        var inGrace = up & (timeSinceOutage < p.GracePeriod);
        var status = new OracleStatus
        {
            Updates = up,
            IsFresh = up & Hosting.Agrees(i) & !inGrace & (IncludedAge[i] <= p.StaleAge),
            IsFrozen = inGrace,
            Reverts = timeSinceOutage < p.GracePeriod,
        };
        OracleAnswer.Publish(tick, i, answer, age, status, MarketPrice[i]);
        NextPrice[i] = p.OsmDelay > 0 ? OsmNextPrice[i] : OracleAnswer.Price[i];
    }

    /// <summary>The circumstances of the pushes in one tick.</summary>
    /// <param name="Wait">Time from a report to its inclusion.</param>
    /// <param name="Block">Time between blocks.</param>
    /// <param name="Period">Mean time between pushes.</param>
    /// <param name="CanSend">True where the nodes can send a report.</param>
    /// <param name="CanInclude">True where the chain can include a report.</param>
    /// <param name="IsUp">True where the chain is up and the feed is not halted.</param>
    private readonly record struct PushConditions(
        Vec Wait, Vec Block, Vec Period, Mask CanSend, Mask CanInclude, Mask IsUp);

    /// <summary>A report that the nodes may send at the end of a substep.</summary>
    private struct Candidate
    {
        /// <summary>Uniform variate for the step of the Brownian bridge.</summary>
        public Vec BridgeDraw;

        /// <summary>Share of the skipped blocks by which the check looks ahead.</summary>
        public Vec LookAheadDraw;

        /// <summary>The reported price.</summary>
        public Vec Price;

        /// <summary>Price that is compared with the last report.</summary>
        public Vec CheckedPrice;

        /// <summary>Relative difference above which the report is sent.</summary>
        public Vec Threshold;
    }
}
