using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// A Chainlink-style price feed. The median of many nodes is pushed to the chain when it deviates far enough or when
/// the heartbeat is due. It can also model the delay of Maker's Oracle Security Module (OSM).
/// </summary>
/// <remarks>
/// <para>
/// In a tick of h seconds, each node observes the market price with probability 1 - exp(-h / nodeDelay), and otherwise
/// keeps its last observation. A node's bias is drawn once per path, from a normal distribution with the standard
/// deviation nodeBias. Z is a standard normal draw. Byzantine nodes are always up. Of an even number of votes, the
/// median is the higher of the middle two.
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
/// update.
/// </para>
/// <para>
/// The price is the last included report. With osmDelay, it is the report that was current at the second-last multiple
/// of osmDelay. The feed reverts only if it has a gracePeriod: during a chain outage or a halt, and for that long
/// afterwards. The price is fresh while the feed is running, does not revert and has a report no older than staleAge. A
/// stale price is still returned.
/// </para>
/// <para>
/// Each node is a two-state Markov chain. It is up for the share nodeAvailability of the time, and its outages last
/// nodeOutage on average. If fewer than half of the voting nodes are Byzantine, the median stays within the range of
/// the honest votes.
/// </para>
/// <para>Without drift, the mean time between deviation-triggered pushes is (deviation/volatility)^2.</para>
/// <para>
/// Sources: Chainlink ETH/USD on mainnet (heartbeat 3600 s, 31 nodes; deviation unverified), offchain reporting
/// (median, quorum 2/3); Maker OSM (3600 s); LUNA 2022 for the minimum answer. The node model is specific to
/// ScenarioGrid.
/// </para>
/// </remarks>
[Component("push-feed", Family.Oracles)]
public sealed class PushFeed(PushFeed.Parameters p) : Component
{
    private const int MaxNodes = 63;
    private const int UpDraw = MaxNodes;
    private const int BiasDraw = 0;

    /// <summary>Sentinel that sorts the votes of offline nodes to the end.</summary>
    private const double SortLast = 1e9;

    private readonly int[] _sortComparisons = SortingNetwork.CreateComparisons((int)p.Nodes);
    private double _refreshProbability;
    private double _failureProbability;
    private double _recoveryProbability;
    private double _staleAge;
    private bool _isOsmUpdate;

    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>Distance from the market price above which the published price counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Number of nodes. The default is 31, as for Chainlink ETH/USD.</summary>
        [Bounds(1, MaxNodes, IsInteger = true)] public Quantity<Count> Nodes { get; init; } = new(31);

        /// <summary>
        /// Share of the nodes that must be up to produce a report. The default is 2/3, as in Chainlink's offchain
        /// reporting.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> Quorum { get; init; } = new(2.0 / 3);

        /// <summary>Standard deviation of a node's persistent bias, in log price (assumed, not calibrated).</summary>
        [Bounds(0, 0.5)] public Quantity<Number> NodeBias { get; init; } = new(0.0003);

        /// <summary>Standard deviation of the error of a single vote, in log price (assumed, not calibrated).</summary>
        [Bounds(0, 0.5)] public Quantity<Number> NodeNoise { get; init; } = new(0.0003);

        /// <summary>Mean age of the price that a node has observed (assumed, not calibrated).</summary>
        [Bounds(0, 3600)] public Quantity<Second> NodeDelay { get; init; } = new(6);

        /// <summary>Share of the time that a node is up (assumed, not calibrated).</summary>
        [Bounds(0.01, 1)] public Quantity<Fraction> NodeAvailability { get; init; } = new(0.99);

        /// <summary>Mean duration of a node outage (assumed, not calibrated).</summary>
        [Bounds(1, 2_592_000)] public Quantity<Second> NodeOutage { get; init; } = new(3600);

        /// <summary>Number of nodes that an attacker controls.</summary>
        [Bounds(0, MaxNodes, IsInteger = true)] public Quantity<Count> ByzantineNodes { get; init; } = new(0);

        /// <summary>Offset of the Byzantine nodes' votes from the log market price.</summary>
        [Bounds(-5, 5)] public Quantity<Number> ByzantineShift { get; init; } = new(0.5);

        /// <summary>
        /// Deviation threshold: the relative price move that triggers a push. It is 0.5 % on mainnet and 0.05 to 0.25 %
        /// on rollups.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> Deviation { get; init; } = new(0.005);

        /// <summary>Maximum time between pushes. It is 3600 s for ETH/USD and 86,400 s for USDC/USD.</summary>
        [Bounds(1, 604_800)] public Quantity<Second> Heartbeat { get; init; } = new(3600);

        /// <summary>Time from a report to its inclusion on an uncongested chain.</summary>
        [Bounds(0, 86_400)] public Quantity<Second> Latency { get; init; } = new(40);

        /// <summary>
        /// Extra delay of a push, as a multiple of the chain's delay for an ordinary gas bid. Use 0 for nodes that
        /// outbid all other transactions, or more than 1 for gas bids that lag the market (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 100)] public Quantity<Number> CongestionShare { get; init; } = new(1);

        /// <summary>Gas price above which nodes do not push. Use none for no limit.</summary>
        [Bounds(0, 1e6, AllowsNone = true)]
        public Quantity<Gwei> MaxGasPrice { get; init; } = new(Quantity.None);

        /// <summary>Gas used by one push (unverified).</summary>
        [Bounds(0, 1e8)] public Quantity<Gas> PushGas { get; init; } = new(300_000);

        /// <summary>Lowest price that the feed reports (LUNA: 0.10 USD).</summary>
        [Bounds(0, 1e9)] public Quantity<UsdPerToken> MinAnswer { get; init; } = new(0);

        /// <summary>Highest price that the feed reports. Use none for no limit.</summary>
        [Bounds(1e-9, 1e12, AllowsNone = true)]
        public Quantity<UsdPerToken> MaxAnswer { get; init; } = new(Quantity.None);

        /// <summary>
        /// Age above which the price counts as stale in staleTime and in service levels. The default is Liquity's
        /// 14,400 s. It does not stop any protocol. To reject old prices, set maxPriceAge on the lender or exchange.
        /// </summary>
        [Bounds(1, 2_592_000)] public Quantity<Second> StaleAge { get; init; } = new(14_400);

        /// <summary>
        /// Delay of an Oracle Security Module, which reads the feed at every multiple of this interval and publishes
        /// that price one interval later. Maker uses 3600 s. Use 0 for no module.
        /// </summary>
        [Bounds(0, 86_400)] public Quantity<Second> OsmDelay { get; init; } = new(0);

        /// <summary>
        /// Time after a chain outage or a halt during which the price cannot be used. Rollups use a sequencer grace
        /// period of 3600 s.
        /// </summary>
        [Bounds(0, 86_400)] public Quantity<Second> GracePeriod { get; init; } = new(0);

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

    /// <summary>Gas cost of a push.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>Market price.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>True while the chain is up. Always true without a chain.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Expected inclusion delay of an ordinary user's gas bid, or 0 without a chain.</summary>
    public Lane<Second> ChainDelay { get; } = Lane.Input<Second>("chain.delay", fallback: 0);

    /// <summary>Log of the price that each node last observed, relative to the initial price.</summary>
    public Lane<Number> ObservedLogPrice { get; } = Lane.State<Number>(rows: (int)p.Nodes);

    /// <summary>Persistent bias of each node.</summary>
    public Lane<Number> Bias { get; } = Lane.State<Number>(rows: (int)p.Nodes);

    /// <summary>True while a node is up.</summary>
    public FlagLane NodeIsUp { get; } = FlagLane.State(true, (int)p.Nodes);

    /// <summary>Initial market price.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Last report sent.</summary>
    public Lane<UsdPerToken> Sent { get; } = Lane.State<UsdPerToken>(1);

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
    [Bounds(0)] public Lane<Usd> PushCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>True while too few nodes are up to produce a report. As a measure, the share of time.</summary>
    public FlagLane WithoutQuorum { get; } = FlagLane.Output(false, Aggregation.Mean);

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
        TimeSinceOutage[i] = p.GracePeriod;
        for (var j = 0; j < Bias.Rows; j++)
        {
            Bias[j, i] = p.NodeBias * Gaussian.Inverse(tick.PathUniform(BiasDraw + j, i));
            NodeIsUp[j, i] = tick.PathUniform(UpDraw + j, i) < p.NodeAvailability;
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        _refreshProbability = p.NodeDelay > 0 ? -LaneMath.Expm1(-tick.Seconds / p.NodeDelay) : 1;

        // A node's state is redrawn at the sum of its failure and recovery rates, 1 / (availability * outage). The new
        // state is up with a probability equal to the availability.
        var redrawProbability = -LaneMath.Expm1(-tick.Seconds / (p.NodeAvailability * p.NodeOutage));
        _failureProbability = (1 - p.NodeAvailability) * redrawProbability;
        _recoveryProbability = p.NodeAvailability * redrawProbability;
        _isOsmUpdate = p.OsmDelay > 0 && tick.CompletesInterval(p.OsmDelay);

        // A tick longer than the heartbeat contains pushes that are not simulated, so allow one extra tick of age.
        _staleAge = p.StaleAge + (tick.Seconds > p.Heartbeat ? tick.Seconds : 0);
    }

    protected override void Step(in Tick tick, int i)
    {
        var report = Report(tick, i, out var voters);
        Hosting.Pay(i);
        report = Hosting.GetReportedPrice(i, report);
        var hasQuorum = Hosting.Agrees(i) & (voters >= Math.Ceiling(p.Quorum * p.Nodes - 1e-9)) & (voters > 0);
        WithoutQuorum[i] = !hasQuorum;
        var isOpen = OracleAnswer.IsOpen(i);
        var isUp = isOpen & ChainIsUp[i];
        Push(tick, i, report, hasQuorum & isOpen, isUp);
        PublishAnswer(tick, i, isUp);
    }

    /// <summary>Returns the median vote of the nodes that are up, clamped to the minimum and maximum answers.</summary>
    [SkipLocalsInit]
    private Vec Report(in Tick tick, int i, out Vec voters)
    {
        Span<Vec> votes = stackalloc Vec[(int)p.Nodes];
        var initialPrice = InitialPrice[i];
        var logPrice = LaneMath.Log(MarketPrice[i] / initialPrice);
        voters = 0;
        for (var j = 0; j < votes.Length; j++)
        {
            if (j < (int)p.ByzantineNodes)
            {
                votes[j] = logPrice + p.ByzantineShift;
                voters += 1;
                continue;
            }

            var draws = tick.Words(j, i);
            var observed = Vec.Select(draws.Coarse2 < _refreshProbability, logPrice, ObservedLogPrice[j, i]);
            ObservedLogPrice[j, i] = observed;
            var upProbability = Vec.Select(NodeIsUp[j, i], 1.0 - _failureProbability, _recoveryProbability);
            var isUp = upProbability > draws.Coarse3;
            NodeIsUp[j, i] = isUp;
            voters += isUp.ToIndicator();
            var noise = p.NodeNoise > 0 ? p.NodeNoise * Gaussian.Inverse(draws.Uniform0) : 0;
            votes[j] = Vec.Select(isUp, observed + Bias[j, i] + noise, SortLast);
        }

        SortingNetwork.Sort(votes, _sortComparisons);
        var medianRank = Vec.Floor(0.5 * voters);
        var median = votes[0];
        for (var j = 1; j <= votes.Length / 2; j++)
        {
            median = Vec.Select(medianRank >= j, votes[j], median);
        }

        // The cap on the log price keeps the report finite if no node is up and the median is the sentinel.
        var report = initialPrice * LaneMath.Exp(Vec.Min(median, 40));
        report = Vec.Max(report, p.MinAnswer);
        return Vec.Min(report, p.MaxAnswer);
    }

    private void Push(in Tick tick, int i, Vec report, Mask canSend, Mask canInclude)
    {
        if (!p.MaxGasPrice.IsNone)
        {
            canInclude &= GasCost.GasPrice[i] <= p.MaxGasPrice;
        }

        var timeSinceSent = TimeSinceSent[i] + tick.Seconds;
        var inFlight = InFlight[i];
        var moved = (report > Sent[i] * (1 + p.Deviation)) | (report < Sent[i] * (1 - p.Deviation));
        var sends = canSend & !inFlight & (moved | (timeSinceSent >= p.Heartbeat));
        var wait = p.Latency + p.CongestionShare * ChainDelay[i];
        var remaining = Vec.Select(sends, wait, TimeToInclusion[i] - Vec.Where(canInclude, tick.Seconds));
        var value = Vec.Select(sends, report, Sent[i]);
        timeSinceSent = Vec.Select(sends, 0, timeSinceSent);
        inFlight |= sends;
        var isIncluded = inFlight & canInclude & (remaining <= 0);
        Sent[i] = value;
        TimeSinceSent[i] = timeSinceSent;
        TimeToInclusion[i] = Vec.Max(remaining, 0);
        InFlight[i] = inFlight & !isIncluded;
        IncludedPrice[i] = Vec.Select(isIncluded, value, IncludedPrice[i]);
        IncludedAge[i] = Vec.Select(isIncluded, timeSinceSent, IncludedAge[i] + tick.Seconds);
        Pushes[i] = isIncluded.ToIndicator();
        PushCost[i] = Vec.Where(isIncluded, GasCost.Compute(i, p.PushGas));
    }

    private void PublishAnswer(in Tick tick, int i, Mask up)
    {
        var answer = IncludedPrice[i];
        var age = IncludedAge[i];
        if (p.OsmDelay > 0)
        {
            var due = IsOsmUpdateDue[i] | _isOsmUpdate;
            var osmUpdates = due & up;
            OsmPrice[i] = Vec.Select(osmUpdates, OsmNextPrice[i], OsmPrice[i]);
            OsmNextPrice[i] = Vec.Select(osmUpdates, answer, OsmNextPrice[i]);
            IsOsmUpdateDue[i] = due & !osmUpdates;
            OsmAge[i] = Vec.Select(osmUpdates, OsmNextAge[i], OsmAge[i]) + tick.Seconds;
            OsmNextAge[i] = Vec.Select(osmUpdates, age, OsmNextAge[i] + tick.Seconds);
            answer = OsmPrice[i];
            age = OsmAge[i];
        }

        var timeSinceOutage = Vec.Where(up, TimeSinceOutage[i] + tick.Seconds);
        TimeSinceOutage[i] = timeSinceOutage;
        var inGrace = up & (timeSinceOutage < p.GracePeriod);
        var fresh = up & !inGrace & (IncludedAge[i] <= _staleAge);
        var status = new OracleStatus
        {
            Updates = up,
            IsFresh = fresh,
            IsFrozen = inGrace,
            Reverts = timeSinceOutage < p.GracePeriod,
        };
        OracleAnswer.Publish(tick, i, answer, age, status, MarketPrice[i]);
        NextPrice[i] = p.OsmDelay > 0 ? OsmNextPrice[i] : OracleAnswer.Price[i];
    }
}
