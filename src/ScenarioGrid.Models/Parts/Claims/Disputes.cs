namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>Parameters of <see cref="Disputes"/>.</summary>
public sealed record DisputesParameters : PartParameters, IConstrainedParameters
{
    /// <summary>
    /// Challenge window: the time on the honest party's clock, after which an undisputed claim is final (302,400 s in
    /// the OP Stack).
    /// </summary>
    [DelaysLosses(Multiple = 2, FollowsAttack = true)]
    [Sourced("OP Stack")] [RiskTerm(Looser.Neither)]
    [Bounds(1, 5_184_000)] public Quantity<Second> Window { get; init; } = new(302_400);

    /// <summary>
    /// Number of moves that the honest party must get included to refute a claim: 37 of the 73 levels in the OP Stack,
    /// and 72 in BoLD, Arbitrum's dispute protocol.
    /// </summary>
    [Sourced("OP Stack")]
    [Bounds(1, 1000, IsInteger = true)] public Quantity<Count> Moves { get; init; } = new(37);

    /// <summary>
    /// Minimum time on the honest party's clock at the start of each later turn (10,800 s in the OP Stack).
    /// </summary>
    [Sourced("OP Stack")] [DelaysLosses(FollowsAttack = true)]
    [Bounds(0, 604_800)] public Quantity<Second> ClockExtension { get; init; } = new(10_800);

    /// <summary>Time that the dishonest party takes per move. The total is capped at the window (unverified).</summary>
    [DelaysNoLosses]
    [Bounds(0, 604_800)] public Quantity<Second> StallTime { get; init; } = new(3600);

    /// <summary>Number of watchers that would challenge a fraudulent claim (unverified).</summary>
    [RiskTerm(Looser.Lower)]
    [Bounds(0, 1000, IsInteger = true)] public Quantity<Count> Watchers { get; init; } = new(5);

    /// <summary>
    /// Probability that a watcher is present at all during a challenge window (unverified). It is not an uptime.
    /// Outages that are shorter than the window belong in detectionTime.
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> WatcherPresence { get; init; } = new(0.95);

    /// <summary>
    /// Probability that all watchers are offline together when a fraudulent claim is made (unverified).
    /// </summary>
    [DisplayName("probability that all watchers are offline")]
    [Bounds(0, 1)] public Quantity<Fraction> CommonCause { get; init; } = new(0.001);

    /// <summary>
    /// Mean time for one online watcher to detect a fraudulent claim and respond. 0 means immediately (unverified).
    /// On a bridge, it is also the mean time until an exploited bug is noticed.
    /// </summary>
    [DelaysLosses(Multiple = 5, FollowsAttack = true)]
    [Bounds(0, 31_536_000)] public Quantity<Second> DetectionTime { get; init; } = new(600);

    /// <summary>
    /// Probability that the dispute game upholds a fraudulent claim although every honest move was included
    /// (unverified).
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> DisputeErrorProbability { get; init; } = new(0.001);

    /// <summary>Probability per block that builders begin to censor challenges (unverified).</summary>
    [Bounds(0, 0.5)] public Quantity<Fraction> CensorshipOnset { get; init; } = new(0.02);

    /// <summary>Probability per block that builders stop censoring challenges (unverified).</summary>
    [Bounds(0, 0.5)] public Quantity<Fraction> CensorshipEnd { get; init; } = new(0.05);

    /// <summary>
    /// Inclusion probability under censorship, relative to that without it: 0.1 when 90 % of builders censor
    /// (unverified).
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> CensoredInclusion { get; init; } = new(0.1);

    /// <summary>
    /// True if fraudulent claims are timed to start during censorship. Otherwise they start at any time.
    /// </summary>
    public bool WaitsForCensorship { get; init; } = true;

    /// <summary>
    /// Maximum number of fraudulent claims per year, reached when fraud is clearly profitable. Typically 0.01 to 0.1
    /// (unverified). None is made while another is open.
    /// </summary>
    [Bounds(0, 100_000), Uncertain("more fraud", AdverseDirection.Higher)]
    public Quantity<PerYear> FraudRate { get; init; } = new(0.05);

    /// <summary>
    /// Exponent of the logit decision to commit fraud. At 0, half of the possible claims are made regardless of profit.
    /// At 32, almost only the profitable ones are made.
    /// </summary>
    [DisplayName("sensitivity of attackers to profit")]
    [Bounds(0, 32)] public Quantity<Number> Rationality { get; init; } = new(4);

    /// <summary>Share of the total value that a fraudulent claim would steal.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> ClaimShare { get; init; } = new(1);

    /// <summary>
    /// Bond posted with a claim and lost if the claim is refuted: 3600 ETH in BoLD, valued at 2000 USD per ETH.
    /// </summary>
    [Sourced("BoLD")] [RiskTerm(Looser.Lower)]
    [Bounds(0, 1e10)] public Quantity<Usd> Bond { get; init; } = new(7_200_000);

    /// <summary>
    /// Bond posted with a challenge and lost if the challenge fails: 555 ETH in BoLD, valued at 2000 USD per ETH.
    /// </summary>
    [Sourced("BoLD")] [RiskTerm(Looser.Neither)]
    [Bounds(1, 1e10)] public Quantity<Usd> ChallengeBond { get; init; } = new(1_110_000);

    /// <summary>
    /// Griefing challenges per year, which dispute honest state roots only to delay them (unverified).
    /// </summary>
    [Bounds(0, 100_000)] public Quantity<PerYear> GriefRate { get; init; } = new(0.1);

    /// <summary>
    /// Total value of bonds that griefers are willing to lose to delay honest state roots (unverified).
    /// </summary>
    [Bounds(0, 1e11)] public Quantity<Usd> GriefBudget { get; init; } = new(10_000_000);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        const double BlockSeconds = 12;
        if (Window < Moves * BlockSeconds)
        {
            yield return ("window", $"window is {Window.Value:0.##} s, but {Moves.Value} moves take at least "
                + $"{Moves * BlockSeconds:0} s at one block each; increase window or reduce moves");
        }
    }
}

/// <summary>
/// Optimistic dispute game. A fraudulent claim is accepted unless watchers refute it within the challenge window.
/// Griefers can also challenge honest claims. A claim is an assertion that a contract cannot check by itself, such as a
/// rollup's state root, a bridge message or an oracle's answer.
/// </summary>
/// <remarks>
/// <para>
/// W is the window, V the value claimed and r the cost of capital. There are n watchers, each present during the window
/// with probability a. P is the probability that a fraudulent claim succeeds without censorship.
/// </para>
/// <code>
/// missed     = (1 - a + a * exp(-W / detectionTime))^n        every watcher is absent or too slow
/// P          = 1 - (1 - commonCause) * (1 - missed) * (1 - disputeErrorProbability)
/// cost       = (1 - P) * bond + r * bond * W
/// claim rate = fraudRate / (1 + (cost / (P * V))^rationality)
/// </code>
/// <para>
/// A dispute is simulated block by block, and is timed like a chess game. The honest party's clock starts at W and runs
/// only during its turn. Once a watcher has detected the claim, each block includes the honest move with the chain's
/// inclusion probability, less the share that attackers censor. After each move the claimant takes stallTime, and the
/// honest clock is raised to at least clockExtension. After the required number of moves, the claim is refuted and its
/// bond is slashed. If the clock runs out first, the claim is accepted.
/// </para>
/// <para>
/// Builders also censor at random. Such a period starts with probability censorshipOnset per block and ends with
/// probability censorshipEnd. It multiplies the inclusion probability by censoredInclusion.
/// </para>
/// <para>
/// At most one fraudulent claim and one griefing challenge are open at a time. A claim submitted while another is open
/// is ignored. All clocks stop while the chain is halted. While the hosts of a bridge are down, its watchers neither
/// detect a claim nor make a move, and their clock runs on.
/// </para>
/// <para>Sources: ethereum-optimism/specs at fd72cf7 (clocks, bonds); OffchainLabs/nitro-contracts at 6748733 (stakes);
/// Alvarez et al., "BoLD: Fast and Cheap Dispute Resolution" (moves). The rest is derived for this model.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="capitalCost">Annual cost of capital for locked bonds.</param>
public sealed class Disputes(DisputesParameters p, double capitalCost) : Part
{
    /// <summary>Detection time of a claim that is never detected. It is longer than any scenario.</summary>
    private const double Never = 1e18;

    /// <summary>Share of a block time below which a remaining time is treated as rounding error.</summary>
    private const double RoundingTolerance = 1e-6;

    private const int FirstBlockDraw = 100;

    private readonly double _griefTime = Math.Min(p.Window, p.Moves * p.StallTime);

    private readonly double _fraudCost =
        (1 - ComputeFraudProbability(p)) * p.Bond + p.Bond * capitalCost * p.Window / Tick.SecondsPerYear;

    private readonly double _censoredShare = InitialCensorshipProbability(p);

    private double _fraudProbability;
    private double _griefProbability;

    /// <summary>Probability per block that a challenge bidding the standard tip is included.</summary>
    public Lane<Fraction> ParentInclusion { get; } = Lane.Input<Fraction>("chain.inclusion");

    /// <summary>Number of blocks that the parent chain produces in the tick.</summary>
    public Lane<Block> ParentBlocks { get; } = Lane.Input<Block>("chain.blocks");

    /// <summary>Share of challenge transactions that attackers suppress.</summary>
    public Lane<Fraction> Censorship { get; } = Lane.Inbox<Fraction>();

    /// <summary>Value of a fraudulent claim that an attacker submits in this tick, or 0 if there is none.</summary>
    public Lane<Usd> FraudClaim { get; } = Lane.Inbox<Usd>();

    /// <summary>Value of the open fraudulent claim.</summary>
    public Lane<Usd> Claim { get; } = Lane.State<Usd>();

    /// <summary>Time left on the honest clock.</summary>
    public Lane<Second> Clock { get; } = Lane.State<Second>();

    /// <summary>Time until a watcher detects the open fraudulent claim.</summary>
    public Lane<Second> TimeToDetection { get; } = Lane.State<Second>();

    /// <summary>Number of honest moves still needed to refute the claim.</summary>
    public Lane<Count> MovesLeft { get; } = Lane.State<Count>();

    /// <summary>Time until the claimant has made its move.</summary>
    public Lane<Second> TimeToReply { get; } = Lane.State<Second>();

    /// <summary>Fraction of a block of the parent chain that is carried over to the next tick of a dispute.</summary>
    public Lane<Block> BlockRemainder { get; } = Lane.State<Block>();

    /// <summary>True while builders censor challenges to the open claim.</summary>
    public FlagLane IsCensored { get; } = FlagLane.State();

    /// <summary>True if the dispute game will reach the wrong verdict.</summary>
    public FlagLane HasDisputeError { get; } = FlagLane.State();

    /// <summary>
    /// True if a success of the latest claim is not covered by <see cref="FraudProbability"/>. This is the case if an
    /// attack in the scenario made the claim, or if it can only succeed through censorship or congestion.
    /// </summary>
    public FlagLane IsOutsideFraudProbability { get; } = FlagLane.State();

    /// <summary>True while the hosts of the watchers are down.</summary>
    public FlagLane AreWatchersDown { get; } = FlagLane.State();

    /// <summary>True if the open claim has been challenged.</summary>
    public FlagLane IsDisputed { get; } = FlagLane.State();

    /// <summary>True while a griefing challenge is open.</summary>
    public FlagLane IsGriefed { get; } = FlagLane.State();

    /// <summary>Time until the griefing challenge ends.</summary>
    public Lane<Second> GriefTimeRemaining { get; } = Lane.State<Second>();

    /// <summary>Bonds of an open fraudulent claim and of open challenges, but not those of honest claims.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Balance("usd")] [Bounds(0)] public Lane<Usd> BondsLocked { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>True while a fraudulent claim is open.</summary>
    public FlagLane ClaimIsLive { get; } = FlagLane.Output();

    /// <summary>
    /// Probability that a fraudulent claim made now succeeds without censorship, because the watchers are offline or
    /// too slow, or because the dispute game reaches the wrong verdict.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> FraudProbability { get; } = Lane.Output<Fraction>(ComputeFraudProbability(p));

    /// <summary>Number of moves needed to refute a claim. A censorship attack reads this value.</summary>
    public Lane<Count> MovesToRefute { get; } = Lane.Output<Count>(p.Moves);

    /// <summary>Time within which a claim must be refuted. A censorship attack reads this value.</summary>
    [Bounds(0)] public Lane<Second> ClaimWindow { get; } = Lane.Output<Second>(p.Window);

    /// <summary>Bond that a refuted claim loses. A censorship attack reads this value.</summary>
    [Bounds(0)] public Lane<Usd> ClaimBond { get; } = Lane.Output<Usd>(p.Bond);

    /// <summary>Value that a fraudulent claim could steal.</summary>
    [Bounds(0)] public Lane<Usd> Claimable { get; } = Lane.Output<Usd>();

    /// <summary>Number of fraudulent claims made in the tick.</summary>
    [Bounds(0, 1)] public Lane<Count> FraudulentClaims { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Number of open disputes, including griefing challenges.</summary>
    [Bounds(0, 2)] public Lane<Count> OpenDisputes { get; } = Lane.Output<Count>(0, Aggregation.Mean);

    /// <summary>Cumulative bonds slashed from refuted claims.</summary>
    [Bounds(0)] public Lane<Usd> Slashed { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cumulative bonds lost by griefing challenges.</summary>
    [Bounds(0)] public Lane<Usd> GriefBurn { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Bonds posted in the tick.</summary>
    [Inflow("usd")] public Lane<Usd> BondsIn { get; } = Lane.State<Usd>();

    /// <summary>Bonds returned, paid out or burned in the tick.</summary>
    [Outflow("usd")] public Lane<Usd> BondsOut { get; } = Lane.State<Usd>();

    /// <summary>Probability that a fraudulent claim succeeds, as estimated by the attacker.</summary>
    public double EstimatedFraudProbability => FraudProbability.Initial;

    /// <summary>Computes the per-tick values that all paths share.</summary>
    public void Begin(in Tick tick)
    {
        _fraudProbability = -LaneMath.Expm1(-p.FraudRate * tick.Years);
        _griefProbability = -LaneMath.Expm1(-p.GriefRate * tick.Years);
    }

    /// <summary>
    /// Returns the share of potential attackers who would make a fraudulent claim, given the total value that can be
    /// claimed and the cost of forging a proof.
    /// </summary>
    public Vec AttackerShare(Vec total, Vec forgeryCost)
    {
        var expectedGain = EstimatedFraudProbability * p.ClaimShare * total;
        return LogitAttackChoice.Share(_fraudCost + forgeryCost, expectedGain, p.Rationality);
    }

    /// <summary>Returns the annual rate of fraudulent claims that succeed without censorship or a proof.</summary>
    /// <param name="total">Total value that can be claimed.</param>
    /// <param name="outageProbability">Probability that the hosts are down for the whole window of a claim.</param>
    public Vec GetFraudRate(Vec total, Vec outageProbability = default) =>
        p.FraudRate * AttackerShare(total, 0) * AddOutage(outageProbability);

    /// <summary>Records the state of the watchers' hosts. Call it before <see cref="Open"/>.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="isDown">The paths on which the hosts are down.</param>
    /// <param name="persistence">Probability that an outage lasts for another window.</param>
    public void ObserveHosts(int i, Mask isDown, Vec persistence)
    {
        AreWatchersDown[i] = isDown;
        FraudProbability[i] = AddOutage(Vec.Where(isDown, persistence));
    }

    /// <summary>Opens a fraudulent claim, either at random or because an attacker has submitted one.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="uniform">Uniform draw that decides whether a random claim is considered.</param>
    /// <param name="total">Total value that can be claimed.</param>
    /// <param name="forgeryCost">Cost of forging a proof, or 0 if no proof is required.</param>
    public void Open(in Tick tick, int i, Vec uniform, Vec total, Vec forgeryCost)
    {
        BondsIn[i] = 0;
        BondsOut[i] = 0;
        Claimable[i] = total;
        var hasNoClaim = !ClaimIsLive[i];
        var attacked = hasNoClaim & (FraudClaim[i] > forgeryCost);
        var spontaneous = hasNoClaim & !attacked & (uniform < _fraudProbability);
        if (spontaneous.Any)
        {
            var cost = _fraudCost + forgeryCost;
            var expectedGain = EstimatedFraudProbability * p.ClaimShare * total;
            spontaneous &= LogitAttackChoice.Attacks(tick.Uniform(2, i), cost, expectedGain, p.Rationality);
        }

        var starts = attacked | spontaneous;
        FraudulentClaims[i] = starts.ToIndicator();
        if (starts.Any)
        {
            StartClaim(tick, i, starts, Vec.Min(total, Vec.Select(attacked, FraudClaim[i], p.ClaimShare * total)));
            var isMissed = AreWatchersDown[i] | (TimeToDetection[i] >= p.Window);
            var isCoveredByProbability = spontaneous & (HasDisputeError[i] | isMissed);
            IsOutsideFraudProbability[i] = Mask.Select(starts, !isCoveredByProbability, IsOutsideFraudProbability[i]);
        }
    }

    /// <summary>Returns the probability that a claim succeeds, given that of an outage throughout its window.</summary>
    private Vec AddOutage(Vec probability) => EstimatedFraudProbability + (1 - EstimatedFraudProbability) * probability;

    private void StartClaim(in Tick tick, int i, Mask starts, Vec value)
    {
        var watcherDraws = tick.Words(3, i);
        var outcomeDraws = tick.Words(4, i);
        var censorshipDraws = tick.Words(5, i);
        var online = Counts.Binomial(p.Watchers, p.WatcherPresence, watcherDraws.Uniform0);
        online = Vec.Where(!(watcherDraws.Uniform1 < p.CommonCause), online);
        var detectionTime = -LaneMath.Log(outcomeDraws.Uniform0) * p.DetectionTime / Vec.Max(online, 1);
        var wait = Vec.Select(online > 0, Vec.Min(detectionTime, Never), Never);
        var isCensored = censorshipDraws.Uniform0 < _censoredShare;
        ClaimIsLive[i] |= starts;
        BlockRemainder[i] = Vec.Where(!starts, BlockRemainder[i]);
        Claim[i] = Vec.Select(starts, value, Claim[i]);
        Clock[i] = Vec.Select(starts, p.Window, Clock[i]);
        TimeToDetection[i] = Vec.Select(starts, wait, TimeToDetection[i]);
        MovesLeft[i] = Vec.Select(starts, p.Moves, MovesLeft[i]);
        TimeToReply[i] = Vec.Where(!starts, TimeToReply[i]);
        IsCensored[i] = Mask.Select(starts, isCensored, IsCensored[i]);
        HasDisputeError[i] = Mask.Select(starts, outcomeDraws.Uniform1 < p.DisputeErrorProbability, HasDisputeError[i]);
        BondsIn[i] += Vec.Where(starts, p.Bond);
    }

    /// <summary>
    /// Simulates the dispute for each block of the tick. Returns the paths on which the fraudulent claim is accepted.
    /// </summary>
    public Mask SimulateDispute(in Tick tick, int i, Mask up)
    {
        if (ClaimIsLive[i].None)
        {
            return ClaimIsLive[i];
        }

        var clock = Clock[i];
        var timeToDetection = TimeToDetection[i];
        var movesLeft = MovesLeft[i];
        var timeToReply = TimeToReply[i];
        var censored = IsCensored[i];
        var stall = Math.Min(p.StallTime, p.Window / p.Moves);
        var extension = Math.Min(p.ClockExtension, p.Window);
        var blocks = TakeBlocks(i, up);
        var rounds = Vec.Max(blocks, 1);
        var blockTime = Vec.Where(up, tick.Seconds / rounds);
        var tolerance = blockTime * RoundingTolerance;
        var normalInclusion = ParentInclusion[i] * (1 - Vec.Clamp(Censorship[i], 0, 1));
        normalInclusion = Vec.Where(blocks > 0, normalInclusion);
        var censoredInclusion = normalInclusion * p.CensoredInclusion;
        var live = ClaimIsLive[i];
        Mask refuted = false;
        Mask expired = false;
        for (var block = 0; ; block++)
        {
            var active = live & (rounds > block);
            if (!active.Any)
            {
                break;
            }

            var draw = tick.Words(FirstBlockDraw + block, i);
            var isClaimantTurn = active & (timeToReply > tolerance);
            var isHonestTurn = active & !isClaimantTurn;
            timeToReply = Vec.Select(isClaimantTurn, Vec.Max(timeToReply - blockTime, 0), timeToReply);
            var isWatched = isHonestTurn & !AreWatchersDown[i];
            timeToDetection -= Vec.Where(isWatched, blockTime);
            clock -= Vec.Where(isHonestTurn, blockTime);
            var inclusion = Vec.Select(censored, censoredInclusion, normalInclusion);
            var included = isWatched & (timeToDetection <= tolerance) & (draw.Uniform0 < inclusion);
            movesLeft -= included.ToIndicator();
            var won = included & (movesLeft <= 0);
            var continues = included & !won;
            timeToReply = Vec.Select(continues, stall, timeToReply);
            clock = Vec.Select(continues, Vec.Max(clock, extension), clock);
            var lost = isHonestTurn & !won & (clock <= tolerance);
            var switchProbability = Vec.Select(censored, p.CensorshipEnd, p.CensorshipOnset);
            censored ^= active & (blocks > 0) & (draw.Uniform1 < switchProbability);
            refuted |= won;
            expired |= lost;
            live &= !(won | lost);
        }

        Clock[i] = clock;
        TimeToDetection[i] = timeToDetection;
        MovesLeft[i] = movesLeft;
        TimeToReply[i] = timeToReply;
        IsCensored[i] = censored;
        return Settle(i, refuted, expired);
    }

    /// <summary>Returns the number of whole blocks in the tick, and carries the remainder over.</summary>
    private Vec TakeBlocks(int i, Mask up)
    {
        var expected = Vec.Where(ClaimIsLive[i], BlockRemainder[i] + Vec.Where(up, ParentBlocks[i]));
        var blocks = Vec.Max(Vec.Floor(expected + 0.5), 0);
        BlockRemainder[i] = Vec.Select(ClaimIsLive[i], expected - blocks, BlockRemainder[i]);
        return blocks;
    }

    private Mask Settle(int i, Mask refuted, Mask expired)
    {
        var challenged = ClaimIsLive[i] & (MovesLeft[i] < p.Moves) & !IsDisputed[i];
        BondsIn[i] += Vec.Where(challenged, p.ChallengeBond);
        IsDisputed[i] |= challenged;
        var isOver = refuted | expired;
        if (!isOver.Any)
        {
            return isOver;
        }

        var accepted = expired | (refuted & HasDisputeError[i]);
        Slashed[i] += Vec.Where(isOver & !accepted, p.Bond);
        BondsOut[i] += Vec.Where(isOver, p.Bond + IsDisputed[i].ToIndicator() * p.ChallengeBond);
        ClaimIsLive[i] &= !isOver;
        IsDisputed[i] &= !isOver;
        return accepted;
    }

    /// <summary>
    /// Advances griefing challenges. Each one delays all withdrawals and loses its bond when it ends.
    /// <paramref name="running"/> is the number of seconds of the tick during which dispute clocks run.
    /// </summary>
    public void StepGriefing(int i, Vec uniform, Vec running)
    {
        var open = IsGriefed[i];
        var starts = !open & (uniform < _griefProbability) & (GriefBurn[i] + p.ChallengeBond <= p.GriefBudget);
        open |= starts;
        var timeLeft = Vec.Select(starts, _griefTime, GriefTimeRemaining[i] - Vec.Where(open, running));
        var isOver = open & !starts & (timeLeft <= 0);
        BondsIn[i] += Vec.Where(starts, p.ChallengeBond);
        BondsOut[i] += Vec.Where(isOver, p.ChallengeBond);
        GriefBurn[i] += Vec.Where(isOver, p.ChallengeBond);
        IsGriefed[i] = open & !isOver;
        GriefTimeRemaining[i] = Vec.Where(open & !isOver, timeLeft);
    }

    /// <summary>Publishes the locked bonds and the number of open disputes.</summary>
    public void Publish(int i)
    {
        OpenDisputes[i] = IsDisputed[i].ToIndicator() + IsGriefed[i].ToIndicator();
        BondsLocked[i] = ClaimIsLive[i].ToIndicator() * p.Bond + OpenDisputes[i] * p.ChallengeBond;
    }

    private static double InitialCensorshipProbability(DisputesParameters p)
    {
        if (p.CensorshipOnset <= 0)
        {
            return 0;
        }

        return p.WaitsForCensorship ? 1 : p.CensorshipOnset / (p.CensorshipOnset + p.CensorshipEnd);
    }

    private static double ComputeFraudProbability(DisputesParameters p)
    {
        var tooSlow = p.DetectionTime > 0 ? LaneMath.Exp(-p.Window.Value / p.DetectionTime.Value) : 0;
        var missed = LaneMath.Pow(1 - p.WatcherPresence + p.WatcherPresence * tooSlow, p.Watchers);
        return 1 - (1 - p.CommonCause) * (1 - missed) * (1 - p.DisputeErrorProbability);
    }
}
