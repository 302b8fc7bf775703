using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>Borrower behaviour that is fitted to recorded events by the method of moments.</summary>
/// <remarks>
/// <code>
/// responsive share = 1 - debt liquidated / debt at risk
/// sale share       = sold / (sold + paid in)
/// </code>
/// <para>
/// The liquidated debt includes accounts that were opened, or took more risk, during an event. A simulation has no such
/// accounts, so the responsive share allows for them. See <see cref="RatioEstimator"/> for the standard errors.
/// </para>
/// </remarks>
/// <param name="Events">The totals of each event, in order of time.</param>
/// <param name="OracleDelay">The time in seconds until a market price applies to the lender.</param>
/// <param name="CloseFactor">The share of an account's debt that one liquidation closes.</param>
public sealed record BehaviourFit(IReadOnlyList<EventBehaviour> Events, double OracleDelay, double CloseFactor)
{
    /// <summary>Whether the fit assumes that accounts are closed whole, although most were closed in part.</summary>
    public bool ContradictsCloseFactor =>
        CloseFactor == 1 && Events.Sum(totals => totals.ClosedInPart) > Events.Sum(totals => totals.ClosedWhole);

    /// <summary>The probability that an account at risk is rescued. It has no data if no debt was at risk.</summary>
    public Estimate ResponsiveShare { get; } =
        FitResponsiveShare(Events.Select(totals => (totals.Event.Liquidated, totals.DebtAtRisk)));

    /// <summary>The share of rescues that are sales of collateral. It has no data if none was recorded.</summary>
    public Estimate SaleShare { get; } =
        RatioEstimator.Compute(Events.Select(totals => (totals.Sold, totals.Sold + totals.PaidIn))).ClampToShare();

    /// <summary>Fits the behaviour.</summary>
    /// <param name="events">The events, in order of time.</param>
    /// <param name="oracleDelay">The time in seconds until a market price applies to the lender.</param>
    /// <param name="closeFactor">The share of an account's debt that one liquidation closes.</param>
    public static BehaviourFit Compute(IEnumerable<RecordedEvent> events, double oracleDelay, double closeFactor)
    {
        var totals = events.Select(recorded => EventBehaviour.Compute(recorded, oracleDelay, closeFactor));
        return new([.. totals], oracleDelay, closeFactor);
    }

    /// <summary>Estimates the responsive share from the debt that was liquidated and at risk in each event.</summary>
    internal static Estimate FitResponsiveShare(IEnumerable<(double Liquidated, double AtRisk)> events) =>
        RatioEstimator.Compute(events).Complement().ClampToShare();
}
