namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>
/// Loss waterfall for bad debt. The market's earned reserve pays first and the insurance fund second. The caller
/// allocates any remainder.
/// </summary>
public sealed class Waterfall : Part
{
    /// <summary>Balance of the insurance fund, which pays after the reserve.</summary>
    [Balance("usd")] public Lane<Usd> Fund { get; } = Lane.State<Usd>();

    /// <summary>
    /// Cumulative losses in excess of the debtors' margin or collateral, regardless of who bears them. At the end of
    /// the run it includes open positions, valued at the venue price. For loans, that is the price after a refill.
    /// </summary>
    [Peak(nameof(PeakBadDebt))] [CreditLoss]
    [BorneBy("the protocol's reserves and then its depositors", "peakBadDebt", "shortfallShare", "badDebtRealised",
        "haircut", "uninsuredLoss", "adlLoss", "socialisedLoss", "unpaidLoss", "linked.unpaid")]
    [Loss] [Bounds(0)] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Peak bad debt: the maximum over time of realised bad debt plus all debt in excess of the market value of its
    /// collateral. Unlike badDebt, it is not erased by a later recovery of prices. It is never less than badDebt.
    /// </summary>
    [Cumulative] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> PeakBadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Bad debt paid by the reserve and the insurance funds.</summary>
    [Peak(nameof(PeakInsuranceDraw))] [CreditLoss]
    [BorneBy("the insurance fund", "badDebt", "peakBadDebt", "shortfallShare", "badDebtRealised", "insurance",
        "insuranceFund")]
    [HasExposure] [Bounds(0)] public Lane<Usd> InsuranceDraw { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of insuranceDraw had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakInsuranceDraw { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Pays a loss from the reserve and then from the fund, and leaves the unpaid remainder in <paramref name="loss"/>.
    /// A negative reserve pays nothing.
    /// </summary>
    /// <returns>The amount paid by the fund.</returns>
    public Vec AllocateLoss(ref Vec loss, ref Vec reserve, Vec dollarsPerUnit, int i)
    {
        var byReserve = Pay(ref loss, Vec.Max(reserve, 0));
        var byFund = Pay(ref loss, Fund[i]);
        reserve -= byReserve;
        Fund[i] -= byFund;
        InsuranceDraw[i] += (byReserve + byFund) * dollarsPerUnit;
        return byFund;
    }

    /// <summary>Updates the peak bad debt with the present loss on open positions, given in dollars.</summary>
    public void RecordPeak(Vec openLoss, int i) => PeakBadDebt[i] = Vec.Max(PeakBadDebt[i], BadDebt[i] + openLoss);

    /// <summary>Returns the part of the peak bad debt that a recovery has erased by the end of the run.</summary>
    public Vec GetErasedLoss(int i) => Vec.Max(PeakBadDebt[i] - BadDebt[i], 0);

    /// <summary>Publishes the draw that the erased loss would have caused, given the funds left in dollars.</summary>
    /// <returns>The part of the erased loss that the funds could not have paid.</returns>
    public Vec PublishPeakDraw(Vec funds, int i)
    {
        var loss = GetErasedLoss(i);
        PeakInsuranceDraw[i] = InsuranceDraw[i] + Pay(ref loss, Vec.Max(funds, 0));
        return loss;
    }

    /// <summary>Reduces a loss by up to the available amount. Both values must be non-negative.</summary>
    /// <returns>The amount paid.</returns>
    public static Vec Pay(ref Vec loss, Vec available)
    {
        var paid = Vec.Min(loss, available);
        loss -= paid;
        return paid;
    }
}
