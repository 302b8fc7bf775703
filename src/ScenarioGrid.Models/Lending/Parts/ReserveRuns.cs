namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The depositors of each reserve, and the loans with which those who are locked in spread a run.</summary>
/// <remarks>
/// <para>
/// Each reserve follows the equations of <see cref="Parts.Depositors"/> with its own loss and utilisation. Borrowers
/// take no part in the ordinary turnover, but join a run with their <see cref="SpareCollateral"/>. Q_a is the queue of
/// the asset a, and X_a the deposits that have left it for an exit loan:
/// </para>
/// <code>
/// pledged_a  = max(exitLoanShare * (Q_a + X_a) - X_a, 0), as far as other reserves can lend
/// exit loan  = pledged_a * LTV_a at oracle prices, from the other material reserves in proportion to lendable
/// </code>
/// <para>
/// Measuring spare collateral revalues every holder, so a slow run is collected per path. Borrowers ask for their share
/// once it reaches 0.1 % in a tick of at least 6 minutes, or proportionally less in a shorter tick. They also ask while
/// earlier requests wait, and in the last tick. No request is dropped, and the deferred share vanishes with the tick.
/// </para>
/// <para>
/// A shock or a rule acts on the reserve that it names. Otherwise a shock takes the same share of every reserve, and a
/// rule's amount is divided by their initial deposits. Deposits that back no loan leave before spare collateral.
/// </para>
/// <para>Exit loans are never repaid voluntarily, and are liquidated like any other. Derived for this model.</para>
/// </remarks>
internal sealed class ReserveRuns : Part
{
    /// <summary>The largest share of the spare collateral whose withdrawal is deferred (assumed).</summary>
    private const double MaxDeferredShare = 1e-3;

    /// <summary>The tick in seconds below which the deferred share shrinks in proportion (assumed).</summary>
    private const double FullDeferralTick = 360;

    private readonly MultiAssetLoans _loans;
    private readonly AssetReserves _reserves;
    private readonly SpareCollateral _spare;
    private readonly bool _hasOwnFlows;
    private readonly double _initialDeposits;
    private readonly double _meanRate;
    private readonly double[] _initialRates;

    /// <summary>The unrealised loss in each asset, for the vector that is being advanced.</summary>
    private readonly Vec[] _openLosses;

    /// <summary>The index of each asset in <see cref="Requests"/>, or -1.</summary>
    private readonly int[] _requestIndices;

    public ReserveRuns(Depositors.Parameters p, MultiAssetLoans loans)
    {
        static double GetInitialRate(ReserveSetup reserve)
        {
            var utilisation = reserve.Debt > 0 ? reserve.Debt / reserve.Deposits : 0;
            return reserve.Rules.SupplyRateAt(utilisation, reserve.Rules.Borrow.At(utilisation))[0];
        }

        _loans = loans;
        _reserves = loans.AssetReserves;
        _spare = new SpareCollateral(loans);
        _hasOwnFlows = p.HasFlows;
        _initialRates = Array.ConvertAll(_reserves.All, GetInitialRate);
        _initialDeposits = _reserves.Lent.Sum(reserve => reserve.Deposits);
        _meanRate = _reserves.Lent.Sum(reserve => reserve.Deposits * GetInitialRate(reserve)) / _initialDeposits;
        _openLosses = new Vec[_reserves.All.Length];
        var list = loans.Book.Reserves;
        _requestIndices = [.. _reserves.All.Select(reserve => Array.IndexOf(list.LentInFiles, reserve.Asset))];
        Requests = new PartMap<DepositRequests>(list.GetKeys(list.LentInFiles), _ => new DepositRequests());
        Depositors = new Depositors(p);
        AssetQueue = Lane.State<Usd>(0, _openLosses.Length);
        CollateralQueue = Lane.State<Usd>(0, _openLosses.Length);
        DeferredRun = Lane.State<Number>(0, _openLosses.Length);
        AssetOutflow = Lane.State<Usd>(0, _openLosses.Length);
        ExitCollateral = Lane.State<Usd>(0, _openLosses.Length);
    }

    public Depositors Depositors { get; }

    /// <summary>The flows that shocks and rules ask of each reserve that lends.</summary>
    public PartMap<DepositRequests> Requests { get; }

    /// <summary>Withdrawals of each asset that wait for cash.</summary>
    public Lane<Usd> AssetQueue { get; }

    /// <summary>The part of each queue that still backs loans.</summary>
    public Lane<Usd> CollateralQueue { get; }

    /// <summary>The run rate of each asset, integrated since borrowers last asked for spare collateral.</summary>
    public Lane<Number> DeferredRun { get; }

    /// <summary>Cumulative withdrawals of each asset, less new deposits.</summary>
    public Lane<Usd> AssetOutflow { get; }

    /// <summary>Deposits of each asset that have been pledged for exit loans.</summary>
    public Lane<Usd> ExitCollateral { get; }

    /// <summary>Cumulative loans of other assets to depositors who could not withdraw.</summary>
    [Bounds(0)] public Lane<Usd> ExitLoans { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc cref="Depositors.ProcessFlows"/>
    public void ProcessFlows(in Tick tick, Vec inventoryLoss, int i)
    {
        if (!HasFlows())
        {
            return;
        }

        var pool = _loans.LoanPool;
        Array.Clear(_openLosses);
        _openLosses[_loans.Book.MainDebtAsset] = inventoryLoss;

        // Only depositors who decide for themselves look at the open losses.
        var openLoss = _hasOwnFlows ? _loans.RowShortfalls.SumAllRows(i, _openLosses) : 0;
        openLoss += inventoryLoss * _loans.DebtUnitPrice(i);
        var insured = pool.Insurance[i] + pool.Backstop[i] + pool.InsuranceCover.CoverLeft[i];
        var uninsuredShare = Vec.Where((openLoss > insured) & (openLoss > 0), 1 - insured / openLoss);
        Depositors.Deposited[i] = 0;
        Depositors.Withdrawn[i] = 0;
        var change = Depositors.DepositRequests.TakeChange(i);
        foreach (var reserve in _reserves.Lent)
        {
            var asked = TakeAskedFlow(reserve, change, i);
            ProcessFlows(tick, reserve, _openLosses[reserve.Asset] * uninsuredShare, asked, i);
        }

        var cash = pool.Cash[i] + Depositors.Deposited[i];
        Depositors.Withdrawn[i] = pool.RoundToCash(Depositors.Withdrawn[i], cash);
        pool.Cash[i] = Vec.Max(cash - Depositors.Withdrawn[i], 0);
        foreach (var line in _loans.Book.ExitLines)
        {
            LendToLockedIn(line, i);
        }

        Publish(i);
    }

    /// <summary>Returns false if nothing can move any deposit, so that the reserves need not be examined.</summary>
    private bool HasFlows()
    {
        var hasFlows = _hasOwnFlows || Depositors.DepositRequests.IsDriven;
        for (var reserve = 0; reserve < Requests.Count && !hasFlows; reserve++)
        {
            hasFlows = Requests[reserve].IsDriven;
        }

        return hasFlows;
    }

    /// <summary>Returns the net deposit that shocks and rules ask of a reserve, given the lender's change.</summary>
    private Vec TakeAskedFlow(ReserveSetup reserve, Vec change, int i)
    {
        var dollars = Depositors.DepositRequests.LiquidityFlow[i] * (reserve.Deposits / _initialDeposits);
        if (_requestIndices[reserve.Asset] is >= 0 and var index)
        {
            change = (1 + change) * (1 + Requests[index].TakeChange(i)) - 1;
            dollars += Requests[index].LiquidityFlow[i];
        }

        var unqueued = Vec.Max(_reserves.AssetDeposits[reserve.Asset, i] - AssetQueue[reserve.Asset, i], 0);
        return change * unqueued + dollars / _loans.PriceFactors.MarketRatio[reserve.Factor, i];
    }

    private void ProcessFlows(in Tick tick, ReserveSetup reserve, Vec openLoss, Vec asked, int i)
    {
        var asset = reserve.Asset;
        var deposits = _reserves.AssetDeposits[asset, i];
        var deficit = reserve.Rules.BadDebt == BadDebtRule.Socialised ? 0 : _reserves.AssetDeficit[asset, i];
        var lossShare = Vec.Where(deficit + openLoss > 0, Vec.Min((deficit + openLoss) / deposits, 1));
        var utilisation = _reserves.GetUtilisation(reserve, i);
        var spare = AddRequests(tick, asset, Depositors.GetRunRate(lossShare, utilisation), Vec.Max(-asked, 0), i);
        var requested = AssetQueue[asset, i];

        // A rise from a rate near zero would attract unbounded deposits, so it is compared with the lender's mean.
        var offset = Math.Max(_meanRate - _initialRates[asset], 0);
        var rate = _reserves.GetSupplyRate(reserve, utilisation, reserve.Rules.Borrow.At(utilisation), i) + offset;
        var initiallyFree = reserve.IsFrozen ? 0 : Math.Max(reserve.Deposits - reserve.Collateral, 0);
        var offered = Depositors.GetNewDeposits(tick, lossShare, rate, _initialRates[asset] + offset, initiallyFree);
        offered += Vec.Max(asked, 0);

        var isUp = _loans.IsUp(i);
        var room = reserve.HoldsCollateral ? _loans.AssetCaps.GetRoom(asset, i) : double.PositiveInfinity;

        // Withdrawals make room under the supply cap.
        var accepted = Vec.Clamp(room + Vec.Min(requested, _reserves.AssetCash[asset, i] + offered), 0, offered);
        var deposited = Vec.Where(isUp & !_reserves.IsFrozen(reserve, i), accepted);
        var cash = _reserves.AssetCash[asset, i] + deposited;
        var paid = Vec.Where(isUp, Vec.Min(requested, Vec.Clamp(deposits - deficit, 0, cash)));
        _reserves.AssetCash[asset, i] = cash - paid;
        _reserves.AddDeposits(asset, deposited - paid, i);
        _loans.AssetCaps.RecordChange(asset, reserve.HoldsCollateral ? deposited - paid : 0, i);
        Dequeue(asset, paid, spare, i);
        AssetOutflow[asset, i] += paid - deposited;
        Depositors.Deposited[i] += deposited;
        Depositors.Withdrawn[i] += paid;
    }

    /// <summary>Adds the requests of a tick to an asset's queue.</summary>
    /// <returns>The spare collateral, which is only measured if it is needed.</returns>
    private Vec AddRequests(in Tick tick, int asset, Vec runRate, Vec asked, int i)
    {
        static Vec Grow(Vec queue, Vec total, Vec share) => Vec.Min(queue, total) + Vec.Max(total - queue, 0) * share;

        ref var ofBorrowers = ref CollateralQueue[asset, i];
        var unpledged = _reserves.AssetDeposits[asset, i] - _reserves.AssetCollateral[asset, i];
        var ofOthers = Vec.Max(AssetQueue[asset, i] - ofBorrowers, 0);
        ofOthers = Grow(ofOthers, Vec.Max(unpledged, 0), Depositors.GetRequestedShare(tick, runRate));
        var askedOfOthers = Vec.Clamp(unpledged - ofOthers, 0, asked);
        var askedOfBorrowers = asked - askedOfOthers;
        ofOthers += askedOfOthers;

        var spare = Vec.Zero;
        var run = DeferredRun[asset, i] + runRate * tick.Years;
        var maxDeferred = tick.IsLast ? 0 : MaxDeferredShare * Math.Min(tick.Seconds / FullDeferralTick, 1);
        var isDue = (run > maxDeferred) | (ofBorrowers + askedOfBorrowers > 0);
        DeferredRun[asset, i] = Vec.Where(!isDue, run);
        if (isDue.Any)
        {
            // A stated cash can imply fewer deposits than the accounts pledge.
            spare = _spare.Measure(asset, i);
            var available = Vec.Clamp(spare + unpledged, 0, spare);
            ofBorrowers = Grow(ofBorrowers, available, Vec.Where(isDue, -LaneMath.Expm1(-run)));
            ofBorrowers += Vec.Clamp(available - ofBorrowers, 0, askedOfBorrowers);
        }

        AssetQueue[asset, i] = ofOthers + ofBorrowers;
        return spare;
    }

    /// <summary>Takes an amount from a queue pro rata, and the borrowers' part of it from their accounts.</summary>
    private void Dequeue(int asset, Vec amount, Vec spare, int i)
    {
        var released = Vec.Where(amount > 0, CollateralQueue[asset, i] * (amount / AssetQueue[asset, i]));
        AssetQueue[asset, i] -= amount;
        CollateralQueue[asset, i] -= released;
        if ((released > 0).Any)
        {
            _spare.Release(asset, Vec.Where(released > 0, Vec.Min(released / spare, 1)), i);
        }
    }

    private void LendToLockedIn(CreditLine line, int i)
    {
        var queue = AssetQueue[line.Collateral, i];
        ref var pledged = ref ExitCollateral[line.Collateral, i];
        var wanted = Vec.Clamp(_loans.Book.Reserves.ExitLoanShare * (queue + pledged) - pledged, 0, queue);
        if ((wanted > 0).None)
        {
            return;
        }

        var (used, dollars) = _loans.CreditLines.LendToDepositors(line, wanted, i);
        pledged += used;
        ExitLoans[i] += dollars;
        if ((used > 0).Any)
        {
            Dequeue(line.Collateral, used, _spare.Measure(line.Collateral, i), i);
        }
    }

    private void Publish(int i)
    {
        var queue = Vec.Zero;
        var outflow = Vec.Zero;
        foreach (var reserve in _reserves.Lent)
        {
            queue += AssetQueue[reserve.Asset, i] * _loans.PriceFactors.MarketRatio[reserve.Factor, i];
            outflow += AssetOutflow[reserve.Asset, i];
            if (reserve.Deposits > 0 && _reserves.FindMeasures(reserve.Asset) is { DepositFlight: var flight })
            {
                flight[i] = Vec.Clamp(AssetOutflow[reserve.Asset, i] / reserve.Deposits, flight[i], 1);
            }
        }

        _loans.LoanPool.QueuedWithdrawals[i] = queue / _loans.DebtUnitPrice(i);
        Depositors.WithdrawalQueue[i] = queue;
        Depositors.DepositFlight[i] = Vec.Clamp(outflow / _initialDeposits, 0, 1);
    }
}
