using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Balance sheet of a lending pool: cash, deposits, interest and the loss waterfall.</summary>
/// <remarks>
/// <code>
/// utilisation           = debt / (cash + debt)
/// backstop token price  = min((collateral price / its initial value)^tokenBeta, 1) * (1 - mintImpact)
/// </code>
/// <para>
/// Interest rates are a function of the utilisation. A loss falls on the reserve, the insurance fund,
/// the backstop tokens (slashed stake, then minted tokens) and finally on depositors or stablecoin holders. Amounts are
/// in units of the borrowed token.
/// </para>
/// <para>
/// The protocol decides what becomes of a loss that reaches depositors. Aave 3.0 retains it as debt, which accrues
/// interest and counts in the utilisation. Aave 3.6 records a deficit, and its supply rate uses debt / (cash + debt +
/// deficit). Morpho Blue deducts it from all deposits at once.
/// </para>
/// </remarks>
public sealed class LoanPool(LoanPool.Parameters p, LoanRules rules, double initialDebt) : Part
{
    /// <summary>Utilisation at or above which withdrawals count as blocked.</summary>
    internal const double BlockedUtilisation = 0.995;

    /// <summary>Largest share of the deposits that accumulated rounding errors can explain.</summary>
    private const double RoundingShare = 1e-9;

    private readonly double _initialUtilisation =
        rules.StartsAtKink ? Math.Max(p.InitialUtilisation, rules.Borrow.Kink) : p.InitialUtilisation;

    public sealed record Parameters : PartParameters
    {
        /// <summary>Initial balance of the insurance fund.</summary>
        [RiskTerm(Looser.Lower)]
        [Bounds(0, 1e12)] public Quantity<Usd> InitialInsuranceFund { get; init; } = new(0);

        /// <summary>
        /// Bad debt that was realised before the start and is not covered yet, such as Aave's deficits. It counts in
        /// badDebt, and falls on the funds and the depositors like any later loss.
        /// </summary>
        [Bounds(0, 1e12)] public Quantity<Usd> InitialBadDebt { get; init; } = new(0);

        /// <summary>
        /// Initial utilisation: debt divided by the sum of debt and cash (assumed). With several assets, it applies to
        /// the reserves whose cash is not known.
        /// </summary>
        [Bounds(0.05, 1)] public Quantity<Fraction> InitialUtilisation { get; init; } = new(0.7);

        /// <summary>
        /// Initial value of the safety module, a stake that absorbs losses after the insurance fund (assumed to be
        /// zero).
        /// </summary>
        [RiskTerm(Looser.Lower)]
        [Bounds(0, 1e12)] public Quantity<Usd> SafetyStake { get; init; } = new(0);

        /// <summary>Share of the safety module that can be slashed (Aave: 20 to 30 %, unverified).</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1)] public Quantity<Fraction> SafetyShare { get; init; } = new(0.3);

        /// <summary>
        /// Value of the governance tokens that can be minted to cover losses, at their initial price (assumed to be
        /// zero).
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1e12)] public Quantity<Usd> MintCapacity { get; init; } = new(0);

        /// <summary>Share of value lost to price impact when slashed or minted tokens are sold (assumed).</summary>
        [Bounds(0, 0.9)] public Quantity<Fraction> MintImpact { get; init; } = new(0.1);

        /// <summary>
        /// Beta of the log price of staked and minted tokens to falls in the log price of the collateral (assumed).
        /// </summary>
        [Bounds(0, 5)] public Quantity<Number> TokenBeta { get; init; } = new(1.5);
    }

    [PaidFrom("insurance", "minted", "uninsuredLoss", Port = nameof(Waterfall.InsuranceDraw))]
    public Waterfall Waterfall { get; } = new();

    /// <summary>Depositors' shortfall and the external insurance that covers it.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>Interest retained by the protocol. It is a claim on the pool, not cash.</summary>
    public Lane<Usd> Reserve { get; } = Lane.State<Usd>();

    /// <summary>Amount owed to depositors.</summary>
    public Lane<Usd> Deposits { get; } = Lane.State<Usd>();

    /// <summary>Withdrawals requested but not yet paid.</summary>
    public Lane<Usd> QueuedWithdrawals { get; } = Lane.State<Usd>();

    /// <summary>Realised bad debt that the reserve and the insurance fund did not cover.</summary>
    public Lane<Usd> Uncovered { get; } = Lane.State<Usd>();

    /// <summary>Share of the deposits that socialised losses have removed.</summary>
    public Lane<Fraction> WrittenOffShare { get; } = Lane.State<Fraction>();

    /// <summary>Remaining slashable stake, at its initial price.</summary>
    public Lane<Usd> Stake { get; } = Lane.State<Usd>(p.SafetyStake * p.SafetyShare);

    /// <summary>Remaining mintable tokens, at their initial price.</summary>
    public Lane<Usd> MintLeft { get; } = Lane.State<Usd>(p.MintCapacity);

    /// <summary>Dollars repaid this tick.</summary>
    [Inflow("usd")] public Lane<Usd> UsdIn { get; } = Lane.State<Usd>();

    /// <summary>Dollars lent this tick.</summary>
    [Outflow("usd")] public Lane<Usd> UsdOut { get; } = Lane.State<Usd>();

    /// <summary>Cash available to borrow, valued at the initial price of the borrowed token.</summary>
    [Bounds(0)] [Balance("usd")] public Lane<Usd> Cash { get; } = Lane.Output<Usd>();

    /// <summary>Debt divided by the sum of debt and cash. At 1, depositors cannot withdraw.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Utilisation { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>True while withdrawals are queued or utilisation is too high to withdraw or borrow.</summary>
    public FlagLane WithdrawalsBlocked { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>Interest rate paid by borrowers.</summary>
    [Bounds(0)] public Lane<PerYear> BorrowRate { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>Interest rate earned by depositors.</summary>
    [Bounds(0)] public Lane<PerYear> SupplyRate { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>Bad debt of liquidated positions, before reserve and insurance.</summary>
    [Cumulative] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> BadDebtRealised { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Combined balance of the reserve and the insurance fund.</summary>
    [Peak(IsLowest = true)] [CreditLoss] [PaidFrom("insurance", "minted", "uninsuredLoss")]
    [Bounds(0)] public Lane<Usd> Insurance { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Amount that selling the slashable stake and the mintable tokens would raise now.</summary>
    [CreditLoss] [PaidFrom("backstop", "uninsuredLoss")]
    [Reserve] [Bounds(0)] public Lane<Usd> Backstop { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Cumulative losses covered by minting governance tokens.</summary>
    [Peak(nameof(PeakMinted))] [CreditLoss] [PaidFrom("backstop", "uninsuredLoss")]
    [BorneBy("holders of the governance token", "badDebt", "peakBadDebt", "shortfallShare", "badDebtRealised",
        "backstop")]
    [HasExposure] [Bounds(0)] public Lane<Usd> Minted { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of minted had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakMinted { get; } = Lane.Output<Usd>();

    /// <summary>Bad debt that falls on depositors or stablecoin holders after all funds have paid.</summary>
    [Peak(nameof(PeakUninsuredLoss))] [CreditLoss]
    [BorneBy("depositors", "badDebt", "peakBadDebt", "shortfallShare", "haircut", "isCovered", "linked.unpaid")]
    [HasExposure] [Bounds(0)] public Lane<Usd> UninsuredLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of uninsuredLoss had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakUninsuredLoss { get; } = Lane.Output<Usd>();

    /// <summary>Share of deposits lost after all funds have paid.</summary>
    [Peak(nameof(PeakHaircut))] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Value of haircut had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Fraction> PeakHaircut { get; } = Lane.Output<Fraction>();

    /// <summary>
    /// True until a loss falls on depositors or stablecoin holders. Its mean multiplied by the horizon is the time to
    /// insolvency.
    /// </summary>
    [DisplayName("share of time covered", Zero = "bad debt exceeds its insurance")]
    public FlagLane IsCovered { get; } = FlagLane.Output(true, Aggregation.Mean);

    /// <summary>True if there is stake to slash or there are tokens to mint.</summary>
    public bool HasBackstopTokens { get; } = p.SafetyStake * p.SafetyShare + p.MintCapacity > 0;

    /// <summary>Initial deposits.</summary>
    public double InitialDeposits => initialDebt / _initialUtilisation;

    /// <summary>Initial interest rate earned by depositors.</summary>
    public Vec InitialSupplyRate => rules.SupplyRateAt(_initialUtilisation, rules.Borrow.At(_initialUtilisation));

    public void Start(int i) =>
        Start(initialDebt * (1 / _initialUtilisation - 1), initialDebt, _initialUtilisation, i);

    /// <summary>Starts the pool with the given balances.</summary>
    internal void Start(double cash, double debt, double utilisation, int i)
    {
        Cash[i] = cash;
        Deposits[i] = rules.MintsBorrowedToken ? debt : cash + debt;
        Waterfall.Fund[i] = p.InitialInsuranceFund;
        Insurance[i] = p.InitialInsuranceFund;
        Utilisation[i] = utilisation;
        if (p.InitialBadDebt > 0)
        {
            StartWithLoss(p.InitialBadDebt, i);
        }
    }

    /// <summary>
    /// Starts a tick by recording net new lending, which is negative for repayments, and payments from external
    /// insurance.
    /// </summary>
    public void BeginTick(Vec lent, Vec debtUnitPrice, int i)
    {
        var covered = InsuranceCover.CoverPaid[i] / debtUnitPrice;
        Cash[i] += covered - lent;
        Reserve[i] += Vec.Max(covered - Uncovered[i], 0);
        DeductFromDeposits(-Vec.Min(covered, Uncovered[i]), i);
        Uncovered[i] = Vec.Max(Uncovered[i] - covered, 0);
        UsdIn[i] = covered + Vec.Max(-lent, 0);
        UsdOut[i] = Vec.Max(lent, 0);
    }

    /// <summary>Accrues interest on all debt.</summary>
    /// <returns>The relative growth of each debt.</returns>
    public Vec Accrue(Vec debt, double seconds, int i)
    {
        var utilisation = ComputeUtilisation(debt, i);
        BorrowRate[i] = rules.Borrow.At(utilisation);
        SupplyRate[i] = rules.SupplyRateAt(ComputeSupplyUtilisation(utilisation, debt, i), BorrowRate[i]);
        var growth = RateCurve.Growth(BorrowRate[i], seconds);
        var interest = (debt + GetRetainedDebt(i)) * growth;
        if (rules.Supply is null)
        {
            // Where losses are socialised, the protocol's share is a deposit like any other.
            var reserveShare = rules.BadDebt == BadDebtRule.Socialised ? 0 : rules.ReserveFactor;
            Reserve[i] += interest * reserveShare;
            Deposits[i] += interest * (1 - reserveShare);
            return growth;
        }

        var earned = Deposits[i] * RateCurve.Growth(SupplyRate[i], seconds);
        Deposits[i] += earned;
        Reserve[i] += interest - earned;
        return growth;
    }

    /// <summary>Returns the bad debt that the protocol still counts as debt.</summary>
    public Vec GetRetainedDebt(int i) => rules.BadDebt == BadDebtRule.Retained ? Uncovered[i] : 0;

    /// <summary>Returns the bad debt that has been deducted from deposits.</summary>
    public Vec GetSocialisedLoss(int i) => rules.BadDebt == BadDebtRule.Socialised ? Uncovered[i] : 0;

    public void Receive(Vec amount, int i)
    {
        Cash[i] += amount;
        UsdIn[i] += amount;
    }

    /// <summary>Returns a payment, or the cash if the payment exceeds it only by rounding errors.</summary>
    /// <remarks>The total cash drifts from the sum of the reserves, which shows when all of them are empty.</remarks>
    internal Vec RoundToCash(Vec payment, Vec cash) =>
        Vec.Select(payment < cash + RoundingShare * InitialDeposits, Vec.Min(payment, cash), payment);

    /// <summary>Records a payment to the pool, or from it if the amount is negative.</summary>
    internal void AddCash(Vec amount, int i)
    {
        amount = -RoundToCash(-amount, Cash[i]);
        Cash[i] = Vec.Max(Cash[i] + amount, 0);
        UsdIn[i] += Vec.Max(amount, 0);
        UsdOut[i] += Vec.Max(-amount, 0);
    }

    /// <summary>
    /// Allocates a loss to the reserve, the insurance fund, the stake, minted tokens and depositors, in that order.
    /// <paramref name="priceRatio"/> is the collateral price divided by its initial value.
    /// </summary>
    public void AllocateLoss(Vec loss, Vec debtUnitPrice, Vec priceRatio, int i)
    {
        Cash[i] += Waterfall.AllocateLoss(ref loss, ref Reserve[i], debtUnitPrice, i);
        if (HasBackstopTokens && (loss > 0).Any)
        {
            var (byStake, byMint) = SellTokens(loss, TokenPrice(priceRatio) / debtUnitPrice, i);
            Waterfall.InsuranceDraw[i] += byStake * debtUnitPrice;
            Minted[i] += byMint * debtUnitPrice;
            Receive(byStake + byMint, i);
            loss -= byStake + byMint;
        }

        Uncovered[i] += loss;
        DeductFromDeposits(loss, i);
    }

    /// <summary>
    /// Returns the sale proceeds of backstop tokens per dollar of initial value, given the ratio of the collateral
    /// price to its initial value.
    /// </summary>
    public Vec TokenPrice(Vec priceRatio) => Vec.Min(LaneMath.Pow(priceRatio, p.TokenBeta), 1) * (1 - p.MintImpact);

    /// <summary>Sells staked tokens and then minted tokens at a price, until the required amount is raised.</summary>
    public (Vec ByStake, Vec ByMint) SellTokens(Vec needed, Vec price, int i)
    {
        var byStake = Vec.Min(Stake[i] * price, needed);
        var byMint = Vec.Min(MintLeft[i] * price, needed - byStake);
        Stake[i] = Vec.Max(Stake[i] - byStake / price, 0);
        MintLeft[i] = Vec.Max(MintLeft[i] - byMint / price, 0);
        return (byStake, byMint);
    }

    /// <summary>Publishes the utilisation and whether withdrawals are blocked.</summary>
    public void PublishUtilisation(Vec debt, int i)
    {
        Utilisation[i] = ComputeUtilisation(debt, i);
        WithdrawalsBlocked[i] = (Utilisation[i] >= BlockedUtilisation) | (QueuedWithdrawals[i] > 0);
        Deposits[i] = rules.MintsBorrowedToken ? debt + Uncovered[i] : Deposits[i];
    }

    /// <summary>Publishes the funds that protect deposits and the loss that depositors have suffered.</summary>
    public void PublishCover(Vec debtUnitPrice, Vec priceRatio, int i)
    {
        Insurance[i] = Vec.Max(Waterfall.Fund[i] + Reserve[i], 0) * debtUnitPrice;
        InsuranceCover.Shortfall[i] = Vec.Max(Uncovered[i], 0) * debtUnitPrice;
        UninsuredLoss[i] = InsuranceCover.Shortfall[i];
        IsCovered[i] = Uncovered[i] <= 0;
        Haircut[i] = rules.BadDebt == BadDebtRule.Socialised
            ? WrittenOffShare[i]
            : Vec.Where((Uncovered[i] > 0) & (Deposits[i] > 0), Uncovered[i] / Deposits[i]);
        if (HasBackstopTokens)
        {
            Backstop[i] = (Stake[i] + MintLeft[i]) * TokenPrice(priceRatio);
        }
    }

    /// <summary>Publishes what each party would have lost if no recovery had erased any bad debt.</summary>
    /// <returns>The depositors' further loss in dollars, before external insurance.</returns>
    public Vec PublishPeaks(Vec debtUnitPrice, Vec priceRatio, int i)
    {
        var tokenPrice = HasBackstopTokens ? TokenPrice(priceRatio) : 0;
        var loss = Waterfall.PublishPeakDraw(Insurance[i] + Stake[i] * tokenPrice, i);
        PeakMinted[i] = Minted[i] + Waterfall.Pay(ref loss, MintLeft[i] * tokenPrice);
        InsuranceCover.ErasedShortfall[i] = loss;
        PublishDepositorsPeak(loss, debtUnitPrice, i);
        return loss;
    }

    /// <summary>Deducts the payment that an insurer has just made from the depositors' published losses.</summary>
    /// <returns>The share of the shortfall that remains unpaid.</returns>
    internal Vec SettleCover(in Tick tick, LoanMarket market, int i)
    {
        var shortfall = InsuranceCover.Shortfall[i];
        UninsuredLoss[i] = Vec.Max(shortfall - InsuranceCover.CoverPaid[i], 0);
        var unpaidShare = Vec.Select(shortfall > 0, UninsuredLoss[i] / shortfall, 1);
        IsCovered[i] = UninsuredLoss[i] <= 0;
        Haircut[i] *= unpaidShare;
        market.Condition.HeldShare[i] = Vec.Clamp(1 - Haircut[i], 0, 1);
        if (tick.IsLast)
        {
            PublishDepositorsPeak(GetUninsuredErasedLoss(i), market.DebtUnitPrice(i), i);
        }

        return unpaidShare;
    }

    /// <summary>Returns the depositors' loss that a recovery has erased, less the insurer's remaining cover.</summary>
    internal Vec GetUninsuredErasedLoss(int i) =>
        Vec.Max(InsuranceCover.ErasedShortfall[i] - InsuranceCover.CoverLeft[i], 0);

    /// <summary>Returns the share of deposits that is lost after a further loss.</summary>
    internal static Vec AddToHaircut(Vec haircut, Vec loss, Vec deposits) =>
        haircut + Vec.Where(deposits > 0, Vec.Min(loss / deposits, Vec.Max(1 - haircut, 0)));

    private void PublishDepositorsPeak(Vec furtherLoss, Vec debtUnitPrice, int i)
    {
        PeakUninsuredLoss[i] = UninsuredLoss[i] + furtherLoss;
        PeakHaircut[i] = AddToHaircut(Haircut[i], furtherLoss, Deposits[i] * debtUnitPrice);
    }

    /// <summary>Allocates the bad debt from before the start.</summary>
    private void StartWithLoss(Vec loss, int i)
    {
        // Initialisation has several passes, and each must begin with untouched funds.
        Stake[i] = p.SafetyStake * p.SafetyShare;
        MintLeft[i] = p.MintCapacity;
        Minted[i] = 0;
        Waterfall.InsuranceDraw[i] = 0;
        Uncovered[i] = 0;
        WrittenOffShare[i] = 0;

        // The lost loans were funded by deposits, in addition to the cash and the open loans.
        Deposits[i] += loss;
        BadDebtRealised[i] = loss;
        Waterfall.BadDebt[i] = loss;
        AllocateLoss(loss, debtUnitPrice: 1, priceRatio: 1, i);
        UsdIn[i] = 0;
        PublishCover(debtUnitPrice: 1, priceRatio: 1, i);
    }

    /// <summary>Deducts a loss from all deposits if losses are socialised. A negative loss restores them.</summary>
    private void DeductFromDeposits(Vec loss, int i)
    {
        if (rules.BadDebt == BadDebtRule.Socialised)
        {
            var lostShare = Vec.Where(Deposits[i] > 0, loss / Deposits[i]);
            WrittenOffShare[i] = Vec.Clamp(WrittenOffShare[i] + (1 - WrittenOffShare[i]) * lostShare, 0, 1);
            Deposits[i] = Vec.Max(Deposits[i] - loss, 0);
        }
    }

    private Vec ComputeUtilisation(Vec openDebt, int i)
    {
        var debt = openDebt + GetRetainedDebt(i);
        var total = debt + Cash[i];
        return Vec.Where(total > 0, debt / total);
    }

    /// <summary>Returns the share of the pool that earns interest.</summary>
    private Vec ComputeSupplyUtilisation(Vec utilisation, Vec debt, int i)
    {
        var hasDeficit = Uncovered[i] > 0;
        return rules.BadDebt == BadDebtRule.Deficit && hasDeficit.Any
            ? Vec.Select(hasDeficit, debt / (debt + Cash[i] + Uncovered[i]), utilisation)
            : utilisation;
    }
}
