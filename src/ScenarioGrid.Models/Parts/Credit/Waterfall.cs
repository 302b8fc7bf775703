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
    /// the run it includes open positions, valued at the venue price.
    /// </summary>
    [BorneBy("the protocol's reserves and then its depositors", "peakBadDebt", "shortfallShare", "badDebtRealised",
        "haircut", "adlLoss", "socialisedLoss", "unpaidLoss", "linked.unpaid")]
    [Loss] [Bounds(0)] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Bad debt paid by the reserve and the insurance funds.</summary>
    [BorneBy("the insurance fund", "badDebt", "peakBadDebt", "shortfallShare", "badDebtRealised", "insurance",
        "insuranceFund")]
    [HasExposure] [Bounds(0)] public Lane<Usd> InsuranceDraw { get; } = Lane.Output<Usd>(0, Aggregation.Final);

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

    /// <summary>Reduces a loss by up to the available amount. Both values must be non-negative.</summary>
    /// <returns>The amount paid.</returns>
    public static Vec Pay(ref Vec loss, Vec available)
    {
        var paid = Vec.Min(loss, available);
        loss -= paid;
        return paid;
    }
}
