using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Staking.Parts;

namespace ScenarioGrid.Models.Staking;

/// <summary>
/// Tokens staked to secure a chain, with their yield, exits and slashing. It tracks whether attackers who control a
/// third of the stake would lose more through slashing than they could steal.
/// </summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of length h, with all times in years. S is the number of staked tokens, P
/// their price, s is slashedShare and U is unbondingTime. S starts at the level at which the yield equals the required
/// yield minus any restaking reward. If initialStake is given, S starts there, and the required yield is the yield at
/// that level plus the restaking reward.
/// </para>
/// <code>
/// yield          = issuance / sqrt(S) + fees / S
/// penalty(x)     = min(1, 3 * s * x)                       per validator, if a share x of the stake is slashed
/// required yield = requiredYield + discountRate * U + faultRate * faultShare * penalty(faultShare)
/// drawdown       = max(1 - P / (mean price of the last 30 days), 0)
/// new exits      = (S - leaving) * (1 - exp(-exitSensitivity * drawdown * h))
/// unstaked       = min(integral of leaving / U over the tick, exitLimit * h * S)           these tokens are sold
/// exit queue     = max(exit queue + new exits - exitLimit * h * A, 0)      A is the stake that is not yet unbonding
/// exitDelay      = U - ln(1 - exit queue / A) / exitLimit                  the limit shrinks with the stake
/// newly staked   = S * h * max((yield + restaking reward) / required yield - 1, 0) * (1 - drawdown)
/// D              = 1 / (3 * exitLimit)                     time that a third of the stake needs to leave
/// Pr(caught)     = 1 - exp(-U / E) * (1 - exp(-D / E)) * E / D        E is evidenceTime
/// cost           = S / 3 * P * s * Pr(caught)              cost of corrupting the chain
/// atStake        = securedValue + value of rollups and restaked services
/// corruptionRate = attackRate / (1 + (cost / atStake)^4)   the first attack takes all value
/// expectedLoss   = losses to these attacks at their rate + losses to bribed validators on the path
/// remaining      = exp(-t^2 / 2^25)                        share of offline stake left after t stalled epochs
/// participation  = online / (online + offline * remaining) finality needs 2/3
/// </code>
/// <para>
/// Attackers must be active during the attack. They then leave at the exit limit, and stake that has left and unbonded
/// before the evidence arrives escapes slashing.
/// </para>
/// <para>
/// The model does not forecast the exit queue. Drawdowns do not explain Ethereum's record, in which the longest queues
/// had other causes, and a forecast of zero has a smaller error. Enter today's queue as initialExitQueue, and treat
/// exitSensitivity as a stress assumption.
/// </para>
/// <para>
/// The inactivity leak burns offline stake until finality resumes, and does not eject validators. It runs while a chain
/// that names this stake does not finalise or, without a chain, while participation is below 2/3. It burns only stake
/// that a shock or a bribery has taken offline in this component. It therefore does not end a stall that is caused
/// only by the chain's parameters participation or attackerShare.
/// </para>
/// <para>
/// Random attacks count in isCorrupted and stolen. They rob the chain's rollups, light-client bridges and restaked
/// services. Their aftermath for the stake is not simulated, so that expectedLoss can count them at their rate.
/// </para>
/// <para>
/// After a bribery nothing is left to protect. The measures cost and coverPrice keep their last values, and
/// corruptionRate is averaged over the time before. The remaining time counts as uncovered, which means that the stake
/// does not cover the secured value.
/// </para>
/// <para>
/// Stake is measured in tokens and the secured value in dollars, so a falling token price reduces security but not the
/// value at stake. An attacker is assumed to be able to buy or bribe a third of the stake.
/// </para>
/// <para>
/// Sources: Ethereum consensus specification (base reward factor 64, proportional slashing multiplier 3, inactivity
/// penalty quotient 2^24), in continuous forms; Budish, Lewis-Pye and Roughgarden, "The economic limits of
/// permissionless consensus" (2024), for slashing that must come before withdrawal. The behaviour of holders is derived
/// for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   stake: {kind: validator-stake, market: eth, securedValue: 5B USD,
///     slashedShare: 100 %, unbondingTime: 7d}
/// </code></example>
[Component("validator-stake", Family.Staking)]
[Slot("market", "Market of the staked token. A fall causes exits and lowers the cost of an attack. Exits sell there.")]
[Slot("restaking", "Restaked services, which add to the yield, and which corrupt validators rob too.")]
[Slot("rollup", "Rollup that settles on the chain, and adds to the value secured. Corrupt validators rob every rollup "
    + "on their chain, so add the value of any others to securedValue.", IsClient = true)]
[SecuresItsRollup]
[DefiningMechanism("slashing", "slashedShare")]
[MainParameters(
    "securedValue", "slashedShare", "unbondingTime", "initialStake", "issuance", "requiredYield", "evidenceTime",
    "exitLimit", "faultRate", "attackRate")]
[MainMeasures("staked", "slashed", "isCorrupted", "expectedLoss")]
public sealed class ValidatorStake(ValidatorStake.Parameters p) : Component
{
    /// <summary>Length of an Ethereum epoch, in seconds.</summary>
    public const double EpochSeconds = 384;

    private const int FaultDraw = 0;
    private const int AttackDraw = 1;

    private const double AveragingTime = 30 * 86_400;
    private const double OfflineAfterCorruption = 0.34;

    /// <summary>Share of votes needed for finality.</summary>
    private const double MinVotes = 2.0 / 3;

    /// <summary>Share of stake that can finalise two conflicting histories.</summary>
    private const double CorruptingShare = 1.0 / 3;

    /// <summary>Twice Ethereum's inactivity penalty quotient of 2^24, in squared epochs.</summary>
    private const double LeakScale = 1 << 25;

    /// <summary>Share of its stake that an offline validator always keeps, so that the stake stays positive.</summary>
    private const double MinOfflineRemaining = 1e-6;

    /// <summary>Share of the stake that is assumed to stay, so that the exit queue ends.</summary>
    private const double MinStayingShare = 1e-6;

    private readonly double _faultLoss = p.FaultShare * Penalty(p.FaultShare, p.SlashedShare)[0];

    private readonly double _caughtProbability = ComputeCaughtProbability(p);

    private double _averageWeight;
    private double _unbondedShare;
    private double _newlyUnbondedShare;
    private double _exitShare;
    private double _faultProbability;

    public sealed record Parameters : IConstrainedParameters, IAttackRoutes
    {
        private const double DefaultRequiredYield = 0.03;

        /// <summary>
        /// Tokens staked at the start. With none, this is the amount at which stakers earn their required yield.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(1, 1e15, AllowsNone = true)] public Quantity<Token> InitialStake { get; init; } = new(Quantity.None);

        /// <summary>Staked tokens that are in the exit queue at the start.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1e15)] public Quantity<Token> InitialExitQueue { get; init; } = new(0);

        /// <summary>
        /// Issuance factor: the annual yield times the square root of the staked tokens (Ethereum: 166.32).
        /// </summary>
        [Sourced("Ethereum")]
        [Bounds(0.001, 1e9)] public Quantity<Number> Issuance { get; init; } = new(166.323155814);

        /// <summary>Fees that stakers earn per year (assumed, not calibrated).</summary>
        [Bounds(0, 1e12)] public Quantity<Token> Fees { get; init; } = new(100_000);

        /// <summary>
        /// Yield that holders require on top of their expected loss to faults and the cost of unbonding
        /// (assumed, not calibrated).
        /// </summary>
        [Bounds(0.001, 10)] public Quantity<PerYear> RequiredYield { get; init; } = new(DefaultRequiredYield);

        /// <summary>Unbonding period, excluding the exit queue (Ethereum: 27 h, Cosmos: 21 days).</summary>
        [Sourced("Ethereum")] [DelaysLosses(Multiple = 3)]
        [Bounds(0, 31_536_000)] public Quantity<Second> UnbondingTime { get; init; } = new(98_304);

        /// <summary>Largest rate of exits, as a share of the remaining stake (Ethereum 0.17 % a day).</summary>
        [Sourced("Ethereum")] [RiskTerm(Looser.Neither)]
        [Bounds(0.001, 100_000)] public Quantity<PerYear> ExitLimit { get; init; } = new(0.62);

        /// <summary>
        /// Annual exit rate of holders per unit of price drawdown. A value of 4 gives 0.65 % a day at a drawdown of 60
        /// % (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 10_000), Uncertain("faster runs", AdverseDirection.Higher)]
        public Quantity<PerYear> ExitSensitivity { get; init; } = new(4);

        /// <summary>
        /// Annual discount rate that holders apply to time spent waiting to unstake (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 10)] public Quantity<PerYear> DiscountRate { get; init; } = new(0.2);

        /// <summary>Fall in the log price if all stake is sold (assumed, not calibrated).</summary>
        [Bounds(0, 10)] public Quantity<Number> SaleImpact { get; init; } = new(1);

        /// <summary>
        /// Share of the attackers' stake that is slashed if a third of all stake attacks (Ethereum: all of it).
        /// </summary>
        [Sourced("Ethereum")]
        [Bounds(0, 1)] public Quantity<Fraction> SlashedShare { get; init; } = new(1);

        /// <summary>Mean time until an attack is proven and slashed (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> EvidenceTime { get; init; } = new(86_400);

        /// <summary>
        /// Correlated faults of honest validators per year, such as client bugs (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1000)] public Quantity<PerYear> FaultRate { get; init; } = new(0.1);

        /// <summary>Share of all stake affected by a correlated fault (assumed, not calibrated).</summary>
        [DisplayName("share of stake in a correlated fault")]
        [Bounds(0, 1)] public Quantity<Fraction> FaultShare { get; init; } = new(0.15);

        /// <summary>
        /// Value that an attacker who corrupts the chain can steal from bridges, venues and lenders, apart from the
        /// instances in the slots rollup and restaking (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e13)] public Quantity<Usd> SecuredValue { get; init; } = new(5e9);

        /// <summary>
        /// Attacks per year when they are clearly profitable. A third of the validators must collude, which has not yet
        /// happened on a large chain (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1000), Uncertain("more attackers", AdverseDirection.Higher)]
        public Quantity<PerYear> AttackRate { get; init; } = new(0.1);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => InitialExitQueue > InitialStake
            ? [("initialExitQueue", "initialExitQueue exceeds initialStake; give both in tokens")]
            : [];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarnings() =>
            InitialStake.Value is not Quantity.None && RequiredYield.Value != DefaultRequiredYield
                ? [("requiredYield", "requiredYield has no effect, because initialStake is given; remove one of them")]
                : [];

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) => StakeRoutes.List(self);
    }

    /// <summary>Expected loss to attacks.</summary>
    public ExpectedTheft ExpectedTheft { get; } = new();

    /// <summary>Price of the token.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Value in a rollup that settles on the chain, including withdrawals that it has not paid.</summary>
    public Lane<Usd> RollupValue { get; } = Lane.Input<Usd>("rollup.totalValue", fallback: 0);

    /// <summary>Value of restaked services that corrupt validators could also steal.</summary>
    public Lane<Usd> ServiceValue { get; } = Lane.Input<Usd>("restaking.value", fallback: 0);

    /// <summary>Yield that restaking adds.</summary>
    public Lane<PerYear> ServiceReward { get; } = Lane.Input<PerYear>("restaking.reward", fallback: 0);

    /// <summary>Share of the stake that other services have slashed.</summary>
    public Lane<Fraction> Burned { get; } = Lane.Inbox<Fraction>();

    /// <summary>Switch that is on when a third of the stake is bribed to make two histories final.</summary>
    public Lane<Fraction> Bribed { get; } = Lane.Inbox<Fraction>();

    /// <summary>Above 0 while a chain that uses this stake does not finalise.</summary>
    public Lane<Fraction> StalledChains { get; } = Lane.Inbox<Fraction>();

    /// <summary>Share of the stake that is offline.</summary>
    public Lane<Fraction> Offline { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Log ratio of the price to its level without sales of unstaked tokens.</summary>
    public Lane<Number> Pressure { get; } = Lane.Push<Number>("market.logShift");

    /// <summary>Staked tokens at the start.</summary>
    public Lane<Token> StakeAtStart { get; } = Lane.State<Token>();

    /// <summary>Yield, including any restaking reward, above which holders stake more tokens.</summary>
    public Lane<PerYear> EntryYield { get; } = Lane.State<PerYear>();

    /// <summary>Tokens unstaked, net of newly staked tokens.</summary>
    public Lane<Token> Sold { get; } = Lane.State<Token>();

    /// <summary>Moving average of the price over about 30 days.</summary>
    public Lane<UsdPerToken> MeanPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Time without enough votes.</summary>
    public Lane<Second> StallTime { get; } = Lane.State<Second>();

    /// <summary>Share of their stake that the offline validators still have.</summary>
    public Lane<Fraction> OfflineRemaining { get; } = Lane.State<Fraction>(1);

    /// <summary>Leaving tokens that wait for the exit limit, and are not yet unbonding.</summary>
    public Lane<Token> ExitQueue { get; } = Lane.State<Token>();

    /// <summary>Survival probability below which a random attack has occurred on this path.</summary>
    public Lane<Fraction> AttackThreshold { get; } = Lane.State<Fraction>();

    /// <summary>True once bribed validators have corrupted the chain. It secures no value after that.</summary>
    public FlagLane IsBribed { get; } = FlagLane.Output();

    /// <summary>True if restaked services are part of the value at stake.</summary>
    public FlagLane SecuresServices { get; } = FlagLane.Output();

    /// <summary>True until bribed validators corrupt the chain.</summary>
    public FlagLane IsIntact { get; } = FlagLane.State(true);

    /// <summary>Staked tokens.</summary>
    [DisplayName("staked tokens")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Token> Staked { get; } = Lane.Output<Token>(0, Aggregation.Final);

    /// <summary>Staked tokens that are in the exit queue or unbonding.</summary>
    [Bounds(0)] public Lane<Token> Leaving { get; } = Lane.Output<Token>(0, Aggregation.Max);

    /// <summary>Time needed to unstake for an exit requested now.</summary>
    [DisplayName("time to unstake")]
    [Bounds(0)] public Lane<Second> ExitDelay { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Discount of a claim on staked tokens relative to liquid tokens.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Discount { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Yield per year.</summary>
    [Bounds(0)] public Lane<PerYear> Yield { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>Share of the stake that votes.</summary>
    [Reserve] [Bounds(0, 1)] public Lane<Fraction> Participation { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>
    /// Slashing loss of a third of the stake if it corrupts the chain. It is constant after a bribery.
    /// </summary>
    [DisplayName("cost of corrupting the chain")]
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Value that a corrupt third of the stake could steal.</summary>
    [Bounds(0)] public Lane<Usd> AtStake { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>
    /// Price below which the stake no longer covers the secured value. It is constant after a bribery.
    /// </summary>
    [DisplayName("price below which stake is insufficient")]
    [Bounds(0)] public Lane<UsdPerToken> CoverPrice { get; } = Lane.Output<UsdPerToken>(0, Aggregation.Max);

    /// <summary>True while the cost of corruption is below the value at stake, and after a bribery.</summary>
    [DisplayName("share of time uncovered")]
    public FlagLane IsUncovered { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>Random attacks per year by a third of the stake, while the chain is intact.</summary>
    [DisplayName("expected attacks by validators a year")] [MeanOver(nameof(IsIntact), IsLevel = true)]
    [Bounds(0)] public Lane<PerYear> CorruptionRate { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>Expected honest stake lost to faults.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedFaults { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Honest stake lost to faults.</summary>
    [BorneBy("honest stakers", "expectedFaults")]
    [Loss] [DisplayName("honest stake slashed")]
    [Bounds(0)] public Lane<Usd> Slashed { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value of the stake that the inactivity leak burned.</summary>
    [BorneBy("offline stakers")]
    [Loss] [DisplayName("stake lost to the inactivity leak")]
    [Bounds(0)] public Lane<Usd> Leaked { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Value stolen by corrupting the chain. It includes what its rollup, restaked services and light-client bridges
    /// report as stolen, so do not add them.
    /// </summary>
    [BorneBy("the chain's users", "expectedLoss", "isCorrupted", "linked.victimLoss")] [Cumulative]
    [Loss] [DisplayName("value taken by corrupt validators")]
    [Bounds(0)] public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>True once the chain has been corrupted, by a random attack or by bribed validators.</summary>
    [DisplayName("a corrupted chain", IsEvent = true)]
    public FlagLane IsCorrupted { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Yield that holders require at a stable price.</summary>
    private double HurdleYield =>
        p.RequiredYield + p.DiscountRate * (p.UnbondingTime / Tick.SecondsPerYear) + p.FaultRate * _faultLoss;

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) =>
        loss == Slashed || loss == Leaked ? Staked[0][0] * MarketPrice[0][0] : AtStake[0][0];

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() => p.InitialExitQueue > StakeAtStart[0][0]
        ? ["initialExitQueue exceeds the stake that follows from the yield; set initialStake too"]
        : [];

    protected override void Start(in Tick tick, int i)
    {
        var required = Vec.Max(HurdleYield - ServiceReward[i], 1e-4);
        var isGiven = p.InitialStake.Value is not Quantity.None;
        StakeAtStart[i] = isGiven ? p.InitialStake.Value : StakeAt(required, p.Issuance, p.Fees);
        EntryYield[i] = isGiven ? ComputeYield(StakeAtStart[i], p.Issuance, p.Fees) + ServiceReward[i] : HurdleYield;
        Staked[i] = StakeAtStart[i];
        Leaving[i] = Vec.Min(Staked[i], p.InitialExitQueue.Value);
        ExitQueue[i] = Leaving[i];
        AttackThreshold[i] = tick.PathUniform(AttackDraw, i);
        MeanPrice[i] = MarketPrice[i];
        Publish(i, years: 0, stolen: 0);
    }

    protected override void BeginTick(in Tick tick)
    {
        _averageWeight = -LaneMath.Expm1(-tick.Seconds / AveragingTime);
        _unbondedShare = p.UnbondingTime > 0 ? -LaneMath.Expm1(-tick.Seconds / p.UnbondingTime) : 1;
        _newlyUnbondedShare = 1 - _unbondedShare * p.UnbondingTime / tick.Seconds;
        _exitShare = -LaneMath.Expm1(-p.ExitLimit * tick.Years);
        _faultProbability = -LaneMath.Expm1(-p.FaultRate * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var stolen = Slash(tick, i);
        MeanPrice[i] += (MarketPrice[i] - MeanPrice[i]) * _averageWeight;
        var drawdown = Vec.Max(1 - MarketPrice[i] / MeanPrice[i], 0);
        var exits = (Staked[i] - Leaving[i]) * -LaneMath.Expm1(drawdown * (-p.ExitSensitivity * tick.Years));
        var unbonded = Leaving[i] * _unbondedShare + exits * _newlyUnbondedShare;
        ExitQueue[i] = Vec.Max(ExitQueue[i] + exits - GetActiveStake(i) * _exitShare, 0);
        Leaving[i] += exits;
        var unstaked = Vec.Min(unbonded, Staked[i] * _exitShare);
        var excessYield = (Yield[i] + ServiceReward[i]) / EntryYield[i] - 1;
        var newlyStaked = Staked[i] * Vec.Max(excessYield, 0) * (1 - drawdown) * tick.Years;
        Leaving[i] = Vec.Max(Leaving[i] - unstaked, 0);
        Staked[i] += newlyStaked - unstaked;
        Sold[i] += unstaked - newlyStaked;
        Pressure[i] = Vec.Max(Sold[i], 0) / StakeAtStart[i] * -p.SaleImpact;
        UpdateParticipation(tick, i);
        ExitQueue[i] = Vec.Min(ExitQueue[i], Leaving[i]);
        Publish(i, tick.Years, stolen);

        var isCorrupted = IsBribed[i] | (ExpectedTheft.SurvivalProbability[i] < AttackThreshold[i]);
        Stolen[i] += Vec.Where(isCorrupted & !IsCorrupted[i], Vec.Select(IsBribed[i], stolen, AtStake[i]));
        IsCorrupted[i] = isCorrupted;
    }

    /// <summary>Returns the staked tokens that are not yet unbonding.</summary>
    private Vec GetActiveStake(int i) => Vec.Max(Staked[i] - Leaving[i] + ExitQueue[i], 1e-9);

    /// <summary>Slashes validators who had a fault or who were bribed to attack.</summary>
    /// <returns>The value that bribed validators stole in this tick.</returns>
    private Vec Slash(in Tick tick, int i)
    {
        var faultyShare = Vec.Where(tick.Uniform(FaultDraw, i) < _faultProbability, _faultLoss);
        var corrupts = Bribed.IsOn(i) & !IsBribed[i];
        var stolen = Vec.Where(corrupts, AtStake[i]);
        IsBribed[i] |= corrupts;
        IsIntact[i] = !IsBribed[i];
        var corruptShare = Vec.Where(corrupts, Vec.Min(Cost[i] / (Staked[i] * MarketPrice[i]), 1));
        var lostShare = faultyShare + Burned[i] + corruptShare;
        Slashed[i] = faultyShare * Staked[i] * MarketPrice[i];
        ExpectedFaults[i] = p.FaultRate * tick.Years * _faultLoss * Staked[i] * MarketPrice[i];
        Staked[i] *= 1 - Vec.Min(lostShare, 0.9);
        Leaving[i] = Vec.Min(Leaving[i], Staked[i]);
        return stolen;
    }

    /// <summary>
    /// Computes participation and applies the inactivity leak to offline stake while the chain does not finalise.
    /// </summary>
    private void UpdateParticipation(in Tick tick, int i)
    {
        var offline = Vec.Clamp(Vec.Max(Offline[i], IsBribed[i].ToIndicator() * OfflineAfterCorruption), 0, 1);
        var online = 1 - offline;
        var remainingBefore = Vec.Select(offline > 0, OfflineRemaining[i], 1);
        var totalBefore = online + offline * remainingBefore;
        var lacksVotes = online < MinVotes * totalBefore;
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
        Yield[i] = ComputeYield(Staked[i], p.Issuance, p.Fees);
        var stayingShare = Vec.Max(1 - ExitQueue[i] / GetActiveStake(i), MinStayingShare);
        ExitDelay[i] = p.UnbondingTime - LaneMath.Log(stayingShare) * (Tick.SecondsPerYear / p.ExitLimit);
        Discount[i] = -LaneMath.Expm1(ExitDelay[i] * (-p.DiscountRate / Tick.SecondsPerYear));
        var tokensAtRisk = Staked[i] * CostOfCorruption(CorruptingShare, _caughtProbability, p.SlashedShare);
        var isIntact = !IsBribed[i];
        Cost[i] = Vec.Select(isIntact, tokensAtRisk * MarketPrice[i], Cost[i]);

        // The expected loss counts random attacks at their rate, so it must not also see the rollup that one emptied.
        var isEmptied = IsCorrupted[i] & isIntact;
        var secured = Vec.Select(isEmptied, AtStake[i], p.SecuredValue + RollupValue[i] + ServiceValue[i]);
        AtStake[i] = Vec.Where(isIntact, secured);
        SecuresServices[i] = ServiceValue[i] > 0;
        var coverPrice = Vec.Min(secured / Vec.Max(tokensAtRisk, 1e-6), 1e12);
        CoverPrice[i] = Vec.Select(isIntact, coverPrice, CoverPrice[i]);
        IsUncovered[i] = !isIntact | (Cost[i] < secured);
        CorruptionRate[i] = Vec.Where(isIntact, p.AttackRate * LogitAttackChoice.Share(Cost[i], secured));
        ExpectedTheft.Accumulate(i, AtStake[i], CorruptionRate[i], years, stolen);
    }

    /// <summary>Returns the share of the attackers' stake that is still bonded when the evidence arrives.</summary>
    private static double ComputeCaughtProbability(Parameters p)
    {
        var exitSeconds = CorruptingShare / p.ExitLimit * Tick.SecondsPerYear;
        var leavesInTime = -LaneMath.Expm1(-exitSeconds / p.EvidenceTime) * p.EvidenceTime / exitSeconds;
        var unbondsInTime = LaneMath.Exp(-p.UnbondingTime / p.EvidenceTime);
        return 1 - leavesInTime * unbondsInTime;
    }

    /// <summary>Returns the annual yield for the given total stake.</summary>
    public static Vec ComputeYield(Vec stake, double issuance, double fees) =>
        issuance / Vec.Sqrt(stake) + fees / stake;

    /// <summary>Returns the total stake at which the given yield is earned.</summary>
    public static Vec StakeAt(Vec yield, double issuance, double fees)
    {
        var root = (issuance + Vec.Sqrt(issuance * issuance + 4 * fees * yield)) / (2 * yield);
        return root * root;
    }

    /// <summary>
    /// Returns the share of its stake that each validator loses when the given share of all stake is slashed together.
    /// </summary>
    public static Vec Penalty(Vec share, double slashedShare) => Vec.Min(3 * slashedShare * share, 1);

    /// <summary>
    /// Returns the slashing loss of the given share of the stake if it attacks. The loss is in the units of
    /// <paramref name="value"/>, the amount of all stake that can be slashed.
    /// </summary>
    public static Vec CostOfCorruption(Vec share, Vec value, double slashedShare) =>
        share * value * Penalty(share, slashedShare);
}
