using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Governance;

/// <summary>
/// Token-holder governance with a vote, a timelock before execution, and guardians who can veto a proposal.
/// </summary>
/// <remarks>
/// <para>
/// D is votingDelay, V is votingPeriod and L is the timelock, all in seconds. Z is a standard normal variable.
/// </para>
/// <code>
/// Pr(a delegate votes in time) = 1 - exp(-(D + V) / meanVotingTime)
/// votes against                = honestVotes * exp(turnoutSpread * Z) * share of voting power that votes in time
/// quorumProbability            = Pr(these votes reach the quorum)
/// decisionTime                 = (D + V) / quorumProbability + L
/// stolen                       = treasury - exitLimit * L
/// passProbability              = Pr(time to notice + time to gather > D + V + L)        1 without guardians
/// </code>
/// <para>
/// The attacker's tokens are counted at the end of D, or at the moment of the proposal if D is 0. A malicious proposal
/// passes after D + V if they reach the quorum and exceed the votes against. It is executed after D + V + L.
/// </para>
/// <para>
/// During their term, the guardians veto the proposal once they have noticed it and k of the n guardians are online.
/// The time to notice is the sum of noticeStages exponential times, with the total mean detectionTime. The time to
/// gather is 0 if k guardians are online, and exponential otherwise.
/// </para>
/// <para>
/// Every decision needs a quorum, including the response to a crash. A <c>pause-guard</c> that is
/// connected to this governance waits decisionTime. A useful proposal receives as many votes as are cast against a
/// malicious one. A vote that misses the quorum is repeated, with an independent turnout.
/// </para>
/// <para>
/// Only one malicious proposal is open at a time. Honest holders are assumed to recognise a malicious proposal, and
/// vetoes are never abused. The measure passProbability ignores the time that guardians take to sign.
/// </para>
/// <para>
/// Sources: Compound's governor (delay 13,140 blocks, period 19,710, quorum 400,000, timelock 2 days); its guardians, 4
/// of 8, since August 2024; Beanstalk, April 2022, for votes that count immediately. The probabilities are derived for
/// this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   dao: {kind: token-governance, treasury: 24M USD, quorum: 400k tokens,
///     timelock: 2d}
/// </code></example>
[Component("token-governance", Family.Governance)]
[Protocol("Governor Bravo", "OpenZeppelin Governor", Scope = "Generic model of a vote, a timelock and a veto.")]
[DefiningMechanism("the vote", "quorum", "honestVotes")]
[MainParameters(
    "treasury", "quorum", "timelock", "votingDelay", "votingPeriod", "honestVotes", "guardians", "vetoThreshold",
    "detectionTime", "availability")]
[MainMeasures("isCaptured", "stolen", "decisionTime", "quorumProbability")]
public sealed class TokenGovernance(TokenGovernance.Parameters p) : Component
{
    private const double TenYears = 10 * Tick.SecondsPerYear;
    private const int TurnoutDraw = 0;
    private const int AttendanceDraw = 1;
    private const int ClockDraw = 2;
    private const int NoticeDraw = 3;
    private const int DelegateDraw = 100;

    private readonly int[] _delegateWeights = CreateDelegates(p).Weights;

    private readonly double _executionDelay = p.VotingDelay + p.VotingPeriod + p.Timelock;
    private readonly double _votingProbability = VotingProbability(p);
    private readonly double _meanStageTime = p.DetectionTime / p.NoticeStages;
    private readonly double _meanGatheringTime = MeanTimeToQuorum(p);

    private readonly double _quorumOnlineProbability =
        BinomialTail.AtLeast((int)p.Guardians, (int)p.VetoThreshold, p.Attendance.Availability);

    public sealed record Parameters : IConstrainedParameters, IAttackRoutes
    {
        /// <summary>
        /// Time from a proposal until the snapshot of voting power (Compound: 44 h). With 0, flash-loaned tokens can
        /// vote.
        /// </summary>
        [RiskTerm(Looser.Neither)] [DelaysLosses(FollowsAttack = true)]
        [Bounds(0, 31_536_000)] public Quantity<Second> VotingDelay { get; init; } = new(0);

        /// <summary>Duration of the vote (Compound: 66 h).</summary>
        [Sourced("Compound")] [RiskTerm(Looser.Neither)] [DelaysLosses(FollowsAttack = true)]
        [Bounds(0, 31_536_000)] public Quantity<Second> VotingPeriod { get; init; } = new(236_520);

        /// <summary>Time from the end of a vote until execution (Compound: 2 days).</summary>
        [RiskTerm(Looser.Neither)] [DelaysLosses(FollowsAttack = true)]
        [Bounds(0, 31_536_000)] public Quantity<Second> Timelock { get; init; } = new(0);

        /// <summary>Minimum number of votes in favour of a proposal (Compound: 400,000).</summary>
        [Sourced("Compound")] [RiskTerm(Looser.Neither)]
        [Bounds(1, 1e15)] public Quantity<Token> Quorum { get; init; } = new(400_000);

        /// <summary>
        /// Median number of votes cast against a malicious proposal or for a useful one (Compound, July 2024: 633,636).
        /// </summary>
        [Sourced("Compound, July 2024", IsEstimate = true)]
        [Bounds(0, 1e15)] public Quantity<Token> HonestVotes { get; init; } = new(633_636);

        /// <summary>
        /// Standard deviation of the log of the honest turnout. The default is that of 18 Uniswap votes. With two more
        /// votes that had a very low turnout, it is 0.96.
        /// </summary>
        [Sourced("Uniswap votes", IsEstimate = true)]
        [Bounds(0, 3)] public Quantity<Number> TurnoutSpread { get; init; } = new(0.44);

        /// <summary>Number of delegates who hold the honest votes (assumed, not calibrated).</summary>
        [Bounds(1, 64, IsInteger = true)] public Quantity<Count> Delegates { get; init; } = new(8);

        /// <summary>
        /// Zipf exponent of the delegates' voting power. Higher values concentrate it in fewer delegates (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 3)] public Quantity<Number> DelegateSkew { get; init; } = new(0.9);

        /// <summary>Mean time from a proposal until a delegate votes. With 0, all delegates vote in time.</summary>
        [DisplayName("mean voting time", Zero = "always in time")] [DelaysNoLosses]
        [Bounds(0, 31_536_000), Uncertain("slower delegates", AdverseDirection.Higher)]
        public Quantity<Second> MeanVotingTime { get; init; } = new(0);

        /// <summary>Value that a malicious proposal can steal, including the voting token at its price.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Treasury { get; init; } = new(24e6);

        /// <summary>
        /// Value per second that owners can withdraw to safety during the timelock (assumed, not calibrated).
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1e9)] public Quantity<UsdPerSecond> ExitLimit { get; init; } = new(0);

        /// <summary>Number of guardians who can veto (Compound: 8). With 0, there is no veto.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 64, IsInteger = true)] public Quantity<Count> Guardians { get; init; } = new(0);

        /// <summary>Number of guardians needed for a veto (Compound: 4).</summary>
        [Sourced("Compound")] [RiskTerm(Looser.Neither)]
        [Bounds(1, 64, IsInteger = true)] public Quantity<Count> VetoThreshold { get; init; } = new(4);

        /// <summary>Mean time until the guardians recognise a malicious proposal (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000), Uncertain("slower guardians", AdverseDirection.Higher)]
        public Quantity<Second> DetectionTime { get; init; } = new(86_400);

        /// <summary>
        /// Number of sequential stages in recognising a malicious proposal, such as seeing it, understanding it and
        /// agreeing to act.
        /// </summary>
        [Bounds(1, 4, IsInteger = true)] public Quantity<Count> NoticeStages { get; init; } = new(1);

        /// <summary>
        /// Time from the start until the guardians' mandate ends (Compound: six months, unless renewed).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(0, 315_360_000)] public Quantity<Second> GuardianTerm { get; init; } = new(315_360_000);

        /// <summary>Availability of the guardians.</summary>
        public SignerAvailabilityParameters Attendance { get; init; } = new() { Availability = new(0.6) };

        public IEnumerable<(string Parameter, string Message)> Check() => Guardians > 0 && VetoThreshold > Guardians
            ? [("vetoThreshold", $"vetoThreshold is {VetoThreshold.Value}, but there are {Guardians.Value} guardians")]
            : [];

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) => VoteRoutes.List(self);
    }

    /// <summary>Availability of the guardians.</summary>
    public SignerAvailability SignerAvailability { get; } = new(p.Guardians, p.VetoThreshold, p.Attendance);

    /// <summary>Tokens with which an attacker votes.</summary>
    public Lane<Token> AttackVotes { get; } = Lane.Inbox<Token>();

    /// <summary>Tokens that vote against the attacker.</summary>
    public Lane<Token> Against { get; } = Lane.State<Token>();

    /// <summary>Time since the malicious proposal was made.</summary>
    public Lane<Second> Age { get; } = Lane.State<Second>();

    /// <summary>Time from the proposal until guardians notice.</summary>
    public Lane<Second> Notice { get; } = Lane.State<Second>();

    /// <summary>Votes counted for the proposal. It is negative before the snapshot.</summary>
    public Lane<Token> Counted { get; } = Lane.State<Token>(-1);

    /// <summary>True while a malicious proposal is being voted on or is awaiting execution.</summary>
    public FlagLane IsPending { get; } = FlagLane.Output();

    /// <summary>
    /// Votes needed to pass a proposal: the larger of the quorum and the opposing votes. These are the median turnout
    /// (honestVotes) times the 90th percentile of the share of voting power that votes in time.
    /// </summary>
    public Lane<Token> VotesNeeded { get; } =
        Lane.Output<Token>(Math.Max(p.Quorum, p.HonestVotes * CreateDelegates(p).Quantile(0.9)));

    /// <summary>Probability that the honest votes cast in time for a useful proposal reach the quorum.</summary>
    [DisplayName("probability that a vote reaches its quorum")] [Bounds(0, 1)]
    public Lane<Fraction> QuorumProbability { get; } = Lane.Output<Fraction>(
        CreateDelegates(p).AtLeast(p.Quorum / Math.Max(p.HonestVotes, 1e-9), p.TurnoutSpread), Aggregation.Final);

    /// <summary>True if tokens held only at the moment of the proposal can vote.</summary>
    public FlagLane CountsAtOnce { get; } = FlagLane.Output(p.VotingDelay <= 0);

    /// <summary>
    /// Mean time from a useful proposal to its execution, including repeats of votes that miss the quorum. It is capped
    /// at ten years.
    /// </summary>
    [Bounds(0)] public Lane<Second> DecisionTime { get; } = Lane.Output<Second>(0, Aggregation.Final);

    /// <summary>Time from a proposal that passes its first vote to its execution.</summary>
    public Lane<Second> ExecutionDelay { get; } = Lane.Output<Second>(p.VotingDelay + p.VotingPeriod + p.Timelock);

    /// <summary>Probability that a malicious proposal made now is executed before the guardians stop it.</summary>
    [DisplayName("probability that a malicious proposal goes unnoticed")]
    [Bounds(0, 1)] public Lane<Fraction> PassProbability { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Value that a malicious proposal can still steal.</summary>
    [Bounds(0)] public Lane<Usd> Prize { get; } = Lane.Output<Usd>(Math.Max(p.Treasury - p.ExitLimit * p.Timelock, 0));

    /// <summary>Value stolen through malicious proposals.</summary>
    [BorneBy("token holders", "isCaptured", "linked.victimLoss")] [Cumulative]
    [DisplayName("value lost to a captured vote")] [Loss] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>True once a malicious proposal has been executed.</summary>
    [DisplayName("a captured vote", IsEvent = true)]
    public FlagLane IsCaptured { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Number of malicious proposals vetoed by the guardians.</summary>
    [Bounds(0)] public Lane<Count> Vetoes { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Treasury.Value;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
    [
        new(Math.Max(_executionDelay / 50, blockSeconds), "a proposal is open for a whole number of ticks")
        {
            AppliesOnlyUnderStress = true,
        },
    ];

    protected override void Start(in Tick tick, int i)
    {
        var turnout = p.HonestVotes
            * LaneMath.Exp(p.TurnoutSpread * Gaussian.Inverse(tick.PathUniform(TurnoutDraw, i)));
        Vec votingWeight = 0;
        for (var j = 0; j < _delegateWeights.Length; j++)
        {
            var votesInTime = tick.PathUniform(DelegateDraw + j, i) < _votingProbability;
            votingWeight += Vec.Where(votesInTime, _delegateWeights[j]);
        }

        Against[i] = turnout * (votingWeight / DelegateTurnout.TotalWeight);
        SignerAvailability.Start(tick, i, AttendanceDraw, ClockDraw);
        var usefulProposalTime = (p.VotingDelay + p.VotingPeriod) / Vec.Max(QuorumProbability[i], 1e-9) + p.Timelock;
        DecisionTime[i] = Vec.Min(usefulProposalTime, TenYears);
        PassProbability[i] = PassProbabilityAt(0);
    }

    protected override void Step(in Tick tick, int i)
    {
        SignerAvailability.Step(tick, i);
        PassProbability[i] = PassProbabilityAt(tick.Start);
        Vetoes[i] = 0;
        var begins = (AttackVotes[i] > 0) & !IsPending[i] & (Prize[i] > 0);
        var pending = begins | IsPending[i];
        if (pending.None)
        {
            return;
        }

        Age[i] = Vec.Select(pending, Vec.Where(!begins, Age[i] + tick.Seconds), Age[i]);
        Notice[i] = Vec.Where(!begins, Notice[i]);
        for (var stage = 0; begins.Any && stage < p.NoticeStages; stage++)
        {
            Notice[i] -= Vec.Where(begins, _meanStageTime * LaneMath.Log(tick.Uniform(NoticeDraw + stage, i)));
        }

        Counted[i] = Vec.Select(begins, -1, Counted[i]);
        Counted[i] = Vec.Select(pending & (Counted[i] < 0) & (Age[i] >= p.VotingDelay), AttackVotes[i], Counted[i]);

        // A veto must come before execution, even if both fall within one long tick.
        var isExecutable = Age[i] >= _executionDelay;
        var lastQuorumAge = Age[i] - SignerAvailability.StallAge[i];
        var isSigned = Notice[i] + SignerAvailability.TimeToQuorum[i] <= Vec.Min(lastQuorumAge, _executionDelay);
        var vetoed = pending & isSigned & SignerAvailability.HadQuorum(i, tick.Seconds) & IsGuarded(tick.Start);
        var passes = (Counted[i] >= p.Quorum) & (Counted[i] > Against[i]);
        var fails = pending & !vetoed & !passes & (Age[i] >= p.VotingDelay + p.VotingPeriod);
        var captured = pending & !vetoed & passes & isExecutable;
        Vetoes[i] = vetoed.ToIndicator();
        IsPending[i] = pending & !vetoed & !fails & !captured;
        Stolen[i] += Vec.Where(captured, Prize[i]);
        Prize[i] = Vec.Where(!captured, Prize[i]);
        IsCaptured[i] |= captured;
    }

    /// <summary>Returns whether the guardians have a mandate, as a mask that is the same on all paths.</summary>
    private Mask IsGuarded(double time) => (Vec)(p.Guardians > 0 && time < p.GuardianTerm ? 1 : 0) > 0;

    private Vec PassProbabilityAt(double time)
    {
        var guardedTime = p.Guardians > 0 ? Math.Clamp(p.GuardianTerm - time, 0, _executionDelay) : 0;

        // The distribution of a sum of exponential times divides by the difference of their means, so keep them apart.
        var areMeansClose = Math.Abs(_meanGatheringTime / _meanStageTime - 1) < 0.01;
        var gathering = areMeansClose ? 1.01 * _meanStageTime : _meanGatheringTime;
        var unnoticed = 0.0;
        // The probabilities that the proposal is still unnoticed, and that the guardians have not yet gathered, when
        // their time is up. Both are built up stage by stage.
        var ungathered = LaneMath.Exp(-guardedTime / gathering);
        var poissonTerm = LaneMath.Exp(-guardedTime / _meanStageTime);
        for (var stage = 1; stage <= p.NoticeStages; stage++)
        {
            unnoticed += poissonTerm;
            poissonTerm *= guardedTime / (_meanStageTime * stage);
            ungathered = (gathering * ungathered - _meanStageTime * unnoticed) / (gathering - _meanStageTime);
        }

        return _quorumOnlineProbability * unnoticed + (1 - _quorumOnlineProbability) * ungathered;
    }

    /// <summary>Returns the mean time until enough guardians are online, starting with none online.</summary>
    /// <remarks>
    /// Some guardians are usually online already, so this overstates the time and the probability that a malicious
    /// proposal passes. The error is pessimistic.
    /// </remarks>
    private static double MeanTimeToQuorum(Parameters p)
    {
        if (p.Guardians < p.VetoThreshold || p.Attendance.Availability >= 1)
        {
            return 1;
        }

        var recoveryRate = 1 / p.Attendance.OutageTime;
        var failureRate = (1 - p.Attendance.Availability) / p.Attendance.Availability / p.Attendance.OutageTime;
        return Math.Max(
            BirthDeath.MeanFirstPassageTime((int)p.Guardians, (int)p.VetoThreshold, recoveryRate, failureRate), 1);
    }

    /// <summary>Returns the probability that a delegate votes in time.</summary>
    private static double VotingProbability(Parameters p) =>
        p.MeanVotingTime > 0 ? -LaneMath.Expm1(-(p.VotingDelay + p.VotingPeriod) / p.MeanVotingTime) : 1;

    private static DelegateTurnout CreateDelegates(Parameters p) =>
        new(Zipf.Shares((int)p.Delegates, p.DelegateSkew), VotingProbability(p));
}
