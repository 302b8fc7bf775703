namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The division of bad debt, and of the payments that cover it, among the reserves.</summary>
/// <remarks>
/// A loss belongs to the reserve of the asset that was owed. The lender's funds serve all reserves, and cover the same
/// share of each asset in a loss. Amounts are in dollars at the book's prices.
/// </remarks>
internal sealed class ReserveLosses(AssetReserves reserves, PriceFactors factors, LossRates rates, LoanMarket market)
{
    private readonly LoanPool _pool = market.LoanPool;
    private readonly double _initialCash = reserves.Lent.Sum(reserve => reserve.Cash);
    private readonly double _initialDebt = reserves.Lent.Sum(reserve => reserve.Debt);

    /// <summary>The amount of each asset in the next loss. Fill it just before that loss is allocated.</summary>
    public Vec[] Pending { get; } = new Vec[reserves.All.Length];

    /// <summary>Divides the bad debt from before the start in proportion to the debts.</summary>
    public void Start(int i)
    {
        var loss = _pool.BadDebtRealised[i];
        if ((loss > 0).None)
        {
            return;
        }

        foreach (var reserve in reserves.Lent)
        {
            var share = reserve.Debt / _initialDebt;
            if (reserves.FindMeasures(reserve.Asset) is { } measures)
            {
                measures.ReserveLoss[i] = loss * share;
                measures.WrittenOffShare[i] = 0;
            }

            reserves.AssetDeposits[reserve.Asset, i] += loss * share;
            reserves.AssetCash[reserve.Asset, i] += Vec.Max(_pool.Cash[i] - _initialCash, 0) * share;
            AddDeficit(reserve, _pool.Uncovered[i] * share, i);
        }

        reserves.PublishHaircuts(i);
    }

    /// <summary>Starts a tick, and passes payments of external insurance on to the reserves with a deficit.</summary>
    public void BeginTick(int i)
    {
        var uncovered = _pool.Uncovered[i];
        _pool.BeginTick(lent: 0, market.DebtUnitPrice(i), i);
        var paid = _pool.UsdIn[i];
        if ((paid > 0).None)
        {
            return;
        }

        var coveredShare = Vec.Where(uncovered > 0, Vec.Min(paid / uncovered, 1));
        var surplus = Vec.Max(paid - uncovered, 0);
        _pool.AddCash(-paid, i);
        foreach (var reserve in reserves.Lent)
        {
            var covered = coveredShare * reserves.AssetDeficit[reserve.Asset, i];
            reserves.AddCash(reserve.Asset, covered + surplus * (reserve.Debt / _initialDebt), i);
            AddDeficit(reserve, -covered, i);
        }
    }

    /// <summary>Lets the funds cover a loss in units of debt, and leaves the rest with its reserves.</summary>
    public void Allocate(Vec loss, Vec collateralRatio, int i)
    {
        var isLoss = loss > 0;
        var cash = _pool.Cash[i];
        var uncovered = _pool.Uncovered[i];
        _pool.AllocateLoss(loss, market.DebtUnitPrice(i), collateralRatio, i);
        if (isLoss.Any)
        {
            var paid = _pool.Cash[i] - cash;
            var paidShare = Vec.Where(isLoss, Vec.Min(paid / loss, 1));
            var uncoveredShare = Vec.Where(isLoss, Vec.Min((_pool.Uncovered[i] - uncovered) / loss, 1));

            // The funds pay in the mix of the initial debts, which is exchanged for the lost assets.
            _pool.AddCash(-paid, i);
            foreach (var reserve in reserves.Lent)
            {
                var lost = Vec.Where(isLoss, Vec.Max(Pending[reserve.Asset], 0));
                reserves.AddCash(reserve.Asset, lost * paidShare, i);
                AddDeficit(reserve, lost * uncoveredShare, i);
                RecordLoss(reserve, lost, i);
            }
        }

        Array.Clear(Pending);
    }

    /// <summary>Adds interest to the bad debt that a reserve retains.</summary>
    public void AccrueDeficit(ReserveSetup reserve, Vec growth, int i)
    {
        var interest = reserves.AssetDeficit[reserve.Asset, i] * growth;
        if ((interest > 0).Any)
        {
            var dollars = RecordLoss(reserve, interest, i);
            reserves.AssetDeficit[reserve.Asset, i] += interest;
            _pool.Uncovered[i] += dollars / market.DebtUnitPrice(i);
            _pool.BadDebtRealised[i] += dollars;
            factors.AttributeInterest(dollars, i);
        }
    }

    /// <summary>Publishes the losses that would remain if no recovery had erased any bad debt.</summary>
    /// <remarks>The peak is only known for the whole book, so each reserve and factor may bear all of it.</remarks>
    public void PublishPeaks(Vec collateralRatio, int i)
    {
        var erasedLoss = _pool.Waterfall.GetErasedLoss(i);
        var depositorsLoss = _pool.PublishPeaks(market.DebtUnitPrice(i), collateralRatio, i);
        for (var factor = 0; factor < factors.Balances.Count; factor++)
        {
            factors.Balances[factor].PeakBadDebt[i] = factors.Balances[factor].BadDebt[i] + erasedLoss;
        }

        PublishReservePeaks(depositorsLoss, i);
    }

    /// <summary>Deducts the payment that an insurer has just made from the depositors' published losses.</summary>
    public void SettleCover(in Tick tick, int i)
    {
        var unpaidShare = _pool.SettleCover(tick, market, i);
        for (var index = 0; index < reserves.Measures.Count; index++)
        {
            reserves.Measures[index].Haircut[i] *= unpaidShare;
        }

        if (tick.IsLast)
        {
            PublishReservePeaks(_pool.GetUninsuredErasedLoss(i), i);
        }
    }

    private void PublishReservePeaks(Vec depositorsLoss, int i)
    {
        var erasedLoss = _pool.Waterfall.GetErasedLoss(i);
        foreach (var reserve in reserves.Lent)
        {
            if (reserves.FindMeasures(reserve.Asset) is { } measures)
            {
                var deposits = reserves.AssetDeposits[reserve.Asset, i] * factors.MarketRatio[reserve.Factor, i];
                measures.PeakReserveLoss[i] = measures.ReserveLoss[i] + erasedLoss;
                measures.PeakHaircut[i] = LoanPool.AddToHaircut(measures.Haircut[i], depositorsLoss, deposits);
            }
        }
    }

    /// <summary>Adds a lost amount to the reserve's measure, and returns its market value.</summary>
    private Vec RecordLoss(ReserveSetup reserve, Vec amount, int i)
    {
        var dollars = amount * factors.MarketRatio[reserve.Factor, i];
        rates.RecordOwed(reserve.Asset, dollars, i);
        if (reserves.FindMeasures(reserve.Asset) is { } measures)
        {
            measures.ReserveLoss[i] += dollars;
        }

        return dollars;
    }

    private void AddDeficit(ReserveSetup reserve, Vec amount, int i)
    {
        reserves.AssetDeficit[reserve.Asset, i] += amount;
        if (reserve.Rules.BadDebt != BadDebtRule.Socialised)
        {
            return;
        }

        ref var deposits = ref reserves.AssetDeposits[reserve.Asset, i];
        if (reserves.FindMeasures(reserve.Asset) is { WrittenOffShare: var share })
        {
            share[i] = Vec.Clamp(share[i] + (1 - share[i]) * Vec.Where(deposits > 0, amount / deposits), 0, 1);
        }

        deposits = Vec.Max(deposits - amount, 0);
    }
}
