namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Deposit flows of a lending pool: ordinary turnover, bank runs and the withdrawal queue.</summary>
/// <remarks>
/// <para>
/// The tick lasts dt years. At its start, S is the deposits, Q the queued withdrawals, U the utilisation and r the
/// supply rate. S0 and r0 are initial values. I is the sum of reserve, insurance fund, backstop and external insurance:
/// </para>
/// <code>
/// loss       = (uncovered bad debt + max(0, shortfall of open loans at the market price - I)) / S
/// fear       = loss + lockInLoss * max(0, U - lockInUtilisation) / (1 - lockInUtilisation)
/// requested  = (S - Q) * (1 - exp(-(depositTurnover + depositRunSpeed * fear) * dt))
/// deposited  = depositTurnover * dt * S0 * max(0, r - loss) / r0
/// withdrawn  = min(Q + requested, cash + deposited, S - uncovered bad debt), or 0 while the chain is down
/// next S     = S + deposited - withdrawn
/// next Q     = Q + requested - withdrawn
/// </code>
/// <para>
/// The shock <c>liquidity-flight</c> and a rule's <c>liquidityFlow</c> add to the requests or to the deposits.
/// Withdrawals are paid at par, so a loss falls on the remaining depositors, which gives them a reason to run.
/// Withdrawals raise utilisation and therefore interest rates, so borrowers repay and depositors return. If r0 is 0,
/// deposits arrive at the turnover rate as long as there is no loss. Withdrawal requests are never cancelled. Bad
/// debt that the protocol has already deducted from deposits, as Morpho Blue does, does not count as uncovered.
/// </para>
/// <para>
/// Source: D. W. Diamond and P. H. Dybvig, "Bank runs, deposit insurance, and liquidity", Journal of Political Economy
/// 91 (1983). The flow form is derived for this model.
/// </para>
/// </remarks>
public sealed class Depositors(Depositors.Parameters p) : Part
{
    private readonly bool _hasOwnFlows = p.HasFlows;

    public sealed record Parameters : PartParameters, IConstrainedParameters
    {
        /// <summary>
        /// Share of deposits that is withdrawn and replaced per year in normal conditions. With 0 there is no ordinary
        /// turnover.
        /// </summary>
        [Bounds(0, 1000)] public Quantity<PerYear> DepositTurnover { get; init; } = new(0);

        /// <summary>
        /// Share of deposits withdrawn per year and per unit of perceived loss. With 0 there are no runs. Holders of a
        /// pegged token use 4380 (12 per day), which is close to the run on Anchor in May 2022.
        /// </summary>
        [Plausible(0, 4380)]
        [DelaysLosses(Multiple = 20, AffectsOnlyService = true)]
        [Bounds(0, 1e6)] public Quantity<PerYear> DepositRunSpeed { get; init; } = new(0);

        /// <summary>
        /// Loss that depositors perceive when the pool is fully utilised and they cannot withdraw (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> LockInLoss { get; init; } = new(0.02);

        /// <summary>
        /// Utilisation above which depositors start to fear that they cannot withdraw (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> LockInUtilisation { get; init; } = new(0.9);

        /// <summary>
        /// True if borrowers have taken the cash up to the kink of the rate curve at the start, within the borrow cap.
        /// A curve below that in the file of assets is filled further, until it reaches the rate that borrowers paid.
        /// </summary>
        [DisplayName("reserves lent up to the kink")]
        public bool FillToKink { get; init; }

        /// <summary>True if deposits change at all.</summary>
        internal bool HasFlows => DepositTurnover + DepositRunSpeed > 0;

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => [];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarningsIfSet()
        {
            string[] names = HasFlows ? [] : ["exitLoanShare"];
            return names.Concat(DepositRunSpeed > 0 ? [] : ["lockInLoss", "lockInUtilisation"]).Select(
                name => (name, $"{name} has no effect while depositRunSpeed is 0; set that to simulate runs"));
        }
    }

    /// <summary>The flows that shocks and rules ask of the lender as a whole.</summary>
    public DepositRequests DepositRequests { get; } = new();

    /// <summary>Deposits made this tick.</summary>
    [Inflow("usd")] public Lane<Usd> Deposited { get; } = Lane.State<Usd>();

    /// <summary>Deposits withdrawn in this tick.</summary>
    [Outflow("usd")] public Lane<Usd> Withdrawn { get; } = Lane.State<Usd>();

    /// <summary>Requested withdrawals that are waiting for cash.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Usd> WithdrawalQueue { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Net share of the initial deposits that has been withdrawn.</summary>
    [Bounds(0, 1)] public Lane<Fraction> DepositFlight { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    public void Start(Loans loans, int i) =>
        loans.LoanPool.SupplyRate[i] = _hasOwnFlows ? loans.LoanPool.InitialSupplyRate : 0;

    /// <summary>Processes the deposits and withdrawals of one tick.</summary>
    /// <remarks>
    /// <paramref name="inventoryLoss"/> is the unrealised loss on seized collateral that the protocol holds.
    /// </remarks>
    public void ProcessFlows(in Tick tick, Loans loans, Vec inventoryLoss, int i)
    {
        if (!_hasOwnFlows && !DepositRequests.IsDriven)
        {
            return;
        }

        var pool = loans.LoanPool;
        var deposits = pool.Deposits[i];
        var unrealisedLoss = loans.ShortfallAtMarket(i) + inventoryLoss;
        var insuredDollars = pool.Insurance[i] + pool.Backstop[i] + pool.InsuranceCover.CoverLeft[i];
        var insured = insuredDollars / loans.DebtUnitPrice(i);
        var sharedLoss = pool.GetSocialisedLoss(i);
        var uncovered = pool.Uncovered[i] - sharedLoss;
        var uninsuredLoss = Vec.Max(uncovered - pool.InsuranceCover.CoverPaid[i] / loans.DebtUnitPrice(i), 0)
            + Vec.Max(unrealisedLoss - insured, 0);
        var lossShare = Vec.Where(uninsuredLoss > 0, Vec.Min(uninsuredLoss / deposits, 1));
        var requestedShare = GetRequestedShare(tick, GetRunRate(lossShare, pool.Utilisation[i]));
        var unqueued = Vec.Max(deposits - pool.QueuedWithdrawals[i], 0);
        var flow = DepositRequests.LiquidityFlow[i] / loans.DebtUnitPrice(i);
        var asked = DepositRequests.TakeChange(i) * unqueued + flow;
        var newRequests = Vec.Min(unqueued * requestedShare + Vec.Max(-asked, 0), unqueued);
        var isUp = loans.IsUp(i);
        var offered = GetNewDeposits(tick, lossShare, pool.SupplyRate[i], pool.InitialSupplyRate, pool.InitialDeposits);
        Deposited[i] = Vec.Where(isUp & !loans.Frozen.IsOn(i), offered + Vec.Max(asked, 0));
        var queued = pool.QueuedWithdrawals[i];
        var requested = Vec.Select(sharedLoss > 0, Vec.Min(queued, deposits), queued) + newRequests;
        var payable = Vec.Max(Vec.Min(pool.Cash[i] + Deposited[i], deposits - uncovered), 0);
        var paid = Vec.Where(isUp, Vec.Min(requested, payable));
        Withdrawn[i] = paid;
        pool.QueuedWithdrawals[i] = requested - paid;
        pool.Cash[i] = Vec.Max(pool.Cash[i] + Deposited[i] - paid, 0);
        pool.Deposits[i] += Deposited[i] - paid;
        WithdrawalQueue[i] = pool.QueuedWithdrawals[i] * loans.DebtUnitPrice(i);
        DepositFlight[i] = Vec.Clamp(1 - (pool.Deposits[i] + sharedLoss) * (1 / pool.InitialDeposits), 0, 1);
    }

    /// <summary>Returns the share of the deposits outside the queue whose owners ask for them in a tick.</summary>
    internal Vec GetRequestedShare(in Tick tick, Vec runRate) =>
        -LaneMath.Expm1((p.DepositTurnover + runRate) * -tick.Years);

    /// <summary>Returns the share of the deposits per year whose owners ask for them out of fear.</summary>
    internal Vec GetRunRate(Vec lossShare, Vec utilisation)
    {
        Vec lockInStart = p.LockInUtilisation;
        var lockedIn = Vec.Max(utilisation - lockInStart, 0) / (1 - lockInStart);
        return p.DepositRunSpeed * (lossShare + p.LockInLoss * lockedIn);
    }

    /// <summary>Returns the deposits that a supply rate attracts in a tick.</summary>
    internal Vec GetNewDeposits(in Tick tick, Vec lossShare, Vec rate, Vec initialRate, double initialDeposits)
    {
        var relativeYield = Vec.Select(
            initialRate > 0, Vec.Max(rate - lossShare, 0) / initialRate, (lossShare <= 0).ToIndicator());
        return relativeYield * (p.DepositTurnover * tick.Years * initialDeposits);
    }
}
