using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Staking;

/// <summary>Tokens staked to secure a chain: who earns, leaves, waits and is slashed, and whether what a third of them
/// can lose still covers what it could take.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; S staked tokens, P their price, s the slashed share, U the unbonding
/// time:</para>
/// <code>
/// yield       = issuance / sqrt(S) + fees / S
/// penalty(x)  = min(1, 3 s x)                                             of each who is slashed with a share x of all
/// asked yield = requiredYield + discountRate U + faultRate faultShare penalty(faultShare)   - reward of restaking
/// S           at the start where the yield is what is asked
/// fall        = 1 - P / (mean of the last 30 days),                        at least 0
/// leaving'    = leaving + (S - leaving) (1 - exp(-flight fall h)) - left
/// left        = min(leaving (1 - exp(-h/U)), exitLimit h S)               who leaves votes until then, and sells after
/// joined      = S h/year (yield/asked - 1) (1 - fall)                      at least 0
/// caught      = 1 - exp(-U/evidenceTime)                                  who plans an attack has queued before
/// cost        = S/3 P s caught                                             of corrupting the chain
/// at stake    = securedValue + that of rollups and restaked services
/// attacks     = attackRate / (1 + (cost / at stake)^4)                     a year; the first takes all
/// expected    = what these attacks take at their rate + what bribed validators take on the path
/// votes       = online / (online + offline remaining)                      finality needs 2/3
/// remaining   = exp(-t^2 / 2^25)                                           after t epochs without finality
/// S'          = S - what the offline stake lost                            the inactivity leak; it ends with the stall
/// </code>
/// <para>After a corruption nothing is left to protect. Cost and cover price keep their last values, the corruption
/// rate is averaged over the time before, and the remaining time counts as uncovered. The leak does not eject
/// validators. It runs while a chain that names this stake does not finalise; without a chain, while the votes are
/// below 2/3. It burns only the stake that is offline here, so it does not end a stall that the chain's own
/// participation or attackerShare causes alone.</para>
/// <para>Stake is counted in tokens, what hangs on it in dollars, so that a falling token thins the one and not the
/// other. Shapes: every lane is [paths]. Assumes that a third of the stake can be had, bought or bribed.</para>
/// <para>Sources: Ethereum consensus specification (base reward factor 64, proportional slashing multiplier 3,
/// inactivity penalty quotient 2^24), in continuous forms; Budish, Lewis-Pye and Roughgarden, "The economic limits of
/// permissionless consensus" (2024), for slashing that must come before withdrawal. Holders: own derivation.</para>
/// </remarks>
[Component("validator-stake", Family.Staking)]
public sealed class ValidatorStake(ValidatorStake.Parameters p) : Component
{
    /// <summary>Seconds of an epoch of Ethereum.</summary>
    public const double EpochSeconds = 384;

    private const int FaultDraw = 0;

    private const double MeanTime = 30 * 86_400, ShutOut = 0.34;

    /// <summary>Votes that make blocks final, and stake that can make two histories final.</summary>
    private const double VotesMin = 2.0 / 3, CorruptingShare = 1.0 / 3;

    /// <summary>Twice Ethereum's inactivity penalty quotient of 2^24, in squared epochs.</summary>
    private const double LeakScale = 1 << 25;

    /// <summary>Share of its stake that an offline validator always keeps, so that the stake stays positive.</summary>
    private const double MinOfflineRemaining = 1e-6;

    private readonly double _faultLoss = p.FaultShare * Penalty(p.FaultShare, p.SlashedShare)[0];

    private readonly double _caught = -LaneMath.Expm1(-p.UnbondingTime / p.EvidenceTime);

    private double _fresh, _release, _fault;

    public sealed record Parameters
    {
        /// <summary>Yield per year times the root of the staked tokens (Ethereum: 166.32).</summary>
        [Bounds(0.001, 1e9)] public Quantity<Number> Issuance { get; init; } = new(166.323155814);

        /// <summary>Fees that stakers earn in a year (own assumption).</summary>
        [Bounds(0, 1e12)] public Quantity<Token> Fees { get; init; } = new(100_000);

        /// <summary>Yield for which holders stake, were they free to leave (own assumption).</summary>
        [Bounds(0.001, 10)] public Quantity<PerYear> RequiredYield { get; init; } = new(0.03);

        /// <summary>Time until who wants to leave is free, besides the queue (Ethereum 27 h, Cosmos 21 days).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> UnbondingTime { get; init; } = new(98_304);

        /// <summary>Largest share of the stake that leaves in a year (Ethereum 0.17 % a day).</summary>
        [Bounds(0.001, 100_000)] public Quantity<PerYear> ExitLimit { get; init; } = new(0.62);

        /// <summary>Share of the holders who leave in a year of a price that has lost everything; 4 are 0.65 % a day at
        /// a loss of 60 % (own assumption).</summary>
        [Bounds(0, 10_000), Chance("faster runs", Worse.Higher)]
        public Quantity<PerYear> Flight { get; init; } = new(4);

        /// <summary>What holders ask for a year of waiting, once a year (own assumption).</summary>
        [Bounds(0, 10)] public Quantity<PerYear> DiscountRate { get; init; } = new(0.2);

        /// <summary>Fall of the log price when all stake is sold (own assumption).</summary>
        [Bounds(0, 10)] public Quantity<Number> SaleImpact { get; init; } = new(1);

        /// <summary>Share of its stake that a third of all loses if it attacks (Ethereum: all).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> SlashedShare { get; init; } = new(1);

        /// <summary>Mean time until an attack is proven and punished (own assumption).</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> EvidenceTime { get; init; } = new(86_400);

        /// <summary>Faults per year of many honest validators at once, as of their software (own assumption).</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> FaultRate { get; init; } = new(0.1);

        /// <summary>Share of all stake that has such a fault (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> FaultShare { get; init; } = new(0.15);

        /// <summary>Value besides that of rollups that who corrupts the chain can take: bridges, venues, lenders (own
        /// assumption).</summary>
        [Bounds(0, 1e13)] public Quantity<Usd> SecuredValue { get; init; } = new(5e9);

        /// <summary>Attacks per year where they surely pay: a third of the validators must agree, and none of a large
        /// chain has yet (own assumption).</summary>
        [Bounds(0, 1000), Chance("more attackers", Worse.Higher)]
        public Quantity<PerYear> AttackRate { get; init; } = new(0.1);
    }

    /// <summary>What attacks take by the odds.</summary>
    public ExpectedTheft ExpectedTheft { get; } = new();

    /// <summary>Price of the token.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Value in a rollup that settles on the chain.</summary>
    public Lane<Usd> RollupValue { get; } = Lane.Input<Usd>("rollup.tvl", absent: 0);

    /// <summary>Value that restaked services add to what a corrupt third can take.</summary>
    public Lane<Usd> ServiceValue { get; } = Lane.Input<Usd>("restaking.value", absent: 0);

    /// <summary>What restaking adds to the yield.</summary>
    public Lane<PerYear> ServiceReward { get; } = Lane.Input<PerYear>("restaking.reward", absent: 0);

    /// <summary>Share of the stake that other services have slashed.</summary>
    public Lane<Fraction> Burned { get; } = Lane.Inbox<Fraction>();

    /// <summary>1 where a third of the stake is bribed to make two histories final.</summary>
    public Lane<Fraction> Bribed { get; } = Lane.Inbox<Fraction>();

    /// <summary>Above 0 while a chain that names this stake does not finalise.</summary>
    public Lane<Fraction> StalledChains { get; } = Lane.Inbox<Fraction>();

    /// <summary>Share of the stake that is offline.</summary>
    public Lane<Fraction> Offline { get; } = Lane.Dial<Fraction>(0);

    /// <summary>ln of the price over what it would be if nobody had sold his stake.</summary>
    public Lane<Number> Pressure { get; } = Lane.Push<Number>("market.logShift");

    /// <summary>Staked tokens at the start.</summary>
    public Lane<Token> StakeAtStart { get; } = Lane.State<Token>();

    /// <summary>Tokens of those who have left, less those who came.</summary>
    public Lane<Token> Sold { get; } = Lane.State<Token>();

    /// <summary>Mean price of the last time.</summary>
    public Lane<UsdPerToken> MeanPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Time without enough votes.</summary>
    public Lane<Second> StallTime { get; } = Lane.State<Second>();

    /// <summary>Share of their stake that the offline validators still have.</summary>
    public Lane<Fraction> OfflineRemaining { get; } = Lane.State<Fraction>(1);

    /// <summary>1 until the chain is corrupted.</summary>
    public Lane<Fraction> IsIntact { get; } = Lane.State<Fraction>(1);

    /// <summary>Staked tokens.</summary>
    [Called("staked tokens")]
    [Bounds(0)] public Lane<Token> Staked { get; } = Lane.Output<Token>(0, Over.Final);

    /// <summary>Those whose owners want to leave.</summary>
    [Bounds(0)] public Lane<Token> Leaving { get; } = Lane.Output<Token>(0, Over.Max);

    /// <summary>Time until who wants to leave now is free.</summary>
    [Called("time to unstake")]
    [Bounds(0)] public Lane<Second> ExitDelay { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>Share by which a claim on staked tokens is cheaper than tokens.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Discount { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Yield per year.</summary>
    public Lane<PerYear> Yield { get; } = Lane.Output<PerYear>(0, Over.Mean);

    /// <summary>Share of the votes that are given.</summary>
    [Reserve] [Bounds(0, 1)] public Lane<Fraction> Participation { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>Loss of a third of the stake if it corrupts the chain; constant after a corruption.</summary>
    [Called("cost of corrupting the chain")]
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>What it could take.</summary>
    [Bounds(0)] public Lane<Usd> AtStake { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Price below which the stake no longer covers the secured value; constant after a corruption.</summary>
    [Called("price at which stake covers no more")]
    [Bounds(0)] public Lane<UsdPerToken> CoverPrice { get; } = Lane.Output<UsdPerToken>(0, Over.Max);

    /// <summary>1 while the cost is below what could be taken, and after a corruption.</summary>
    [Called("share of time uncovered")]
    [Bounds(0, 1)] public Lane<Fraction> IsUncovered { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Random attacks per year by a third of the stake, while the chain is intact.</summary>
    [Called("expected attacks by validators a year")] [MeanOver(nameof(IsIntact))]
    [Bounds(0)] public Lane<PerYear> CorruptionRate { get; } = Lane.Output<PerYear>(0, Over.Mean);

    /// <summary>Honest stake lost to faults on average.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedFaults { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Honest stake lost to faults.</summary>
    [Harm] [Called("honest stake slashed")]
    [Bounds(0)] public Lane<Usd> Slashed { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value of the stake that the inactivity leak burned.</summary>
    [Harm] [Called("stake lost to the inactivity leak")]
    [Bounds(0)] public Lane<Usd> Leaked { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value taken by who corrupted the chain.</summary>
    [Harm] [Called("value taken by corrupt validators")]
    [Bounds(0)] public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>1 where the chain was corrupted: nothing hangs on it any more.</summary>
    [Called("a corrupted chain", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsCorrupted { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Yield that holders ask for while the price stands.</summary>
    private double Asked => p.RequiredYield + p.DiscountRate * (p.UnbondingTime / Tick.YearSeconds)
        + p.FaultRate * _faultLoss;

    protected override void Start(in Tick tick, int i)
    {
        var asked = Vec.Max(Asked - ServiceReward[i], 1e-4);
        Staked[i] = StakeAtStart[i] = StakeAt(asked, p.Issuance, p.Fees);
        MeanPrice[i] = MarketPrice[i];
        Publish(i, years: 0, stolen: 0);
    }

    protected override void Begin(in Tick tick)
    {
        _fresh = -LaneMath.Expm1(-tick.Seconds / MeanTime);
        _release = p.UnbondingTime > 0 ? -LaneMath.Expm1(-tick.Seconds / p.UnbondingTime) : 1;
        _fault = -LaneMath.Expm1(-p.FaultRate * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var stolen = Slash(tick, i);
        MeanPrice[i] += (MarketPrice[i] - MeanPrice[i]) * _fresh;
        var fall = Vec.Max(1 - MarketPrice[i] / MeanPrice[i], 0);
        Leaving[i] += (Staked[i] - Leaving[i]) * -LaneMath.Expm1(fall * (-p.Flight * tick.Years));
        var left = Vec.Min(Leaving[i] * _release, Staked[i] * Math.Min(p.ExitLimit * tick.Years, 1));
        var gain = (Yield[i] + ServiceReward[i]) / Asked - 1;
        var joined = Staked[i] * Vec.Max(gain, 0) * (1 - fall) * tick.Years;
        Leaving[i] = Vec.Max(Leaving[i] - left, 0);
        Staked[i] += joined - left;
        Sold[i] += left - joined;
        Pressure[i] = Vec.Max(Sold[i], 0) / StakeAtStart[i] * -p.SaleImpact;
        Vote(tick, i);
        Publish(i, tick.Years, stolen);
    }

    /// <summary>Takes stake from who had a fault, and from who was bribed to attack.</summary>
    /// <returns>The value that bribed validators stole in this tick.</returns>
    private Vec Slash(in Tick tick, int i)
    {
        var faulty = Vec.Where(tick.Uniform(FaultDraw, i) < _fault, _faultLoss);
        var corrupts = (Bribed[i] >= 0.5) & (IsCorrupted[i] <= 0);
        var stolen = Vec.Where(corrupts, AtStake[i]);
        Stolen[i] += stolen;
        IsCorrupted[i] = Vec.Max(IsCorrupted[i], corrupts.AsOne());
        IsIntact[i] = 1 - IsCorrupted[i];
        var lost = faulty + Burned[i] + Vec.Where(corrupts, Vec.Min(Cost[i] / (Staked[i] * MarketPrice[i]), 1));
        Slashed[i] = faulty * Staked[i] * MarketPrice[i];
        ExpectedFaults[i] = p.FaultRate * tick.Years * _faultLoss * Staked[i] * MarketPrice[i];
        Staked[i] *= 1 - Vec.Min(lost, 0.9);
        Leaving[i] = Vec.Min(Leaving[i], Staked[i]);
        return stolen;
    }

    /// <summary>Counts the votes: stake that is offline leaks away while the chain does not finalise.</summary>
    private void Vote(in Tick tick, int i)
    {
        var offline = Vec.Clamp(Vec.Max(Offline[i], IsCorrupted[i] * ShutOut), 0, 1);
        var online = 1 - offline;
        var remainingBefore = Vec.Select(offline > 0, OfflineRemaining[i], 1);
        var totalBefore = online + offline * remainingBefore;
        var lacksVotes = online < VotesMin * totalBefore;
        var isStalled = (offline > 0) & (lacksVotes | (StalledChains[i] > 0));

        var epochsBefore = StallTime[i] * (1 / EpochSeconds);
        StallTime[i] = Vec.Where(isStalled, StallTime[i] + tick.Seconds);
        var epochs = StallTime[i] * (1 / EpochSeconds);
        var leakExponent = Vec.Where(isStalled, (epochs - epochsBefore) * (epochs + epochsBefore) / LeakScale);
        OfflineRemaining[i] = Vec.Max(remainingBefore * LaneMath.Exp(-leakExponent), MinOfflineRemaining);

        var total = online + offline * OfflineRemaining[i];
        var keptShare = Vec.Min(total / totalBefore, 1);
        Leaked[i] = (1 - keptShare) * Staked[i] * MarketPrice[i];
        Staked[i] *= keptShare;
        Leaving[i] *= keptShare;
        Participation[i] = online / total;
    }

    private void Publish(int i, double years, Vec stolen)
    {
        Yield[i] = YieldOf(Staked[i], p.Issuance, p.Fees);
        ExitDelay[i] = p.UnbondingTime + Leaving[i] / Staked[i] * (Tick.YearSeconds / p.ExitLimit);
        Discount[i] = -LaneMath.Expm1(ExitDelay[i] * (-p.DiscountRate / Tick.YearSeconds));
        var perDollar = Staked[i] * CostOfCorruption(CorruptingShare, _caught, p.SlashedShare);
        var isIntact = IsCorrupted[i] <= 0;
        Cost[i] = Vec.Select(isIntact, perDollar * MarketPrice[i], Cost[i]);
        var hangs = p.SecuredValue + RollupValue[i] + ServiceValue[i];
        AtStake[i] = Vec.Where(isIntact, hangs);
        CoverPrice[i] = Vec.Select(isIntact, Vec.Min(hangs / Vec.Max(perDollar, 1e-6), 1e12), CoverPrice[i]);
        IsUncovered[i] = (!isIntact | (Cost[i] < hangs)).AsOne();
        CorruptionRate[i] = Vec.Where(isIntact, p.AttackRate * Temptation.Share(Cost[i], hangs));
        ExpectedTheft.Count(i, AtStake[i], CorruptionRate[i], years, stolen);
    }

    /// <summary>Yield per year of so much stake.</summary>
    public static Vec YieldOf(Vec stake, double issuance, double fees) => issuance / Vec.Sqrt(stake) + fees / stake;

    /// <summary>The stake that has a yield.</summary>
    public static Vec StakeAt(Vec yield, double issuance, double fees)
    {
        var root = (issuance + Vec.Sqrt(issuance * issuance + 4 * fees * yield)) / (2 * yield);
        return root * root;
    }

    /// <summary>Share of his stake that each loses who is slashed together with a share of all.</summary>
    public static Vec Penalty(Vec share, double slashedShare) => Vec.Min(3 * slashedShare * share, 1);

    /// <summary>What a share of the stake loses if it attacks.</summary>
    public static Vec CostOfCorruption(Vec share, Vec value, double slashedShare) =>
        share * value * Penalty(share, slashedShare);
}
