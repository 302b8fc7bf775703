using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Oracles;

/// <summary>Feed of many nodes whose median is pushed to the chain when it has moved, or when its heartbeat is due: the
/// oracle of Chainlink, with the delay of Maker's security module as an option.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds, market price P, node j of M:</para>
/// <code>
/// seen_j   = ln P with probability 1 - exp(-h/nodeDelay), else as it was
/// vote_j   = seen_j + bias_j + nodeNoise Z           bias_j ~ N(0, nodeBias) once a path; Z standard normal
///            ln P + byzantineShift of a byzantine node, which is always up
/// m        = vote number floor(n/2) of the n that are up, counted from 0 in rising order;  n at least quorum M
/// report   = clip(exp m, minAnswer, maxAnswer)
/// sent     when |report/last sent - 1| &gt; deviation, or heartbeat seconds after the last one; one at a time
/// lands    after latency + congestionShare * chain delay; not while the chain is down or its gas above gasPriceMax
/// halted   nothing is sent, lands or is paid for, and the security module stands still
/// price    = last landed;  with osmDelay the one that had landed at the full osmDelay before the last full one
/// reverts  with a gracePeriod only: during an outage of the chain or a halt, and for that long afterwards
/// fresh    = chain up, no halt, no revert, and the last landed at most staleAge old;  a stale price is still returned
/// </code>
/// <para>Nodes fail and come back as two-state chains that are up nodeAvailability of the time, in outages of
/// nodeOutage on average. Fewer than half of the nodes that vote, whatever they say, keep the median among honest
/// votes.</para>
/// <para>Driftless pushes by deviation alone are (deviation/volatility)^2 apart in the mean.</para>
/// <para>Sources: Chainlink ETH/USD on mainnet (heartbeat 3600 s, 31 nodes; deviation unverified), offchain reporting
/// (median, quorum 2/3); Maker OSM (3600 s); LUNA 2022 for the least answer; nodes: own model.</para>
/// </remarks>
[Component("push-feed", Family.Oracles)]
public sealed class PushFeed(PushFeed.Parameters p) : Component
{
    private const int NodesMax = 63, UpDraw = NodesMax, BiasDraw = 0;

    /// <summary>Where votes of nodes that are down are sorted to.</summary>
    private const double Nowhere = 1e9;

    private readonly int[] _order = SortingNetwork.Of((int)p.Nodes);
    private double _refresh, _fail, _recover, _staleAge;
    private bool _isHop;

    public sealed record Parameters : IChecked
    {
        /// <summary>What counts as false.</summary>
        public OracleAnswerParameters Answer { get; init; } = new();

        /// <summary>Nodes, 31 (Chainlink ETH/USD).</summary>
        [Bounds(1, NodesMax, Whole = true)] public Quantity<Count> Nodes { get; init; } = new(31);

        /// <summary>Share of the nodes that must be up for a report, 2/3 (offchain reporting).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Quorum { get; init; } = new(2.0 / 3);

        /// <summary>Standard deviation of the lasting bias of a node in ln price (own assumption).</summary>
        [Bounds(0, 0.5)] public Quantity<Number> NodeBias { get; init; } = new(0.0003);

        /// <summary>Standard deviation of the error of one vote in ln price (own assumption).</summary>
        [Bounds(0, 0.5)] public Quantity<Number> NodeNoise { get; init; } = new(0.0003);

        /// <summary>Mean age of the price a node has seen (own assumption).</summary>
        [Bounds(0, 3600)] public Quantity<Second> NodeDelay { get; init; } = new(6);

        /// <summary>Share of the time that a node is up (own assumption).</summary>
        [Bounds(0.01, 1)] public Quantity<Fraction> NodeAvailability { get; init; } = new(0.99);

        /// <summary>Mean length of an outage of a node (own assumption).</summary>
        [Bounds(1, 2_592_000)] public Quantity<Second> NodeOutage { get; init; } = new(3600);

        /// <summary>Nodes that say what an attacker wants.</summary>
        [Bounds(0, NodesMax, Whole = true)] public Quantity<Count> ByzantineNodes { get; init; } = new(0);

        /// <summary>Distance of their votes from ln of the market price.</summary>
        [Bounds(-5, 5)] public Quantity<Number> ByzantineShift { get; init; } = new(0.5);

        /// <summary>Relative move of the report that makes a push, 0.5 % (mainnet; 0.05 to 0.25 % on
        /// rollups).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Deviation { get; init; } = new(0.005);

        /// <summary>Longest time between two pushes, 3600 s (ETH/USD; 86,400 s for USDC/USD).</summary>
        [Bounds(1, 604_800)] public Quantity<Second> Heartbeat { get; init; } = new(3600);

        /// <summary>Time from the report to its inclusion on a calm chain, 40 s.</summary>
        [Bounds(0, 86_400)] public Quantity<Second> Latency { get; init; } = new(40);

        /// <summary>Share of the chain's delay of a standard bid that a push also waits: 0 for nodes that outbid all,
        /// above 1 for a gas policy that lags (own assumption).</summary>
        [Bounds(0, 100)] public Quantity<Number> CongestionShare { get; init; } = new(1);

        /// <summary>Gas price above which nodes do not push; none is no limit.</summary>
        [Bounds(0, 1e6, AllowsNone = true)]
        public Quantity<Gwei> GasPriceMax { get; init; } = new(Quantity.None);

        /// <summary>Gas of a push (unverified).</summary>
        [Bounds(0, 1e8)] public Quantity<Gas> PushGas { get; init; } = new(300_000);

        /// <summary>Lowest price that the feed reports (LUNA: 0.10 USD).</summary>
        [Bounds(0, 1e9)] public Quantity<UsdPerToken> MinAnswer { get; init; } = new(0);

        /// <summary>Highest price that the feed reports; none is no limit.</summary>
        [Bounds(1e-9, 1e12, AllowsNone = true)]
        public Quantity<UsdPerToken> MaxAnswer { get; init; } = new(Quantity.None);

        /// <summary>Age from which the price counts as stale in staleTime and in service levels, 14,400 s (Liquity).
        /// It stops no protocol: set maxPriceAge on the lender or exchange for that.</summary>
        [Bounds(1, 2_592_000)] public Quantity<Second> StaleAge { get; init; } = new(14_400);

        /// <summary>Delay of a security module that takes the price over at full multiples of it; 0 is none (Maker:
        /// 3600 s).</summary>
        [Bounds(0, 86_400)] public Quantity<Second> OsmDelay { get; init; } = new(0);

        /// <summary>Time after an outage of the chain, or a halt, in which the price is not used (sequencer grace
        /// period of rollups: 3600 s).</summary>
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

    /// <summary>Where its nodes run and look up prices.</summary>
    public Hosting Hosting { get; } = new();

    /// <summary>What it answers.</summary>
    public OracleAnswer OracleAnswer { get; } = new(p.Answer);

    /// <summary>What a push costs.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>Market price.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>1 while the chain is up; 1 without a chain.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>Expected delay of a standard bid; 0 without a chain.</summary>
    public Lane<Second> ChainDelay { get; } = Lane.Input<Second>("chain.delay", absent: 0);

    /// <summary>ln of the price a node has seen, over that of the start.</summary>
    public Lane<Number> Seen { get; } = Lane.State<Number>(rows: (int)p.Nodes);

    /// <summary>Lasting bias of a node.</summary>
    public Lane<Number> Bias { get; } = Lane.State<Number>(rows: (int)p.Nodes);

    /// <summary>1 while a node is up.</summary>
    public Lane<Fraction> NodeIsUp { get; } = Lane.State<Fraction>(1, (int)p.Nodes);

    /// <summary>Market price at the start.</summary>
    public Lane<UsdPerToken> PriceStart { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Last report sent.</summary>
    public Lane<UsdPerToken> Sent { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Seconds since it was sent.</summary>
    public Lane<Second> SinceSent { get; } = Lane.State<Second>();

    /// <summary>1 while it is on its way.</summary>
    public Lane<Fraction> InFlight { get; } = Lane.State<Fraction>();

    /// <summary>Seconds that its way still takes.</summary>
    public Lane<Second> Left { get; } = Lane.State<Second>();

    /// <summary>Last report landed.</summary>
    public Lane<UsdPerToken> Landed { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Seconds since it was made.</summary>
    public Lane<Second> LandedAge { get; } = Lane.State<Second>();

    /// <summary>Price that the security module shows.</summary>
    public Lane<UsdPerToken> Shown { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Price that it shows next.</summary>
    public Lane<UsdPerToken> Next { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Seconds since the price was made that the security module shows.</summary>
    public Lane<Second> ShownAge { get; } = Lane.State<Second>();

    /// <summary>Seconds since the price was made that it shows next.</summary>
    public Lane<Second> NextAge { get; } = Lane.State<Second>();

    /// <summary>1 while the module has to take over a price.</summary>
    public Lane<Fraction> IsDue { get; } = Lane.State<Fraction>();

    /// <summary>Seconds since the chain came up, or a halt ended.</summary>
    public Lane<Second> SinceUp { get; } = Lane.State<Second>();

    /// <summary>Pushes landed.</summary>
    [Bounds(0)] public Lane<Count> Pushes { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Gas paid for pushes.</summary>
    [Bounds(0)] public Lane<Usd> PushCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>1 while too few nodes are up for a report; share of time as a measure.</summary>
    [Bounds(0, 1)] public Lane<Fraction> WithoutQuorum { get; } = Lane.Output<Fraction>(0, Over.Mean);

    protected override void Start(in Tick tick, int i)
    {
        PriceStart[i] = Sent[i] = Landed[i] = Shown[i] = Next[i] = OracleAnswer.Price[i] = MarketPrice[i];
        SinceUp[i] = p.GracePeriod;
        for (var j = 0; j < Bias.Rows; j++)
        {
            Bias[j, i] = p.NodeBias * Gaussian.Inverse(tick.PathUniform(BiasDraw + j, i));
            NodeIsUp[j, i] = (tick.PathUniform(UpDraw + j, i) < p.NodeAvailability).AsOne();
        }
    }

    protected override void Begin(in Tick tick)
    {
        _refresh = p.NodeDelay > 0 ? -LaneMath.Expm1(-tick.Seconds / p.NodeDelay) : 1;

        // Two states with the rates 1/outage up and (1 - a)/(a outage) down, which together are 1/(a outage).
        var mixed = -LaneMath.Expm1(-tick.Seconds / (p.NodeAvailability * p.NodeOutage));
        (_fail, _recover) = ((1 - p.NodeAvailability) * mixed, p.NodeAvailability * mixed);
        _isHop = p.OsmDelay > 0 && tick.Ends(p.OsmDelay);

        // Within a tick longer than the heartbeat prices land that nobody sees one by one.
        _staleAge = p.StaleAge + (tick.Seconds > p.Heartbeat ? tick.Seconds : 0);
    }

    protected override void Step(in Tick tick, int i)
    {
        var report = Report(tick, i, out var voters);
        Hosting.Pay(i);
        report = Hosting.Tell(i, report);
        var hasQuorum = Hosting.Agrees(i) & (voters >= Math.Ceiling(p.Quorum * p.Nodes - 1e-9)) & (voters > 0);
        WithoutQuorum[i] = (!hasQuorum).AsOne();
        var isOpen = OracleAnswer.IsOpen(i);
        var isUp = isOpen & (ChainIsUp[i] >= 0.5);
        Push(tick, i, report, hasQuorum & isOpen, isUp);
        Reply(tick, i, isUp);
    }

    /// <summary>Median of the nodes that are up, clipped.</summary>
    [SkipLocalsInit]
    private Vec Report(in Tick tick, int i, out Vec voters)
    {
        Span<Vec> votes = stackalloc Vec[(int)p.Nodes];
        var start = PriceStart[i];
        var fair = LaneMath.Log(MarketPrice[i] / start);
        voters = 0;
        for (var j = 0; j < votes.Length; j++)
        {
            if (j < (int)p.ByzantineNodes)
            {
                votes[j] = fair + p.ByzantineShift;
                voters += 1;
                continue;
            }

            var words = tick.Words(j, i);
            var own = Vec.Select(words.Coarse2 < _refresh, fair, Seen[j, i]);
            Seen[j, i] = own;
            var isUp = Vec.Select(NodeIsUp[j, i] > 0.5, 1.0 - _fail, _recover) > words.Coarse3;
            NodeIsUp[j, i] = isUp.AsOne();
            voters += isUp.AsOne();
            var noise = p.NodeNoise > 0
                ? p.NodeNoise * Gaussian.Inverse(words.Uniform0)
                : 0;
            votes[j] = Vec.Select(isUp, own + Bias[j, i] + noise, Nowhere);
        }

        SortingNetwork.Sort(votes, _order);
        var half = Vec.Floor(0.5 * voters);
        var median = votes[0];
        for (var j = 1; j <= votes.Length / 2; j++)
        {
            median = Vec.Select(half >= j, votes[j], median);
        }

        var report = start * LaneMath.Exp(Vec.Min(median, 40));
        report = Vec.Max(report, p.MinAnswer);
        return Vec.Min(report, p.MaxAnswer);
    }

    private void Push(in Tick tick, int i, Vec report, Mask canSend, Mask moves)
    {
        if (!p.GasPriceMax.IsNone)
        {
            moves &= GasBill.GasPrice[i] <= p.GasPriceMax;
        }

        var since = SinceSent[i] + tick.Seconds;
        var flying = InFlight[i] > 0.5;
        var moved = (report > Sent[i] * (1 + p.Deviation)) | (report < Sent[i] * (1 - p.Deviation));
        var sends = canSend & !flying & (moved | (since >= p.Heartbeat));
        var wait = p.Latency + p.CongestionShare * ChainDelay[i];
        var rest = Vec.Select(sends, wait, Left[i] - Vec.Where(moves, tick.Seconds));
        var value = Vec.Select(sends, report, Sent[i]);
        since = Vec.Select(sends, 0, since);
        flying |= sends;
        var lands = flying & moves & (rest <= 0);
        Sent[i] = value;
        SinceSent[i] = since;
        Left[i] = Vec.Max(rest, 0);
        InFlight[i] = (flying & !lands).AsOne();
        Landed[i] = Vec.Select(lands, value, Landed[i]);
        LandedAge[i] = Vec.Select(lands, since, LandedAge[i] + tick.Seconds);
        Pushes[i] = lands.AsOne();
        PushCost[i] = Vec.Where(lands, GasBill.Of(i, p.PushGas));
    }

    private void Reply(in Tick tick, int i, Mask up)
    {
        var (answer, age) = (Landed[i], LandedAge[i]);
        if (p.OsmDelay > 0)
        {
            var due = _isHop ? new Vec(1.0) : IsDue[i];
            var takes = (due > 0.5) & up;
            Shown[i] = Vec.Select(takes, Next[i], Shown[i]);
            Next[i] = Vec.Select(takes, answer, Next[i]);
            IsDue[i] = Vec.Select(takes, 0, due);
            ShownAge[i] = Vec.Select(takes, NextAge[i], ShownAge[i]) + tick.Seconds;
            NextAge[i] = Vec.Select(takes, age, NextAge[i] + tick.Seconds);
            (answer, age) = (Shown[i], ShownAge[i]);
        }

        var running = Vec.Where(up, SinceUp[i] + tick.Seconds);
        SinceUp[i] = running;
        var inGrace = up & (running < p.GracePeriod);
        var fresh = up & !inGrace & (LandedAge[i] <= _staleAge);
        var status = new OracleStatus
        {
            Updates = up,
            IsFresh = fresh,
            IsFrozen = inGrace,
            Reverts = running < p.GracePeriod,
        };
        OracleAnswer.Publish(tick, i, answer, age, status, MarketPrice[i]);
    }
}
