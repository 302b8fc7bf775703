namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>Parameters of <see cref="Disputes"/>.</summary>
public sealed record DisputesParameters : PartParameters, IChecked
{
    /// <summary>Clock of the honest side: how long a claim stands before it is final undisputed (302,400 s in the OP
    /// Stack).</summary>
    [Bounds(1, 5_184_000)] public Quantity<Second> Window { get; init; } = new(302_400);

    /// <summary>Moves that the honest side must land to refute a claim: 37 of the 73 levels of the OP Stack, 72 in
    /// BoLD.</summary>
    [Bounds(1, 1000, Whole = true)] public Quantity<Count> Moves { get; init; } = new(37);

    /// <summary>Least time on the honest clock at each of its later turns (10,800 s in the OP Stack).</summary>
    [Bounds(0, 604_800)] public Quantity<Second> ClockExtension { get; init; } = new(10_800);

    /// <summary>Time the other side takes for each move; in all at most the window (unverified).</summary>
    [Bounds(0, 604_800)] public Quantity<Second> StallTime { get; init; } = new(3600);

    /// <summary>Watchers that would challenge a false claim (unverified).</summary>
    [Bounds(0, 1000, Whole = true)] public Quantity<Count> Watchers { get; init; } = new(5);

    /// <summary>Share of time each watcher is online (unverified).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> Availability { get; init; } = new(0.95);

    /// <summary>Probability that all watchers are out together when a false claim comes (unverified).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> CommonCause { get; init; } = new(0.001);

    /// <summary>Mean time in which one online watcher sees a false claim and answers; 0 is at once
    /// (unverified).</summary>
    [Bounds(0, 31_536_000)] public Quantity<Second> DetectionTime { get; init; } = new(600);

    /// <summary>Probability that the game decides for a false claim although every honest move landed
    /// (unverified).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> Bug { get; init; } = new(0.001);

    /// <summary>Probability per block that builders begin to censor challenges (unverified).</summary>
    [Bounds(0, 0.5)] public Quantity<Fraction> CensorshipOnset { get; init; } = new(0.02);

    /// <summary>Probability per block that they cease (unverified).</summary>
    [Bounds(0, 0.5)] public Quantity<Fraction> CensorshipEnd { get; init; } = new(0.05);

    /// <summary>Inclusion in the censored regime as a share of the open one: 0.1 when 90 % of builders censor
    /// (unverified).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> CensoredInclusion { get; init; } = new(0.1);

    /// <summary>False claims are made while builders censor; otherwise at any moment.</summary>
    public bool WaitsForCensorship { get; init; } = true;

    /// <summary>Most false claims per year, made when fraud would pay for certain; 0.01 to 0.1 (unverified).</summary>
    [Bounds(0, 100_000), Chance("more fraud", Worse.Higher)]
    public Quantity<PerYear> FraudRate { get; init; } = new(0.05);

    /// <summary>Exponent of the decision to cheat: 0 makes half of the claims whatever the odds, 32 nearly the rational
    /// ones.</summary>
    [Bounds(0, 32)] public Quantity<Number> Rationality { get; init; } = new(4);

    /// <summary>Share of all value that a false claim would take.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> ClaimShare { get; init; } = new(1);

    /// <summary>Bond of a claim, lost when refuted: 3600 ETH in BoLD, here at 2000 USD.</summary>
    [Bounds(0, 1e10)] public Quantity<Usd> Bond { get; init; } = new(7_200_000);

    /// <summary>Bond of a challenge, lost when it is false: 555 ETH in BoLD, here at 2000 USD.</summary>
    [Bounds(1, 1e10)] public Quantity<Usd> ChallengeBond { get; init; } = new(1_110_000);

    /// <summary>False challenges of honest roots per year (unverified).</summary>
    [Bounds(0, 100_000)] public Quantity<PerYear> GriefRate { get; init; } = new(0.1);

    /// <summary>What those who delay honest roots will burn in bonds (unverified).</summary>
    [Bounds(0, 1e11)] public Quantity<Usd> GriefBudget { get; init; } = new(10_000_000);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        const double Block = 12;
        if (Window < Moves * Block)
        {
            yield return ("window", $"window is {Window.Value:0.##} s, but {Moves.Value} moves take at least "
                + $"{Moves * Block:0} s, a block each; make it longer, or the moves fewer");
        }
    }
}

/// <summary>False claims that stand unless watchers refute them within a challenge window, and false challenges of
/// honest ones.</summary>
/// <remarks>
/// <para>W = window, k = moves, V = value claimed:</para>
/// <code>
/// fraud       hazard fraudRate / (1 + (c / (p V))^rationality): c = (1 - p) bond + r bond W,
///             p = 1 - watched (1 - exp(-n a W / detectionTime)) (1 - bug),
///             watched = (1 - commonCause) (1 - (1 - a)^n) of n watchers, each online a share a of the time
/// dispute     block by block while a false claim is live: the honest clock W runs on the honest turn only; once a
///             watcher has seen the claim, its move is in a block with probability inclusion (1 - censorship)
///             [x censoredInclusion in the censored regime, which starts with a, ends with b per block]; after each
///             move the claimant takes stallTime, and the honest clock is lifted to clockExtension;
///             k moves refute, an empty clock accepts; refuted: the bond is slashed
/// </code>
/// <para>At most one false claim and one false challenge at a time; a claim pushed while one is live is ignored. A
/// halted chain stops every clock.</para>
/// <para>Sources: ethereum-optimism/specs at fd72cf7 (clocks, bonds); OffchainLabs/nitro-contracts at 6748733 (stakes);
/// Alvarez et al., "BoLD: Fast and Cheap Dispute Resolution" (moves); the rest own derivation.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="capitalCost">Cost of capital per year, for bonds that wait.</param>
public sealed class Disputes(DisputesParameters p, double capitalCost) : Part
{
    /// <summary>Longer than any scenario: the time until nobody sees a claim.</summary>
    private const double Never = 1e18;

    /// <summary>Times below this share of a block are rounding.</summary>
    private const double Sliver = 1e-6;

    private const int FirstBlockDraw = 100;

    private readonly double _griefTime = Math.Min(p.Window, p.Moves * p.StallTime);

    private readonly double _cheatCost =
        (1 - OddsOf(p)) * p.Bond + p.Bond * capitalCost * p.Window / Tick.YearSeconds;

    private readonly double _censoredShare = p.CensorshipOnset <= 0 ? 0
        : p.WaitsForCensorship ? 1 : p.CensorshipOnset / (p.CensorshipOnset + p.CensorshipEnd);

    private double _fraudChance, _griefChance;

    /// <summary>Probability per block that a challenge bidding the standard tip is included.</summary>
    public Lane<Fraction> ParentInclusion { get; } = Lane.Input<Fraction>("chain.inclusion");

    /// <summary>Blocks the parent chain makes in the tick.</summary>
    public Lane<Block> ParentBlocks { get; } = Lane.Input<Block>("chain.blocks");

    /// <summary>Share of challenge transactions that attackers suppress.</summary>
    public Lane<Fraction> Censorship { get; } = Lane.Inbox<Fraction>();

    /// <summary>Value of a false claim that an attacker makes in this tick; 0 for none.</summary>
    public Lane<Usd> FraudClaim { get; } = Lane.Inbox<Usd>();

    /// <summary>Value of the live false claim.</summary>
    public Lane<Usd> Claim { get; } = Lane.State<Usd>();

    /// <summary>Time left on the honest clock.</summary>
    public Lane<Second> Clock { get; } = Lane.State<Second>();

    /// <summary>Time until a watcher sees the live false claim.</summary>
    public Lane<Second> Unseen { get; } = Lane.State<Second>();

    /// <summary>Honest moves still owed.</summary>
    public Lane<Count> MovesLeft { get; } = Lane.State<Count>();

    /// <summary>Time until the claimant has made its move.</summary>
    public Lane<Second> Reply { get; } = Lane.State<Second>();

    /// <summary>1 while builders censor challenges of the live claim.</summary>
    public Lane<Fraction> IsCensored { get; } = Lane.State<Fraction>();

    /// <summary>1 when the game will decide wrongly.</summary>
    public Lane<Fraction> IsBugged { get; } = Lane.State<Fraction>();

    /// <summary>1 when a win of the latest claim is not part of <see cref="FraudOdds"/>: an attack of the scenario made
    /// it, or only censorship or congestion can let it win.</summary>
    public Lane<Fraction> IsOutsideOdds { get; } = Lane.State<Fraction>();

    /// <summary>1 when the live claim is disputed.</summary>
    public Lane<Fraction> IsDisputed { get; } = Lane.State<Fraction>();

    /// <summary>1 while a false challenge is open.</summary>
    public Lane<Fraction> IsGriefed { get; } = Lane.State<Fraction>();

    /// <summary>Time left of the false challenge.</summary>
    public Lane<Second> GriefLeft { get; } = Lane.State<Second>();

    /// <summary>Bonds of open claims and challenges.</summary>
    [Holds("usd")] [Bounds(0)] public Lane<Usd> BondsLocked { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>1 while a false claim is live.</summary>
    [Bounds(0, 1)] public Lane<Fraction> ClaimIsLive { get; } = Lane.Output<Fraction>();

    /// <summary>Probability that a false claim of now passes although nobody censors: watchers asleep, late, or a game
    /// that errs.</summary>
    [Bounds(0, 1)] public Lane<Fraction> FraudOdds { get; } = Lane.Output<Fraction>(OddsOf(p));

    /// <summary>Moves that refute a claim, for those who would keep them out of the blocks.</summary>
    public Lane<Count> MovesOwed { get; } = Lane.Output<Count>(p.Moves);

    /// <summary>Value that a false claim could take.</summary>
    [Bounds(0)] public Lane<Usd> Claimable { get; } = Lane.Output<Usd>();

    /// <summary>False claims made in the tick.</summary>
    [Bounds(0, 1)] public Lane<Count> FalseClaims { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Disputes open, those of honest roots among them.</summary>
    [Bounds(0, 2)] public Lane<Count> OpenDisputes { get; } = Lane.Output<Count>(0, Over.Mean);

    /// <summary>Bonds of refuted claims so far.</summary>
    [Bounds(0)] public Lane<Usd> Slashed { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Bonds burned by false challenges so far.</summary>
    [Bounds(0)] public Lane<Usd> GriefBurn { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Bonds posted in the tick.</summary>
    [Enters("usd")] public Lane<Usd> BondsIn { get; } = Lane.State<Usd>();

    /// <summary>Bonds given back, paid out or burned in the tick.</summary>
    [Leaves("usd")] public Lane<Usd> BondsOut { get; } = Lane.State<Usd>();

    /// <summary>Probability that a false claim wins, as the one who makes it reckons.</summary>
    public double Odds => FraudOdds.Initial;

    /// <summary>Works out what is the same on every path.</summary>
    public void Begin(in Tick tick)
    {
        _fraudChance = -LaneMath.Expm1(-p.FraudRate * tick.Years);
        _griefChance = -LaneMath.Expm1(-p.GriefRate * tick.Years);
    }

    /// <summary>Share of those who could make a false claim that do.</summary>
    public Vec Tempted(Vec total, Vec forgery) =>
        Temptation.Share(_cheatCost + forgery, Odds * p.ClaimShare * total, p.Rationality);

    /// <summary>Somebody makes a false claim on the total, by a uniform chance, or an attacker pushes one. Forgery is
    /// what a false proof costs; 0 where none is asked for.</summary>
    public void Open(in Tick tick, int i, Vec chance, Vec total, Vec forgery)
    {
        BondsIn[i] = BondsOut[i] = 0;
        Claimable[i] = total;
        var free = !(ClaimIsLive[i] > 0);
        var attacked = free & (FraudClaim[i] > forgery);
        var natural = free & !attacked & (chance < _fraudChance);
        if (natural.Any)
        {
            natural &= Temptation.Yields(
                tick.Uniform(2, i), _cheatCost + forgery, Odds * p.ClaimShare * total, p.Rationality);
        }

        var starts = attacked | natural;
        FalseClaims[i] = starts.AsOne();
        if (starts.Any)
        {
            StartClaim(tick, i, starts, Vec.Min(total, Vec.Select(attacked, FraudClaim[i], p.ClaimShare * total)));
            var isWithinOdds = natural & ((IsBugged[i] > 0) | (Unseen[i] >= p.Window));
            IsOutsideOdds[i] = Vec.Select(starts, (!isWithinOdds).AsOne(), IsOutsideOdds[i]);
        }
    }

    private void StartClaim(in Tick tick, int i, Mask starts, Vec value)
    {
        Words4 first = tick.Words(3, i), second = tick.Words(4, i), third = tick.Words(5, i);
        var online = Counts.Binomial(p.Watchers, p.Availability, first.Uniform0);
        online = Vec.Where(!(first.Uniform1 < p.CommonCause), online);
        var seen = -LaneMath.Log(second.Uniform0) * p.DetectionTime / Vec.Max(online, 1);
        var wait = Vec.Select(online > 0, Vec.Min(seen, Never), Never);
        var isCensored = third.Uniform0 < _censoredShare;
        ClaimIsLive[i] = Vec.Select(starts, 1, ClaimIsLive[i]);
        Claim[i] = Vec.Select(starts, value, Claim[i]);
        Clock[i] = Vec.Select(starts, p.Window, Clock[i]);
        Unseen[i] = Vec.Select(starts, wait, Unseen[i]);
        MovesLeft[i] = Vec.Select(starts, p.Moves, MovesLeft[i]);
        Reply[i] = Vec.Where(!starts, Reply[i]);
        IsCensored[i] = Vec.Select(starts, isCensored.AsOne(), IsCensored[i]);
        IsBugged[i] = Vec.Select(starts, (second.Uniform1 < p.Bug).AsOne(), IsBugged[i]);
        BondsIn[i] += Vec.Where(starts, p.Bond);
    }

    /// <summary>Plays the blocks of the tick on the paths that have a live claim; those on which it wins.</summary>
    public Mask Play(in Tick tick, int i, Mask up)
    {
        if ((ClaimIsLive[i] > 0).None)
        {
            return ClaimIsLive[i] > 0;
        }

        Vec time = Clock[i], hidden = Unseen[i], owed = MovesLeft[i], replying = Reply[i], closed = IsCensored[i];
        var stall = Math.Min(p.StallTime, p.Window / p.Moves);
        var extension = Math.Min(p.ClockExtension, p.Window);
        var blocks = Vec.Max(Vec.Floor(Vec.Where(up, ParentBlocks[i]) + 0.5), 0);
        var rounds = Vec.Max(blocks, 1);
        var slot = Vec.Where(up, tick.Seconds / rounds);
        var sliver = slot * Sliver;
        var open = ParentInclusion[i] * (1 - Vec.Clamp(Censorship[i], 0, 1));
        open = Vec.Where(blocks > 0, open);
        var narrow = open * p.CensoredInclusion;
        var live = ClaimIsLive[i] > 0;
        Mask refuted = live & !live, expired = refuted;
        for (var block = 0; ; block++)
        {
            var on = live & (rounds > block);
            if (!on.Any)
            {
                break;
            }

            var draw = tick.Words(FirstBlockDraw + block, i);
            var waits = on & (replying > sliver);
            var mine = on & !waits;
            replying = Vec.Select(waits, Vec.Max(replying - slot, 0), replying);
            hidden -= Vec.Where(mine, slot);
            time -= Vec.Where(mine, slot);
            var landed = mine & (hidden <= sliver) & (draw.Uniform0 < Vec.Select(closed > 0, narrow, open));
            owed -= landed.AsOne();
            var won = landed & (owed <= 0);
            var goesOn = landed & !won;
            replying = Vec.Select(goesOn, stall, replying);
            time = Vec.Select(goesOn, Vec.Max(time, extension), time);
            var lost = mine & !won & (time <= sliver);
            var switches = Vec.Select(closed > 0, p.CensorshipEnd, p.CensorshipOnset);
            closed = Vec.Select(on & (draw.Uniform1 < switches), 1 - closed, closed);
            refuted |= won;
            expired |= lost;
            live &= !(won | lost);
        }

        Clock[i] = time;
        Unseen[i] = hidden;
        MovesLeft[i] = owed;
        Reply[i] = replying;
        IsCensored[i] = closed;
        return Settle(i, refuted, expired);
    }

    private Mask Settle(int i, Mask refuted, Mask expired)
    {
        var joined = (ClaimIsLive[i] > 0) & (MovesLeft[i] < p.Moves) & !(IsDisputed[i] > 0);
        BondsIn[i] += Vec.Where(joined, p.ChallengeBond);
        IsDisputed[i] = Vec.Select(joined, 1, IsDisputed[i]);
        var ends = refuted | expired;
        if (!ends.Any)
        {
            return ends;
        }

        var accepted = expired | (refuted & (IsBugged[i] > 0));
        Slashed[i] += Vec.Where(ends & !accepted, p.Bond);
        BondsOut[i] += Vec.Where(ends, p.Bond + IsDisputed[i] * p.ChallengeBond);
        ClaimIsLive[i] = Vec.Where(!ends, ClaimIsLive[i]);
        IsDisputed[i] = Vec.Where(!ends, IsDisputed[i]);
        return accepted;
    }

    /// <summary>False challenges: each holds all exits up, and burns its bond when it ends.</summary>
    public void Grief(int i, Vec uniform, Vec running)
    {
        var open = IsGriefed[i] > 0;
        var starts = !open & (uniform < _griefChance) & (GriefBurn[i] + p.ChallengeBond <= p.GriefBudget);
        open |= starts;
        var rest = Vec.Select(starts, _griefTime, GriefLeft[i] - Vec.Where(open, running));
        var ends = open & !starts & (rest <= 0);
        BondsIn[i] += Vec.Where(starts, p.ChallengeBond);
        BondsOut[i] += Vec.Where(ends, p.ChallengeBond);
        GriefBurn[i] += Vec.Where(ends, p.ChallengeBond);
        IsGriefed[i] = (open & !ends).AsOne();
        GriefLeft[i] = Vec.Where(open & !ends, rest);
    }

    /// <summary>Tells what is open.</summary>
    public void Publish(int i)
    {
        BondsLocked[i] = ClaimIsLive[i] * p.Bond + (IsDisputed[i] + IsGriefed[i]) * p.ChallengeBond;
        OpenDisputes[i] = IsDisputed[i] + IsGriefed[i];
    }

    private static double OddsOf(DisputesParameters p)
    {
        var watched = (1 - p.CommonCause) * (1 - LaneMath.Pow(1 - p.Availability, p.Watchers));
        var unseen = p.DetectionTime > 0
            ? LaneMath.Exp(-(p.Watchers * p.Availability) * (1 / p.DetectionTime) * p.Window) : 0;
        return 1 - watched * (1 - unseen) * (1 - p.Bug);
    }
}
