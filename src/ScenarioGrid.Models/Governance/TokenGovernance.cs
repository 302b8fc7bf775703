using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Governance;

/// <summary>Holders of a token who decide by vote, a timelock before anything is done, and guardians who can veto
/// it.</summary>
/// <remarks>
/// <para>Per path; D = votingDelay, V = votingPeriod, L = timelock, all in seconds:</para>
/// <code>
/// against    = honestVotes exp(turnoutSpread Z) answered                     tokens that vote against harm
/// answered   = share of the delegates who vote in time, each with odds 1 - exp(-(D + V) / answerTime)
/// counted    at the end of D, with the tokens held then;                     D = 0: with those held while proposing
/// passed     after D + V, where counted is at least quorum and above against
/// noticed    after noticeStages exponential times, noticeTime together, by guardians whose term has not ended
/// vetoed     once noticed and signed by k of n guardians, as soon as so many are online
/// executed   after D + V + L: the treasury is gone, but for exitLimit L
/// passChance = P(noticed + gathered > D + V + L)                              1 without guardians
/// gathered   = 0 where k are online, else exponential with the mean time until they are
/// </code>
/// <para>Whatever is decided takes D + V + L and a quorum, an answer to a crash as well: a <c>pause-guard</c> that
/// names this governance waits for it. So many vote for what helps as vote against harm; where too few answer in time,
/// the vote is held again.</para>
/// <para>Shapes: every lane is [paths]. One harmful proposal at a time. Assumes that honest holders know harm when they
/// see it, and that vetoes are never abused; passChance leaves out the time that guardians take to
/// sign.</para>
/// <para>Sources: Compound's governor (delay 13,140 blocks, period 19,710, quorum 400,000, timelock 2 days); its
/// guardians, 4 of 8, since August 2024; Beanstalk, April 2022, for votes that count at once. Odds: own
/// derivation.</para>
/// </remarks>
[Component("token-governance", Family.Governance)]
public sealed class TokenGovernance(TokenGovernance.Parameters p) : Component
{
    private const double TenYears = 10 * Tick.YearSeconds;
    private const int TurnoutDraw = 0, AttendanceDraw = 1, ClockDraw = 2, NoticeDraw = 3, DelegateDraw = 100;

    private readonly int[] _weights = DelegatesOf(p).Weights;

    private readonly double _decision = p.VotingDelay + p.VotingPeriod + p.Timelock, _answers = AnswersOf(p),
        _stage = p.NoticeTime / p.NoticeStages, _gathering = GatheringOf(p),
        _ready = BinomialTail.AtLeast((int)p.Guardians, (int)p.VetoThreshold, p.Attendance.Availability);

    public sealed record Parameters : IChecked
    {
        /// <summary>Time from a proposal until votes are counted by who holds them (Compound 44 h); 0 lets borrowed
        /// tokens vote.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> VotingDelay { get; init; } = new(157_680);

        /// <summary>Time in which votes are given (Compound 66 h).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> VotingPeriod { get; init; } = new(236_520);

        /// <summary>Time from a vote until it is carried out (Compound 2 days).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> Timelock { get; init; } = new(172_800);

        /// <summary>Least votes for a proposal (Compound 400,000).</summary>
        [Bounds(1, 1e15)] public Quantity<Token> Quorum { get; init; } = new(400_000);

        /// <summary>Tokens that vote against a harmful proposal, or for a useful one, the median (Compound, July 2024:
        /// 633,636).</summary>
        [Bounds(0, 1e15)] public Quantity<Token> HonestVotes { get; init; } = new(633_636);

        /// <summary>Standard deviation of the log of that (own assumption).</summary>
        [Bounds(0, 3)] public Quantity<Number> TurnoutSpread { get; init; } = new(0.1);

        /// <summary>Delegates who have these votes (own assumption).</summary>
        [Bounds(1, 64, Whole = true)] public Quantity<Count> Delegates { get; init; } = new(8);

        /// <summary>How unequal they are: the power by which votes fall with the rank (own assumption).</summary>
        [Bounds(0, 3)] public Quantity<Number> DelegateSkew { get; init; } = new(0.9);

        /// <summary>Mean time until one votes, from the proposal on; 0 where all do in time.</summary>
        [Bounds(0, 31_536_000), Chance("slower delegates", Worse.Higher)]
        public Quantity<Second> AnswerTime { get; init; } = new(0);

        /// <summary>What a captured vote can take.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Treasury { get; init; } = new(24e6);

        /// <summary>Value per second that its owners can take out of reach while a vote that has passed waits (own
        /// assumption).</summary>
        [Bounds(0, 1e9)] public Quantity<UsdPerSecond> ExitLimit { get; init; } = new(0);

        /// <summary>Guardians who may veto (Compound 8); 0 is none.</summary>
        [Bounds(0, 64, Whole = true)] public Quantity<Count> Guardians { get; init; } = new(8);

        /// <summary>Guardians that a veto needs (Compound 4).</summary>
        [Bounds(1, 64, Whole = true)] public Quantity<Count> VetoThreshold { get; init; } = new(4);

        /// <summary>Mean time until guardians see what a proposal does (own assumption).</summary>
        [Bounds(1, 31_536_000), Chance("slower guardians", Worse.Higher)]
        public Quantity<Second> NoticeTime { get; init; } = new(86_400);

        /// <summary>Steps that this takes, one after the other: to see it, to understand it, to agree.</summary>
        [Bounds(1, 4, Whole = true)] public Quantity<Count> NoticeStages { get; init; } = new(1);

        /// <summary>Time from the start until their mandate ends (Compound: six months, unless renewed).</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> GuardianTerm { get; init; } = new(315_360_000);

        /// <summary>When guardians are online.</summary>
        public AttendanceParameters Attendance { get; init; } = new() { Availability = new(0.6) };

        public IEnumerable<(string Parameter, string Message)> Check() => Guardians > 0 && VetoThreshold > Guardians
            ? [("vetoThreshold", $"vetoThreshold is {VetoThreshold.Value}, but there are {Guardians.Value} guardians")]
            : [];
    }

    /// <summary>Guardians on and off line.</summary>
    public Attendance Attendance { get; } = new(p.Guardians, p.VetoThreshold, p.Attendance);

    /// <summary>Tokens that somebody who means harm holds and votes with.</summary>
    public Lane<Token> AttackVotes { get; } = Lane.Inbox<Token>();

    /// <summary>Tokens that vote against him.</summary>
    public Lane<Token> Against { get; } = Lane.State<Token>();

    /// <summary>Time since the harmful proposal was made.</summary>
    public Lane<Second> Age { get; } = Lane.State<Second>();

    /// <summary>Time from the proposal until guardians notice.</summary>
    public Lane<Second> Notice { get; } = Lane.State<Second>();

    /// <summary>Votes counted for it; below 0 before they are.</summary>
    public Lane<Token> Counted { get; } = Lane.State<Token>(-1);

    /// <summary>1 while a harmful proposal is voted on or waits to be carried out.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsPending { get; } = Lane.Output<Fraction>();

    /// <summary>Tokens that pass a proposal in the median turnout: quorum or those against it, who are fewer in nine of
    /// ten cases.</summary>
    public Lane<Token> VotesNeeded { get; } =
        Lane.Output<Token>(Math.Max(p.Quorum, p.HonestVotes * DelegatesOf(p).Quantile(0.9)));

    /// <summary>Odds that enough delegates for a quorum vote in time, of those who ever do.</summary>
    [Called("chance that a vote finds its quorum")] [Bounds(0, 1)]
    public Lane<Fraction> QuorumChance { get; } = Lane.Output<Fraction>(
        DelegatesOf(p).AtLeast(Math.Min(p.Quorum / Math.Max(p.HonestVotes, 1), 1)), Over.Final);

    /// <summary>1 where tokens count that are held in the moment of the proposal only.</summary>
    public Lane<Fraction> CountsAtOnce { get; } = Lane.Output<Fraction>(p.VotingDelay > 0 ? 0 : 1);

    /// <summary>Time that any decision takes, from the proposal until it is carried out; ten years where too few vote
    /// for a quorum.</summary>
    [Bounds(0)] public Lane<Second> DecisionTime { get; } = Lane.Output<Second>(0, Over.Final);

    /// <summary>Time from a proposal that passes its first vote to its execution.</summary>
    public Lane<Second> ExecutionDelay { get; } = Lane.Output<Second>(p.VotingDelay + p.VotingPeriod + p.Timelock);

    /// <summary>Chance that no guardian notices a harmful proposal of now before it is carried out.</summary>
    [Called("chance that nobody notices a harmful vote")]
    [Bounds(0, 1)] public Lane<Fraction> PassChance { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Value that a harmful proposal can still take.</summary>
    [Bounds(0)] public Lane<Usd> Prize { get; } = Lane.Output<Usd>(Math.Max(p.Treasury - p.ExitLimit * p.Timelock, 0));

    /// <summary>Value taken by captured votes.</summary>
    [Called("value lost to a captured vote")] [Harm] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>1 where a harmful proposal was carried out.</summary>
    [Called("a captured vote", IsEvent = true)] [Bounds(0, 1)]
    public Lane<Fraction> IsCaptured { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Harmful proposals that guardians stopped.</summary>
    [Bounds(0)] public Lane<Count> Vetoes { get; } = Lane.Output<Count>(0, Over.Total);

    protected override void Start(in Tick tick, int i)
    {
        var turnout = p.HonestVotes
            * LaneMath.Exp(p.TurnoutSpread * Gaussian.Inverse(tick.PathUniform(TurnoutDraw, i)));
        Vec answered = 0;
        for (var j = 0; j < _weights.Length; j++)
        {
            answered += Vec.Where(tick.PathUniform(DelegateDraw + j, i) < _answers, _weights[j]);
        }

        Against[i] = turnout * (answered / Delegates.All);
        Attendance.Start(tick, i, AttendanceDraw, ClockDraw);
        var useful = (p.VotingDelay + p.VotingPeriod) / Vec.Max(QuorumChance[i], 1e-9) + p.Timelock;
        DecisionTime[i] = Vec.Min(Vec.Select(turnout >= p.Quorum, useful, TenYears), TenYears);
        PassChance[i] = ChanceAt(0);
    }

    protected override void Step(in Tick tick, int i)
    {
        Attendance.Step(tick, i);
        PassChance[i] = ChanceAt(tick.Start);
        Vetoes[i] = 0;
        var begins = (AttackVotes[i] > 0) & (IsPending[i] <= 0) & (Prize[i] > 0);
        var pending = begins | (IsPending[i] > 0);
        if (pending.None)
        {
            return;
        }

        Age[i] = Vec.Select(pending, Vec.Where(!begins, Age[i] + tick.Seconds), Age[i]);
        Notice[i] = Vec.Where(!begins, Notice[i]);
        for (var stage = 0; begins.Any && stage < p.NoticeStages; stage++)
        {
            Notice[i] -= Vec.Where(begins, _stage * LaneMath.Log(tick.Uniform(NoticeDraw + stage, i)));
        }

        Counted[i] = Vec.Select(begins, -1, Counted[i]);
        Counted[i] = Vec.Select(pending & (Counted[i] < 0) & (Age[i] >= p.VotingDelay), AttackVotes[i], Counted[i]);

        // Nobody notices after it is done, however long the tick.
        var isDone = Age[i] >= _decision;
        var seen = Notice[i] + Attendance.Signing[i] <= Vec.Min(Age[i], _decision);
        var vetoed = pending & seen & Attendance.HasQuorum(i) & IsGuarded(tick.Start);
        var passes = (Counted[i] >= p.Quorum) & (Counted[i] > Against[i]);
        var fails = pending & !vetoed & !passes & (Age[i] >= p.VotingDelay + p.VotingPeriod);
        var captured = pending & !vetoed & passes & isDone;
        Vetoes[i] = vetoed.AsOne();
        IsPending[i] = (pending & !vetoed & !fails & !captured).AsOne();
        Stolen[i] += Vec.Where(captured, Prize[i]);
        Prize[i] = Vec.Where(!captured, Prize[i]);
        IsCaptured[i] = Vec.Select(captured, 1, IsCaptured[i]);
    }

    /// <summary>Paths on which guardians have a mandate: all or none.</summary>
    private Mask IsGuarded(double time) => (Vec)(p.Guardians > 0 && time < p.GuardianTerm ? 1 : 0) > 0;

    private Vec ChanceAt(double time)
    {
        var watched = p.Guardians > 0 ? Math.Clamp(p.GuardianTerm - time, 0, _decision) : 0;

        // Exponential times one after the other; the formula divides by the difference of their means.
        var gathering = Math.Abs(_gathering / _stage - 1) < 0.01 ? 1.01 * _stage : _gathering;
        var (unseen, late, next) = (0.0, LaneMath.Exp(-watched / gathering), LaneMath.Exp(-watched / _stage));
        for (var stage = 1; stage <= p.NoticeStages; stage++)
        {
            unseen += next;
            next *= watched / (_stage * stage);
            late = (gathering * late - _stage * unseen) / (gathering - _stage);
        }

        return _ready * unseen + (1 - _ready) * late;
    }

    /// <summary>Mean time until enough guardians are online, from none.</summary>
    private static double GatheringOf(Parameters p) => p.Guardians < p.VetoThreshold || p.Attendance.Availability >= 1
        ? 1
        : Math.Max(BirthDeath.MeanTime((int)p.Guardians, (int)p.VetoThreshold, 1 / p.Attendance.OutageTime,
            (1 - p.Attendance.Availability) / p.Attendance.Availability / p.Attendance.OutageTime), 1);

    /// <summary>Chance that a delegate votes in time.</summary>
    private static double AnswersOf(Parameters p) =>
        p.AnswerTime > 0 ? -LaneMath.Expm1(-(p.VotingDelay + p.VotingPeriod) / p.AnswerTime) : 1;

    private static Delegates DelegatesOf(Parameters p) =>
        new(Zipf.Shares((int)p.Delegates, p.DelegateSkew), AnswersOf(p));
}
