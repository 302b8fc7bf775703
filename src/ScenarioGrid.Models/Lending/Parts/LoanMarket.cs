namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The pool, interest, losses and measures that lenders share, whatever their number of assets.</summary>
/// <param name="p">Parameters.</param>
/// <param name="rules">The protocol's rules.</param>
/// <param name="oracleSlots">The slot of each price factor's oracle.</param>
public abstract class LoanMarket(Loans.Parameters p, LoanRules rules, IReadOnlyList<string> oracleSlots) : Part
{
    /// <summary>Time without a liquidation that ends a cascade, in seconds (assumed).</summary>
    private const double CascadeGap = 600;

    private readonly double _initialDebt = p.Borrowers.Debt;

    public LoanPool LoanPool { get; } = new(p.LoanPool, rules, p.Borrowers.Debt);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    public Caps Caps { get; } = new(p.Caps);

    public CollateralMeasures CollateralMeasures { get; } = new(rules.Threshold);

    public FreeCredit FreeCredit { get; } = new(oracleSlots);

    /// <summary>
    /// Switch with which a guardian stops new supply and new loans. Liquidations, repayments and withdrawals continue.
    /// A lender with an attackAsset freezes only that asset, so its other reserves can still be borrowed.
    /// </summary>
    public Lane<Fraction> Frozen { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Collateral pledged by attackers in this tick.</summary>
    public Lane<Token> AttackCollateral { get; } = Lane.Inbox<Token>();

    /// <summary>
    /// Loan requested by attackers. It is granted up to the loan-to-value limit and the available cash.
    /// </summary>
    public Lane<Usd> AttackDebt { get; } = Lane.Inbox<Usd>();

    /// <summary>
    /// Unrealised bad debt: debt in excess of the sale value of its collateral, for loans that are not fully liquidated
    /// at the end of the run.
    /// </summary>
    [Peak(nameof(PeakUnrealisedBadDebt))] [CreditLoss]
    [BorneBy("depositors", "badDebt", "peakBadDebt", "shortfallShare", "haircut", "linked.unpaid")]
    [HasExposure] [Bounds(0)] public Lane<Usd> UnrealisedBadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of unrealisedBadDebt had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakUnrealisedBadDebt { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Bad debt from manipulation: attackers' debt in excess of their collateral, at liquidation or at the end of the
    /// run. Total bad debt can be lower if the price recovers before the collateral is sold.
    /// </summary>
    [Peak(nameof(PeakAttackBadDebt))] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> AttackBadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of attackBadDebt had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakAttackBadDebt { get; } = Lane.Output<Usd>();

    /// <summary>Bad debt as a share of the initial debt.</summary>
    [Peak(nameof(PeakShortfallShare))] [CreditLoss] [LossRate]
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Fraction> ShortfallShare { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Value of shortfallShare had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Fraction> PeakShortfallShare { get; } = Lane.Output<Fraction>();

    /// <summary>Debt that liquidations closed: repaid, absorbed, redistributed or written off.</summary>
    [Loss(CountsAsLoss = false)] [Bounds(0)] [CreditLoss]
    public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Debt of the accounts that are liquidatable before any price moves, for example because the threshold is lower
    /// than the one under which they borrowed.
    /// </summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Usd> LiquidatableAtStart { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cumulative liquidated debt as a share of the initial debt.</summary>
    [Cumulative] [CreditLoss]
    [Bounds(0)] public Lane<Fraction> LiquidatedShare { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>
    /// Debt liquidated only because of an oracle error. The positions were healthy at the market price.
    /// </summary>
    [Loss(CountsAsLoss = false)] [Bounds(0)] [CreditLoss]
    public Lane<Usd> FalseLiquidations { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Whole debt of the accounts that are still liquidatable at the end of a tick, even if only for keeperLatency.
    /// </summary>
    [CreditLoss]
    [Goal(MeasureGoal.Security)]
    [HasExposure] [Bounds(0)] public Lane<Usd> LateLiquidations { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>
    /// Duration of a cascade: a series of liquidations that are less than 10 minutes apart. The resolution is one tick.
    /// </summary>
    [Bounds(0)] public Lane<Second> CascadeDuration { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>Time since the latest liquidation of the current cascade.</summary>
    public Lane<Second> CascadePause { get; } = Lane.State<Second>();

    /// <summary>
    /// Equity that borrowers lose in liquidations: the market value of the seized collateral, less refunds and the debt
    /// that it repaid. A bonus above a borrower's equity is bad debt instead. Only in maker-lending does the write-off
    /// after a cheap auction appear in both measures.
    /// </summary>
    /// <remarks>Debt that a stability pool or other borrowers take over counts as repaid. Collateral that is unsold at
    /// the end counts as sold at the market price.</remarks>
    [BorneBy("borrowers", "liquidated")] [CreditLoss]
    [DisplayName("liquidation penalties")]
    public Lane<Usd> BonusPaid { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Total debt, including interest.</summary>
    [BookSize]
    [Bounds(0)] public Lane<Usd> Debt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Maximum loan-to-value ratio of a new loan, regardless of caps and cash, or 0 during a pause, a freeze, a halt
    /// or a rejected price.
    /// </summary>
    [DisplayName("maximum LTV")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0, 1)] public Lane<Fraction> CapitalEfficiency { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>
    /// Loan-to-value ratio currently offered. It is 0 while the oracle price is rejected, the chain is down or lending
    /// is paused.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> BorrowLimit { get; } = Lane.Output<Fraction>();

    /// <summary>Oracle price of the collateral that attackers pledge.</summary>
    public Lane<UsdPerToken> PledgePrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Loans granted to attackers in earlier ticks.</summary>
    public Lane<Usd> TotalAttackLoans { get; } = Lane.State<Usd>();

    /// <summary>Loan granted to attackers this tick.</summary>
    [Bounds(0)] public Lane<Usd> AttackBorrowed { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Total loans requested by attackers in this tick. The granted amount is shared in proportion to the requests.
    /// </summary>
    [Bounds(0)] public Lane<Usd> AttackRequested { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Paths of the vector that is being advanced on which the protocol makes no loans although it is open. A protocol
    /// that uses it sets it before each tick.
    /// </summary>
    internal Mask IsLendingSuspended { get; set; }

    /// <summary>Returns the protocol's dollar price for a unit of debt.</summary>
    public abstract Vec DebtUnitPrice(int i);

    /// <summary>Returns the paths on which the chain produces blocks and the protocol is not paused.</summary>
    public abstract Mask IsUp(int i);

    /// <summary>Realises a loss, given in units of debt.</summary>
    public void RealiseLoss(Vec loss, int i)
    {
        var debtUnitPrice = DebtUnitPrice(i);
        LoanPool.BadDebtRealised[i] += loss * debtUnitPrice;
        AllocateLoss(loss, i);
    }

    /// <summary>Divides a loss, given in units of debt, among the funds and the depositors.</summary>
    protected abstract void AllocateLoss(Vec loss, int i);

    /// <summary>Resets the measures of a single tick.</summary>
    protected void ResetMeasures(int i)
    {
        TotalAttackLoans[i] += AttackBorrowed[i];
        AttackBorrowed[i] = 0;
        AttackRequested[i] = AttackDebt[i];
        Liquidated[i] = 0;
        BonusPaid[i] = 0;
        LateLiquidations[i] = 0;
        FalseLiquidations[i] = 0;
    }

    /// <summary>Publishes the losses so far and the utilisation, given the total debt in units of debt.</summary>
    protected void PublishLosses(in Tick tick, Vec debt, int i)
    {
        var isLiquidating = Liquidated[i] > 0;
        var pause = CascadePause[i] + tick.Seconds;
        var isPaused = !isLiquidating & (CascadeDuration[i] > 0) & (pause < CascadeGap);
        CascadeDuration[i] = Vec.Where(isLiquidating | isPaused, CascadeDuration[i] + Vec.Where(isLiquidating, pause));
        CascadePause[i] = Vec.Where(isPaused, pause);

        // A borrower who gains from an oracle that is too high does not compensate those who lose at other times.
        BonusPaid[i] = Vec.Max(BonusPaid[i], 0);
        LoanPool.Waterfall.BadDebt[i] = LoanPool.BadDebtRealised[i];
        ShortfallShare[i] = LoanPool.BadDebtRealised[i] * (1 / _initialDebt);
        LoanPool.PublishUtilisation(debt, i);
    }

    /// <summary>Publishes the condition, once the tick's losses and withdrawals are known.</summary>
    protected void PublishCondition(Mask isOperating, int i)
    {
        Condition.IsOperating[i] = isOperating;
        Condition.ServedShare[i] = (!LoanPool.WithdrawalsBlocked[i]).ToIndicator();
        Condition.HeldShare[i] = Vec.Clamp(1 - LoanPool.Haircut[i], 0, 1);
    }

    /// <summary>Withdraws the published terms on the paths where the market is frozen.</summary>
    /// <remarks>
    /// Attackers' requests under the earlier terms are still served. They take a tick to arrive, so rejecting them
    /// would let a long tick stop loans that were made before the freeze.
    /// </remarks>
    /// <param name="remainingLoanToValue">The mean LTV of all collateral, with 0 for the frozen assets.</param>
    /// <param name="i">Index of the vector of paths.</param>
    protected void ApplyFreeze(double remainingLoanToValue, int i)
    {
        var isOffered = !Frozen.IsOn(i);
        BorrowLimit[i] = Vec.Where(isOffered, BorrowLimit[i]);
        CapitalEfficiency[i] = Vec.Min(CapitalEfficiency[i], Vec.Select(isOffered, 1, remainingLoanToValue));
        Caps.Lendable[i] = Vec.Where(isOffered, Caps.Lendable[i]);
        Caps.SupplyRoom[i] = Vec.Where(isOffered, Caps.SupplyRoom[i]);
    }

    /// <summary>
    /// Adds the loss on open positions, given in units of debt, to the bad debt at the end of the run.
    /// </summary>
    protected void RecordUnrealisedLoss(Vec loss, int i)
    {
        var debtUnitPrice = DebtUnitPrice(i);
        UnrealisedBadDebt[i] = loss * debtUnitPrice;
        LoanPool.Waterfall.RecordPeak(UnrealisedBadDebt[i], i);
        LoanPool.Waterfall.BadDebt[i] += UnrealisedBadDebt[i];
        ShortfallShare[i] = LoanPool.Waterfall.BadDebt[i] / _initialDebt;
        AllocateLoss(loss, i);

        var erasedLoss = LoanPool.Waterfall.GetErasedLoss(i);
        PeakShortfallShare[i] = LoanPool.Waterfall.PeakBadDebt[i] / _initialDebt;
        PeakUnrealisedBadDebt[i] = UnrealisedBadDebt[i] + erasedLoss;
        PeakAttackBadDebt[i] = AttackBadDebt[i] + Vec.Min(erasedLoss, TotalAttackLoans[i]);
    }
}
